import type { Command } from '../../../redis/index.ts';
import { nameOf } from '../load/commands.ts';
import { bytesOf } from '../pace/batches.ts';

/** All copies of one key lie within this many bytes of a file. */
export const recopyBytes = 4 * 1024 * 1024;

/** Follows the copy of a key that somebody else has deleted. It changes nothing when the file is loaded. */
export const goneRecord = (key: Buffer): Command => ['EXISTS', key];

/**
 * A key that was written after its copy is copied again. Leaves out the records of its older copies, and of keys
 * with a `goneRecord`.
 */
export async function* newestCopies(records: AsyncIterable<Command>): AsyncGenerator<Command> {
  let older = new Map<string, Command[]>();
  let newer = new Map<string, Command[]>();
  let bytes = 0;
  for await (const words of records) {
    const key = Buffer.from(words[1] ?? '').toString('latin1');
    // Before Redis 5.0, a copy has a second record, for its expiry.
    const begun = nameOf(words) === 'RESTORE' ? [] : (newer.get(key) ?? older.get(key) ?? []);
    older.delete(key);
    if (nameOf(words) === 'EXISTS') newer.delete(key);
    else newer.set(key, [...begun, words]);
    bytes += bytesOf(words);
    if (bytes < recopyBytes) continue;
    yield* [...older.values()].flat();
    [older, newer, bytes] = [newer, new Map(), 0];
  }
  yield* [...older.values(), ...newer.values()].flat();
}
