import { hash } from 'node:crypto';
import type { Redis } from 'ioredis';
import { infoOf } from './connect.ts';

/** Data as values by name. A string is one item. Other types have one for each entry: `user:7/name`. */
export type Items = Map<string, string>;

export const entryOf = (key: string, entry: string): string => `${key}/${entry}`;
export const keyOf = (item: string): string => item.split('/')[0] ?? item;

export const weekMs = 7 * 86_400_000;

/** The app's own TTLs end at a full minute, after more than a week. Those that a change sets are shorter. */
export function withTtl(value: string, ttlMs: number): string {
  if (ttlMs < 0) return value;
  return `${value}, expires ${ttlMs > weekMs ? Math.round((Date.now() + ttlMs) / 60_000) : 'soon'}`;
}
export const withoutTtl = (value: string): string => value.replace(/, expires \w+$/, '');

/** All data of one server. Keys outside database 0 begin with their database: `db1.order:7`. */
export async function itemsOf(redis: Redis): Promise<Items> {
  const items: Items = new Map();
  const { evicted_keys: evicted } = await infoOf(redis);
  for (const [, number = '0'] of (await redis.info('keyspace')).matchAll(/^db(\d+):/gm)) {
    if (number !== '0') await redis.select(number);
    const keys = await redis.keys('*');
    const all = async <Reply>(commandOf: (key: string, index: number) => string[]): Promise<Reply[]> => {
      const replies = (await redis.pipeline(keys.map(commandOf)).exec()) ?? [];
      return replies.map(([error, reply]) => {
        if (error !== null) throw error;
        return reply as Reply;
      });
    };
    const types = await all<string>((key) => ['type', key]);
    const readers = types.map((type) => readerOf[type] ?? otherType);
    const ttls = await all<number>((key) => ['pttl', key]);
    const contents = await all<never>((key, index) => (readers[index] ?? otherType).command(key));
    for (const [index, key] of keys.entries()) {
      const name = number === '0' ? key : `db${number}.${key}`;
      const entries = await (readers[index] ?? otherType).entries(contents[index] as never, redis, key);
      for (const [entry, value] of entries)
        items.set(entry === null ? name : entryOf(name, entry), withTtl(value, ttls[index] ?? -1));
    }
  }
  // Such a key would seem to have another value.
  if ((await infoOf(redis)).evicted_keys !== evicted) throw new Error('keys were evicted while they were read');
  return items;
}

type Entry = readonly [entry: string | null, value: string];

interface Reader {
  command(key: string): string[];
  entries(reply: never, redis: Redis, key: string): Entry[] | Promise<Entry[]>;
}

const shortBytes = 128;
const digestOf = (bytes: Buffer | null): string => hash('sha1', bytes ?? '');

const readerOf: Readonly<Record<string, Reader>> = {
  string: {
    // Many long replies at once would make a full server evict keys.
    command: (key) => ['getrange', key, '0', String(shortBytes - 1)],
    entries: async (start: string, redis, key) => [
      [null, Buffer.byteLength(start) < shortBytes ? start : digestOf(await redis.getBuffer(key))],
    ],
  },
  hash: { command: (key) => ['hgetall', key], entries: (fields: Record<string, string>) => Object.entries(fields) },
  list: { command: (key) => ['lrange', key, '0', '-1'], entries: (values: string[]) => inOrder(values) },
  set: { command: (key) => ['smembers', key], entries: (members: string[]) => members.map((each) => [each, each]) },
  zset: {
    command: (key) => ['zrange', key, '0', '-1', 'WITHSCORES'],
    entries: (words: string[]) => words.flatMap((word, at): Entry[] => (at % 2 ? [] : [[word, words[at + 1] ?? '']])),
  },
  stream: {
    command: (key) => ['xrange', key, '-', '+'],
    entries: async (entries: [string, string[]][], redis, key) => [
      ...entries.map(([id, fields]): Entry => [id, fields.join(' ')]),
      // Its name, consumers, pending entries and last ID. The lag, which follows, changes with each write.
      ...((await redis.xinfo('GROUPS', key)) as string[][]).map(
        (group): Entry => [`group ${group[1]}`, group.slice(2, 8).join(' ')],
      ),
    ],
  },
};

/** The type of a module, or a key that has just expired. */
const otherType: Reader = { command: (key) => ['type', key], entries: (type: string) => [[null, type]] };

/** The app appends rising numbers. One that is there twice, or too late, becomes an entry that it never wrote. */
function inOrder(values: readonly string[]): Entry[] {
  let highest = 0;
  return values.map((value, index) => {
    const number = Number(value.slice(1));
    const entry = number <= highest ? `${value} misplaced at ${index}` : value;
    highest = Math.max(highest, number);
    return [entry, value];
  });
}
