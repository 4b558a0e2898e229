import { createReadStream } from 'node:fs';
import { readdir, stat, statfs } from 'node:fs/promises';
import { dirname, isAbsolute, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { isRediscueError } from '../../../common/errors/errors.ts';
import { isOwnMachine } from '../../../common/network/own-machine.ts';
import { procPath, statOf } from '../../../common/os/proc.ts';
import { infoNumber, sumOfReported } from '../../../facts/servers/info.ts';
import { type Ask, ConnectionLost, parseConfig, parseInfo } from '../../../redis/index.ts';
import { isSnapshot } from '../../../redis/rdb/is-snapshot.ts';
import { predictSnapshot, type SnapshotSizes } from '../../../redis/rdb/next-snapshot.ts';
import type { Target } from '../../../redis/target/index.ts';
import { backupErrors } from '../errors.ts';
import { total } from '../format/contents.ts';
import type { Manifest } from '../format/manifest.ts';
import { askPrimaries } from './ask-primaries.ts';
import { findSources, type SourceGroup } from './find.ts';

type Info = ReadonlyMap<string, string>;

/** The disk of a server on this machine. The server refuses all writes once it can't save there. */
interface ServerDisk extends SnapshotSizes {
  folder: string;
  snapshot: string;
  device: number;
  freeBytes: number;
  /** The size of its snapshot file; null if that is unknown. */
  lastBytes: number | null;
  hasSavePoints: boolean;
  hasLog: boolean;
}

const startToleranceMs = 10_000;
/** Left free for new writes, but no more than a quarter of the spare space. */
const marginBytes = 64 * 1024 ** 2;
/** What a RESTORE takes in the append-only file, beside the name and value of its key. */
const commandBytes = 60;

/** Null unless the server's process and folder can be seen from here. */
export async function diskOf(info: Info | undefined, ask: Ask): Promise<ServerDisk | null> {
  const [pid, uptime] = [infoNumber(info, 'process_id'), infoNumber(info, 'uptime_in_seconds')];
  if (info === undefined || pid === undefined || uptime === undefined) return null;
  // Tunnels and containers have local addresses, too.
  const found = statOf(pid);
  if (found?.startedAtMs == null || !/redis|valkey/.test(found.name)) return null;
  if (Math.abs(Date.now() - uptime * 1000 - found.startedAtMs) > startToleranceMs) return null;
  const names = ['dir', 'dbfilename', 'save'];
  const replies = await ask(names.map((name) => ['CONFIG', 'GET', name]));
  const [dir, file, save] = names.map((name, at) => parseConfig(replies[at] ?? null)?.get(name));
  // Only root and the server's user may follow the link.
  for (const folder of [procPath(pid, 'cwd'), dir ?? '']) {
    const space = await spaceOf(folder);
    if (space === null) continue;
    const path = join(folder, file ?? (await findSnapshotIn(folder)));
    const lastBytes = await sizeOf(path);
    const freeBytes = space.freeBytes + (info.get('rdb_bgsave_in_progress') === '1' ? await draftBytes(folder) : 0);
    const hasLog = info.get('aof_enabled') === '1';
    return {
      folder,
      snapshot: path,
      device: space.device,
      freeBytes,
      ...(await predictSnapshot(path, lastBytes, info)),
      lastBytes,
      hasSavePoints: Boolean(save ?? lastBytes),
      hasLog,
    };
  }
  return null;
}

/** Without an earlier snapshot to judge by, it may be as large as the data in memory. */
export const estimateSnapshot = ({ likelyBytes }: ServerDisk, info: Info): number =>
  likelyBytes ?? sumOfReported(info, 'used_memory_dataset');

/** For a user who may not read `dbfilename`: the largest snapshot in a server's folder. Empty if that can't be read. */
async function findSnapshotIn(folder: string): Promise<string> {
  const entries = await readdir(folder, { withFileTypes: true }).catch(() => null);
  if (entries === null) return '';
  let found = { name: 'dump.rdb', bytes: 0 };
  for (const { name } of entries.filter((entry) => entry.isFile() && !/^temp-|\.aof$/.test(entry.name))) {
    const path = join(folder, name);
    const head = await buffer(createReadStream(path, { end: 8 })).catch(() => null);
    // Only the server's user may read its files.
    const bytes = (head === null ? name.endsWith('.rdb') : isSnapshot(head)) ? ((await sizeOf(path)) ?? 0) : 0;
    if (bytes > found.bytes) found = { name, bytes };
  }
  return found.name;
}

/** Some file systems report no size. */
const spaceOf = (folder: string) =>
  Promise.all([stat(folder), statfs(folder)]).then(
    ([{ dev }, { blocks, bavail, bsize }]) => (blocks === 0 ? null : { device: dev, freeBytes: bavail * bsize }),
    () => null,
  );

const sizeOf = (file: string): Promise<number | null> =>
  stat(file).then(
    (found) => (found.isFile() ? found.size : null),
    ({ code }: NodeJS.ErrnoException) => (code === 'ENOENT' ? 0 : null),
  );

/** What a running save has written so far. About as much is free again when it ends. */
async function draftBytes(folder: string): Promise<number> {
  let sum = 0;
  for (const name of await readdir(folder).catch(() => []))
    if (/^temp-\d+\.rdb$/.test(name)) sum += (await sizeOf(join(folder, name))) ?? 0;
  return sum;
}

async function disksOf(
  target: Target,
  groups: readonly SourceGroup[],
  isWanted: (info: Info) => boolean,
  signal: AbortSignal,
): Promise<(ServerDisk & { server: string })[]> {
  const local = groups.filter(({ candidates }) =>
    candidates.some(({ endpoint }) => endpoint.path !== null || isOwnMachine(endpoint.host)),
  );
  const disks = [];
  try {
    for await (const { endpoint, replies, ask } of askPrimaries(target, [['INFO']], signal, local)) {
      const info = parseInfo(replies[0] ?? null);
      const disk = info !== undefined && isWanted(info) ? await diskOf(info, ask) : null;
      if (disk?.hasLog || disk?.hasSavePoints) disks.push({ ...disk, server: endpoint.subject });
    }
  } catch (error) {
    unlessUnreachable(error, signal);
  }
  return disks;
}

/** The work itself reports a server that can't be used, or does without it. */
function unlessUnreachable(error: unknown, signal: AbortSignal): never[] {
  if (signal.aborted || !(isRediscueError(error) || error instanceof ConnectionLost)) throw error;
  return [];
}

/** Call it before you write that many bytes. Throws `backup/shared-disk`. */
export type SpaceGuard = (bytes: number) => Promise<void>;

/** Keeps a copy of a target's data from taking the disk space that its primaries need. `path` may not exist yet. */
export async function guardSpace(
  path: string,
  target: Target,
  signal: AbortSignal,
  { groups: known, keepsGrowing = false }: { groups?: readonly SourceGroup[]; keepsGrowing?: boolean } = {},
): Promise<SpaceGuard | null> {
  // The address of a bucket is no path.
  if (!isAbsolute(path)) return null;
  let folder = path;
  while (folder !== dirname(folder) && (await stat(folder).catch(() => null)) === null) folder = dirname(folder);
  const space = await spaceOf(folder);
  if (space === null) return null;
  const groups = known ?? (await findSources(target, signal).catch((error) => unlessUnreachable(error, signal)));
  // Neither a copy nor a snapshot is much larger than the data in memory.
  const isTight = (info: Info) =>
    keepsGrowing || space.freeBytes < 3 * groups.length * sumOfReported(info, 'used_memory') + marginBytes;
  const [disk] = (await disksOf(target, groups, isTight, signal))
    .filter(({ device }) => device === space.device)
    .sort((a, b) => b.leastBytes - a.leastBytes);
  if (disk === undefined) return null;
  // If its next snapshot fails anyway, a copy is needed all the more.
  const saves = disk.hasSavePoints && disk.leastBytes <= disk.freeBytes;
  if (!saves && !disk.hasLog) return null;
  let forSnapshot = saves ? disk.leastBytes : 0;
  const margin = Math.min(marginBytes, Math.round((disk.freeBytes - forSnapshot) / 4));
  return async (bytes) => {
    const latest = saves ? await sizeOf(disk.snapshot) : null;
    if (latest && latest !== disk.lastBytes) forSnapshot = latest;
    const spare = ((await spaceOf(folder))?.freeBytes ?? Number.POSITIVE_INFINITY) - bytes - margin;
    if (spare >= forSnapshot || (spare >= 0 && spare + (await draftBytes(disk.folder)) >= forSnapshot)) return;
    throw backupErrors.sharedDisk({ server: disk.server, path });
  };
}

/** Throws `backup/no-disk-space` if the primaries couldn't save the data of a backup in place of their own. */
export function assertDiskTakes(manifest: Manifest, target: Target, signal: AbortSignal): Promise<void> {
  const { keys, source } = total(manifest);
  return assertRoom(target, signal, ({ hasLog, hasSavePoints, lastBytes }, shards) => {
    // Emptying a server empties its snapshot, but its append-only file only grows.
    const forLog = hasLog ? (source + keys * commandBytes) / shards : 0;
    return forLog + (hasSavePoints && lastBytes !== null ? source / shards - lastBytes : 0);
  });
}

/** Throws `backup/no-disk-space` if the append-only files of the primaries couldn't take commands of this size. */
export const assertLogTakes = (bytes: number, target: Target, signal: AbortSignal): Promise<void> =>
  assertRoom(target, signal, ({ hasLog }, shards) => (hasLog ? bytes / shards : 0));

async function assertRoom(
  target: Target,
  signal: AbortSignal,
  growthOf: (disk: ServerDisk, shards: number) => number,
): Promise<void> {
  const groups = await findSources(target, signal).catch((error) => unlessUnreachable(error, signal));
  const byDevice = new Map<number, number>();
  for (const disk of await disksOf(target, groups, () => true, signal)) {
    const neededBytes = (byDevice.get(disk.device) ?? 0) + Math.round(growthOf(disk, groups.length));
    byDevice.set(disk.device, neededBytes);
    if (neededBytes > disk.freeBytes)
      throw backupErrors.noDiskSpace({ server: disk.server, freeBytes: disk.freeBytes, neededBytes, work: 'restore' });
  }
}
