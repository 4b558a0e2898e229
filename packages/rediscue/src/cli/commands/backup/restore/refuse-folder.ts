import { readdir } from 'node:fs/promises';
import { resolve } from 'node:path';
import { errors } from '../../../../common/errors.ts';
import { printable } from '../../../../common/printable.ts';
import { loadConfig } from '../../../../config/load.ts';
import { timeOf } from '../../../../data/backup/identity.ts';
import { locate } from '../../../../stack/open-stack.ts';
import { stackIn } from '../../../../stack/owner.ts';
import type { World } from '../../../command.ts';
import type { RestoreCall } from './options.ts';

/**
 * In other commands, `--to` is the old name of `--store`. Here, a store would be taken for a server that doesn't answer.
 * Throws `cli/bad-value`.
 */
export async function refuseFolder({ to, dir, store }: RestoreCall['options'], world: World): Promise<void> {
  if (dir !== undefined && store === undefined && (await kindOf(dir, world)) === 'store')
    throw errors.badValue({
      option: '--dir',
      value: printable(dir),
      right: "That is a folder of backups. Name it with --store. --dir is the server's data folder.",
    });
  if (to === undefined) return;
  const kind = await kindOf(to, world);
  if (kind === 'store')
    throw errors.badValue({
      option: '--to',
      value: printable(to),
      right: 'Those are backups, not a server. Name them with --store. --to is the server to restore to.',
    });
  if (kind === 'folder')
    throw errors.badValue({
      option: '--to',
      value: printable(to),
      right:
        'That is a folder, not a server. Did you mean --dir? It restores into the data folder of a stopped server.',
    });
}

async function kindOf(text: string, world: World): Promise<'store' | 'folder' | null> {
  if (/^s3:\/\//i.test(text)) return 'store';
  if (text.includes('://') || stackIn(locate(text, world).folder) !== null) return null;
  const names = await readdir(resolve(world.folder, text)).catch(() => null);
  if (names === null || Object.hasOwn((await loadConfig(world.folder))?.settings.targets ?? {}, text)) return null;
  if (names.some((name) => timeOf(name) !== null)) return 'store';
  // A service is often called like the folder beside it.
  return /[/\\]|^\./.test(text) ? 'folder' : null;
}
