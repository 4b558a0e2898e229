import { accessSync, constants } from 'node:fs';
import { dirname, join } from 'node:path';
import { isUnusableFile, reason } from '../../common/system-error.ts';
import type { Edit } from '../../diagnose/fixes/action.ts';

/** A file that this user can't change. */
export interface Unwritable {
  file: string;
  why: string;
}

/** The first such file of these edits; otherwise null. Its folder counts, too: the old file is saved there. */
export function unwritableOf(edits: readonly Edit[], folder: string): Unwritable | null {
  for (const { file } of edits) {
    const path = join(folder, file);
    try {
      accessSync(path, constants.W_OK);
      accessSync(dirname(path), constants.W_OK);
    } catch (error) {
      if (isUnusableFile(error)) return { file, why: `${reason(error)}${error.path === path ? '' : ' in its folder'}` };
    }
  }
  return null;
}

export const unwritableText = ({ file, why }: Unwritable): string => `Rediscue can't change ${file} (${why})`;
