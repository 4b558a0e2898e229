/** A limit of time that has not passed yet. */
export interface Deadline {
  /** Cancels the deadline, once the work has finished in time. */
  clear(): void;
  /** It alone keeps no process alive. */
  unref(): void;
}

/** A timer that is this late shows that our own process was stopped: others are not to blame for those milliseconds. */
const standstillMs = 100;
/** A deadline is a chain of timers of about this length, and of at most so many. */
const stepMs = 100;
const maxSteps = 20;

/**
 * Calls `onTime` once `ms` milliseconds have passed in which this process could run. On an overloaded machine, or in a
 * stopped process, the clock goes on while nobody asks or answers, and a healthy server would be called silent. So the
 * time is counted in steps, and what a step is late doesn't count. The budget of the whole run has a plain timer, and
 * ends it.
 */
export function deadline(ms: number, onTime: () => void): Deadline {
  const steps = Math.max(1, Math.min(maxSteps, Math.floor(ms / stepMs)));
  let stepsLeft = steps;
  let keepsAlive = true;
  let due = 0;
  let timer: NodeJS.Timeout;
  let lastLook: NodeJS.Immediate | undefined;
  const wait = (forMs: number) => {
    due = performance.now() + forMs;
    timer = setTimeout(step, forMs);
    if (!keepsAlive) timer.unref();
  };
  const step = () => {
    stepsLeft -= 1;
    const late = performance.now() - due;
    if (stepsLeft > 0) wait(ms / steps);
    else if (late >= standstillMs && stepsLeft > -maxSteps) wait(Math.min(late, ms / steps));
    // Node.js runs timers before it reads sockets. An answer that is already there is read first.
    else lastLook = setImmediate(onTime);
  };
  wait(ms / steps);
  return {
    clear: () => {
      clearTimeout(timer);
      clearImmediate(lastLook);
    },
    unref: () => {
      keepsAlive = false;
      timer.unref();
    },
  };
}

/** A signal that is aborted when another one is, or after `ms` as `deadline` counts them. */
export function signalWithin(ms: number, signal: AbortSignal): AbortSignal {
  const over = new AbortController();
  const limit = deadline(ms, () => over.abort(new DOMException(`not within ${Math.round(ms)} ms`, 'TimeoutError')));
  limit.unref();
  return AbortSignal.any([signal, over.signal]);
}
