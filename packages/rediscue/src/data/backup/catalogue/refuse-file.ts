import { existsSync } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { basename, resolve } from 'node:path';
import type { Context } from '../../../common/command/context.ts';
import { RediscueError } from '../../../common/errors/errors.ts';
import { quoted } from '../../../common/text/quoted.ts';
import { backupErrors } from '../errors.ts';
import { dataFilesAt } from '../from-files/data-files.ts';
import { timeOf } from './identity.ts';

/** An ID has neither a dot nor a slash. The path of a backup's folder counts as its ID. */
export const isPath = (text: string): boolean =>
  /[./]/.test(text) && !text.includes('://') && timeOf(basename(text)) === null;

const mayBeId = (text: string): boolean => /^(latest|[0-9a-f]*|redis_.*)$/i.test(basename(text));

/** Programs know this code for all that is no backup. */
function noBackup(message: string, hint: string): RediscueError {
  const { code, exit } = backupErrors.table.unknown;
  return new RediscueError(code, exit, message, hint);
}

const byId = 'To name a backup, use `latest`, or an ID from `rediscue backup list`.';

/** For commands that take only backups. Throws `backup/unknown`. */
export async function refuseFile(file: string, { folder }: Pick<Context, 'folder'>): Promise<void> {
  const path = resolve(folder, file);
  if (isPath(file)) await assertPresent(path);
  else if (mayBeId(file) || !existsSync(path)) return;
  throw noBackup(`${file} is not a backup that Rediscue made`, await hintFor(path, quoted(file)));
}

async function hintFor(path: string, file: string): Promise<string> {
  const isStore = (await readdir(path).catch(() => [])).some((name) => timeOf(name) !== null);
  if (isStore) return `It is a folder of backups. Name it with --store ${file}`;
  const files = await dataFilesAt(path);
  if (files === null) return byId;
  return files.kind === 'snapshot' && (await stat(path)).isFile()
    ? `It is a server's snapshot. Check it, and see its keys: rediscue keys ${file}`
    : `It is a server's data. Try it in a new folder: rediscue backup restore ${file} --dir ./restored`;
}

/** Throws `backup/unknown`. */
export async function assertPresent(path: string): Promise<void> {
  await stat(path).catch(({ code }: NodeJS.ErrnoException) => {
    if (code === 'ENOENT' || code === 'ENOTDIR') throw noBackup(`${path} doesn't exist`, `Check the path. ${byId}`);
  });
}
