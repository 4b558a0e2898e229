import { encodedBytes } from '../../../redis/encode.ts';
import { encodeCommands, RedisError, type Reply } from '../../../redis/index.ts';
import type { LiveServer } from '../live/server.ts';
import { type CopiedKey, type Copies, copiesOf } from './copies.ts';
import { goneRecord, recopyBytes } from './newest-copies.ts';
import { hasChanged, UnchangedDeleter, wasGone } from './unchanged.ts';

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

/** A key that SCAN has named twice gets no record: our own first script may have deleted it. */
function goneRecords(gone: readonly Buffer[], batch: readonly CopiedKey[]): Buffer {
  if (gone.length === 0) return Buffer.alloc(0);
  const byName = Map.groupBy(batch, ({ key }) => key.toString('latin1'));
  return encodeCommands(gone.filter((key) => byName.get(key.toString('latin1'))?.length === 1).map(goneRecord));
}

/**
 * Deletes the keys of a pattern, so that their memory is freed beside the server's work. `keep` takes, before keys are
 * deleted, commands that bring them back; null: nothing is kept. A key that differs from its copy is copied again,
 * or stays. Before keys are deleted, `onUnused` learns how many of the last kept bytes belong to keys that still wait.
 */
export async function deleteKeys(
  server: LiveServer,
  match: string,
  keep: ((commands: Buffer) => Promise<void>) | null,
  signal: AbortSignal,
  onProgress: (deleted: number) => void,
  onUnused?: (bytes: number) => void,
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
  /** What was deleted before an interruption counts too. */
  const report = (): void => onProgress(done.deleted);
  if (keep === null) {
    for await (const keys of server.keys({ match }))
      await server.pacer
        .each(keys, { kind: 'delete', weigh: () => 2 }, async (slice, ask) => {
          // One command a key: a cluster's keys lie in many slots.
          (await ask(slice.map((key) => ['UNLINK', key]))).forEach(count);
        })
        .finally(report);
    return done;
  }
  const notCopied = { onTooBig: () => void done.tooBig++, onRefused: fail };
  const deleter = new UnchangedDeleter(server);
  const changing = new Set<string>();
  const leave = (key: Buffer): void => void changing.add(key.toString('latin1'));
  let pieceBytes = 0;
  const saveAndDelete = async ({ keys }: Copies, attempt: number): Promise<void> => {
    const records = encodeCommands(keys.flatMap(({ restores }) => restores));
    pieceBytes = records.length + (attempt === 1 ? 0 : pieceBytes);
    if (attempt > 1 && pieceBytes > recopyBytes) return keys.map(({ key }) => key).forEach(leave);
    signal.throwIfAborted();
    onUnused?.(0);
    await keep(records);
    let [sent, unused] = [0, records.length];
    const onSend = (slice: readonly CopiedKey[]): void => {
      // A key is sent again if its script was refused.
      const end = Math.max(sent, keys.indexOf(slice.at(-1) as CopiedKey, sent) + 1);
      for (const { restores } of keys.slice(sent, end)) unused -= encodedBytes(restores);
      sent = end;
      onUnused?.(unused);
    };
    const changed: Buffer[] = [];
    const gone: Buffer[] = [];
    const onReply = (key: Buffer, reply: Reply): void => {
      if (reply === hasChanged) changed.push(key);
      else if (reply === wasGone) gone.push(key);
      else count(reply);
    };
    await deleter.delete(keys, onSend, onReply).finally(report);
    const marks = Buffer.concat([goneRecords(gone, keys), encodeCommands(deleter.late.splice(0))]);
    if (marks.length > 0) {
      pieceBytes += marks.length;
      await keep(marks);
      onUnused?.(0);
    }
    if (attempt === maxCopies) return changed.forEach(leave);
    for await (const copies of copiesOf(server, changed, notCopied)) await saveAndDelete(copies, attempt + 1);
  };
  for await (const listed of server.keys({ match })) {
    // SCAN may name a key twice. One that was left is passed over.
    const keys = changing.size === 0 ? listed : listed.filter((key) => !changing.has(key.toString('latin1')));
    for await (const copies of copiesOf(server, keys, notCopied)) {
      await saveAndDelete(copies, 1);
      if (copies.withoutRules > 0) done.withoutRules = (done.withoutRules ?? 0) + copies.withoutRules;
    }
  }
  if (changing.size > 0) done.changing = changing.size;
  if (deleter.unguarded > 0) done.unguarded = deleter.unguarded;
  return done;
}
