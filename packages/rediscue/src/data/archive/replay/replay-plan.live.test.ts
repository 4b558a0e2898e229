import { expect, it } from 'vitest';
import { seeded, startServer, Workload, World } from '../../../../../../testbed/index.ts';
import { contentsOf, restored, startArchive } from '../archive.fixture.ts';
import { listTimelines } from '../format/timeline.ts';

/** `ARCHIVE_MOMENTS=200 ARCHIVE_SEED=7` tries more of them, with another workload. */
const pointsInTime = Number(process.env.ARCHIVE_MOMENTS ?? 20);
const seed = Number(process.env.ARCHIVE_SEED ?? 1);

it(`restores ${pointsInTime} moments of a random workload exactly`, {
  timeout: 60_000 + pointsInTime * 30_000,
}, async () => {
  await using world = new World();
  const server = await startServer(world);
  const client = await server.client();
  const workload = new Workload(seed);
  const random = seeded(seed + 1);
  for (let steps = 0; steps < 200; steps += 1) await workload.step(client);
  const archive = await startArchive(world, server.port);
  const seen = [];
  for (let point = 0; point < pointsInTime; point += 1) {
    for (let steps = random(150); steps >= 0; steps -= 1) await workload.step(client);
    seen.push(await contentsOf(server));
  }
  client.close();
  await archive.holds(seen.at(-1)?.offset ?? 0);
  await archive.end();
  const wait = seen.map(({ offset, contents }) => async () => {
    expect(await restored(world, archive.store, { beforeOffset: offset }), `offset ${offset}, seed ${seed}`).toEqual(
      contents,
    );
  });
  // Two scratch servers at a time.
  const work = async () => {
    for (let next = wait.shift(); next !== undefined; next = wait.shift()) await next();
  };
  await Promise.all([work(), work()]);
});

it('restores the end of the archive that ran longest, of two side by side', async () => {
  await using world = new World();
  const server = await startServer(world);
  const first = await startArchive(world, server.port);
  const second = await startArchive(world, server.port);
  await server.call('SET', 'a', '1');
  await second.holds((await contentsOf(server)).offset);
  await second.end();
  await server.call('SET', 'b', '1');
  const { offset, contents } = await contentsOf(server);
  await first.holds(offset);
  await first.end();
  expect(await restored(world, first.store, { at: 'latest' })).toEqual(contents);
  expect(await restored(world, first.store, { beforeCommand: ['SET'] })).toMatchObject({
    databases: { 0: { keys: 1 } },
  });
  await (await startArchive(world, server.port)).end();
  const { timelines } = await listTimelines(first.store, new AbortController().signal);
  expect(timelines.at(-1)?.continues, 'where the first ended').toBe(timelines[0]?.id);
});

it('does not restore the end of an earlier run for a time after all that is stored', async () => {
  await using world = new World();
  const server = await startServer(world);
  for (const value of ['1', '2']) {
    const archive = await startArchive(world, server.port);
    await server.call('SET', 'a', value);
    await archive.holds((await contentsOf(server)).offset);
    await archive.end();
    const later = { at: new Date(Date.now() + 60_000) };
    await expect(restored(world, archive.store, later)).rejects.toMatchObject({ code: 'archive/not-covered' });
  }
});

it('continues from a backup that takes a while to load', async () => {
  await using world = new World();
  const server = await startServer(world, { config: { rdbcompression: 'no' } });
  await server.call('DEBUG', 'POPULATE', '5000', 'key', '10000');
  const archive = await startArchive(world, server.port);
  await server.call('SET', 'a', '1');
  const { offset, contents } = await contentsOf(server);
  await archive.holds(offset);
  await archive.end();
  expect(await restored(world, archive.store, { at: 'latest' })).toEqual(contents);
});
