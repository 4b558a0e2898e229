import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { eventually, overwrite, startServer, World } from '../../../../../../testbed/index.ts';
import { startArchive } from '../archive.fixture.ts';
import { neededFor } from './rehearsal.ts';

it('restores the archive by itself, and continues from a new backup if that fails', async () => {
  await using world = new World();
  const server = await startServer(world);
  await server.call('MSET', 'a', '1', 'b', '2');
  const archive = await startArchive(world, server.port, undefined, { testEveryMs: 200 });
  await server.call('SET', 'c', '3');
  const tested = (keys: number, from = 0) =>
    eventually(`a test has found ${keys} keys`, () =>
      archive.events.slice(from).some((each) => each.event === 'covered' && each.tested?.keys === keys),
    );
  await tested(3);

  const folder = join(world.folder, 'store', 'archive', 'segments');
  const files = readdirSync(folder, { recursive: true }).map(String);
  // The one that has the write: others are empty.
  const segment = files.find((name) => /(\d{16})-(?!\1)\d{16}-/.test(name)) ?? '';
  const whole = readFileSync(join(folder, segment));
  const coveredFrom = () => Date.parse(archive.events.findLast((each) => each.event === 'covered')?.from ?? '');
  // Its start is rounded up to a whole second.
  await eventually('the range has begun', () => coveredFrom() < Date.now());
  const damagedAt = Date.now();
  overwrite(join(folder, segment), 40, Buffer.from([0, 0, 0]));
  await archive.seen('trouble');
  await archive.seen('backup', 2);
  const from = archive.events.length;
  await server.call('SET', 'd', '4');
  await tested(4, from);
  expect(coveredFrom()).toBeGreaterThan(damagedAt);
  writeFileSync(join(folder, segment), whole);
  await eventually('the repaired part counts again', () => coveredFrom() < damagedAt);
  await archive.end();
  expect(archive.events.find(({ event }) => event === 'trouble')).toMatchObject({
    with: 'test',
    error: { code: 'archive/unreadable' },
  });
});

it('knows about how much room a test needs', () => {
  const shard = { sourceBytes: 1000, keys: 10 };
  const shards = [shard, { sourceBytes: 2000, keys: 1 }] as never;
  expect(neededFor({ shards }, null)).toEqual({ disk: 2000, memory: 3100 });
  expect(neededFor({ shards }, 1_000_000)).toEqual({ disk: 2000, memory: 1_000_000 });
});
