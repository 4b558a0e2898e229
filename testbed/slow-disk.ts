import { existsSync, mkdirSync, rmdirSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname } from 'node:path';
import { owner } from './abandoned.ts';
import { eventually } from './eventually.ts';
import { World } from './world.ts';

let count = 0;
const firstVersion = '/sys/fs/cgroup/blkio';

/** The folder of `npm test` may be in memory, unlike the one that holds it. */
const onDisk = process.env.REDISCUE_SCRATCH === undefined ? tmpdir() : dirname(process.env.REDISCUE_SCRATCH);

/** A world whose disk can be slowed down. If this process is killed, the next run removes its folder. */
export const worldOnDisk = (): World => new World(`rediscue-run-${owner()}-`, onDisk);

/** The disk that holds a folder, as control groups name it: `254:0`. */
function diskOf(folder: string): string {
  const { dev } = statSync(folder);
  return `${(dev >> 8) & 0xfff}:${(dev & 0xff) | ((dev >> 12) & 0xfff00)}`;
}

/** Lets a process write so many bytes a second to the disk of its world. Returns what takes the limit away. */
export function slowDisk(world: World, pid: number, bytesPerSecond: number): () => void {
  count += 1;
  const name = `rediscue-${owner()}-${1000 + count}`;
  const isFirst = existsSync(firstVersion);
  const path = isFirst ? `${firstVersion}/${name}` : `/sys/fs/cgroup/${name}`;
  mkdirSync(path);
  // The kernel takes a moment to forget the last process.
  world.defer(() => eventually('the control group is empty', () => rmdirSync(path) === undefined));
  const disk = diskOf(world.folder);
  const limit = (bytes: number | null) =>
    isFirst
      ? writeFileSync(`${path}/blkio.throttle.write_bps_device`, `${disk} ${bytes ?? 0}`)
      : writeFileSync(`${path}/io.max`, `${disk} wbps=${bytes ?? 'max'}`);
  limit(bytesPerSecond);
  writeFileSync(`${path}/cgroup.procs`, String(pid));
  // A process that still waits for the disk could not end.
  const release = () => limit(null);
  world.defer(release);
  return release;
}

/** Whether that works here: the folder for temporary files may lie in memory, or on a part of a disk. */
export function canSlowDisk(folder = onDisk): boolean {
  const hasGroups = existsSync(`${firstVersion}/blkio.throttle.write_bps_device`);
  return hasGroups && existsSync(`/sys/dev/block/${diskOf(folder)}/queue`);
}

/** A prefix for a command: each of its syncs takes this long, as on an overloaded disk. It needs `can('tracer')`. */
export const slowSyncs = (ms: number): string[] => [
  ...['strace', '-D', '-f', '-o', '/dev/null'],
  ...['-e', 'trace=fdatasync', '-e', `inject=fdatasync:delay_enter=${ms * 1000}`],
];
