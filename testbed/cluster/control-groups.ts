import { existsSync, mkdirSync, readdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../eventually.ts';
import type { World } from '../world.ts';

/** The whole cluster counts as this many processes when the machine is busy. */
const weight = 8;

/** Creates a control group for the cluster in each hierarchy, and returns their paths. They go with the world. */
export function controlGroups(world: World): string[] {
  return parents().map((parent) => {
    const group = join(parent, `rediscue-kubernetes-${process.pid}`);
    mkdirSync(group);
    // The kernel needs a moment after the last process has exited.
    world.defer(() => eventually(`${group} is empty`, () => remove(group)));
    const set = (file: string, value: () => string | number) => {
      if (existsSync(join(group, file))) writeFileSync(join(group, file), String(value()));
    };
    // In version 1, a new set has no processors.
    if (existsSync(join(group, 'tasks')))
      for (const file of ['cpuset.cpus', 'cpuset.mems']) set(file, () => readFileSync(join(parent, file), 'utf8'));
    set('cpu.shares', () => 1024 * weight);
    set('cpu.weight', () => 100 * weight);
    return group;
  });
}

/** The groups of this process. With only version 2, the root: other groups with processes can have no children. */
function parents(): string[] {
  const rows = (file: string, separator: string) =>
    readFileSync(file, 'utf8')
      .trim()
      .split('\n')
      .map((line) => line.split(separator));
  const own = rows('/proc/self/cgroup', ':');
  return rows('/proc/mounts', ' ').flatMap(([, path = '', type, options = '']) => {
    if (type === 'cgroup2') return path;
    if (type !== 'cgroup') return [];
    const [, , group = '/'] =
      own.find(([, names = '']) => options.split(',').includes(names.split(',')[0] ?? '')) ?? [];
    return join(path, group);
  });
}

function remove(group: string): true {
  for (const entry of readdirSync(group, { withFileTypes: true }))
    if (entry.isDirectory()) remove(join(group, entry.name));
  rmdirSync(group);
  return true;
}
