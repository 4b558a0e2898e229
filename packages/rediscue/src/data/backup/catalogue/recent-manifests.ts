import type { Manifest } from '../format/manifest.ts';
import type { BackupStore } from '../stores/store.ts';
import { manifestsOf, readManifest } from './index.ts';

const batchSize = 32;
/** The first is a week of hourly backups. More are read only to find a server that has none among them. */
const maxManifests = { usual: 192, searching: 1024 };
/** A cache may have no backup at all. In a distant bucket, the search for one would use up the diagnosis's time. */
const searchMs = 2000;

/** Manifests never change. The agent asks every minute, and each request to a bucket costs money. */
let lastRead = new Map<string, Manifest>();

/** The readable manifests, the newest first, as `ids` are. `origins`: the servers to search for. */
export async function recentManifests(
  store: BackupStore,
  ids: readonly string[],
  origins: readonly string[],
  signal: AbortSignal,
): Promise<Manifest[]> {
  const all: Manifest[] = [];
  const keyOf = (id: string) => `${store.fullAddress} ${id}`;
  const read = (id: string) => lastRead.get(keyOf(id)) ?? readManifest(store, id, signal);
  const until = performance.now() + searchMs;
  const isDone = () => performance.now() > until || origins.every((origin) => manifestsOf(origin, all).length > 0);
  for (let from = 0; from < Math.min(ids.length, maxManifests.searching); from += batchSize) {
    if (from >= maxManifests.usual && isDone()) break;
    const batch = await Promise.all(ids.slice(from, from + batchSize).map(read));
    all.push(...batch.filter((manifest) => manifest !== null));
  }
  lastRead = new Map(all.map((manifest) => [keyOf(manifest.id), manifest]));
  // IDs don't show which of two backups of the same second is newer.
  return all.toSorted((one, other) => other.createdAt.localeCompare(one.createdAt));
}
