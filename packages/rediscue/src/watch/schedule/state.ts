import type { Times } from '../../config/schedule-times.ts';
import type { ScheduledRun } from './record.ts';
import type { Task } from './tasks.ts';

/** Something that failed or was missed, until it works again. */
export type Problem = {
  /** The name of the task. */
  task: string;
  since: number;
  headline: string;
  /** A code of the catalogue. */
  cause: string | null;
  /** One command or sentence that helps. */
  next: string | null;
  isCommand?: boolean;
};

/** The state of a task, which survives a restart. */
export type TaskState = {
  /** The schedule that it had. */
  schedule: string;
  /** All times until then are dealt with. The last one of them that it ran for, or should have. */
  planned: number;
  /** When it started last; null: never. */
  startedAt: number | null;
  /** When it runs beside its times: at once, as it is due, or again after a failure. */
  runAt: number | null;
  /** Since its last time. */
  failures: number;
  running: ScheduledRun | null;
  problem: Problem | null;
};

/** A new schedule has missed nothing yet. */
export function stateOf({ schedule }: Task, saved: TaskState | undefined, now: number): TaskState {
  const fresh = { schedule, planned: now, startedAt: null, runAt: null, failures: 0, running: null, problem: null };
  if (saved === undefined) return fresh;
  return saved.schedule === schedule ? { ...saved } : { ...saved, schedule, planned: now };
}

/**
 * The clock went back, from `seen` to `now`: times that it ran for come again. The next one counts if it is nearer to
 * the one after it than to the last run.
 */
export function turnBack(state: TaskState, times: Times, seen: number, now: number): void {
  state.planned = now;
  if (state.runAt !== null) state.runAt += now - seen;
  if (state.startedAt === null) return;
  state.startedAt += now - seen;
  const next = times.next(state.startedAt);
  if (next !== null && next - state.startedAt < distance(times, next) / 2) state.planned = Math.max(now, next);
}

/** Whether the next time comes so soon that a run before it is of no use. */
export function isNear(times: Times, at: number): boolean {
  const next = times.next(at);
  return next !== null && next - at < distance(times, next) / 10;
}

const distance = (times: Times, at: number): number => (times.next(at) ?? Number.POSITIVE_INFINITY) - at;
