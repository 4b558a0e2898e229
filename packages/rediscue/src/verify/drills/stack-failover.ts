import type { RunningStack } from '../../stack/acceptance/trial.ts';
import { untilUp, type WaitResult } from '../../stack/await.ts';
import type { FailoverDrill, NodeStatus, StackStatus } from '../../stack/contract.ts';
import { measure } from './measure.ts';
import { groupOfStack } from './stack-group.ts';

/** What happens to the primary. */
const faults = { kill: 'SIGKILL', freeze: 'SIGSTOP', stop: 'SIGTERM' } as const;
type Fault = keyof typeof faults;

const healedWithinMs = 25_000;

interface StackFailoverResult {
  drill: FailoverDrill;
  after: WaitResult;
}

/**
 * Takes the primary away while clients write to every node, and measures the effect. Throws CheckFailed when no node
 * takes writes in time, and the reason of `signal`.
 */
export async function drillFailover(
  running: RunningStack,
  primary: NodeStatus,
  fault: Fault,
  onStatus: (status: StackStatus) => void,
): Promise<StackFailoverResult> {
  const { stack, folder, signal } = running;
  let healedAt = 0;
  const disturbance = {
    start: async () => {
      if (primary.pid !== null) process.kill(primary.pid, faults[fault]);
    },
    settle: async () => {
      const after = await untilUp(folder, stack, { signal, timeoutMs: healedWithinMs, onStatus });
      healedAt = performance.now();
      return after;
    },
  };
  const { after, began, to, outageMs, clients, acknowledged, lost, twoPrimariesMs } = await measure(
    await groupOfStack(running, primary),
    disturbance,
    signal,
  );
  const healedMs = after.isUp ? healedAt - began : null;
  return {
    drill: { fault, from: primary.name, to, outageMs, clients, healedMs, acknowledged, lost, twoPrimariesMs },
    after,
  };
}
