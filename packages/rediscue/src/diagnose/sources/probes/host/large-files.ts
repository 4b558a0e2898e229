import { constants, lstat, open, readdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { mebibyte } from '../../../../common/text/bytes.ts';
import type { DataFact, LargeFiles, LogFact } from '../../../../facts/hosting/host.ts';
import { mountOf, mountsOf, realPathIn } from './mounts.ts';

/** Searched first, because the time may not be enough for a whole disk. */
const usualFolders = ['/var/log', '/tmp', '/var/tmp', '/var/backups', '/var/lib/docker/containers', '/var/www', '/srv'];
const maxFiles = 3;
const batchSize = 64;
const sampleBytes = 65_536;
/** The lowest character that programs print to a terminal. */
const bell = 7;
/** Deleting one of these would lose the data of a Redis, or stop the machine. */
const neededFile = /\.(rdb|aof)$|^\/swap[^/]*$|^\/(usr|boot)\//;

/** Whether a search is worth its time. A failed save removes its file, so a full disk may show some free space. */
export function lacksSpace(
  { freeBytes, totalBytes, nextSnapshot: next }: DataFact,
  log: LogFact | null | undefined,
  isRefused: boolean,
): boolean {
  if (freeBytes === null || !totalBytes) return false;
  if (next !== undefined && (next.likelyBytes ?? next.leastBytes) > next.roomBytes) return true;
  const last = log?.events.findLast(({ kind, detail }) => kind === 'saved' || detail.errno === 'ENOSPC');
  return (
    freeBytes < (isRefused ? totalBytes / 10 : mebibyte) || (last?.afterLastStart === true && last.kind !== 'saved')
  );
}

/** These spread their files over many subfolders. */
const treeOfFiles = /^.*?\/(?:\.?cache|\.npm|node_modules|journal|sessions|uploads|backups?|releases)(?=\/)/;

/** Adds up files by their folder. */
export class FolderSizes {
  readonly #folders = new Map<string, { bytes: number; largest: number }>();

  add(file: string, size: number): void {
    const path = treeOfFiles.exec(file)?.[0] ?? dirname(file);
    const { bytes = 0, largest = 0 } = this.#folders.get(path) ?? {};
    this.#folders.set(path, { bytes: bytes + size, largest: Math.max(largest, size) });
  }

  /** Where a few files take most of a folder, their own names say more. */
  largest(): LargeFiles['files'] {
    return [...this.#folders]
      .flatMap(([path, { bytes, largest }]) => (bytes > largest * (maxFiles + 1) ? { path, bytes } : []))
      .toSorted((one, other) => other.bytes - one.bytes)
      .slice(0, maxFiles);
  }
}

/** Whether both ends of a file are lines of text. The logs of databases have binary lengths and checksums. */
export async function hasTextLines(path: string): Promise<boolean> {
  const file = await open(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  try {
    const { size } = await file.stat();
    for (const position of [0, Math.max(0, size - sampleBytes)]) {
      const { buffer, bytesRead } = await file.read({ buffer: Buffer.alloc(sampleBytes), position });
      const sample = buffer.subarray(0, bytesRead);
      if (!sample.includes('\n') || sample.some((byte) => byte < bell)) return false;
    }
    return true;
  } finally {
    await file.close();
  }
}

async function withKind(file: LargeFiles['files'][number]): Promise<LargeFiles['files'][number]> {
  if (!file.path.includes('log')) return file;
  return hasTextLines(file.path).then(
    (isText) => ({ ...file, isText }),
    () => file,
  );
}

/** The largest files on the disk of a folder, without `ownFiles`. It keeps nothing of their content. */
export async function largeFiles(
  folder: string,
  ownFiles: readonly string[],
  signal: AbortSignal,
): Promise<LargeFiles> {
  const look = (path: string) => lstat(path).catch(() => null);
  const real = await realPathIn('', folder);
  const device = (await look(real))?.dev;
  const mounts = mountsOf('self') ?? [];
  // A mount of another type is another disk. It isn't touched: a network disk may never answer.
  const type = mountOf(mounts, real)?.type;
  const mayBeOnDisk = (path: string) => mountOf(mounts, path)?.type === type;
  const seen = new Set((await Promise.all(ownFiles.map(look))).map((stats) => stats?.ino));
  const found: LargeFiles = { files: [], top: real, isCutShort: false };
  const folders = new FolderSizes();

  const points = mounts.map(({ point }) => point).filter(mayBeOnDisk);
  for (const point of points) {
    const stats = await look(point);
    if (stats?.isDirectory() && stats.dev === device && point.length < found.top.length) found.top = point;
  }

  async function visit(path: string, queue: string[]): Promise<void> {
    const stats = mayBeOnDisk(path) ? await look(path) : null;
    if (stats === null || stats.dev !== device || seen.has(stats.ino)) return;
    seen.add(stats.ino);
    if (stats.isFile() && !neededFile.test(path)) {
      folders.add(path, stats.blocks * 512);
      found.files = [...found.files, { path, bytes: stats.blocks * 512 }]
        .toSorted((one, other) => other.bytes - one.bytes)
        .slice(0, maxFiles);
    }
    if (!stats.isDirectory()) return;
    for (const name of await readdir(path).catch(() => [])) queue.push(join(path, name));
  }

  for (const queue of [[real, ...usualFolders], points])
    while (queue.length > 0 && !found.isCutShort) {
      if (signal.aborted) found.isCutShort = true;
      else await Promise.all(queue.splice(0, batchSize).map((path) => visit(path, queue)));
    }
  return { ...found, files: await Promise.all(found.files.map(withKind)), folders: folders.largest() };
}
