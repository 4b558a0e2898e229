import type { Progress } from './connection-tracker.ts';
import type { StartUp } from './start-up.ts';

export interface Times {
  /** How long a failure may take to heal, and how long further clients are waited for. */
  settleMs: number;
  /** How long an app may take to use Redis at all. */
  limitMs: number;
  /** From SIGTERM to SIGKILL. */
  graceMs: number;
  /** How long a test run may make no progress. */
  stalledMs: number;
}

export const usualTimes: Times = { settleMs: 3000, limitMs: 30_000, graceMs: 30_000, stalledMs: 120_000 };

/** An app that stays busy gets so many times the limit. */
const busyLimits = 4;
/** A server that works gets so many times `settleMs` to be used. */
const settlesForUse = 5;

/** A client that stays open, or keeps reconnecting, keeps a test runner from exiting. So does a watch mode. */
export function haveTestsStalled(
  { failingSinceMs, workingSinceMs }: Pick<Progress, 'failingSinceMs' | 'workingSinceMs'>,
  nowMs: number,
  { limitMs, stalledMs }: Pick<Times, 'limitMs' | 'stalledMs'>,
  { printedAtMs, busyAtMs }: Pick<StartUp, 'printedAtMs' | 'busyAtMs'>,
): boolean {
  const activeAtMs = Math.max(printedAtMs, busyAtMs ?? 0);
  if (failingSinceMs === null || workingSinceMs !== null) return nowMs >= activeAtMs + stalledMs;
  // Redis has never worked, and the client may print its error forever.
  return nowMs >= Math.min(Math.max(activeAtMs, failingSinceMs) + limitMs, failingSinceMs + stalledMs);
}

/** Why the app can be stopped now; null if it has to be watched for longer. Times count from its start. */
export function reasonToStop(
  { failingSinceMs, workingSinceMs, isWaiting }: Omit<Progress, 'hasConnections' | 'lastFailureMs'>,
  nowMs: number,
  { settleMs, limitMs }: Pick<Times, 'settleMs' | 'limitMs'>,
  { openedAtMs, busyAtMs }: Pick<StartUp, 'openedAtMs' | 'busyAtMs'> = { openedAtMs: null, busyAtMs: null },
): 'fails' | 'works' | 'time' | null {
  const compilesUntilMs = busyAtMs === null ? 0 : busyAtMs + 2 * settleMs;
  const endMs = Math.max((openedAtMs ?? 0) + limitMs, Math.min(compilesUntilMs, busyLimits * limitMs));
  // A failure gets its time to heal even after the limit, but one after another don't.
  if (failingSinceMs !== null) return nowMs >= Math.min(failingSinceMs, endMs) + settleMs ? 'fails' : null;
  if (workingSinceMs === null || isWaiting) return nowMs >= endMs ? 'time' : null;
  const usableUntilMs = openedAtMs === null ? 0 : openedAtMs + settlesForUse * settleMs;
  return nowMs >= Math.min(endMs, Math.max(workingSinceMs + settleMs, usableUntilMs)) ? 'works' : null;
}
