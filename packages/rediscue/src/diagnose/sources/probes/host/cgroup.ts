import { dirname, join } from 'node:path';
import { procPath, readProc } from '../../../../common/os/proc.ts';
import type { FactData } from '../../../../facts/index.ts';

type CgroupFact = FactData<'cgroup'>;

interface ControllerPath {
  version: 1 | 2;
  /** Folder where the hierarchy is mounted. */
  root: string;
  /** Path of the group, relative to it. */
  path: string;
}

/** Finds a controller of a process's group, from its cgroup file and our own mounts. */
export function controllerPathOf(cgroup: string, mounts: string, controller: string): ControllerPath | null {
  for (const line of cgroup.split('\n')) {
    const match = /^\d+:([^:]*):(.*)$/.exec(line);
    if (!match) continue;
    const controllers = (match[1] as string).split(',');
    const version = match[1] === '' ? 2 : 1;
    if (version === 1 && !controllers.includes(controller)) continue;
    // On a mixed system, the tree of version 2 is also there, but without this controller.
    if (version === 2 && mountOf(mounts, 1, controller)) continue;
    const mount = mountOf(mounts, version, controller);
    if (!mount) continue;
    const path = match[2] as string;
    // Inside a container the mount shows only a part of the tree.
    const inside = mount.base !== '/' && path.startsWith(mount.base) ? path.slice(mount.base.length) || '/' : path;
    return { version, root: mount.point, path: inside.replace(/^(\/\.\.)+/, '') || '/' };
  }
  return null;
}

function mountOf(mounts: string, version: 1 | 2, controller: string): { point: string; base: string } | null {
  for (const line of mounts.split('\n')) {
    const [before, after] = line.split(' - ');
    const fields = before?.split(' ') ?? [];
    const [type, , options] = after?.split(' ') ?? [];
    if (version === 2 ? type === 'cgroup2' : type === 'cgroup' && options?.split(',').includes(controller))
      return { point: fields[4] as string, base: fields[3] as string };
  }
  return null;
}

/** The folder of the group, and those above it, because their limits apply too. */
function foldersOf({ root, path }: ControllerPath): string[] {
  const folders: string[] = [];
  for (let at = path; ; at = dirname(at)) {
    folders.push(join(root, at));
    if (at === '/' || at === '.') return folders;
  }
}

/** The lowest value in the group and those above it, with its folder. */
function smallest(
  place: ControllerPath,
  read: (folder: string) => number | null,
): { value: number; folder: string } | null {
  const found = foldersOf(place).flatMap((folder) => {
    const value = read(folder);
    return value === null ? [] : [{ value, folder }];
  });
  return found.toSorted((a, b) => a.value - b.value)[0] ?? null;
}

const numberIn = (file: string): number | null => {
  const text = readProc(file)?.trim();
  return text !== undefined && /^\d+$/.test(text) ? Number(text) : null;
};
const fieldIn = (file: string, field: string): number | null => {
  const match = new RegExp(`^${field} (\\d+)`, 'm').exec(readProc(file) ?? '');
  return match ? Number(match[1]) : null;
};

/** Version 1 writes a number near 2^63 for "no limit". */
const unlimited = 2 ** 60;

/** Without cached files: each save adds to them until the limit is reached, and the kernel drops them when needed. */
export function usedMemory(folder: string, version: 1 | 2): number | null {
  const used = numberIn(join(folder, version === 2 ? 'memory.current' : 'memory.usage_in_bytes'));
  const cached = (list: string) => fieldIn(join(folder, 'memory.stat'), version === 2 ? list : `total_${list}`) ?? 0;
  return used === null ? null : Math.max(0, used - cached('inactive_file') - cached('active_file'));
}

function quota(folder: string, version: 1 | 2): number | null {
  if (version === 2) {
    const match = /^(\d+) (\d+)/.exec(readProc(join(folder, 'cpu.max')) ?? '');
    return match ? Number(match[1]) / Number(match[2]) : null;
  }
  const allowed = numberIn(join(folder, 'cpu.cfs_quota_us'));
  const period = numberIn(join(folder, 'cpu.cfs_period_us'));
  return allowed !== null && allowed > 0 && period ? allowed / period : null;
}

/** Throttling counters of the group with the quota. They are read twice, to see the increase. */
interface Throttling {
  periods: number;
  throttled: number;
}

export interface CgroupReader {
  throttling(): Throttling | null;
  fact(first: Throttling | null, last: Throttling | null): CgroupFact;
}

/** Null when the process is in no group that is visible here. */
export function cgroupOf(pid: number): CgroupReader | null {
  const text = readProc(procPath(pid, 'cgroup'));
  const mounts = readProc(procPath('self', 'mountinfo'));
  if (text === null || mounts === null) return null;
  const memory = controllerPathOf(text, mounts, 'memory');
  const cpu = controllerPathOf(text, mounts, 'cpu');
  const any = memory ?? cpu;
  if (!any) return null;
  return {
    throttling() {
      if (!cpu) return null;
      for (let at = cpu.path; ; at = dirname(at)) {
        const file = join(cpu.root, at, 'cpu.stat');
        const periods = fieldIn(file, 'nr_periods');
        const throttled = fieldIn(file, 'nr_throttled');
        if (periods !== null && throttled !== null && (periods > 0 || at === '/' || at === '.'))
          return { periods, throttled };
        if (at === '/' || at === '.') return null;
      }
    },
    fact(first, last) {
      const limit =
        (
          memory &&
          smallest(memory, (at) => numberIn(join(at, memory.version === 2 ? 'memory.max' : 'memory.limit_in_bytes')))
        )?.value ?? null;
      const cores = cpu && smallest(cpu, (at) => quota(at, cpu.version));
      const folder = memory ? join(memory.root, memory.path) : '';
      return {
        version: any.version,
        path: any.path,
        memoryLimitBytes: limit === null || limit >= unlimited ? null : limit,
        memoryUsedBytes: memory ? usedMemory(folder, memory.version) : null,
        oomKills: memory
          ? fieldIn(join(folder, memory.version === 2 ? 'memory.events' : 'memory.oom_control'), 'oom_kill')
          : null,
        cpuQuotaCores: cores?.value ?? null,
        quotaFile: cores && join(cores.folder, cpu?.version === 2 ? 'cpu.max' : 'cpu.cfs_quota_us'),
        throttledPeriods: first && last ? last.throttled - first.throttled : null,
        periods: first && last ? last.periods - first.periods : null,
      };
    },
  };
}
