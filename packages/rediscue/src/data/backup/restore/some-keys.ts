import { errors } from '../../../common/errors/errors.ts';
import type { KeyPattern } from '../../../redis/index.ts';
import type { KeyRecord } from '../../../redis/rdb/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import type { Manifest } from '../format/manifest.ts';
import type { ReadableStore } from '../format/shard-content.ts';
import { settledSources } from '../sources/reshard.ts';
import { wholeValues } from '../sources/scan.ts';
import { readDumps } from './dumps.ts';
import type { Loss } from './losses.ts';
import type { LateWrites } from './overwriter.ts';
import { evictedSince, readCounts } from './prove-restored.ts';
import { openDestination } from './to-server.ts';
import { planTransfer } from './transfer.ts';
import { Samples } from './trial.ts';
import { type Destination, writeBackup } from './write-backup.ts';
import type { KeyWriter, Placement } from './writer.ts';

/** Some of the keys of a backup, and how they are to be called. */
export interface Selection {
  /** One of them has to match; none: all keys do. */
  patterns: readonly KeyPattern[];
  /** Numbers of databases; none: all of them. */
  databases: readonly number[];
  /** Replaces the beginning of the pattern in the restored names; null: they keep their names. */
  prefix: Buffer | null;
  /** The database that they are written to; null: each key to its own. */
  into: number | null;
}

/** The name that a key gets; null for one that is not meant. */
export function nameFor({ patterns, databases, prefix }: Selection, { db, key, expiresAt }: KeyRecord): Buffer | null {
  // A key that has expired since stays deleted, as the application expects.
  if (expiresAt !== null && expiresAt <= Date.now()) return null;
  if (databases.length > 0 && !databases.includes(db)) return null;
  const pattern = patterns.find(({ matches }) => matches(key));
  if (pattern === undefined && patterns.length > 0) return null;
  return prefix === null ? key : Buffer.concat([prefix, key.subarray(pattern?.prefix.length ?? 0)]);
}

/**
 * How many keys of a backup are meant, of which databases and kinds, and the memory that they need. Throws
 * `backup/newer-data`.
 */
export async function countKeys(
  readable: ReadableStore,
  manifest: Manifest,
  selection: Selection,
  signal: AbortSignal,
): Promise<{ count: number; databases: Set<number>; bytes: number; samples: Samples }> {
  const found = { count: 0, databases: new Set<number>(), bytes: 0, samples: new Samples() };
  const renamed = selection.prefix !== null && selection.patterns.length > 1 ? new Set<string>() : null;
  const wants = (key: KeyRecord) => {
    const name = nameFor(selection, key);
    if (name === null) return false;
    if (renamed?.add(`${key.db} ${name.toString('latin1')}`).size === found.count)
      throw errors.conflictingOptions({
        options: '--to-prefix and these --keys',
        why: 'Two keys would get the same name. Restore each pattern with a prefix of its own.',
      });
    found.count += 1;
    found.bytes += key.memoryBytes;
    found.databases.add(selection.into ?? key.db);
    return found.samples.wants(key);
  };
  await readDumps({ readable, manifest, signal }, { wants, onDump: (key, dump) => found.samples.onDump(key, dump) });
  return found;
}

/** Whether a key is meant. */
export const isSelected =
  (selection: Selection) =>
  (key: KeyRecord): boolean =>
    nameFor(selection, key) !== null;

/** Whether a restore could write a key of this name. */
export const mayWrite = ({ patterns, prefix }: Selection, key: Buffer): boolean =>
  prefix === null
    ? patterns.length === 0 || patterns.some(({ matches }) => matches(key))
    : key.subarray(0, prefix.length).equals(prefix);

export interface RestoreKeysRequest {
  readable: ReadableStore;
  manifest: Manifest;
  target: Target;
  selection: Selection;
  /** Counts of the selected keys, from `countKeys`. */
  databases: ReadonlySet<number>;
  /** Replace keys that are there; otherwise they stay as they are. */
  overwrite: boolean;
  /** With `overwrite`, if there is a backup of the current data. */
  late?: LateWrites | null;
  onProgress: (keys: number) => void;
  onKeys?: KeyWriter['onKeys'];
  signal: AbortSignal;
}

/**
 * Writes some keys of a backup to a running server, or cluster, beside what it holds. `left`: keys that were there
 * already, and stayed as they were. `evicted`: keys that the servers deleted meanwhile, because their memory was full;
 * null: unknown.
 */
export async function restoreKeys({
  readable,
  manifest,
  target,
  selection,
  databases,
  overwrite,
  late = null,
  onProgress,
  onKeys,
  signal,
}: RestoreKeysRequest): Promise<{ keys: number; left: number; evicted: number | null; losses: Loss[] }> {
  const destinations: Destination[] = [];
  try {
    for (const group of await settledSources(target, signal))
      destinations.push(await openDestination(group, target, databases, signal));
    for (const { writer, connection } of destinations) {
      connection.allow(wholeValues);
      writer.onKeys = onKeys;
      writer.shareServer(overwrite ? late : null);
    }
    const backup = { readable, manifest, signal };
    const { samples } = await countKeys(readable, manifest, selection, signal);
    const transfer = await planTransfer({ ...backup, servers: destinations, samples, only: isSelected(selection) });
    const before = await readCounts(destinations, signal);
    const sum = (count: 'written' | 'left') => destinations.reduce((total, { writer }) => total + writer[count], 0);
    const place = (key: KeyRecord): Placement | null => {
      const name = nameFor(selection, key);
      const mode = overwrite ? 'overwrite' : 'keep';
      return name && { name: Buffer.from(name), database: selection.into ?? key.db, mode };
    };
    await writeBackup({ ...backup, destinations, transfer, place, onProgress: () => onProgress(sum('written')) });
    return {
      keys: sum('written'),
      left: sum('left'),
      evicted: await evictedSince(destinations, before, signal),
      losses: transfer.losses,
    };
  } finally {
    for (const { connection } of destinations) connection.close();
  }
}
