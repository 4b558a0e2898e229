import { plural } from '../../../common/text/plural.ts';
import type { DeleteResult } from './delete.ts';

/** Sentences about writes during a deletion, without their last full stop. `waiver` deletes without a copy. */
export function writeNotes({ changing, unguarded }: DeleteResult, waiver: string): string[] {
  const notes: string[] = [];
  if (changing)
    notes.push(
      `${plural(changing, 'key')} kept changing while being saved, and stayed. Try again, or use ${waiver} to ` +
        'delete without saving',
    );
  if (unguarded)
    notes.push(
      `Redis refused scripts and transactions, so ${plural(unguarded, 'key')} had to be read and deleted in two steps`,
    );
  return notes;
}
