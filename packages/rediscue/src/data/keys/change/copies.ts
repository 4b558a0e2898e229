import { isRediscueError } from '../../../common/errors.ts';
import { isErrorOf, isUnknownCommand } from '../../../redis/errors/reply.ts';
import { type Command, isAtLeast, RedisError, type Reply, text } from '../../../redis/index.ts';
import { seriesWithRules } from '../../compaction-rules.ts';
import { keysErrors } from '../errors.ts';
import type { LiveServer } from '../live/server.ts';
import type { Ask } from './pages.ts';
import { restoring } from './restoring.ts';

/**
 * A server serializes a key in one go, and others wait for it, up to 5 ms for this much: bigger ones are not copied.
 */
const maxCopyBytes = 1024 * 1024;
/** Several keys are asked for at a time where they have no more than this together. */
const pieceBytes = 256 * 1024;

export interface CopiedKey {
  key: Buffer;
  /** The replies to DUMP and PTTL. */
  value: Buffer;
  leftMs: number;
  /** By `performance.now`. */
  askedAt: number;
}

/** Keys that were copied at a time, and commands that bring them back. */
export interface Copies {
  keys: CopiedKey[];
  restores: Command[];
  /** How many are time series whose compaction rules the commands don't bring back. */
  withoutRules: number;
}

interface NotCopied {
  onTooBig(): void;
  onRefused(reply: RedisError): void;
}

/** The command that measures a key for `copiesOf`. It samples only a few elements of a collection of any size. */
export const sizeOf = (key: Buffer): Command => ['MEMORY', 'USAGE', key];

export const dumpOf = (key: Buffer): Command[] => [
  ['PTTL', key],
  ['DUMP', key],
];

interface SizedKey {
  key: Buffer;
  bytes: number;
}

/** Keys in their order, as many at a time as have `most` bytes together; at least one. */
function* piecesOf(keys: readonly SizedKey[], most: number): Generator<Buffer[]> {
  let piece: Buffer[] = [];
  let sum = 0;
  for (const { key, bytes } of keys) {
    if (piece.length > 0 && sum + bytes > most) {
      yield piece;
      piece = [];
      sum = 0;
    }
    piece.push(key);
    sum += bytes;
  }
  if (piece.length > 0) yield piece;
}

/**
 * Copies keys without a stall. `sizes` answers `sizeOf` each; keys that are gone are passed over. Throws `keys/refused`
 * where they are refused.
 */
export async function* copiesOf(
  server: LiveServer,
  ask: Ask,
  keys: readonly Buffer[],
  sizes: readonly Reply[],
  { onTooBig, onRefused }: NotCopied,
): AsyncGenerator<Copies> {
  const takesTime = server.isValkey || isAtLeast(server.version ?? '0', '5.0');
  const small = (measured: readonly Buffer[], replies: readonly Reply[]): SizedKey[] =>
    measured.flatMap((key, index) => {
      const bytes = replies[index];
      if (bytes instanceof RedisError) throw keysErrors.refused({ server: server.name, reply: bytes.text });
      if (typeof bytes !== 'number') return [];
      if (bytes <= maxCopyBytes) return { key, bytes };
      onTooBig();
      return [];
    });
  const rough = sizes.some(isUnknownCommand) ? await estimatedSizes(ask, keys) : sizes;
  const roughOf = new Map(keys.map((key, index) => [key, rough[index] ?? null]));
  for (const some of piecesOf(small(keys, rough), pieceBytes)) {
    // A key that seems small has few enough elements to measure them all, and one of them may be big.
    const measured = rough === sizes ? await ask(some.map((key) => [...sizeOf(key), 'SAMPLES', '0'])) : [];
    // Kvrocks knows no SAMPLES.
    const exact = some.map((key, index) => {
      const bytes = measured[index];
      return bytes === undefined || isErrorOf(bytes, 'bad-request') ? (roughOf.get(key) ?? null) : bytes;
    });
    for (const piece of piecesOf(small(some, exact), pieceBytes)) {
      const askedAt = performance.now();
      const replies = await dumpsOf(ask, piece, onTooBig);
      const now = Date.now();
      const series = await seriesWithRules(ask, piece, (index) => replies[2 * index + 1]);
      const copies: Copies = { keys: [], restores: [], withoutRules: series.length };
      for (const [index, key] of piece.entries()) {
        const [left, value] = [replies[2 * index], replies[2 * index + 1]];
        const refusal = [value, left].find((reply) => reply instanceof RedisError);
        if (refusal) onRefused(refusal);
        if (refusal || !Buffer.isBuffer(value)) continue;
        const leftMs = Number(left);
        copies.keys.push({ key, value, leftMs, askedAt });
        copies.restores.push(...restoring(key, value, leftMs, now, takesTime));
      }
      if (copies.keys.length > 0) yield copies;
    }
  }
}

const lengthCommands = new Map(
  Object.entries({ string: 'STRLEN', list: 'LLEN', set: 'SCARD', zset: 'ZCARD', hash: 'HLEN', stream: 'XLEN' }),
);
/** A generous guess. */
const elementBytes = 100;

/** Sizes by lengths, for a server without MEMORY USAGE, such as ElastiCache Serverless. */
async function estimatedSizes(ask: Ask, keys: readonly Buffer[]): Promise<Reply[]> {
  const types = (await ask(keys.map((key) => ['TYPE', key]))).map((type) => text(type) ?? '');
  const lengths = await ask(keys.map((key, index) => [lengthCommands.get(types[index] ?? '') ?? 'EXISTS', key]));
  return lengths.map((length, index) =>
    typeof length === 'number' && types[index] !== 'string' ? length * elementBytes : length,
  );
}

/**
 * Time left and value of each key. Modules cannot always say how big theirs are: where an answer is larger than any
 * should be, it is null.
 */
async function dumpsOf(ask: Ask, keys: readonly Buffer[], onTooBig: () => void): Promise<Reply[]> {
  try {
    return await ask(keys.flatMap(dumpOf));
  } catch (error) {
    if (!isRediscueError(error) || error.code !== 'keys/unreadable') throw error;
    if (keys.length === 1) {
      onTooBig();
      return [null, null];
    }
    const replies: Reply[] = [];
    for (const key of keys) replies.push(...(await dumpsOf(ask, [key], onTooBig)));
    return replies;
  }
}
