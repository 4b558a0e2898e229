import { isRediscueError } from '../../../common/errors/errors.ts';
import { signalWithin } from '../../../common/time/deadline.ts';
import { dayMs, isInFuture } from '../../../common/time/duration.ts';
import type { Manifest } from '../format/manifest.ts';
import { jsonContent } from '../format/objects.ts';
import type { BackupStore, StoredObject } from '../stores/store.ts';
import { type EmptiedServer, emptiedServers } from './emptied.ts';
import { damageOf, isRegular, manifestOf, timeOf, verificationOf } from './identity.ts';
import { listBackups, manifestsOf, otherTargets, readManifest, whyIncomplete } from './index.ts';
import { recentManifests } from './recent-manifests.ts';

const failureName = 'last-failure.json';
const maxBytes = 64 * 1024;
const listingMs = 10_000;
/** After this time, a backup of any server ends a failure: the server that failed may be retired. */
const retiredMs = 2 * dayMs;

interface DatedBackup {
  id: string;
  at: string;
}

/** The state of the backups in a store. */
export interface BackupCondition {
  oldest: DatedBackup | null;
  newest: DatedBackup | null;
  /** The newest backup of the server that has waited longest for one. `target` is its name in rediscue.yaml. */
  stalest?: (DatedBackup & { target: string }) | undefined;
  /** Of several servers, those without any backup, by their names in rediscue.yaml. */
  withoutBackup?: string[] | undefined;
  /** The backup that was verified last, and when. */
  proven: DatedBackup | null;
  /** The last failed backup, if none of that server succeeded since. */
  failure: { at: string; code: string; why: string } | null;
  damaged: DatedBackup[];
  /** Servers whose newest backup is empty or nearly so, though an older one holds data. */
  emptied: EmptiedServer[];
}

/** `servers`: the origin of each server that is in use, by its name. Others in the store may be retired. */
export async function conditionOf(
  store: BackupStore,
  signal: AbortSignal,
  servers: ReadonlyMap<string, string> = new Map(),
): Promise<BackupCondition> {
  const dated: Record<'whole' | 'proven' | 'damaged', DatedBackup[]> = { whole: [], proven: [], damaged: [] };
  const now = Date.now();
  const made: DatedBackup[] = [];
  const sizes = new Map<string, number>();
  for await (const { name, bytes, modifiedAt } of readableFiles(store, signal)) {
    const id = name.slice(0, name.indexOf('/'));
    const createdAt = timeOf(id);
    if (createdAt === null) continue;
    if (name === manifestOf(id)) {
      dated.whole.push({ id, at: createdAt.toISOString() });
      made.push({ id, at: modifiedAt.toISOString() });
    }
    sizes.set(name, bytes);
    if (name === verificationOf(id)) dated.proven.push({ id, at: modifiedAt.toISOString() });
    if (name === damageOf(id)) dated.damaged.push({ id, at: modifiedAt.toISOString() });
  }
  // Ids are in the order of time, but for those of incidents.
  // A backup that is dated in the future would hide that no more are made: it counts as the newest only if all are.
  const isPast = ({ at }: DatedBackup) => !isInFuture(at, now);
  const usable = (all: DatedBackup[]) => (all.some(isPast) ? all.filter(isPast) : all);
  const whole = usable(dated.whole).toSorted((one, other) => (one.at < other.at ? -1 : 1));
  const [oldest = null, newest = null] = [whole.at(0), whole.at(-1)];
  const regular = whole.map(({ id }) => id).filter(isRegular);
  const recent = await recentManifests(store, regular.toReversed(), [...servers.values()], signal);
  const byTarget = [...Map.groupBy(recent, ({ target }) => target).values()];
  for (const [last] of byTarget)
    if (last && !sizes.has(damageOf(last.id)) && (await whyIncomplete(store, last, sizes, signal)) !== null)
      dated.damaged.push({ id: last.id, at: new Date(now).toISOString() });
  const [stalest] = [...servers]
    .flatMap(([target, origin]) => {
      const [last] = manifestsOf(origin, recent);
      return last === undefined ? [] : { id: last.id, at: last.createdAt, target };
    })
    .toSorted((one, other) => one.at.localeCompare(other.at));
  const { failure = null, others = [] } = await readFailure(store, signal);
  // Both times come from the clock of the store: the machine that failed may have another time.
  let failedAt = '';
  for await (const { name, modifiedAt } of store.list(failureName, { signal }))
    if (name === failureName) failedAt = modifiedAt.toISOString();
  const isShared = others.length > 0 && now - Date.parse(failedAt) < retiredMs;
  let isOver = false;
  for (const { id, at } of usable(made))
    if (at >= failedAt) isOver ||= !isShared || !others.includes((await readManifest(store, id, signal))?.target);
  return {
    oldest,
    newest,
    ...(byTarget.length > 1 && stalest && { stalest }),
    // A backup that wasn't read may be of any server.
    ...(servers.size > 1 && recent.length === regular.length && { withoutBackup: withoutBackup(servers, recent) }),
    proven: latest(usable(dated.proven)),
    damaged: dated.damaged,
    failure: isOver ? null : failure,
    emptied: await emptiedServers(store, byTarget, signal),
  };
}

/** None if a backup is of an unknown address: another machine may know one of these servers by it. */
function withoutBackup(servers: ReadonlyMap<string, string>, all: readonly Manifest[]): string[] {
  const known = new Set([...servers.values()].flatMap((origin) => manifestsOf(origin, all)));
  if (known.size < all.length) return [];
  const lacking = [...servers].filter(([, origin]) => manifestsOf(origin, all).length === 0);
  // One backup has all databases of a server.
  return [...Map.groupBy(lacking, ([, origin]) => origin).values()].flatMap(([first]) => first?.[0] ?? []);
}

/** Leaves out the backups of other users, but throws if one of them is the newest: then the state is unknown. */
async function* readableFiles(store: BackupStore, signal: AbortSignal): AsyncGenerator<StoredObject> {
  const denied = new Map<string, Error>();
  let newest = 0;
  for await (const file of store.list('redis_', { signal, onDenied: (id, error) => denied.set(id, error) })) {
    const id = file.name.slice(0, file.name.indexOf('/'));
    if (file.name === manifestOf(id)) newest = Math.max(newest, Number(timeOf(id)));
    yield file;
  }
  for (const [id, error] of denied) if (Number(timeOf(id)) > newest) throw error;
}

/** The backups that a check has marked as damaged, and when. */
export async function damagedIn(store: BackupStore, signal: AbortSignal): Promise<DatedBackup[]> {
  const damaged: DatedBackup[] = [];
  for await (const { name, modifiedAt } of readableFiles(store, signal)) {
    const id = name.slice(0, name.indexOf('/'));
    if (name === damageOf(id)) damaged.push({ id, at: modifiedAt.toISOString() });
  }
  return damaged;
}

/**
 * Records in the store that a backup failed, for later reports. A failure to record it adds nothing, and is ignored.
 */
export async function recordFailure(
  store: BackupStore,
  error: unknown,
  signal: AbortSignal,
  origin = '',
): Promise<void> {
  if (!isRediscueError(error) || signal.aborted) return;
  const listed = await listBackups(store, signalWithin(listingMs, signal)).catch(() => null);
  // Later backups of these servers don't end the failure.
  const others = listed === null ? [] : otherTargets(listed, origin);
  const failure = { at: new Date().toISOString(), code: error.code, why: error.message, others };
  await store.put(failureName, jsonContent(failure), { signal }).catch(() => undefined);
}

async function readFailure(
  store: BackupStore,
  signal: AbortSignal,
): Promise<{ failure?: BackupCondition['failure']; others?: unknown[] }> {
  let text = '';
  try {
    for await (const chunk of store.get(failureName, { signal, length: maxBytes })) text += chunk.toString('utf8');
    const { at, code, why, others } = JSON.parse(text);
    if (![at, code, why].every((each) => typeof each === 'string')) return {};
    return { failure: { at, code, why }, others: [others ?? []].flat() };
  } catch (error) {
    if (error instanceof SyntaxError || (isRediscueError(error) && error.code === 'store/not-there')) return {};
    throw error;
  }
}

const latest = (dated: readonly DatedBackup[]): DatedBackup | null =>
  dated.reduce<DatedBackup | null>((last, each) => (last === null || each.at > last.at ? each : last), null);
