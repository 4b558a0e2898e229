import { expect, test } from 'vitest';
import { eventually, openSlot, projectFolder, type Server, startCluster, World } from '../../../../testbed/index.ts';
import { backupErrors } from '../../src/data/backup/errors.ts';
import { runCommand } from '../run.ts';

async function clusterIn(world: World) {
  const { nodes, target } = await startCluster(world);
  const folder = projectFolder(world, { '.env': `REDIS_URL=${target}\n` });
  return { nodes, target, run: (...words: string[]) => runCommand(world, words, { folder }) };
}

test('a reshard that has stopped is backed up whole, and nothing changes its keys', async () => {
  await using world = new World();
  const { nodes, target, run } = await clusterIn(world);
  await nodes[0]?.call('SET', '{b}gone', 'x');
  expect((await run('keys', 'delete', '*gone', '--yes')).status).toBe(0);
  await (await openSlot(nodes, 200))(100);
  expect(JSON.parse((await run('backup', 'create', '--json')).stdout)).toMatchObject({ keys: 200 });
  const restore = ['backup', 'restore', 'latest', '--to', target];
  for (const words of [
    restore,
    [...restore, '--dry-run'],
    [...restore, '--keys', '*', '--overwrite'],
    ['keys', 'delete', '{b}*'],
    ['keys', 'expire', '{b}*', '--in', '1s'],
    ['undo'],
  ]) {
    const { status, stdout, stderr } = await run(...words, '--yes');
    expect(stdout + stderr).toMatch(/slot\s+3300\s+is\s+open/i);
    expect(status).not.toBe(0);
  }
  for (const node of nodes) await node.call('ACL', 'SETUSER', 'default', '-cluster|nodes');
  const blind = await run(...restore, '--yes');
  expect(blind.stdout + blind.stderr).toMatch(/CLUSTER\s+NODES/);
  for (const node of nodes) await node.call('ACL', 'SETUSER', 'default', '+cluster|nodes');
  expect(await Promise.all(nodes.map((node) => node.call('DBSIZE')))).toEqual([100, 100, 0]);
  world.run('redis-cli', ['--cluster', 'fix', `127.0.0.1:${nodes[0]?.port}`]);
  expect((await run('undo', '--yes')).status).toBe(0);
  expect(await Promise.all(nodes.map((node) => node.call('DBSIZE')))).toContain(201);
});

test('a backup fails if keys move between the snapshots', async () => {
  await using world = new World();
  const { nodes, run } = await clusterIn(world);
  const [from] = nodes as [Server];
  const move = await openSlot(nodes, 200);
  await from.call('CONFIG', 'SET', 'repl-diskless-sync', 'yes', 'repl-diskless-sync-delay', '60');
  const backup = run('backup', 'create');
  await eventually('it waits', async () => String(await from.call('INFO')).includes('wait_bgsave'));
  await move(50);
  await from.call('CONFIG', 'SET', 'repl-diskless-sync-delay', '0');
  expect(await backup).toMatchObject({ status: 3, stderr: expect.stringContaining('moved slots') });
});

test('or if they are on a primary that has no slot yet', async () => {
  await using world = new World();
  const { nodes, run } = await clusterIn(world);
  const [from] = nodes as [Server];
  const [fresh] = (await startCluster(world, { primaries: 1 })).nodes as [Server];
  await fresh.call('CLUSTER', 'RESET', 'HARD');
  const [, bus = ''] = /@(\d+)/.exec(String(await fresh.call('CLUSTER', 'NODES'))) ?? [];
  await from.call('CLUSTER', 'MEET', '127.0.0.1', String(fresh.port), bus);
  await eventually('it has joined', async () => String(await fresh.call('CLUSTER', 'INFO')).includes('known_nodes:4'));
  const move = await eventually('they know each other', () => openSlot([from, fresh], 200));
  await eventually('keys have moved', () => move(100).then(() => true));
  expect(await run('backup', 'create')).toMatchObject({ status: 3, stderr: expect.stringContaining('slot 3300') });
  await from.call('ACL', 'SETUSER', 'default', '-cluster|nodes');
  expect((await run('backup', 'create')).stdout).toMatch(/Not saved: any keys .* new node/);
});

test('the commands of these refusals have the options for TLS', () => {
  const tls = ['--tls', '--cacert', 'our ca.pem'];
  const others = [{ host: '10.0.0.1', port: 6379, tls }];
  expect(backupErrors.noPrimary({ target: 'cluster://10.0.0.1', why: 'it is down', others }).hint).toContain(
    "-p 6379 --tls --cacert 'our ca.pem' --rdb",
  );
  expect(backupErrors.slotOpen({ server: '10.0.0.1:6379', slot: 1, tls }).hint).toContain(
    "redis-cli --tls --cacert 'our ca.pem' --cluster fix 10.0.0.1:6379",
  );
});

test('with a shard lost, each other node is copied to a file of its own', () => {
  const others = ['10.0.0.1', '10.0.0.2'].map((host) => ({ host, port: 6379 }));
  const { hint } = backupErrors.noPrimary({ target: 'cluster://10.0.0.1', why: 'it is down', others });
  expect(new Set(hint?.match(/--rdb \S+/g)).size).toBe(2);
});
