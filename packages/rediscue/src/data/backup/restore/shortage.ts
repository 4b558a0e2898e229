import { totalmem } from 'node:os';
import { isOwnMachine } from '../../../common/network/own-machine.ts';
import { freeMemory } from '../../../common/os/memory.ts';
import { mebibyte } from '../../../common/text/bytes.ts';
import { dataSizeIn, infoNumber, sumOfReported } from '../../../facts/servers/info.ts';
import { parseInfo } from '../../../redis/index.ts';
import { SnapshotReader } from '../../../redis/rdb/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import type { Manifest } from '../format/manifest.ts';
import { type ReadableStore, shardContent } from '../format/shard-content.ts';
import { askPrimaries } from '../sources/ask-primaries.ts';

/** The memory that the servers of a target have for keys, once they are empty. */
interface Room {
  bytes: number;
  /** The source of the limit: the setting, or the machine's memory. */
  limit: 'maxmemory' | 'machine';
  /** The eviction policy: `noeviction`, `allkeys-lru` and others. */
  policy: string;
  /** The memory that a server goes on using. */
  keptBytes?: number;
}

/** There is less memory than the keys of a backup need. */
export interface Shortage extends Omit<Room, 'keptBytes'> {
  /** A `maxmemory` for each primary that would be enough. */
  neededLimit?: number;
  /** The total memory use of the backup's source server; null if the backup doesn't record it. */
  usedBytes: number | null;
}

/** Whether a backup is too large for the memory of a target. Null if it fits, or if it isn't known. */
export async function shortageOf(
  target: Target,
  readable: ReadableStore,
  manifest: Manifest,
  signal: AbortSignal,
): Promise<Shortage | null> {
  return shortageIn(await roomsOf(target, usedWhenEmpty, signal), readable, manifest, signal);
}

/** Whether a backup is too large for what `maxmemory` allows a server that will load it when it starts. */
export const shortageAtStart = (
  maxmemory: number,
  policy: string,
  readable: ReadableStore,
  manifest: Manifest,
  signal: AbortSignal,
): Promise<Shortage | null> =>
  shortageIn([{ bytes: maxmemory - emptyServerBytes, limit: 'maxmemory', policy }], readable, manifest, signal);

/** Whether keys need more memory than a target has beside its data. Null if they fit, or if it isn't known. */
export async function shortageBeside(
  target: Target,
  neededBytes: number,
  signal: AbortSignal,
): Promise<Shortage | null> {
  const rooms = await roomsOf(target, (info) => dataSizeIn(info).usedBytes, signal);
  const smallest = smallestOf(rooms);
  const bytes = sumOf(rooms);
  return smallest === undefined || neededBytes <= bytes
    ? null
    : { ...describeShortage(rooms, smallest, neededBytes), usedBytes: null };
}

/** Per primary. Empty if one doesn't say. */
async function roomsOf(
  target: Target,
  keptIn: (info: ReadonlyMap<string, string>) => number | undefined,
  signal: AbortSignal,
): Promise<Room[]> {
  const rooms: Room[] = [];
  for await (const { endpoint, replies } of askPrimaries(target, [['INFO']], signal)) {
    const info = parseInfo(replies[0] ?? null);
    const kept = info && keptIn(info);
    if (info === undefined || kept === undefined) return [];
    rooms.push(roomOf(info, endpoint.host, kept));
  }
  return rooms;
}

const smallestOf = (rooms: readonly Room[]): Room | undefined => rooms.toSorted((a, b) => a.bytes - b.bytes)[0];
const sumOf = (rooms: readonly Room[]): number => rooms.reduce((sum, room) => sum + room.bytes, 0);

/** With a quarter to spare, because shards differ and apps write. */
function describeShortage(
  rooms: readonly Room[],
  { limit, policy }: Room,
  neededBytes: number,
): Omit<Shortage, 'usedBytes'> {
  const keptBytes = Math.max(...rooms.map((room) => room.keptBytes ?? emptyServerBytes));
  const neededLimit = Math.ceil((1.25 * (keptBytes + neededBytes / rooms.length)) / mebibyte) * mebibyte;
  return { bytes: Math.max(0, sumOf(rooms)), limit, policy, neededLimit };
}

async function shortageIn(
  rooms: readonly Room[],
  readable: ReadableStore,
  manifest: Manifest,
  signal: AbortSignal,
): Promise<Shortage | null> {
  const smallest = smallestOf(rooms);
  if (smallest === undefined) return null;
  const bytes = sumOf(rooms);
  const usedBytes = await usedAtSource(readable, manifest, signal);
  // That server also used memory for its clients and replicas. Only if this is too much, the keys are worth counting.
  if ((usedBytes ?? maxBytesFor(manifest)) <= bytes || !(await needMore(bytes, readable, manifest, signal)))
    return null;
  return { ...describeShortage(rooms, smallest, usedBytes ?? maxBytesFor(manifest)), usedBytes };
}

/** A server's memory use without any keys. */
const usedWhenEmpty = (info: ReadonlyMap<string, string>): number =>
  sumOfReported(info, 'used_memory_startup', 'mem_replication_backlog', 'mem_clients_normal');
/** The same for a server that does not run yet: 0.9 MiB, measured on 7.0.15. */
const emptyServerBytes = 1024 * 1024;

/** `kept`: the memory that the server goes on using. */
function roomOf(info: ReadonlyMap<string, string>, host: string, kept: number): Room {
  const machineBytes = infoNumber(info, 'total_system_memory') || Number.POSITIVE_INFINITY;
  // A tunnel to another machine has a local address, too.
  const isHere = isOwnMachine(host) && machineBytes === totalmem();
  const machine = isHere ? freeMemory() + sumOfReported(info, 'used_memory') - kept : machineBytes;
  const setting = (dataSizeIn(info).limitBytes || Number.POSITIVE_INFINITY) - kept;
  return {
    bytes: Math.min(setting, machine),
    limit: setting <= machine ? 'maxmemory' : 'machine',
    policy: info.get('maxmemory_policy') ?? 'noeviction',
    keptBytes: kept,
  };
}

/** Snapshots begin with the memory that their server used. Backups that were made with SCAN don't. */
async function usedAtSource(
  readable: ReadableStore,
  { shards }: Manifest,
  signal: AbortSignal,
): Promise<number | null> {
  let sum = 0;
  for (const shard of shards) {
    const reader = new SnapshotReader();
    const { snapshot } = reader;
    for await (const chunk of shardContent(readable, shard, signal))
      if (!reader.write(chunk) || snapshot.auxiliary.has('used-mem') || snapshot.keys > 0) break;
    sum += Number(snapshot.auxiliary.get('used-mem') ?? Number.NaN);
  }
  return Number.isNaN(sum) ? null : sum;
}

/** Texts in a snapshot are compressed, and each key takes some memory beside its contents. */
const growth = { compressed: 8, keyBytes: 200 };

const maxBytesFor = ({ shards }: Manifest): number =>
  shards.reduce((sum, { sourceBytes, keys }) => sum + growth.compressed * sourceBytes + growth.keyBytes * keys, 0);

/** Buckets of the table of keys, and an entry in a second table for each TTL. */
const indexBytes = ({ shards }: Manifest): number =>
  shards
    .flatMap(({ databases }) => databases)
    .reduce((sum, { keys, expiring }) => sum + 8 * 2 ** Math.ceil(Math.log2(Math.max(1, keys))) + 32 * expiring, 0);

/** Whether the keys of a backup need more memory than that. Reads no further than it must. */
async function needMore(
  most: number,
  readable: ReadableStore,
  manifest: Manifest,
  signal: AbortSignal,
): Promise<boolean> {
  let bytes = indexBytes(manifest);
  for (const shard of manifest.shards) {
    const reader = new SnapshotReader({
      onKey: ({ memoryBytes }) => {
        bytes += memoryBytes;
      },
    });
    for await (const chunk of shardContent(readable, shard, signal)) {
      if (bytes > most) return true;
      if (!reader.write(chunk)) break;
    }
  }
  return bytes > most;
}
