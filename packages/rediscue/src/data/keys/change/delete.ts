import { encodeCommands, RedisError, type Reply } from '../../../redis/index.ts';
import type { LiveServer } from '../live/server.ts';
import { copiesOf, sizeOf } from './copies.ts';
import { changePages } from './pages.ts';

export interface DeleteResult {
  deleted: number;
  /** Keys that are too big to be copied without a stall, and were therefore left. */
  tooBig: number;
  /** Error replies, and the first one. */
  failed: number;
  firstFailure: string | null;
  /** Time series that were saved without their compaction rules, if there are any. */
  withoutRules?: number;
}

/**
 * Deletes the keys of a pattern, so that their memory is freed beside the server's work. `keep` takes, before keys are
 * deleted, commands that bring them back; null: nothing is kept. A value that is written between the copy and the
 * deletion, a moment later, is lost.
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
  const onChanged = (replies: readonly Reply[]) => {
    for (const reply of replies)
      if (reply instanceof RedisError) fail(reply);
      else done.deleted += Number(reply);
    onProgress(done.deleted);
  };
  // One command a key: a cluster's keys lie in many slots.
  const unlink = (keys: readonly Buffer[]) => keys.map((key) => ['UNLINK', key]);
  if (keep === null) {
    await changePages(server, match, { change: (keys) => [unlink(keys)], onChanged }, signal);
    return done;
  }
  const onTooBig = () => {
    done.tooBig++;
  };
  await changePages(
    server,
    match,
    {
      ask: (key) => [sizeOf(key)],
      change: async function* (keys, sizes, ask) {
        for await (const copies of copiesOf(server, ask, keys, sizes, { onTooBig, onRefused: fail })) {
          await keep(encodeCommands(copies.restores));
          if (copies.withoutRules > 0) done.withoutRules = (done.withoutRules ?? 0) + copies.withoutRules;
          yield unlink(copies.keys);
        }
      },
      onChanged,
    },
    signal,
  );
  return done;
}
