import type { Command } from '../../../../redis/index.ts';
import { ignoredContents, readDump, type ValueType } from '../../../../redis/rdb/index.ts';
import { streamCommands } from './stream.ts';
import { Texts } from './texts.ts';

/** The features in which destination servers differ. */
export interface Dialect {
  /** Redis 7.4 and Valkey 9 have HPEXPIREAT. */
  hasFieldTtls: boolean;
  /** Since Redis 7.0, streams count the entries that were added and read. */
  hasStreamCounters: boolean;
  /** Fields that expired until this Unix time in milliseconds are not written. */
  now: number;
}

/** A command is sent when it has this much, so that the server's other clients don't wait long. */
const piece = { bytes: 256 * 1024, texts: 512 };
const adders = { list: 'RPUSH', set: 'SADD', zset: 'ZADD', hash: 'HSET' } as const;

/** The commands that build a value under a name that doesn't exist yet. They are made as they are taken. */
export function valueCommands(type: ValueType, key: Buffer, dump: Buffer, dialect: Dialect): Iterable<Command> {
  if (type === 'string') return stringCommands(key, dump);
  if (type === 'stream') return streamCommands(key, dump, dialect.hasStreamCounters);
  if (type in adders) return collectionCommands(type as keyof typeof adders, key, dump, dialect);
  throw new Error(`no commands write a value of the type ${type}`);
}

function* stringCommands(key: Buffer, dump: Buffer): Generator<Command> {
  const ready: Command[] = [];
  let name = 'SET';
  const text = (bytes: Buffer, start: number, end: number) => {
    // An empty string needs its SET, too.
    for (let at = start; at < end || name === 'SET'; at += piece.bytes) {
      ready.push([name, key, Buffer.from(bytes.subarray(at, Math.min(end, at + piece.bytes)))]);
      name = 'APPEND';
    }
  };
  for (const _ of readDump(dump, { ...ignoredContents, text })) yield* ready.splice(0);
}

function* collectionCommands(
  type: keyof typeof adders,
  key: Buffer,
  dump: Buffer,
  { hasFieldTtls, now }: Dialect,
): Generator<Command> {
  const ready: Command[] = [];
  const texts = new Texts();
  let parts: (string | Buffer)[] = [];
  let bytes = 0;
  /** The fields among `parts` that expire, by their time. */
  const expiring = new Map<number, Buffer[]>();
  const close = () => {
    if (parts.length > 0) ready.push([adders[type], key, ...parts]);
    for (const [at, fields] of expiring)
      ready.push(['HPEXPIREAT', key, String(at), 'FIELDS', String(fields.length), ...fields]);
    expiring.clear();
    parts = [];
    bytes = 0;
  };
  const element = (number: number | null) => {
    const own = texts.take();
    if (type === 'zset') parts.push(scoreText(number as number));
    else if (number !== null) {
      if (number <= now) return;
      if (hasFieldTtls && !expiring.has(number)) expiring.set(number, []);
      expiring.get(number)?.push(own[0] as Buffer);
    }
    parts.push(...own);
    for (const { length } of own) bytes += length;
    if (bytes >= piece.bytes || parts.length >= piece.texts) close();
  };
  for (const _ of readDump(dump, { ...ignoredContents, text: texts.add, element, end: close })) yield* ready.splice(0);
}

/** The shortest text that gives the same number again. */
const scoreText = (score: number): string => (Object.is(score, -0) ? '-0' : String(score).replace('Infinity', 'inf'));
