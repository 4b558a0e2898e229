import type { Redis } from 'ioredis';

/** Data as values by name. A string is one item. A hash, list or stream has one for each entry: `user:7/name`. */
export type Items = Map<string, string>;

export const entryOf = (key: string, entry: string): string => `${key}/${entry}`;
export const keyOf = (item: string): string => item.split('/')[0] ?? item;

const weekMs = 7 * 86_400_000;

/** The app's own TTLs are longer than a week, and those that a change sets are shorter. */
export function withTtl(value: string, ttlMs: number): string {
  if (ttlMs < 0) return value;
  return `${value}, expires ${ttlMs > weekMs ? 'late' : 'soon'}`;
}
export const withoutTtl = (value: string): string => value.replace(/, expires \w+$/, '');

/** All data of one server. Keys outside database 0 begin with their database: `db1.order:7`. */
export async function itemsOf(redis: Redis): Promise<Items> {
  const items: Items = new Map();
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
    keys.forEach((key, index) => {
      const name = number === '0' ? key : `db${number}.${key}`;
      for (const [entry, value] of (readers[index] ?? otherType).entries(contents[index] as never))
        items.set(entry === null ? name : entryOf(name, entry), withTtl(value, ttls[index] ?? -1));
    });
  }
  return items;
}

interface Reader {
  command(key: string): string[];
  entries(reply: never): (readonly [entry: string | null, value: string])[];
}

const readerOf: Readonly<Record<string, Reader>> = {
  // Long replies would make a full server evict keys.
  string: { command: (key) => ['getrange', key, '0', '99'], entries: (value: string) => [[null, value]] },
  hash: { command: (key) => ['hgetall', key], entries: (fields: Record<string, string>) => Object.entries(fields) },
  list: { command: (key) => ['lrange', key, '0', '-1'], entries: (values: string[]) => numbered(values) },
  stream: {
    command: (key) => ['xrange', key, '-', '+'],
    entries: (entries: [string, string[]][]) => numbered(entries.map(([, [, value = '']]) => value)),
  },
};

/** The app writes no such key, so it is enough to see that it is there. */
const otherType: Reader = { command: (key) => ['type', key], entries: (type: string) => [[null, type]] };

/** A value that is there twice becomes an entry that the app never wrote. */
function numbered(values: readonly string[]): [string, string][] {
  const seen = new Set<string>();
  return values.map((value, index) => {
    const entry = seen.has(value) ? `${value} again at ${index}` : value;
    seen.add(value);
    return [entry, value];
  });
}
