import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { owner } from './abandoned.ts';
import { eventually } from './eventually.ts';
import type { World } from './world.ts';

/** Times the usual weight: the highest that both versions of control groups allow. */
const most = 100;

let count = 0;
const firstVersion = '/sys/fs/cgroup/cpu';

/** A control group for one process. It is removed with the world. */
function groupOf(world: World, pid: number): { path: string; isFirst: boolean } {
  count += 1;
  const name = `rediscue-${owner()}-${count}`;
  const isFirst = existsSync(`${firstVersion}/cpu.cfs_quota_us`);
  const path = isFirst ? `${firstVersion}/${name}` : `/sys/fs/cgroup/${name}`;
  mkdirSync(path);
  // The kernel needs a moment after the last process has exited.
  world.defer(() => eventually('the control group is empty', () => rmdirSync(path) === undefined));
  writeFileSync(`${path}/cgroup.procs`, String(pid));
  return { path, isFirst };
}

/**
 * Limits a process to this share of a core, in its own control group. Returns a function that changes the share. Needs
 * root.
 */
export function limitCpu(world: World, pid: number, cores: number): (cores: number) => void {
  const periodMicros = 100_000;
  const group = groupOf(world, pid);
  const { path, isFirst } = group;
  // Only the quota limits it.
  prefer(group, most);
  const share = (some: number) => {
    if (isFirst) writeFileSync(`${path}/cpu.cfs_quota_us`, String(some * periodMicros));
    else writeFileSync(`${path}/cpu.max`, `${some * periodMicros} ${periodMicros}`);
  };
  share(cores);
  return share;
}

/**
 * Gives a process most of a core on a busy machine. Needs root. With `isAlone`, it gets all that it wants, which would
 * make the servers of other tests stand still.
 */
export function preferCpu(world: World, pid: number, { isAlone = false } = {}): void {
  prefer(groupOf(world, pid), isAlone ? most : 16);
}

/**
 * Keeps a process on one core, in a control group that counts as one process for the rest of the machine. Returns a
 * prefix that starts other programs there: they take time from each other, and from nobody else. Needs root.
 */
export function crowdedCore(world: World, pid: number): string[] {
  const { path } = groupOf(world, pid);
  const [, core = '0'] = /^Cpus_allowed_list:\s*(\d+)/m.exec(readFileSync('/proc/self/status', 'utf8')) ?? [];
  execFileSync('taskset', ['--all-tasks', '--pid', '--cpu-list', core, String(pid)]);
  return ['taskset', '--cpu-list', core, 'sh', '-c', 'echo $$ > "$0" && exec "$@"', `${path}/cgroup.procs`];
}

function prefer({ path, isFirst }: ReturnType<typeof groupOf>, times: number): void {
  if (isFirst) writeFileSync(`${path}/cpu.shares`, String(1024 * times));
  else writeFileSync(`${path}/cpu.weight`, String(100 * times));
}

/** Whether such a group can be created here. */
export function canLimitCpu(): boolean {
  const parent = existsSync(`${firstVersion}/cpu.cfs_quota_us`) ? firstVersion : '/sys/fs/cgroup';
  const group = `${parent}/rediscue-try-${owner()}`;
  try {
    mkdirSync(group);
    const can = existsSync(`${group}/cpu.cfs_quota_us`) || existsSync(`${group}/cpu.max`);
    rmdirSync(group);
    return can;
  } catch {
    return false;
  }
}
