import { expect, test } from 'vitest';
import { calls, db, MadeUpGroup } from './events.fixture.ts';

/** The keys after a second, and how many were evicted in it. */
type Second = readonly [keys: number, evicted: number];

const repeated = (length: number, second: Second): Second[] => Array.from({ length }, () => second);
const steady = repeated(30, [10_000, 8_000]);

async function play(seconds: readonly Second[]) {
  const group = new MadeUpGroup();
  const server = group.add('10.0.0.1', { db0: db(10_000), evicted_keys: 0 });
  const messages = await group.run(3);
  for (const [keys, evicted] of seconds) {
    server.set({ db0: db(keys), evicted_keys: Number(server.info.evicted_keys) + evicted });
    messages.push(...(await group.run(1)));
  }
  return { group, server, messages: [...messages, ...(await group.run(10))] };
}

test.each<[string, Second[]]>([
  ['at once', [[1_000, 9_000]]],
  ['for 15 s', Array.from({ length: 15 }, (_, index) => [9_400 - 600 * index, 600])],
  ['in batches', [[6_000, 4_000], ...repeated(20, [6_000, 0]), [1_000, 5_000]]],
  ['in a cache that evicts anyway', [...steady, [1_000, 17_000]]],
])('most keys are evicted %s: one ticket, which ends by itself', async (_, seconds) => {
  const { group, messages } = await play(seconds);
  const ticket = 'ticket: Redis evicted most keys of 10.0.0.1:6379: 10,000 keys before, 1,000 after.';
  expect(messages).toEqual([`opened ${ticket}`]);
  group.restartAgent();
  expect(await group.run(900, 15)).toEqual([`resolved ${ticket}`]);
});

test.each<[string, Second[]]>([
  ['evicts steadily', steady],
  ['evicts steadily, and its app deletes most keys', [...steady, [2_000, 8_000]]],
  ['shrinks slowly', Array.from({ length: 600 }, (_, index) => [10_000 - 10 * index, 100])],
])('no message for a cache that %s', async (_, seconds) => {
  expect((await play(seconds)).messages).toEqual([]);
});

test('a flush after an eviction still pages', async () => {
  const { group, server } = await play([[1_000, 9_000]]);
  server.set({ db0: undefined, cmdstat_flushall: calls(1) });
  expect(await group.run(10)).toEqual([expect.stringContaining('opened page: FLUSHALL')]);
});
