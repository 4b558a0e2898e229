import { existsSync, mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { hideFolder } from '../../common/files/keep-private.ts';
import { keepOwner } from '../../common/os/file-owner.ts';

/** Beside its original, a copy of `.env` would have a name that git doesn't ignore. */
export const oldFiles = '.rediscue/old-files';

/** A free path for the copy of a file, from the project's folder. `time` is in ISO 8601. */
export function oldFileName(file: string, time: string, project: string): string {
  const name = `${oldFiles}/${file.replace(/[/\\]/g, '+')}.${time.replace(/[-:]|\.\d+/g, '')}`;
  for (let count = 1; ; count += 1) {
    const candidate = count === 1 ? name : `${name}-${count}`;
    if (!existsSync(join(project, candidate))) return candidate;
  }
}

export function createOldFiles(project: string): void {
  const folder = join(project, oldFiles);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  for (const each of [dirname(folder), folder]) keepOwner(each);
  hideFolder(folder);
}
