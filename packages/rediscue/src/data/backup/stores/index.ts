import { join, resolve, sep } from 'node:path';
import { storeErrors } from './errors.ts';
import { folderStore } from './folder.ts';
import type { BackupStore } from './store.ts';

export type { BackupStore } from './store.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The store that a text names: a folder, or `s3://bucket/prefix` with credentials from the environment. Connects to
 * nothing yet. A new folder inside `project` is kept out of git even before there is a repository. Throws
 * `store/bad-address`.
 */
export async function openStore(address: string, environment: Environment, project?: string): Promise<BackupStore> {
  // With one slash it is a slip of the finger, and no folder.
  const [beginning, scheme] = /^([a-z][a-z0-9+.-]+):\/{1,2}/i.exec(address) ?? [];
  // The client of buckets is a hundred times larger than all else here.
  if (beginning?.toLowerCase() === 's3://') return (await import('./s3/index.ts')).bucketStore(address, environment);
  if (/^(redis|valkey|sentinel|cluster)s?$/i.test(scheme ?? ''))
    throw storeErrors.badAddress({ why: `${beginning} is a server` });
  if (scheme !== undefined) throw storeErrors.badAddress({ why: `unknown scheme ${beginning}` });
  if (address === '') throw storeErrors.badAddress({ why: 'the name is empty' });
  const root = resolve(address);
  return folderStore(root, project !== undefined && root.startsWith(join(project, sep)));
}
