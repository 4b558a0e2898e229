import type { Progress } from './connection-tracker.ts';

export interface Times {
  /** How long a failure may take to heal, and how long further clients are waited for. */
  settleMs: number;
  /** How long an app may take to use Redis at all. */
  limitMs: number;
  /** From SIGTERM to SIGKILL. */
  graceMs: number;
}

export const usualTimes: Times = { settleMs: 3000, limitMs: 30_000, graceMs: 30_000 };

/** Why the app can be stopped now; null if it has to be watched for longer. Times count from its start. */
export function reasonToStop(
  { failingSinceMs, workingSinceMs, isWaiting }: Omit<Progress, 'hasConnections'>,
  nowMs: number,
  { settleMs, limitMs }: Pick<Times, 'settleMs' | 'limitMs'>,
): 'fails' | 'works' | 'time' | null {
  // A failure gets its time to heal even after the limit, but one after another don't.
  if (failingSinceMs !== null) return nowMs >= Math.min(failingSinceMs, limitMs) + settleMs ? 'fails' : null;
  const isWorking = workingSinceMs !== null && !isWaiting;
  if (nowMs >= limitMs) return isWorking ? 'works' : 'time';
  return isWorking && nowMs >= workingSinceMs + settleMs ? 'works' : null;
}
