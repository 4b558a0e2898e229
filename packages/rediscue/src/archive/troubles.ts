import { isRediscueError } from '../common/errors.ts';

/** What the archive tries again by itself, until it works. */
type Retried = 'server' | 'store' | 'backup';

/** `forMs`: since the first failed attempt. */
export type TroubleEvent =
  /** One for each failed attempt. `isRepeated`: it is nothing new, and no reminder is due. */
  | { event: 'trouble'; with: Retried | 'test'; error: unknown; forMs: number; isRepeated: boolean }
  | { event: 'recovered'; with: Retried; forMs: number };

interface Trouble {
  since: number;
  reportedAt: number;
  /** Of the errors that were reported. */
  codes: Set<string | null>;
  /** The first slots of the shards that still fail. */
  slots: Set<number | null>;
}

const remindMs = 3_600_000;

/** Knows which failed attempts are news, and when a trouble is over. */
export class Troubles {
  readonly #onEvent: (event: TroubleEvent) => void;
  readonly #open = new Map<Retried, Trouble>();

  constructor(onEvent: (event: TroubleEvent) => void) {
    this.#onEvent = onEvent;
  }

  failed(what: Retried, error: unknown, slot: number | null = null): void {
    const now = performance.now();
    const trouble: Trouble = this.#open.get(what) ?? {
      since: now,
      reportedAt: now,
      codes: new Set(),
      slots: new Set(),
    };
    this.#open.set(what, trouble);
    const code = isRediscueError(error) ? error.code : null;
    const isRepeated = trouble.codes.has(code) && now - trouble.reportedAt < remindMs;
    if (!isRepeated) trouble.reportedAt = now;
    trouble.codes.add(code);
    trouble.slots.add(slot);
    this.#onEvent({ event: 'trouble', with: what, error, forMs: Math.round(now - trouble.since), isRepeated });
  }

  works(what: Retried, slot: number | null = null): void {
    const trouble = this.#open.get(what);
    if (!trouble?.slots.delete(slot) || trouble.slots.size > 0) return;
    this.#open.delete(what);
    this.#onEvent({ event: 'recovered', with: what, forMs: Math.round(performance.now() - trouble.since) });
  }
}
