import { setTimeout as sleep } from 'node:timers/promises';

interface WaitOptions {
  /** Ends the wait with an error. Only a cleanup, which has to finish after Ctrl-C too, has none. */
  signal?: AbortSignal | undefined;
  /** The pause between two tries. Default: 50. */
  everyMs?: number;
  /** With this, each pause is twice as long as the one before, up to this length. */
  maxEveryMs?: number;
}

/**
 * Calls `check` until it returns something truthy, and returns that. After `timeoutMs` it returns the last falsy
 * result. It checks at least once, and never cuts a check short. An error of `check` ends the wait.
 */
export async function until<T>(
  check: () => T | Promise<T>,
  timeoutMs: number,
  { signal, everyMs = 50, maxEveryMs = everyMs }: WaitOptions,
): Promise<T> {
  const end = performance.now() + timeoutMs;
  for (let pauseMs = everyMs; ; pauseMs = Math.min(2 * pauseMs, maxEveryMs)) {
    const result = await check();
    if (result || performance.now() >= end) return result;
    await sleep(pauseMs, undefined, { signal });
  }
}

interface RetryOptions extends WaitOptions {
  /** Whether another try may help. Any other error is thrown at once. */
  mayRetry: (error: unknown) => boolean;
}

/** Calls `work` until it succeeds, and returns its result. After `timeoutMs` it throws the last error. */
export async function retry<T>(work: () => Promise<T>, timeoutMs: number, options: RetryOptions): Promise<T> {
  let lastError: unknown;
  const attempt = async () => {
    try {
      return { result: await work() };
    } catch (error) {
      options.signal?.throwIfAborted();
      if (!options.mayRetry(error)) throw error;
      lastError = error;
      return null;
    }
  };
  const success = await until(attempt, timeoutMs, options);
  if (success === null) throw lastError;
  return success.result;
}
