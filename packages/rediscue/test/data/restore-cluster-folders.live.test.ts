import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, vi } from 'vitest';
import { eventually, serverBinaries, startCluster, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

vi.setConfig({ testTimeout: 180_000 });
const paste = (text: string) => promisify(execFile)('sh', ['-c', text]);

it.each(serverBinaries)('the printed steps make one cluster of restored folders: %s', async (binary) => {
  await using world = new World();
  const { nodes, target } = await startCluster(world, { binary });
  const cli = `redis-cli -c -p ${nodes[0]?.port}`;
  await paste(`seq -f 'SET k:%g value' 600 | ${cli}`);
  const layout = async () => (await paste(`${cli} CLUSTER NODES | cut -d ' ' -f 2,9- | sort`)).stdout;
  const before = await layout();
  await runCommand(world, ['backup', 'create', target, '--store', 'store']);
  for (const node of nodes) await node.stop();
  const restore = ['backup', 'restore', 'latest', '--store', 'store', '--dir', 'new', '--yes'];
  const { stdout } = await runCommand(world, restore);
  for (const shard of [1, 2, 3]) world.spawn(binary, [join(world.folder, `new/shard-${shard}/redis.conf`)]);
  for (const node of nodes) await eventually('it has loaded', async () => Number(await node.call('DBSIZE')) > 0);

  const addresses = nodes.map(({ port }) => `127.0.0.1:${port}`);
  for (const named of [addresses, addresses.slice(0, 1)]) {
    const report = (await runCommand(world, ['diagnose', '-v', `cluster://${named.join(',')}`])).stdout;
    expect.soft(report.includes('ADDSLOTS')).toBe(false);
    expect.soft(report.includes('CLUSTER MEET 127')).toBe(named.length > 1);
  }

  const steps = stdout.split('\n').filter((line) => line.startsWith('  '));
  expect(steps).not.toEqual([]);
  expect((await paste(steps.join('\n'))).stdout).not.toContain('ERR');
  for (const node of nodes)
    await eventually('it is healthy', async () => /state:ok/.test(String(await node.call('CLUSTER', 'INFO'))));
  expect(await layout()).toBe(before);
  expect((await paste(`seq -f 'GET k:%g' 600 | ${cli} | grep -c value`)).stdout).toBe('600\n');
});
