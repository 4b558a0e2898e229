import { posix } from 'node:path';
import { decodeText } from '../../common/files/text-file.ts';
import type { Edit } from '../../diagnose/judge/actions/action.ts';
import { edited } from '../../diagnose/judge/actions/edit.ts';
import type { Files, Program } from '../../diagnose/sources/files/reading.ts';

/** The same for a service before and after an edit. */
export const idOf = (program: Program): string => `${program.group} ${program.name} ${program.variant}`;

/** The project as it would be. An edit that doesn't fit its line is left out. */
export function withEdits(files: Files, edits: readonly Edit[]): Files {
  const changed = new Map<string, Buffer>();
  // The last line first, so that no edit moves the line of another.
  for (const edit of edits.toSorted((one, other) => other.line - one.line)) {
    const path = posix.normalize(edit.file);
    const after = edited(changed.get(path) ?? files.bytes(path) ?? Buffer.alloc(0), edit);
    if (typeof after !== 'string') changed.set(path, after);
  }
  return {
    ...files,
    text: (path) => {
      const bytes = changed.get(posix.normalize(path));
      return bytes === undefined ? files.text(path) : decodeText(bytes);
    },
    bytes: (path) => changed.get(posix.normalize(path)) ?? files.bytes(path),
  };
}
