// A folder whose disk isn't mounted looks like a new store. So each store's disk is recorded outside of it.

import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, realpath, stat } from 'node:fs/promises';
import { dirname, isAbsolute, join } from 'node:path';
import type { Context } from '../../../common/command/context.ts';
import { inUserState } from '../../../common/command/user-state.ts';
import { giveBack } from '../../../common/os/file-owner.ts';
import { readState, writeState } from '../../../stack/state-file.ts';

interface KnownFolder {
  address: string;
  /** Device numbers can change with each boot. */
  mountPoint: string;
  lastBackup: string;
}

export interface GoneFolder {
  address: string;
  /** The file that remembers it. */
  record: string;
}

function recordOf(address: string, { environment }: Context): string {
  const name = createHash('sha256').update(address).digest('hex').slice(0, 16);
  return inUserState(environment, 'stores', name);
}

/** A missing folder would be made on the disk of its nearest ancestor. */
const nearestExisting = (folder: string): Promise<string> =>
  realpath(folder).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOENT' || folder === dirname(folder)) throw error;
    return nearestExisting(dirname(folder));
  });

async function mountPointOf(folder: string): Promise<string> {
  let at = await nearestExisting(folder);
  const { dev } = await stat(at);
  while (at !== dirname(at) && (await stat(dirname(at))).dev === dev) at = dirname(at);
  return at;
}

export async function rememberFolder(address: string, lastBackup: string, context: Context): Promise<void> {
  if (!isAbsolute(address)) return;
  const record = recordOf(address, context);
  await mkdir(dirname(record), { recursive: true, mode: 0o700 });
  writeState(record, { address, mountPoint: await mountPointOf(address), lastBackup } satisfies KnownFolder);
  giveBack(record);
}

/** Null if the folder is new, is on the same disk as before, or has moved with its backups. */
export async function goneFolder(address: string, context: Context): Promise<GoneFolder | null> {
  const record = recordOf(address, context);
  const known = readState<KnownFolder>(record);
  if (known === null || existsSync(join(address, known.lastBackup))) return null;
  const isGone = await mountPointOf(address).then(
    (mountPoint) => mountPoint !== known.mountPoint,
    // The store reports errors itself.
    () => false,
  );
  return isGone ? { address, record } : null;
}
