import { type Command, RedisError, type Reply } from '../../../redis/index.ts';
import { nameOf, readCommands } from '../load/commands.ts';
import { type LoadTarget, partOf } from '../load/load.ts';
import { bytesOf, isFullBatch } from '../pace/batches.ts';
import { weightOf } from '../pace/governor.ts';
import type { Ask } from '../pace/pacer.ts';
import { newestCopies } from './newest-copies.ts';

/** The servers that have the keys: one, or the parts of a cluster. */
export type KeyServers = readonly [LoadTarget, ...LoadTarget[]];

export interface RestoreResult {
  restored: number;
  /** Keys that were written, deleted or given another TTL since: they stay as they are. */
  left: number;
  failed: number;
  firstFailure: string | null;
}

/** If a TTL differs by more from the one that was set, somebody has changed it since. */
const sameMs = 1000;

/** Brings back keys that `deleteKeys` has saved and deleted, with their expiry. */
export const restoreKeys = (
  content: AsyncIterable<Buffer>,
  servers: KeyServers,
  onProgress: (done: number) => void,
): Promise<RestoreResult> =>
  restore(newestCopies(recordsIn(content)), servers, onProgress, async (ask, commands) => {
    const replies = await ask(
      commands.map((words) => words.filter((word, index) => index < 4 || String(word) !== 'REPLACE')),
    );
    const exists = (index: number) => {
      const reply = replies[index];
      return reply instanceof RedisError && reply.code === 'BUSYKEY';
    };
    const existing = commands.filter((_, index) => exists(index));
    const values = await ask(existing.map(([, key = '']) => ['DUMP', key]));
    // It was written since, or restored by an attempt before this one.
    const same = new Set(existing.filter(([, , , value], index) => isEqual(value, values[index])));
    return commands.map((command, index) => {
      if (same.has(command)) return 'OK';
      return exists(index) ? null : (replies[index] ?? null);
    });
  });

const isEqual = (value: string | Buffer | undefined, other: Reply | undefined): boolean =>
  Buffer.isBuffer(value) && Buffer.isBuffer(other) && value.equals(other);

/** Gives keys the expiry that they had before `expireKeys`. */
export const restoreExpiry = (
  records: AsyncIterable<Buffer>,
  servers: KeyServers,
  onProgress: (done: number) => void,
): Promise<RestoreResult> =>
  restore(recordsIn(records), servers, onProgress, async (ask, shortened) => {
    const now = Date.now();
    const lefts = await ask(shortened.map(([, key = '']) => ['PTTL', key]));
    const expires = (index: number, at: number) => {
      const left = Number(lefts[index]);
      return left < 0 || at < 0 ? left === at : Math.abs(now + left - at) < sameMs;
    };
    const own = shortened.filter(([, , , given], index) => expires(index, Number(given)));
    const replies = await ask(
      own.map(([, key = '', before]) =>
        Number(before) < 0 ? ['PERSIST', key] : ['PEXPIRE', key, String(Math.max(1, Number(before) - now))],
      ),
    );
    const answers = new Map(own.map((record, index) => [record, replies[index]]));
    return shortened.map((record, index) => {
      const left = lefts[index];
      if (left instanceof RedisError) return left;
      return answers.get(record) ?? (expires(index, Number(record[2])) ? 'OK' : null);
    });
  });

async function* recordsIn(content: AsyncIterable<Buffer>): AsyncGenerator<Command> {
  // The database is selected already. A record that was cut off belongs to a key that was not changed yet.
  for await (const commands of readCommands(content))
    for (const { words, fault } of commands) if (fault === null && nameOf(words) !== 'SELECT') yield words;
}

const weigh = (record: Command): number => weightOf(2, bytesOf(record));

/** `work` answers for each key with a reply, or with null if it stays. */
async function restore(
  records: AsyncIterable<Command>,
  servers: KeyServers,
  onProgress: (done: number) => void,
  work: (ask: Ask, commands: readonly Command[]) => Promise<(Reply | null)[]>,
): Promise<RestoreResult> {
  const done: RestoreResult = { restored: 0, left: 0, failed: 0, firstFailure: null };
  const take = (reply: Reply | null) => {
    if (reply === null || reply === 0) done.left++;
    else if (reply instanceof RedisError) {
      done.failed++;
      done.firstFailure ??= reply.text;
    } else done.restored++;
  };
  let batch: Command[] = [];
  let bytes = 0;
  const send = async () => {
    for (const [part, commands] of Map.groupBy(batch, (words) => partOf(words, servers)))
      await part.server.pacer.each(commands, { kind: 'undo', weigh }, async (slice, ask) =>
        (await work(ask, slice)).forEach(take),
      );
    batch = [];
    bytes = 0;
    onProgress(done.restored + done.left);
  };
  for await (const words of records) {
    batch.push(words);
    bytes += bytesOf(words);
    if (isFullBatch(batch.length, bytes)) await send();
  }
  if (batch.length > 0) await send();
  return done;
}
