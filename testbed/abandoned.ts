import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, rmSync, statSync } from 'node:fs';

/** Linux numbers its namespaces from just above this. Names have to be short, because sockets' paths contain them. */
const firstNamespace = 0xefff_fff0;

/** A process ID means something only in its own process table. */
function processTable(): string {
  const number = statSync('/proc/self/ns/pid', { throwIfNoEntry: false })?.ino ?? firstNamespace;
  return Math.abs(number - firstNamespace).toString(36);
}

/** The part of a name that says which process owns a folder, a namespace or a control group. */
export const owner = (pid: number = process.pid): string => `${pid}x${processTable()}`;

/**
 * Whether the owner that follows `prefix` in a name is proven to have exited. A killed process leaves its things
 * behind. Nothing is known about an owner in another process table.
 */
export function isAbandoned(name: string, prefix: string): boolean {
  const [named = ''] = name.startsWith(prefix) ? name.slice(prefix.length).split('-') : [];
  const pid = Number.parseInt(named, 10);
  if (named !== owner(pid)) return false;
  try {
    process.kill(pid, 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ESRCH';
  }
}

/** Removes the network namespaces of killed processes. */
export function removeAbandonedNamespaces(): void {
  const folder = '/run/netns';
  for (const name of existsSync(folder) ? readdirSync(folder) : []) {
    if (!isAbandoned(name, 'rediscue-')) continue;
    spawnSync('ip', ['netns', 'del', name]);
    rmSync(`/etc/netns/${name}`, { recursive: true, force: true });
  }
}
