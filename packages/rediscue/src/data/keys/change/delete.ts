import { encodeCommands, RedisError, type Reply } from '../../../redis/index.ts';
import type { LiveServer } from '../live/server.ts';
import { type Copies, copiesOf, sizeOf } from './copies.ts';
import { recopyBytes } from './newest-copies.ts';
import { type Ask, changePages } from './pages.ts';
import { hasChanged, UnchangedDeleter } from './unchanged.ts';

export interface DeleteResult {
  deleted: number;
  /** Keys that are too big to be copied without a stall, and were therefore left. */
  tooBig: number;
  /** Error replies, and the first one. */
  failed: number;
  firstFailure: string | null;
  /** Time series that were saved without their compaction rules, if there are any. */
  withoutRules?: number;
  /** Keys that were written after each of their copies, and were therefore left, if there are any. */
  changing?: number;
  /** Keys that were compared and deleted in two steps, if there are any: see `UnchangedDeleter`. */
  unguarded?: number;
}

/** A key that keeps changing is copied this often. */
const maxCopies = 4;

/**
 * Deletes the keys of a pattern, so that their memory is freed beside the server's work. `keep` takes, before keys are
 * deleted, commands that bring them back; null: nothing is kept. A key that differs from its copy is copied again,
 * or stays.
 */
export async function deleteKeys(
  server: LiveServer,
  match: string,
  keep: ((commands: Buffer) => Promise<void>) | null,
  signal: AbortSignal,
  onProgress: (deleted: number) => void,
): Promise<DeleteResult> {
  const done: DeleteResult = { deleted: 0, tooBig: 0, failed: 0, firstFailure: null };
  const fail = (reply: RedisError) => {
    done.failed++;
    done.firstFailure ??= reply.text;
  };
  const count = (reply: Reply): void => {
    if (reply instanceof RedisError) fail(reply);
    else done.deleted += Number(reply);
  };
  const onChanged = (replies: readonly Reply[]) => {
    replies.forEach(count);
    onProgress(done.deleted);
  };
  // One command a key: a cluster's keys lie in many slots.
  const unlink = (keys: readonly Buffer[]) => keys.map((key) => ['UNLINK', key]);
  if (keep === null) {
    await changePages(server, match, { change: (keys) => [unlink(keys)], onChanged }, signal);
    return done;
  }
  const notCopied = { onTooBig: () => void done.tooBig++, onRefused: fail };
  const deleter = new UnchangedDeleter(server);
  const changing = new Set<string>();
  const leave = (key: Buffer): void => void changing.add(key.toString('latin1'));
  let pieceBytes = 0;
  const saveAndDelete = async ({ keys, restores }: Copies, ask: Ask, attempt: number): Promise<void> => {
    const records = encodeCommands(restores);
    pieceBytes = records.length + (attempt === 1 ? 0 : pieceBytes);
    if (attempt > 1 && pieceBytes > recopyBytes) return keys.map(({ key }) => key).forEach(leave);
    await keep(records);
    const changed: Buffer[] = [];
    await deleter.delete(keys, ask, (key, reply) => (reply === hasChanged ? changed.push(key) : count(reply)));
    onProgress(done.deleted);
    if (attempt === maxCopies) return changed.forEach(leave);
    for await (const copies of copiesOf(server, ask, changed, await ask(changed.map(sizeOf)), notCopied))
      await saveAndDelete(copies, ask, attempt + 1);
  };
  await changePages(
    server,
    match,
    {
      ask: (key) => [sizeOf(key)],
      change: async function* (keys, replies, ask) {
        // SCAN may name a key twice. One that was left is passed over, as if it were gone.
        const sizes = keys.map((key, index) =>
          changing.has(key.toString('latin1')) ? null : (replies[index] ?? null),
        );
        for await (const copies of copiesOf(server, ask, keys, sizes, notCopied)) {
          await saveAndDelete(copies, ask, 1);
          if (copies.withoutRules > 0) done.withoutRules = (done.withoutRules ?? 0) + copies.withoutRules;
          // Only the pause is still due.
          yield [];
        }
      },
      onChanged,
    },
    signal,
  );
  if (changing.size > 0) done.changing = changing.size;
  if (deleter.unguarded > 0) done.unguarded = deleter.unguarded;
  return done;
}
