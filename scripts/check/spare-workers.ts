import { availableParallelism, cpus } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../../packages/rediscue/src/common/time/wait.ts';

// Some live tests mostly wait, and others compute. A fixed number of workers would either leave the processors idle, or
// overload them until tests fail. So there are spare workers, which begin a file only while a processor has time.

/** For a run without spare workers. */
export const fixedWorkers: number = availableParallelism() + 2;
/** In a long run, the fault scenarios or the unit tests run beside them. */
const steadyWorkers = availableParallelism();
/** A container with a share of the processors has no spare ones: it sees the idle time of the whole machine. */
export const workersWithSpare: number | null = cpus().length === availableParallelism() ? steadyWorkers + 5 : null;

const sampleMs = 1000;
/** The machine may be busy with something else for good. A shorter wait would add to the load of a slow machine. */
const patienceMs = 300_000;

const idleMs = (): number => cpus().reduce((sum, { times }) => sum + times.idle, 0);

/** `worker` counts from 1. So that they don't all begin at once, each further one wants more, and waits longer. */
export async function waitForTurn(worker: number): Promise<void> {
  const rank = worker - steadyWorkers;
  if (rank <= 0) return;
  const hasTime = async (): Promise<boolean> => {
    const before = idleMs();
    await sleep(sampleMs);
    return idleMs() - before >= (rank * sampleMs) / 10;
  };
  await until(hasTime, patienceMs * (1 + rank / 10), {});
}
