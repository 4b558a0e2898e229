import { faultWith } from '../faults/causes.ts';
import type { Fault } from '../faults/fault.ts';
import { originOf } from '../faults/origin.ts';

interface Details {
  fault: Fault;
  /** When the trouble began, as `performance.now()` has it. */
  since: number;
  /** The last error that showed it. */
  cause?: unknown;
  mayHaveRun?: boolean | undefined;
}

const maxCauseLength = 120;

/** Errors of client libraries may have a whole URL in them, also one whose password should have been encoded. */
export const withoutLogin = (text: string): string => text.replace(/:\/\/\S*@/g, '://***@');

/** Redis can't execute a command now. The message says why, and since when. */
export class RedisUnavailable extends Error {
  override readonly name = 'RedisUnavailable';
  /** For `rediscue explain`. */
  readonly code: string;
  readonly fault: Fault;
  /** Redis may have executed the command: its answer is missing. Repeat it only if that does no harm. */
  readonly mayHaveRun: boolean;

  constructor({ fault, since, cause, mayHaveRun = false }: Details) {
    const seconds = Math.round((performance.now() - since) / 1000);
    const last = cause instanceof Error ? ` (last error: ${withoutLogin(cause.message).slice(0, maxCauseLength)})` : '';
    super(
      `${fault.cause}${seconds > 0 ? ` This began ${seconds} s ago${last}.` : ''}` +
        `${mayHaveRun ? ' Redis may have executed the command.' : ''}`,
      cause === undefined ? {} : { cause },
    );
    this.code = fault.code;
    this.fault = fault;
    this.mayHaveRun = mayHaveRun;
  }
}

export const disabled = (): RedisUnavailable => {
  const fault = faultWith('config/redis-disabled', 'connect', { name: '', host: '' });
  return new RedisUnavailable({ fault, since: performance.now() });
};

/** Whether Redis may have executed a single command that has failed like this. Only proof of the opposite counts. */
export function mayHaveRun(error: unknown): boolean {
  if (error instanceof RedisUnavailable) return error.mayHaveRun;
  const origin = originOf(error);
  return origin !== 'reply' && origin !== 'unsent';
}
