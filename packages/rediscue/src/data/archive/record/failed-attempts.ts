import { isRediscueError } from '../../../common/errors/errors.ts';
import { hourMs } from '../../../common/time/duration.ts';

/** The operations that the archive retries until they succeed. */
type RetrySubject = 'server' | 'store' | 'backup';

/** `forMs`: since the first failed attempt. */
export type TroubleEvent =
  /** One for each failed attempt. `isRepeated`: it is nothing new, and no reminder is due. */
  | { event: 'trouble'; with: RetrySubject | 'test'; error: unknown; forMs: number; isRepeated: boolean }
  | { event: 'recovered'; with: RetrySubject; forMs: number };

interface Failure {
  since: number;
  reportedAt: number;
  /** Of the errors that were reported. */
  codes: Set<string | null>;
  /** The first slots of the shards that still fail. */
  slots: Set<number | null>;
}

const remindMs = hourMs;

/** Knows which failed attempts are news, and when it works again. */
export class FailedAttempts {
  readonly #onEvent: (event: TroubleEvent) => void;
  readonly #open = new Map<RetrySubject, Failure>();

  constructor(onEvent: (event: TroubleEvent) => void) {
    this.#onEvent = onEvent;
  }

  failed(what: RetrySubject, error: unknown, slot: number | null = null): void {
    const now = performance.now();
    const failure: Failure = this.#open.get(what) ?? {
      since: now,
      reportedAt: now,
      codes: new Set(),
      slots: new Set(),
    };
    this.#open.set(what, failure);
    const code = isRediscueError(error) ? error.code : null;
    const isRepeated = failure.codes.has(code) && now - failure.reportedAt < remindMs;
    if (!isRepeated) failure.reportedAt = now;
    failure.codes.add(code);
    failure.slots.add(slot);
    this.#onEvent({ event: 'trouble', with: what, error, forMs: Math.round(now - failure.since), isRepeated });
  }

  works(what: RetrySubject, slot: number | null = null): void {
    const failure = this.#open.get(what);
    if (!failure?.slots.delete(slot) || failure.slots.size > 0) return;
    this.#open.delete(what);
    this.#onEvent({ event: 'recovered', with: what, forMs: Math.round(performance.now() - failure.since) });
  }
}
