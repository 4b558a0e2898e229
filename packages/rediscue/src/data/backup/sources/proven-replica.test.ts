import { expect, it, vi } from 'vitest';
import { holdsSameData } from './proven-replica.ts';

const { signal } = new AbortController();
const primary = new Map([
  ['master_repl_offset', '1000'],
  ['db0', 'keys=50,expires=0'],
]);

/** Asks a replica that gives these offsets, one after the other. Each answer takes so long. */
function compare(offsets: number[], { answerMs = 0, keys = 50, lines = '' } = {}) {
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  const ask = async () => {
    now += answerMs;
    const link = `role:slave\r\nmaster_link_status:up\r\nslave_repl_offset:${offsets.shift()}\r\n`;
    return [Buffer.from(`${link}${lines}db0:keys=${keys},expires=0\r\n`)];
  };
  return holdsSameData(ask, { replicationId: null, readInfo: async () => primary }, signal);
}

it('waits 3 s for a replica that is behind, such as a new one', async () => {
  expect(await compare([0, 0, 1000], { answerMs: 1000 })).toEqual({ is: 'yes' });
  expect(await compare([0, 0, 0, 0, 0, 1000], { answerMs: 1000 })).toMatchObject({ why: 'it is behind the primary' });
});

it('asks again if an answer was read late, as on a busy machine', async () => {
  expect(await compare([0, 1000], { answerMs: 4000 })).toEqual({ is: 'yes' });
});

it('accepts only as many other keys as the writes since can explain', async () => {
  expect((await compare([1000], { keys: 49 })).is).toBe('no');
  expect((await compare([1070], { keys: 60 })).is).toBe('yes');
  expect((await compare([1070], { keys: 61 })).is).toBe('no');
});

it.each(['slave_read_only:0\r\n', 'maxmemory:100\r\nmaxmemory_policy:allkeys-lru\r\nevicted_keys:1\r\n'])(
  "doesn't trust a replica with %j",
  async (lines) => expect((await compare([1000], { lines })).is).toBe('no'),
);
