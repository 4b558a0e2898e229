import { setTimeout as sleep } from 'node:timers/promises';
import type { SentinelAnswer } from './questions.ts';
import type { Watch } from './watch.ts';

/**
 * Longer than a Sentinel waits between two rounds of its timer: at most 100 ms. Source: sentinel.c, `sentinelTimer`.
 */
const roundMs = 110;

/**
 * Makes a Sentinel that has just learnt of a new primary run its timer before it answers clients. Until then it calls
 * the new primary `disconnected`, which node-redis takes for "no primary": it then waits a second before it asks again.
 *
 * This stops the process and resumes it. A resumed process first runs its due timers, and only then reads its sockets,
 * because the stop interrupts its wait. Source: signal(7), "Interruption of system calls and library functions by stop
 * signals".
 */
export async function catchUp({ pid, process: state }: Watch<SentinelAnswer>): Promise<void> {
  if (pid === null || state !== 'running') return;
  signal(pid, 'SIGSTOP');
  try {
    await sleep(roundMs);
  } finally {
    signal(pid, 'SIGCONT');
  }
}

function signal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch (error) {
    // It has just exited, and will be started again.
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}
