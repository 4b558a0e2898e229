import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { eventually, startProxy, startReplicated, startServer, World } from '../../../../../../testbed/index.ts';
import { manifestOf } from '../../backup/catalogue/identity.ts';
import { listBackups } from '../../backup/catalogue/index.ts';
import { findAccidents } from '../accidents/find-accidents.ts';
import { contentsOf, restored, startArchive } from '../archive.fixture.ts';
import { sweepArchive } from '../format/sweep.ts';
import { listTimelines } from '../format/timeline.ts';
import { planReplay } from '../replay/replay-plan.ts';

const never = new AbortController().signal;

it('continues after cuts and failovers, and starts again when the history is another one', {
  timeout: 180_000,
}, async () => {
  await using world = new World();
  const { primary, replicas } = await startReplicated(world);
  const [replica] = replicas as [typeof primary];
  const proxy = await startProxy(world, primary.port);
  await primary.call('SET', 'before', 'the archive');
  const archive = await startArchive(world, proxy.port);
  const following = () => archive.events.filter(({ event }) => event === 'following');

  await primary.call('SET', 'in', 'the first connection');
  proxy.lead(null);
  await primary.call('SET', 'during', 'the cut');
  const cut = await contentsOf(primary);
  await archive.seen('trouble');
  proxy.lead(primary.port);

  await eventually('the replica has everything', async () => (await contentsOf(replica)).offset >= cut.offset);
  await replica.call('REPLICAOF', 'NO', 'ONE');
  await replica.call('SET', 'after', 'the failover');
  // The old primary writes on its own for a moment: nothing of that counts.
  proxy.lead(replica.port);
  await primary.call('SET', 'lost', 'with the old primary');
  await archive.seen('following', 2);
  expect(following()).toMatchObject([{ isContinued: false }, { isContinued: true }]);
  const failedOver = await contentsOf(replica);
  await archive.holds(failedOver.offset);

  await primary.call('FLUSHALL');
  await primary.call('SET', 'other', 'history');
  proxy.lead(primary.port);
  await archive.seen('following', 3);
  await archive.seen('backup', 2);
  expect(following()[2]).toMatchObject({ isContinued: false });
  await primary.call('SET', 'last', 'write');
  const last = await contentsOf(primary);
  await archive.holds(last.offset);
  await archive.end();

  expect(await restored(world, archive.store, { beforeOffset: cut.offset })).toEqual(cut.contents);
  expect(await restored(world, archive.store, { beforeOffset: failedOver.offset })).toEqual(failedOver.contents);
  expect(await restored(world, archive.store, { at: 'latest' })).toEqual(last.contents);

  // Other histories count, even if they are outside of the times that are read.
  const [first, second, third] = (await listTimelines(archive.store, never)).timelines;
  const find = (since = '', until = since) =>
    findAccidents({
      readable: { store: archive.store, decrypt: null },
      target: first?.target ?? '',
      signal: never,
      since: Date.parse(since),
      until: Date.parse(until),
      onProgress: () => undefined,
    });
  expect((await find(first?.startedAt)).replicationIds).toBe(2);
  expect((await find(third?.startedAt)).accidents).toMatchObject([
    { kind: 'gap', position: { replicationId: second?.replicationId } },
  ]);

  // The first two timelines continue from the first backup alone.
  const { backups } = await listBackups(archive.store, never);
  await archive.store.remove(manifestOf(backups.at(-1)?.manifest.id ?? ''), { signal: never });
  expect(await sweepArchive(archive.store, new Date(), never)).toBeGreaterThan(0);
  expect((await listTimelines(archive.store, never)).timelines.length).toBeLessThan(3);
  await expect(restored(world, archive.store, { beforeOffset: cut.offset })).rejects.toMatchObject({
    code: 'archive/not-covered',
  });
  expect(await restored(world, archive.store, { at: 'latest' })).toEqual(last.contents);
});

it('spares the snapshot of an empty server, outlasts a slow script, and knows when it was cut off', {
  timeout: 120_000,
}, async () => {
  await using world = new World();
  const config = { 'repl-diskless-sync': 'no', appendonly: 'yes', 'lua-time-limit': '10' };
  const server = await startServer(world, { config });
  const proxy = await startProxy(world, server.port);
  const starting = startArchive(world, proxy.port);
  // The first three calls are about the server's disk.
  await eventually('it has asked twice', async () =>
    /cmdstat_config(\|get)?:calls=([5-9]|\d\d)/.test(String(await server.call('INFO', 'commandstats'))),
  );
  await server.call('SET', 'a', '1');
  const archive = await starting;
  expect(archive.events.find(({ event }) => event === 'trouble')).toMatchObject({
    error: { code: 'backup/server-empty' },
  });

  await server.call('EVAL', "local at = redis.call('TIME')[1] while redis.call('TIME')[1] - at < 2 do end", '0');
  await server.call('SET', 'b', '1');
  const { offset } = await contentsOf(server);
  await eventually('it knows the offset of the server', () =>
    archive.events.some((each) => each.event === 'stored' && (each.serverOffsets[0] ?? 0) >= offset),
  );

  proxy.lead(null);
  await server.call('SET', 'during', 'the cut');
  await sleep(3500);
  const at = new Date();
  proxy.lead(server.port);
  await archive.holds((await contentsOf(server)).offset);
  await archive.end();
  const { backups } = await listBackups(archive.store, never);
  expect((await planReplay({ store: archive.store, decrypt: null }, backups, { at }, never)).away).not.toBeNull();
});

it("doesn't make a server write an intruder's file", async () => {
  await using world = new World();
  const folder = join(world.folder, '.ssh');
  mkdirSync(folder);
  const args = ['--dir', folder, '--dbfilename', 'authorized_keys', '--repl-diskless-sync', 'no', '--appendonly', 'no'];
  const server = await startServer(world, { args });
  await expect(startArchive(world, server.port)).rejects.toThrow('an intruder may have chosen');
  expect(readdirSync(folder)).not.toContain('authorized_keys');
});
