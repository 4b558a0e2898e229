import { existsSync } from 'node:fs';
import { isAbsolute, relative } from 'node:path';
import type { Context } from '../../common/context.ts';
import { hideFromGit } from '../../common/hide-from-git.ts';
import type { BackupStore } from './stores/index.ts';

/**
 * Called before the first backup, which may be the copy that a restore makes, it returns what to do after it: a new
 * folder inside the project is kept out of `git add`, as it holds all data. A folder that was there may be shared with
 * other files.
 */
export function hideNewStore({ address }: BackupStore, { folder }: Pick<Context, 'folder'>): () => Promise<void> {
  const near = relative(folder, address);
  const isInProject = !address.includes('://') && near !== '' && !near.startsWith('..') && !isAbsolute(near);
  const isNew = isInProject && !existsSync(address);
  return async () => {
    if (isNew) await hideFromGit(address);
  };
}
