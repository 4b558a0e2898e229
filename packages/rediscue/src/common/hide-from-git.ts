import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';

/**
 * Keeps a folder of data out of `git add`. A `.gitignore` that is there stays, and where none can be written, the data
 * counts more.
 */
export async function hideFromGit(folder: string): Promise<void> {
  await writeFile(join(folder, '.gitignore'), ignoresAll, { flag: 'wx' }).catch(() => undefined);
}

/** The contents of a `.gitignore` that keeps its whole folder out of `git add`. */
export const ignoresAll = '*\n';
