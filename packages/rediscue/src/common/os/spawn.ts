import { type ChildProcess, spawn as spawnOnce } from 'node:child_process';
import { procPath, readProc } from './proc.ts';

/** PF_EXITING and PF_FORKNOEXEC of Linux. */
const exitedBeforeExec = 0x4 | 0x40;
const maxTries = 10;

/**
 * Node's `spawn`, for a `detached` program that has to outlive the terminal. For some milliseconds, a new process is
 * still in our process group, and a terminal that closes then kills it. It has run nothing, so it is started again.
 */
export const spawn = ((...call: Parameters<typeof spawnOnce>): ChildProcess => {
  for (let tries = 1; ; tries += 1) {
    const child = spawnOnce(...call);
    if (tries === maxTries || !hasNeverRun(child)) return child;
  }
}) as typeof spawnOnce;

function hasNeverRun({ pid }: ChildProcess): boolean {
  const stat = pid === undefined ? null : readProc(procPath(pid, 'stat'));
  const flags = Number(stat?.slice(stat.lastIndexOf(')') + 2).split(' ')[6]);
  return (flags & exitedBeforeExec) === exitedBeforeExec;
}
