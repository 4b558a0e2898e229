import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ignoresAll } from './ignores-all.ts';

/**
 * Keeps a folder of data out of `git add`. A `.gitignore` that is there stays, and where none can be written, the data
 * counts more.
 */
export async function hideFromGit(folder: string): Promise<void> {
  await writeFile(join(folder, '.gitignore'), ignoresAll, { flag: 'wx' }).catch(() => undefined);
}
