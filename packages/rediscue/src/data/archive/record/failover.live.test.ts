import { expect, it } from 'vitest';
import { eventually, startServer, World } from '../../../../../../testbed/index.ts';
import { startArchive } from '../archive.fixture.ts';

const config = { 'repl-ping-replica-period': '3600', 'repl-diskless-sync-delay': '0' };

it('is not promoted by FAILOVER, though it is the first replica and has every write', async () => {
  await using world = new World();
  const primary = await startServer(world, { config });
  const archive = await startArchive(world, primary.port);
  const replica = await startServer(world, { config: { ...config, replicaof: `127.0.0.1 ${primary.port}` } });
  const client = await primary.client();
  await client.call('SET', 'a', '1');
  expect(await client.call('WAIT', '2', '25000')).toBe(2);
  await archive.holds(Number(await client.info('master_repl_offset')));
  await client.call('FAILOVER');
  await eventually('the primary has chosen', async () => String(await primary.call('ROLE')).startsWith('slave'));
  expect(String(await primary.call('INFO', 'replication'))).toContain(`master_port:${replica.port}`);
  await archive.end();
});

it.for(['+info', '-info'])("doesn't hold up a shutdown, with %s", async (rule, { skip }) => {
  await using world = new World();
  const server = await startServer(world, { config });
  const client = await server.client();
  skip(String(await client.call('CONFIG', 'GET', 'shutdown-timeout')) === '', 'needs Redis 7');
  await client.call('CONFIG', 'SET', 'shutdown-timeout', '3600');
  await client.call('ACL', 'SETUSER', 'default', rule);
  const archive = await startArchive(world, server.port);
  await client.call('SET', 'a', '1');
  void client.call('SHUTDOWN', 'NOSAVE').catch(() => undefined);
  await archive.seen('trouble');
  await archive.end();
});
