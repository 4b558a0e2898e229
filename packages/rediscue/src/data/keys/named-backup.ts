import type { Context, Progress } from '../../common/command/context.ts';
import { isRediscueError } from '../../common/errors/errors.ts';
import { loadConfig } from '../../config/load.ts';
import { timeOf } from '../backup/catalogue/identity.ts';
import { findBackup } from '../backup/catalogue/index.ts';
import { skippedLines } from '../backup/catalogue/skipped-lines.ts';
import type { Manifest } from '../backup/format/manifest.ts';
import { existingStore } from '../backup/stores/chosen-store.ts';
import type { BackupStore } from '../backup/stores/index.ts';

interface NamedBackup {
  store: BackupStore;
  manifest: Manifest;
}

/** `latest`, an ID, or a part of an ID that is too long to be a host name such as `db`. */
const isSurelyId = (text: string): boolean =>
  text === 'latest' || timeOf(text) !== null || /^redis_[^:/]*_[^:/]*$/.test(text);
const mayBeId = (text: string): boolean => /^[0-9a-f]{4,6}$/i.test(text);

/** The backup that a text names; null if it names a server. */
export async function namedBackup(
  text: string,
  { store: given, note }: Progress & { store?: string | undefined },
  context: Context,
): Promise<NamedBackup | null> {
  const find = async () => {
    const store = await existingStore(given, context);
    const backup = await findBackup(store, text, context.signal);
    for (const line of skippedLines(backup)) note?.(`${line}\n`);
    return { store, manifest: backup.manifest };
  };
  if (!isSurelyId(text) && !mayBeId(text)) return null;
  const { targets = {} } = (await loadConfig(context.folder))?.settings ?? {};
  if (text !== 'latest' && Object.hasOwn(targets, text)) return null;
  if (isSurelyId(text)) return find();
  return find().catch((error: unknown) => {
    // With a store, a backup is meant. Without one, it may be the name of a host.
    if (given === undefined && isRediscueError(error) && error.code !== 'backup/ambiguous') return null;
    throw error;
  });
}
