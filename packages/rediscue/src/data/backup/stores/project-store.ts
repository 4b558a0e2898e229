import { resolve } from 'node:path';
import { loadConfig } from '../../../config/load.ts';
import { type BackupStore, openStore } from './index.ts';

/** The store that the rediscue.yaml of a folder names: what is no address is a path from there. */
export const openProjectStore = (
  named: string,
  folder: string,
  environment: Readonly<Record<string, string | undefined>>,
): Promise<BackupStore> => openStore(named.includes('://') ? named : resolve(folder, named), environment);

/**
 * The address of the store that was named, or that of rediscue.yaml, or the folder `redis-backups`. It can be opened
 * from any folder.
 */
export async function storeAddress(given: string | undefined, folder: string): Promise<string> {
  const named = given ?? (await loadConfig(folder))?.settings.backup?.store ?? 'redis-backups';
  // `openStore` refuses an empty name and an unknown scheme.
  return named === '' || /^[a-z][a-z0-9+.-]+:\//i.test(named) ? named : resolve(folder, named);
}
