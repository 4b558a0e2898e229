import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { startServer, World } from '../../../../../../testbed/index.ts';
import { contentsOf, restored, restoredFromFiles, startArchive } from '../archive.fixture.ts';

const config = { appendonly: 'yes', appendfsync: 'always', 'repl-diskless-sync-delay': '0' };

it('restores hash fields whose first TTL is over at the time of the restore', async ({ skip }) => {
  await using world = new World();
  const server = await startServer(world, { config });
  const client = await server.client();
  skip(String(await client.call('COMMAND', 'INFO', 'HGETEX')) === '', 'needs Redis 8 or Valkey 9 in RUN_SERVERS');
  const archive = await startArchive(world, server.port);
  const changes = [
    ['HPERSIST KEY FIELDS 3 f other missing'],
    ['HGETEX KEY PERSIST FIELDS 1 f'],
    ['MULTI', 'HINCRBY KEY f 1', 'hpersist KEY FIELDS 1 f', 'EXEC'],
    ['HINCRBYFLOAT KEY f 1', 'HEXPIRE KEY 999 XX FIELDS 1 f'],
    ['HSETEX KEY FXX PX 2000 FIELDS 1 f 6', 'HEXPIRE KEY 999 FIELDS 1 f'],
  ];
  // The file is read in several pieces.
  const fill = `HSET KEY f 5 other ${'x'.repeat(40_000)}`;
  for (const [index, lines] of changes.entries())
    for (const line of [fill, 'HPEXPIRE KEY 2000 FIELDS 1 f', ...lines])
      await client.call(...line.replace('KEY', `key:${index}`).split(' '));
  await sleep(2000);
  const { offset, contents } = await contentsOf(server);
  await archive.holds(offset);
  await archive.end();
  expect.soft(await restored(world, archive.store, { at: 'latest' })).toEqual(contents);
  expect.soft(await restoredFromFiles(world, server)).toEqual(contents);
});

const loadmodule = '/usr/lib/redis/modules/redisearch.so';

it.for(['its command', 'RESTORE'])('loads a module that is first used after the base, by %s', async (way, { skip }) => {
  skip(!existsSync(loadmodule) || 'RUN_SERVERS' in process.env, "needs the system's server and redis-redisearch");
  await using world = new World();
  const server = await startServer(world, { config: { ...config, loadmodule } });
  const archive = await startArchive(world, server.port);
  const source = way === 'RESTORE' ? await startServer(world, { config: { loadmodule } }) : server;
  await source.call('FT.SUGADD', 'names', 'hello', '1');
  if (source !== server) await source.call('MIGRATE', '127.0.0.1', String(server.port), 'names', '0', '30000');
  const { offset, contents } = await contentsOf(server);
  await archive.holds(offset);
  await archive.end();
  expect(await restored(world, archive.store, { at: 'latest' })).toEqual(contents);
  expect(await restoredFromFiles(world, server)).toEqual(contents);
});
