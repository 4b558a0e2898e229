import { z } from 'zod';
import { statOf } from '../../../common/os/proc.ts';
import { until } from '../../../common/time/wait.ts';
import { runErrors } from '../../contract/errors.ts';
import { defineOperation, losesNothing } from '../../plan/operation.ts';
import { KnownProcess, statOfSame } from '../../runners/processes/same-process.ts';

const Input = z.object({ server: z.string(), ...KnownProcess.shape });

const answerMs = 30_000;
const stopMs = 5000;

/** Lets a process continue that somebody stopped with SIGSTOP or Ctrl-Z. */
export const continueProcess = defineOperation('continue-process', Input, {
  describe: ({ server, pid }) => ({
    title: `Let ${server} continue`,
    changes: [{ what: `process ${pid}`, from: 'stopped (SIGSTOP)', to: 'running' }],
    effect: 'safe',
    undo: `Stop process ${pid} again`,
    commands: [`kill -CONT ${pid}`],
    seconds: 1,
  }),
  loses: losesNothing,
  observe: async (input) => {
    const now = statOfSame(input);
    if (now === null) return { is: 'changed', what: `process ${input.pid} is gone` };
    return { is: now.state === 'T' ? 'before' : 'after' };
  },
  do: async ({ server, pid }, tools) => {
    send(pid, 'SIGCONT');
    await tools.server(server, answerMs);
    return `${server} answers`;
  },
  undo: async ({ pid }, tools) => {
    send(pid, 'SIGSTOP');
    // On a busy machine it still runs for a moment, and would be taken for one that continues.
    await until(async () => statOf(pid)?.state === 'T', stopMs, tools);
    return `Process ${pid} is stopped again`;
  },
});

function send(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EPERM') throw error;
    throw runErrors.notPossible({
      why: `process ${pid} belongs to another user, so only that user or root can signal it`,
      needsSudo: true,
    });
  }
}
