import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Context } from '../../common/command/context.ts';
import { isRediscueError } from '../../common/errors/errors.ts';
import { signalWithin } from '../../common/time/deadline.ts';
import { dayMs, parseDuration } from '../../common/time/duration.ts';
import type { Config } from '../../config/read.ts';
import { targetOf } from '../../config/targets.ts';
import { variablesOf } from '../../config/variables.ts';
import { archivedUntil } from '../../data/archive/format/archived-until.ts';
import { conditionOf, damagedIn } from '../../data/backup/catalogue/condition.ts';
import { notedStores } from '../../data/backup/catalogue/damage-notes.ts';
import { originOf } from '../../data/backup/catalogue/identity.ts';
import { findBackup } from '../../data/backup/catalogue/index.ts';
import type { BackupStore } from '../../data/backup/stores/index.ts';
import { openProjectStore } from '../../data/backup/stores/project-store.ts';
import type { BackupsFact, OtherStoresFact } from '../../facts/index.ts';

/** Only a fix needs the end of the archive, so a slow store doesn't hold up the diagnosis for it. */
const archiveMs = 300;

/**
 * What the store that rediscue.yaml names says of the project's backups. Takes no longer than `withinMs`; what goes
 * wrong is part of the answer.
 */
export async function readBackups(
  config: Config,
  project: string,
  withinMs: number,
  context: Context,
): Promise<BackupsFact> {
  const { settings, place } = config;
  const { newestWithin = '24h', provenWithin = '7d' } = settings.backup ?? {};
  const { store = '', unreadable } = ownStore(settings);
  const declared = {
    store,
    place: place(['backup', 'store']),
    newestWithinMs: parseDuration(newestWithin) ?? dayMs,
    provenWithinMs: parseDuration(provenWithin) ?? 7 * dayMs,
  };
  const nothing = { oldest: null, newest: null, proven: null, failure: null, damaged: [], emptied: [] };
  if (unreadable !== undefined) return { ...declared, store: 'backup.store', unreadable, ...nothing };
  const began = performance.now();
  const found = await readStore(store, project, withinMs, context, (opened, signal) =>
    conditionOf(opened, signal, originsOf(config, project, context)),
  );
  const newest = found.value?.newest;
  const leftMs = Math.max(1, Math.floor(Math.min(archiveMs, withinMs - (performance.now() - began))));
  const archive =
    newest &&
    (await readStore(store, project, leftMs, context, async (opened, signal) =>
      archivedUntil({ store: opened, decrypt: null }, await findBackup(opened, newest.id, signal), signal),
    ));
  return {
    ...declared,
    store: found.store,
    unreadable: found.unreadable,
    ...(found.value ?? nothing),
    ...(archive?.value && { archivedUntil: archive.value.toISOString() }),
  };
}

/**
 * Damage in the default store, and in each store where a check from this project has found some. The project hasn't
 * said that it needs these backups, so their age doesn't count. Undefined: there is nothing to report.
 */
export async function readOtherStores(
  config: Config | null,
  project: string,
  withinMs: number,
  context: Context,
): Promise<OtherStoresFact | undefined> {
  const addressOf = (store: string) =>
    store.includes('://') ? store.replace(/\/+(?=\?|$)/, '') : resolve(project, store);
  const own = ownStore(config?.settings ?? {}).store;
  const addresses = [...new Set(['redis-backups', ...notedStores(project)].map(addressOf))]
    .filter((address) => own === undefined || address !== addressOf(own))
    .filter((address) => address.includes('://') || existsSync(address));
  const read = await Promise.all(addresses.map((address) => readStore(address, project, withinMs, context, damagedIn)));
  const stores = read
    .map(({ store, unreadable, value }) => ({ store, unreadable, damaged: value ?? [] }))
    .filter(({ unreadable, damaged }) => unreadable !== null || damaged.length > 0);
  return stores.length === 0 ? undefined : { stores };
}

/** The targets of rediscue.yaml that need backups: one that is only read has a copy of another's data. */
function originsOf(config: Config, folder: string, { environment }: Context): Map<string, string> {
  const variables = variablesOf(folder, environment);
  const origins = new Map<string, string>();
  for (const name of Object.keys(config.settings.targets ?? {})) {
    const target = targetOf(name, config, { folder, environment, variable: (each) => variables[each] });
    if (target !== null && !target.fact.readOnly) origins.set(name, originOf(target));
  }
  return origins;
}

/** A variable in its path may have no value. That must not stop a diagnosis. */
function ownStore({ backup }: Config['settings']): { store?: string | undefined; unreadable?: string } {
  try {
    return { store: backup?.store };
  } catch (error) {
    if (!isRediscueError(error)) throw error;
    return { unreadable: error.message };
  }
}

async function readStore<T>(
  store: string,
  project: string,
  withinMs: number,
  { environment, signal }: Context,
  read: (opened: BackupStore, signal: AbortSignal) => Promise<T>,
): Promise<{ store: string; unreadable: string | null; value: T | null }> {
  // Plain time: this is a part of the budget, which ends whatever hangs.
  const within = signalWithin(withinMs, signal);
  const ended = new Promise<never>((_, reject) =>
    within.addEventListener('abort', () => reject(within.reason), { once: true }),
  );
  ended.catch(() => undefined);
  try {
    const opened = await openProjectStore(store, project, environment);
    return { store: opened.fullAddress, unreadable: null, value: await Promise.race([read(opened, within), ended]) };
  } catch (error) {
    if (!isRediscueError(error) && !within.aborted) throw error;
    return { store, unreadable: isRediscueError(error) ? error.message : 'it did not answer in time', value: null };
  }
}
