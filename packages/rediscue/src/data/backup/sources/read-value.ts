import { type Answer, answerBy, firstKnown, no, unknown } from '../../../common/values/answer.ts';
import { isErrorOf } from '../../../redis/errors/reply.ts';
import { type Command, type Reply, text } from '../../../redis/index.ts';
import { lengthOf, listpackOf, stringOf, timeOf } from './encode-rdb.ts';

/** A value as a snapshot has it: the number of its type, and what follows the key. */
export interface EncodedValue {
  type: number;
  body: Buffer;
}

export interface ValueSource {
  /** Throws on an error reply. */
  ask(...commands: Command[]): Promise<Reply[]>;
  call(command: Command): Promise<Reply>;
}

/** The plainest encodings, which every server loads. Source: rdb.h of the server. */
export const valueTypes = { string: 0, list: 1, set: 2, hash: 4, zset: 5, stream: 15 };

/**
 * Reads a value with the commands of its type, for a server that doesn't DUMP it. Null: the key is gone. A text says
 * what it is, if no command gives all of it.
 */
export async function readValue(key: Buffer, source: ValueSource): Promise<EncodedValue | string | null> {
  const one = async (...command: Command): Promise<Reply> => (await source.ask(command))[0] ?? null;
  const collection = (type: number, count: number, parts: Buffer[]): EncodedValue | null =>
    count === 0 ? null : { type, body: Buffer.concat([lengthOf(count), ...parts]) };
  const type = text(await one('TYPE', key));
  switch (type) {
    case 'none':
      return null;
    // Kvrocks has a type of its own for bitmaps.
    case 'bitmap':
    case 'string': {
      const value = await one('GET', key);
      return Buffer.isBuffer(value) ? { type: valueTypes.string, body: stringOf(value) } : null;
    }
    case 'list':
    case 'set': {
      const items = (await (type === 'list' ? one('LRANGE', key, '0', '-1') : one('SMEMBERS', key))) as Buffer[];
      return collection(valueTypes[type], items.length, items.map(stringOf));
    }
    case 'hash': {
      const items = (await one('HGETALL', key)) as Buffer[];
      const ttls = await hasFieldTtls(key, items, source);
      if (ttls.is === 'yes') return 'a hash whose fields have TTLs';
      if (ttls.is === 'unknown') return `a hash whose fields may have TTLs (${ttls.why})`;
      return collection(valueTypes.hash, items.length / 2, items.map(stringOf));
    }
    case 'zset': {
      const items = (await one('ZRANGE', key, '0', '-1', 'WITHSCORES')) as Buffer[];
      const parts = items.map((item, index) => (index % 2 === 0 ? stringOf(item) : scoreOf(item)));
      return collection(valueTypes.zset, items.length / 2, parts);
    }
    case 'stream':
      return { type: valueTypes.stream, body: await readStream(key, one) };
    default:
      return `a key of the type ${type}`;
  }
}

function scoreOf(score: Buffer): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeDoubleLE(Number(String(score).replace(/inf$/i, 'Infinity')));
  return bytes;
}

function hasFieldTtls(key: Buffer, items: readonly Buffer[], { call }: ValueSource): Promise<Answer> {
  const fields = items.filter((_, index) => index % 2 === 0);
  return firstKnown(
    async () => {
      const left = await call(['HPTTL', key, 'FIELDS', String(fields.length), ...fields]);
      if (isErrorOf(left, 'no-right')) return unknown('the user may not run HPTTL');
      // A server without the command has no such TTLs.
      return answerBy(Array.isArray(left) && left.some((ms) => Number(ms) > 0));
    },
    async () => {
      const counts = text(await call(['INFO', 'keyspace']))?.match(/(?<=subexpiry=|keys_with_volatile_items=)\d+/g);
      return counts?.every((count) => count === '0') ? no() : null;
    },
  );
}

type One = (...command: Command) => Promise<Reply>;

/** As `stream-node-max-entries`. */
const entriesOfNode = 100;
const maxPending = '2147483647';

const idOf = (id: Reply | undefined): bigint[] => String(id).split('-').map(BigInt);

function rawId(id: Reply | undefined): Buffer {
  const bytes = Buffer.alloc(16);
  for (const [index, part] of idOf(id).entries()) bytes.writeBigUInt64BE(part, 8 * index);
  return bytes;
}

const fieldOf = (pairs: Reply, name: string): Reply | undefined =>
  (pairs as Reply[]).find((_, index, all) => index % 2 === 1 && text(all[index - 1]) === name);

/** Entries, groups, consumers and what is pending. Source: `rdbSaveObject` of the server. */
async function readStream(key: Buffer, one: One): Promise<Buffer> {
  const entries = (await one('XRANGE', key, '-', '+')) as [Buffer, Buffer[]][];
  const lastId = fieldOf(await one('XINFO', 'STREAM', key), 'last-generated-id');
  const parts = [lengthOf(Math.ceil(entries.length / entriesOfNode))];
  for (let from = 0; from < entries.length; from += entriesOfNode)
    parts.push(nodeOf(entries.slice(from, from + entriesOfNode)));
  const groups = (await one('XINFO', 'GROUPS', key)) as Reply[];
  parts.push(...[entries.length, ...idOf(lastId), groups.length].map(lengthOf));
  for (const group of groups) {
    const name = Buffer.from(fieldOf(group, 'name') as Buffer);
    const pending = (await one('XPENDING', key, name, '-', '+', maxPending)) as [Buffer, Buffer, number, number][];
    const consumers = (await one('XINFO', 'CONSUMERS', key, name)) as Reply[];
    const now = Date.now();
    parts.push(stringOf(name), ...[...idOf(fieldOf(group, 'last-delivered-id')), pending.length].map(lengthOf));
    for (const [id, , idleMs, deliveries] of pending) parts.push(rawId(id), timeOf(now - idleMs), lengthOf(deliveries));
    parts.push(lengthOf(consumers.length));
    for (const consumer of consumers) {
      const own = Buffer.from(fieldOf(consumer, 'name') as Buffer);
      const ids = pending.filter(([, owner]) => own.equals(Buffer.from(owner))).map(([id]) => rawId(id));
      const seenAt = timeOf(now - Number(fieldOf(consumer, 'idle')));
      parts.push(stringOf(own), seenAt, lengthOf(ids.length), Buffer.concat(ids));
    }
  }
  return Buffer.concat(parts);
}

/** The first ID, and a listpack: counts, no shared field names, and each entry with its ID relative to the first. */
function nodeOf(entries: readonly [Buffer, Buffer[]][]): Buffer {
  const firstId = entries[0]?.[0];
  const base = idOf(firstId);
  const items = entries.flatMap(([id, fields]) => [
    0n,
    ...idOf(id).map((part, index) => part - (base[index] ?? 0n)),
    BigInt(fields.length / 2),
    ...fields,
    BigInt(fields.length + 4),
  ]);
  return Buffer.concat([
    stringOf(rawId(firstId)),
    stringOf(listpackOf([BigInt(entries.length), 0n, 0n, 0n, ...items])),
  ]);
}
