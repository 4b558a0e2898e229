import { performance } from 'node:perf_hooks';
import { starvedMs } from '../os/own-process.ts';

/**
 * Starts a watch that says for how many milliseconds this thread has worked since, or waited for a processor. An answer
 * that came meanwhile was not read: others are not to blame for that time.
 */
export function ownTime(starved: () => number = starvedMs): () => number {
  const runnableMs = () => workedMs() + starved();
  const [before, runnable] = [performance.eventLoopUtilization(), runnableMs()];
  // Both count a wait for a processor in the middle of work. Only the first has blocking calls, and only the second has
  // the wait to wake up.
  return () => Math.max(performance.eventLoopUtilization(before).active, runnableMs() - runnable);
}

/** How long this thread has had a processor. */
function workedMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}

const lookEveryMs = 10;

/**
 * Starts a watch for an answer. Each call says for how many milliseconds it surely was not there: this process looked
 * for it then. Work that it did before that hides nothing.
 */
export function unanswered(): Disposable & (() => number) {
  const began = performance.now();
  let waited = 0;
  const timer = setInterval(() => {
    const at = performance.now();
    // Node.js reads any data that has arrived before it runs this callback.
    setImmediate(() => {
      waited = at - began;
    });
  }, lookEveryMs);
  return Object.assign(() => waited, { [Symbol.dispose]: () => clearInterval(timer) });
}

/** A time, split by whether this process could have read an answer. */
export interface Wait {
  /** It ran on time. */
  waitedMs: number;
  /** Its timers were late: it was stopped, had no processor, or was busy with other work. */
  lateMs: number;
}

const tickMs = 50;

/** Starts measuring. Each call returns the times so far. It needs only timers, so it works on every system. */
export function stopwatch(): Disposable & (() => Wait) {
  const began = performance.now();
  let [last, lateSoFar] = [began, 0];
  const lateAt = (now: number) => lateSoFar + Math.max(0, now - last - tickMs);
  const timer = setInterval(() => {
    const now = performance.now();
    [last, lateSoFar] = [now, lateAt(now)];
  }, tickMs).unref();
  const read = (): Wait => {
    const now = performance.now();
    const lateMs = lateAt(now);
    return { waitedMs: Math.round(now - began - lateMs), lateMs: Math.round(lateMs) };
  };
  return Object.assign(read, { [Symbol.dispose]: () => clearInterval(timer) });
}

/** This process lost a third of the time or more. Other programs on this machine may have lost as much. */
export const wasLate = ({ waitedMs, lateMs }: Wait): boolean => lateMs > waitedMs / 2;
