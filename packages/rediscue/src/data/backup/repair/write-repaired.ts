import { constants } from 'node:fs';
import { copyFile, rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { type ReadablePart, writeReadable } from '../../../redis/rdb/index.ts';
import { ownedLike, syncPath } from '../restore/aside.ts';
import { draftIn } from '../restore/draft.ts';

/** Makes what can be read of a file the new content of another, in one step. It belongs to whom the old one did. */
export const writeRepaired = (original: string, part: ReadablePart, file: string, signal: AbortSignal): Promise<void> =>
  replaced(file, original, (draft) => writeReadable(original, part, draft, signal));

/** The same with all of a file: the new one has bytes of its own. */
export const writeWhole = (original: string, file: string, like = original): Promise<void> =>
  replaced(file, like, async (draft) => {
    await copyFile(original, draft, constants.COPYFILE_FICLONE);
    await syncPath(draft);
  });

async function replaced(file: string, like: string, write: (draft: string) => Promise<void>): Promise<void> {
  const draft = draftIn(dirname(file));
  try {
    await write(draft);
    await ownedLike(draft, like);
    await rename(draft, file);
    await syncPath(dirname(file));
  } finally {
    await rm(draft, { force: true });
  }
}
