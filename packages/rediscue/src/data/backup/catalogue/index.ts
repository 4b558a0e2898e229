import { basename } from 'node:path';
import { isRediscueError } from '../../../common/errors/errors.ts';
import { isInFuture } from '../../../common/time/duration.ts';
import { backupErrors } from '../errors.ts';
import type { KeptBackup, Manifest } from '../format/manifest.ts';
import { isDenied, storeErrors } from '../stores/errors.ts';
import type { BackupStore } from '../stores/index.ts';
import type { ListOptions } from '../stores/store.ts';
import { damageOf, isBeginningOf, isRegular, manifestOf, shortIds, timeOf, verificationOf } from './identity.ts';

const unreadableCode = backupErrors.table.unreadable.code;
const goneCode = storeErrors.table.notThere.code;
/** No manifest of even a thousand shards is longer. */
const maxBytes = 16 * 1024 * 1024;

export interface BackupListing {
  /**
   * Every good backup, the newest first, but those dated in the future last: their age is unknown. Files without a
   * manifest belong to none: they are being written, or were cut off.
   */
  backups: KeptBackup[];
  /** Those that cannot be relied on, and why. */
  damaged: DamagedBackup[];
}

interface DamagedBackup {
  id: string;
  why: string;
  /** Missing if the manifest can't be read. */
  manifest?: Pick<Manifest, 'target' | 'createdAt' | 'shards'>;
  /** It may be intact, but the store doesn't hand it out. */
  denied?: Error;
}

export interface FoundBackup extends KeptBackup {
  /** Newer backups that `latest` would have meant if they weren't damaged, the newest first. */
  skipped: DamagedBackup[];
  /** All that `latest` has chosen from, of every server, the newest first. None for an ID. */
  regular: Manifest[];
  /** How many other servers `latest` could have meant as well. */
  otherServers: number;
  /** If it could mean several: the newest backup of each server, also a damaged one. */
  ofEachServer: Choice[];
  /** Backups of the same server that `latest` has passed over, because they are dated in the future. */
  future: Choice[];
  /** A newer backup of the same data, made through another address, such as another node of a cluster. */
  newerElsewhere?: Choice | undefined;
}

interface Choice {
  id: string;
  target: string;
  createdAt: string;
  isDamaged?: boolean;
}

/** Names of a store, with their sizes. */
type Sizes = ReadonlyMap<string, number>;

export async function listBackups(store: BackupStore, signal: AbortSignal): Promise<BackupListing> {
  const listed: BackupListing = { backups: [], damaged: [] };
  const onDenied = (id: string, denied: Error) => {
    if (timeOf(id) !== null) listed.damaged.push({ id, why: denied.message, denied });
  };
  const sizes = await sizesOf(store, 'redis_', signal, onDenied);
  for (const name of sizes.keys()) {
    const id = name.slice(0, name.indexOf('/'));
    if (name !== manifestOf(id) || timeOf(id) === null) continue;
    try {
      const backup = await read(store, id, sizes, signal);
      let why = await whyIncomplete(store, backup.manifest, sizes, signal);
      if (sizes.has(damageOf(id))) why = 'a restore found that it is not what was saved';
      if (why === null) listed.backups.push(backup);
      else listed.damaged.push({ id, why, manifest: backup.manifest });
    } catch (error) {
      if (!isRediscueError(error)) throw error;
      // It was deleted meanwhile.
      if (error.code === goneCode) continue;
      if (error.code === unreadableCode) listed.damaged.push({ id, why: "its manifest can't be read" });
      else if (isDenied(error)) onDenied(id, error);
      else throw error;
    }
  }
  if (listed.backups.length === 0) assertNoneDenied(listed.damaged);
  const now = Date.now();
  const rank = ({ manifest }: KeptBackup) => Number(isInFuture(manifest.createdAt, now));
  listed.backups.sort((a, b) => rank(a) - rank(b) || b.manifest.createdAt.localeCompare(a.manifest.createdAt));
  return listed;
}

function assertNoneDenied(backups: readonly DamagedBackup[]): void {
  for (const { denied } of backups) if (denied) throw denied;
}

/**
 * The backup whose ID begins or ends like that, or for `latest` the newest good one that was not made for an incident:
 * those hold what a restore replaced. In a store of several servers, one of `origin` comes first. Throws
 * `backup/unknown`, `backup/ambiguous` and `backup/unreadable`.
 */
export async function findBackup(
  store: BackupStore,
  text: string,
  signal: AbortSignal,
  origin: string | null = null,
): Promise<FoundBackup> {
  if (text === 'latest') return latestOf(await listBackups(store, signal), origin, store.fullAddress);
  // A shell completes the path of a backup's folder.
  const name = basename(text);
  const id = timeOf(name) === null ? await wholeId(store, text, signal) : name;
  const sizes = await sizesOf(store, `${id}/`, signal);
  if (!sizes.has(manifestOf(id))) throw backupErrors.unknown({ id, store: store.fullAddress });
  const backup = await read(store, id, sizes, signal);
  return { ...backup, skipped: [], regular: [], otherServers: 0, ofEachServer: [], future: [] };
}

const createdAtOf = ({ id, manifest }: DamagedBackup): string => manifest?.createdAt ?? timeOf(id)?.toISOString() ?? '';

const asLocalhost = (target: string): string => target.replace(/(?<=\/\/)(127\.0\.0\.1|\[::1\])(?=:)/, 'localhost');

/** The targets that are this server. `localhost` and its addresses count as one, unless its own name is there. */
export const namesOf = (origin: string, targets: ReadonlySet<string>): string[] =>
  targets.has(origin) ? [origin] : [...targets].filter((each) => asLocalhost(each) === asLocalhost(origin));

/** The backups of this server, also those that were made through another of its addresses. */
export function manifestsOf(origin: string, all: readonly Manifest[]): Manifest[] {
  const own = all.filter(({ target }) => asLocalhost(target) === asLocalhost(origin));
  const histories = new Set(own.flatMap(historiesOf));
  const related = all.filter((each) => historiesOf(each).some((id) => histories.has(id)));
  const targets = new Set([...own, ...related].map(({ target }) => target));
  return all.filter(({ target }) => targets.has(target));
}

/** The targets of the other servers that share a store with this one. None if it has no backup there. */
export function otherTargets({ backups }: BackupListing, origin: string): string[] {
  const all = backups.map(({ manifest }) => manifest);
  const own = new Set(manifestsOf(origin, all));
  return own.size === 0 ? [] : [...new Set(all.filter((each) => !own.has(each)).map(({ target }) => target))];
}

/** Throws `backup/unknown`. */
function latestOf({ backups, damaged }: BackupListing, origin: string | null, store: string): FoundBackup {
  const usual = backups.filter(({ manifest }) => !manifest.incident);
  const broken = damaged.filter(({ id }) => isRegular(id));
  // The data of another server is no substitute for a damaged backup.
  const targets = new Set([...usual, ...broken].flatMap(({ manifest }) => manifest?.target ?? []));
  const own = origin === null ? [] : namesOf(origin, targets);
  const mayBeMeant = ({ manifest }: Pick<DamagedBackup, 'manifest'>) =>
    own.length === 0 || manifest === undefined || own.includes(manifest.target);
  const newest = usual.find(mayBeMeant);
  const skipped = broken
    .filter((each) => mayBeMeant(each) && createdAtOf(each) > (newest?.manifest.createdAt ?? ''))
    .toSorted((a, b) => createdAtOf(b).localeCompare(createdAtOf(a)));
  assertNoneDenied(skipped);
  if (newest === undefined)
    throw backupErrors.unknown({ id: 'latest', store, damaged: skipped, hasOthers: backups.length > 0 });
  const servers = own.length === 0 ? newestOfEachServer(usual, broken) : [];
  const regular = usual.map(({ manifest }) => manifest);
  const future = regular
    .filter((each) => each !== newest.manifest && each.target === newest.manifest.target)
    .filter(({ createdAt }) => isInFuture(createdAt, Date.now()));
  const histories = historiesOf(newest.manifest);
  const newerElsewhere = usual
    .slice(0, usual.indexOf(newest))
    .find(({ manifest }) => historiesOf(manifest).some((id) => histories.includes(id)))?.manifest;
  const otherServers = Math.max(0, servers.length - 1);
  const ofEachServer = otherServers === 0 ? [] : servers;
  return { ...newest, skipped, regular, otherServers, ofEachServer, future, newerElsewhere };
}

/** The replication IDs of a backup. Data that was read key by key has none. */
const historiesOf = ({ shards }: Pick<Manifest, 'shards'>): string[] =>
  shards.map(({ replicationId }) => replicationId).filter((id) => /^(?!0+$)[0-9a-f]{40}$/.test(id));

/**
 * Targets are one server if they are names of localhost, or if their data has the same history: a cluster may be named
 * by any of its nodes, and a primary by its Sentinels.
 */
function newestOfEachServer(good: readonly KeptBackup[], damaged: readonly DamagedBackup[]): Choice[] {
  const all = [
    ...good.map(({ manifest }) => manifest),
    ...damaged.toReversed().flatMap(({ id, manifest }) => (manifest ? [{ ...manifest, id, isDamaged: true }] : [])),
  ];
  let servers: { first: number; marks: Set<string> }[] = [];
  for (const [index, each] of all.entries()) {
    const marks = [asLocalhost(each.target), ...historiesOf(each)];
    const same = servers.filter((server) => marks.some((mark) => server.marks.has(mark)));
    const [joined = { first: index, marks: new Set<string>() }, ...others] = same;
    for (const mark of [...marks, ...others.flatMap((other) => [...other.marks])]) joined.marks.add(mark);
    servers = same.length === 0 ? [...servers, joined] : servers.filter((server) => !others.includes(server));
  }
  return servers.flatMap(({ first }) => all[first] ?? []);
}

/** Throws `backup/unknown` and `backup/ambiguous`. */
async function wholeId(store: BackupStore, text: string, signal: AbortSignal): Promise<string> {
  const all = await idsIn(store, signal);
  const [id, ...others] = all.filter((each) => isBeginningOf(each, text));
  if (id === undefined) throw backupErrors.unknown({ id: text, store: store.fullAddress });
  if (others.length === 0) return id;
  const short = shortIds(all);
  const candidates = [id, ...others]
    .map((each) => ({ id: short.get(each) ?? each, at: timeOf(each)?.toISOString() ?? '' }))
    .toSorted((a, b) => b.at.localeCompare(a.at));
  throw backupErrors.ambiguous({ text, candidates });
}

async function idsIn(store: BackupStore, signal: AbortSignal): Promise<string[]> {
  const ids: string[] = [];
  const onDenied = (id: string) => timeOf(id) && ids.push(id);
  for await (const { name } of store.list('redis_', { signal, onDenied })) {
    const id = name.slice(0, name.indexOf('/'));
    if (name === manifestOf(id) && timeOf(id) !== null) ids.push(id);
  }
  return ids;
}

/**
 * The regular backups of the same target that are older, the newest first. Mostly the first one is all that is needed.
 */
export async function* olderBackups(
  store: BackupStore,
  { id, target, createdAt }: Manifest,
  signal: AbortSignal,
): AsyncGenerator<Manifest> {
  const others = (await idsIn(store, signal)).filter((other) => isRegular(other) && other !== id);
  for (const other of others.toSorted().toReversed()) {
    if ((timeOf(other)?.getTime() ?? 0) > Date.parse(createdAt)) continue;
    const manifest = await readManifest(store, other, signal);
    if (manifest?.target === target && manifest.createdAt < createdAt) yield manifest;
  }
}

/** Null if it is gone, out of reach, or not as it was written. */
export async function readManifest(store: BackupStore, id: string, signal: AbortSignal): Promise<Manifest | null> {
  try {
    const { unsealed } = await import('../format/manifest-schema.ts');
    const manifest = unsealed(await json(store, manifestOf(id), signal));
    return manifest?.id === id ? manifest : null;
  } catch (error) {
    if (isDenied(error) || (isRediscueError(error) && error.code === goneCode)) return null;
    throw error;
  }
}

async function sizesOf(
  store: BackupStore,
  prefix: string,
  signal: AbortSignal,
  onDenied?: ListOptions['onDenied'],
): Promise<Sizes> {
  const sizes = new Map<string, number>();
  for await (const { name, bytes } of store.list(prefix, { signal, onDenied })) sizes.set(name, bytes);
  return sizes;
}

/** Null if all files of the backup are there, with their sizes. */
export async function whyIncomplete(
  store: BackupStore,
  manifest: Manifest,
  sizes: Sizes,
  signal: AbortSignal,
): Promise<string | null> {
  // It may have been finished while the list was read.
  return missing(manifest, sizes) && missing(manifest, await sizesOf(store, `${manifest.id}/`, signal));
}

/** The first file that is not there as it was put; known without reading it. */
function missing({ shards, extras }: Manifest, sizes: Sizes): string | null {
  const file = [...shards, ...extras].find((each) => sizes.get(each.file) !== each.bytes)?.file;
  if (file === undefined) return null;
  return sizes.has(file) ? `${file} has lost or gained bytes` : `${file} is missing`;
}

async function read(store: BackupStore, id: string, sizes: Sizes, signal: AbortSignal): Promise<KeptBackup> {
  const { unsealed, Verification } = await import('../format/manifest-schema.ts');
  const manifest = unsealed(await json(store, manifestOf(id), signal));
  if (manifest?.id !== id)
    throw backupErrors.unreadable({
      file: manifestOf(id),
      why: 'it was changed, or a newer version wrote it',
    });
  if (!sizes.has(verificationOf(id))) return { manifest, verified: null };
  const record = await json(store, verificationOf(id), signal).catch((error: unknown) => {
    // Another user has verified it.
    if (!isDenied(error)) throw error;
  });
  const verified = Verification.safeParse(record);
  return { manifest, verified: verified.success ? verified.data : null };
}

async function json(store: BackupStore, name: string, signal: AbortSignal): Promise<unknown> {
  const pieces: Buffer[] = [];
  for await (const piece of store.get(name, { signal, length: maxBytes })) pieces.push(piece);
  try {
    return JSON.parse(Buffer.concat(pieces).toString('utf8'));
  } catch {
    return null;
  }
}
