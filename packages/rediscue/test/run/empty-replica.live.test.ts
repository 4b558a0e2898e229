import { expect, test } from 'vitest';
import { eventually, type Server, startCluster, startServer, World } from '../../../../testbed/index.ts';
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
