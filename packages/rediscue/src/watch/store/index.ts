import type { Sample } from '../metrics/sample.ts';
import type { Subject } from '../subject.ts';
import { type Changes, changes, type Queries, queries } from './operations.ts';
import { isKept } from './series/chosen.ts';
import type { SeriesPoints, SeriesQuery } from './series/read.ts';
import type { StoreState, SubjectSamples } from './store.ts';
import { StoreThread } from './thread-calls.ts';

export { readStore } from './reader.ts';

interface Options {
  /** Which samples are kept, by their names. */
  chosen?: (name: string) => boolean;
  now?: () => number;
  /** Time that only grows, whatever happens to the clock. */
  steady?: () => number;
}

type Asynchronous<T> = {
  [K in keyof T]: T[K] extends (...values: infer Values) => infer Result
    ? (...values: Values) => Promise<Result>
    : never;
};

/** The agent's store. No method blocks on the disk, because a separate thread writes the file. */
export interface Store extends Changes, Asynchronous<Queries> {
  /** Written within five seconds. */
  record(at: number, subject: Subject, samples: readonly Sample[]): void;
  series(query: SeriesQuery): Promise<SeriesPoints[]>;
  /** Writes what waits. */
  flush(): Promise<void>;
  close(): Promise<void>;
  readonly state: StoreState;
}

/** The most records that may wait for the thread while its disk hangs. */
const waitingRecords = 10_000;
/** A message for each record would cost as much as the record. */
const sendEveryMs = 1000;

/** A second or more in one step is no correction by NTP's usual small ones. */
const jumpMs = 1000;

/** Compares the clock with time that only ever grows: the machine slept, or someone set the clock. */
class ClockWatch {
  readonly #now: () => number;
  readonly #steady: () => number;
  #difference: number;

  constructor(now: () => number, steady: () => number) {
    this.#now = now;
    this.#steady = steady;
    this.#difference = now() - steady();
  }

  /** By how much the clock jumped since the last call, forward or back; 0 when it did not. */
  jump(): number {
    const difference = this.#now() - this.#steady();
    const jump = difference - this.#difference;
    this.#difference = difference;
    return Math.abs(jump) < jumpMs ? 0 : Math.round(jump);
  }
}

export async function openStore(folder: string, options: Options = {}): Promise<Store> {
  const { chosen = isKept, now = Date.now, steady = () => performance.now() } = options;
  const thread = new StoreThread(folder);
  await thread.isReady;
  const clock = new ClockWatch(now, steady);
  let waiting: SubjectSamples[] = [];
  let dropped = 0;
  let sending: Promise<void> | null = null;
  let timer: NodeJS.Timeout | null = null;
  const send = async () => {
    // Until another thread has taken the place of one that crashed, all waits.
    while (waiting.length > 0 && thread.state.problem !== 'crashed') {
      const records = waiting;
      waiting = [];
      await thread.record(records);
    }
  };
  const sent = () => {
    clearTimeout(timer ?? undefined);
    timer = null;
    sending ??= send().finally(() => {
      sending = null;
    });
    return sending;
  };
  const named = Object.fromEntries(
    Object.keys({ ...changes, ...queries }).map((name) => [
      name,
      (...values: unknown[]) => thread.call(name, ...values),
    ]),
  ) as unknown as Changes & Asynchronous<Queries>;

  return {
    ...named,
    record(at, subject, samples) {
      const jump = clock.jump();
      if (jump !== 0)
        named.addEvent({ at: now(), kind: 'clock-jumped', details: { byMs: jump } }).catch(() => undefined);
      const kept = samples.filter(({ name }) => chosen(name));
      if (kept.length === 0) return;
      waiting.push({ at, subject, samples: kept });
      if (waiting.length > waitingRecords) dropped += waiting.shift()?.samples.length ?? 0;
      timer ??= setTimeout(() => sent().catch(() => undefined), sendEveryMs);
    },
    series: async (query) => {
      await sent();
      return (await thread.call('series', query)) as SeriesPoints[];
    },
    flush: async () => {
      await sent();
      await thread.call('flush');
    },
    close: async () => {
      await sent();
      await thread.close();
    },
    get state() {
      return { ...thread.state, dropped: thread.state.dropped + dropped };
    },
  };
}
