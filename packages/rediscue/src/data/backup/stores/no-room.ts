import { statfs } from 'node:fs/promises';
import { isRediscueError, RediscueError } from '../../../common/errors/errors.ts';
import { isSystemError, reason } from '../../../common/errors/system-error.ts';
import { bytes } from '../../../common/text/bytes.ts';
import { backupErrors, scratchHint } from '../errors.ts';

/** The system's error behind an error, or the error itself, if a disk is full. */
export function fullDisk(error: unknown): NodeJS.ErrnoException | null {
  const cause = isRediscueError(error) ? error.cause : error;
  return isSystemError(cause) && (cause.code === 'ENOSPC' || cause.code === 'EDQUOT') ? cause : null;
}

/** Less is not enough for a small file and its folder on every file system. */
const minFreeBytes = 256 * 1024;

/** Whether the disk of a store is full. False if that is unknown, as for a bucket. */
export const isFullFolder = (address: string): Promise<boolean> =>
  statfs(address).then(
    ({ blocks, bavail, bsize }) => blocks > 0 && bavail * bsize < minFreeBytes,
    () => false,
  );

/** Throws `backup/not-written` before a snapshot fills the disk of the temporary files: a server may save there too. */
export async function assertScratchTakes(scratch: string, neededBytes: number): Promise<void> {
  const { blocks, bavail, bsize } = await statfs(scratch).catch(() => ({ blocks: 0, bavail: 0, bsize: 0 }));
  if (blocks === 0 || neededBytes <= bavail * bsize) return;
  const why = `the disk is too full for ${bytes(neededBytes)} (${bytes(bavail * bsize)} free)`;
  throw backupErrors.notWritten({ folder: scratch, why, isScratch: true });
}

/** The same error, with advice that only the caller can give. */
export const withHint = ({ code, message, exit, cause }: RediscueError, hint: string): RediscueError =>
  new RediscueError(code, exit, message, hint, { cause });

/** For work that writes only below `scratch`: a full disk is that of the temporary files. Other errors stay. */
export function ofScratch(error: unknown, scratch: string): unknown {
  const full = fullDisk(error);
  if (full === null) return error;
  if (isRediscueError(error)) return withHint(error, `Nothing was changed. ${scratchHint}`);
  return backupErrors.notWritten({ folder: scratch, why: reason(full), isScratch: true }, { cause: full });
}
