import { expect, test } from 'vitest';
import {
  eventually,
  patientSentinels,
  type Server,
  startCluster,
  startSentinels,
  startServer,
  World,
} from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';
import { Emergency } from './emergency.ts';

const roleOf = async (server: Server) => String(await server.call('ROLE')).split(',')[0];

test('a replica that never synced is promoted only with the waiver', async () => {
  await using world = new World();
  const primary = await startServer(world);
  await primary.stop('SIGKILL');
  const replica = await startServer(world, { config: { replicaof: `127.0.0.1 ${primary.port}` } });
  const emergency = new Emergency(world);
  const words = ['promote-replica', '--target', `redis://127.0.0.1:${replica.port}`, '--set', 'fenced=yes'];
  expect(await emergency.refusal(...words)).toMatch(/has never copied/);
  expect(await roleOf(replica)).toBe('slave');
  const { stdout } = await runCommand(world, ['diagnose', `redis://127.0.0.1:${replica.port}`, '--json']);
  expect(stdout).toContain('has never copied its primary');
  await emergency.run(...words, '--set', 'accept-data-loss=yes');
  expect(await roleOf(replica)).toBe('master');
});

test('nor in a cluster', async () => {
  await using world = new World();
  const { nodes, target } = await startCluster(world, { replicas: 1, config: { appendonly: 'no', save: '""' } });
  const replica = nodes.at(-1) as Server;
  const port = await eventually(
    'its primary',
    async () => /master_port:(\d+)/.exec(String(await replica.call('INFO')))?.[1],
  );
  await replica.stop('SIGKILL');
  await nodes.find((node) => String(node.port) === port)?.stop('SIGKILL');
  await replica.start();
  await eventually('it is a replica', async () => (await roleOf(replica)) === 'slave');
  expect(await new Emergency(world).refusal('promote-replica', '--target', target)).toMatch(/has never copied/);
});

test('a running primary is not replaced while Sentinel prefers a replica that is cut off', async () => {
  await using world = new World();
  let priority = 0;
  const { primary, replicas, target } = await startSentinels(world, {
    replicas: 2,
    replica: () => ({ config: { 'replica-priority': String(++priority) } }),
    lines: patientSentinels,
  });
  const [preferred] = replicas as [Server];
  await preferred.call('CONFIG', 'SET', 'masteruser', 'nobody', 'masterauth', 'wrong');
  await preferred.call('CLIENT', 'KILL', 'TYPE', 'master');
  await primary.call('SET', 'order', '1');
  const { status, stdout } = await runCommand(world, ['run', 'promote-replica', '--target', target(), '--yes']);
  expect([status, await roleOf(primary), await primary.call('DBSIZE')]).toEqual([3, 'master', 1]);
  expect(stdout).toContain(`Sentinel prefers 127.0.0.1:${preferred.port}`);
});
