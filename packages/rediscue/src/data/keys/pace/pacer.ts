import { setTimeout as sleep } from 'node:timers/promises';
import type { Command, Connection, Reply } from '../../../redis/index.ts';
import { bytesOf } from './batches.ts';
import { Governor, type Pace, paces, weightOf } from './governor.ts';
import { UseMeter, useQuestions } from './use-meter.ts';

export type Ask = (commands: readonly Command[]) => Promise<Reply[]>;

/** The way to a server. */
interface Link {
  ask: Ask;
  /** How many commands the server has counted for it. */
  sent(): number;
  /** Nothing else may be asked now. */
  isInTransaction?(): boolean;
}

interface Work<Item> {
  /** Work of one kind costs about the same for each weight. */
  kind: string;
  /** See `weightOf`. */
  weigh(item: Item): number;
  /** No slice begins before the last one has ended. */
  inTurn?: boolean;
}

const unmeasuredWeight = 100;
const firstMeasureMs = 30;
const measureEvery = { ms: 250, roundTrips: 25 };
/** Timers know nothing shorter. */
const tickMs = 1;

/**
 * The pace of every walk over keys. It sends work in slices that others hardly wait for, as often as the server can
 * spare the time. To a far server, several are on their way at once. It takes one call at a time.
 */
export class Pacer {
  readonly #link: Link;
  readonly #signal: AbortSignal;
  readonly #governor: Governor;
  readonly #meter = new UseMeter();
  #weight = 0;
  #calls = 0;
  #sendAt = 0;
  #measureAt = 0;

  constructor(link: Link, signal: AbortSignal, pace: Pace = paces.careful) {
    this.#link = link;
    this.#signal = signal;
    this.#governor = new Governor(pace);
  }

  static on(connection: Connection, options: { timeoutMs: number; signal: AbortSignal }): Pacer {
    const ask: Ask = (commands) => connection.pipeline(commands, options);
    return new Pacer({ ask, sent: () => connection.commands }, options.signal);
  }

  /** For commands with small replies, between which any time may pass. */
  readonly ask: Ask = (commands) =>
    this.map(commands, { kind: String(commands[0]?.[0]), weigh: commandWeight }, (slice, ask) => ask(slice));

  /** The server counts the calls of our scripts as commands. Taken for those of apps, they would slow us down. */
  countCalls(calls: number): void {
    this.#calls += calls;
  }

  /** How many commands the server has counted for us. */
  get commands(): number {
    return this.#link.sent() + this.#calls;
  }

  sliceWeight(kind: string): number {
    return this.#governor.sliceWeight(kind);
  }

  /** Like `each`, and joins the results in the order of the items. */
  async map<Item, Result>(
    items: readonly Item[],
    work: Work<Item>,
    send: (slice: Item[], ask: Ask) => Promise<Result[]>,
  ): Promise<Result[]> {
    const results: Result[][] = [];
    await this.each(items, work, async (slice, ask) => {
      const index = results.push([]) - 1;
      results[index] = await send(slice, ask);
    });
    return ([] as Result[]).concat(...results);
  }

  /** Calls `send` for slices of the items, in their order. Its `ask` never pauses. */
  async each<Item>(
    items: readonly Item[],
    { kind, weigh, inTurn = false }: Work<Item>,
    send: (slice: Item[], ask: Ask) => Promise<void>,
  ): Promise<void> {
    const governor = this.#governor;
    const underWay: Promise<void>[] = [];
    const failures: unknown[] = [];
    try {
      for (let from = 0; from < items.length;) {
        // Only a slice that goes alone is measured. One slow answer must not set the pauses of a whole batch.
        if (this.#sendAt - performance.now() > governor.roundTripMs + tickMs) await Promise.all(underWay.splice(0));
        const isFirst = underWay.length === 0;
        if (isFirst && performance.now() >= this.#measureAt) await this.#measure();
        // Slices that leave together would arrive as one.
        const pauseMs = Math.max(this.#sendAt - performance.now(), underWay.length < governor.ahead ? 0 : tickMs);
        if (pauseMs >= tickMs) await sleep(pauseMs, undefined, { signal: this.#signal });
        if (failures.length > 0) break;
        const { slice, weight } = sliceOf(items, from, weigh, governor.sliceWeight(kind));
        from += slice.length;
        this.#weight += weight;
        this.#sendAt = Math.max(this.#sendAt, performance.now() - tickMs) + governor.turnOf(kind, weight);
        const time = { workMs: 0 };
        underWay.push(
          send(slice, (commands) => this.#timed(commands, time)).then(
            // Any other may have waited behind our own.
            () => (isFirst ? governor.onSlice(kind, weight, time.workMs) : undefined),
            (error: unknown) => void failures.push(error),
          ),
        );
        while (underWay.length >= (inTurn ? 1 : governor.underWay)) await underWay.shift();
        if (failures.length > 0) break;
      }
    } finally {
      await Promise.all(underWay);
    }
    if (failures.length > 0) throw failures[0];
  }

  async #timed(commands: readonly Command[], time = { workMs: 0 }): Promise<Reply[]> {
    if (commands.length === 0) return [];
    const began = performance.now();
    const replies = await this.#link.ask(commands);
    time.workMs += this.#governor.onAnswer(performance.now() - began);
    return replies;
  }

  async #measure(): Promise<void> {
    // A small job is over before a measurement could tell anything.
    if (this.#weight < unmeasuredWeight || this.#meter.isBlind || this.#link.isInTransaction?.()) return;
    const replies = await this.#timed(useQuestions);
    const now = performance.now();
    const use = this.#meter.read(replies, { commands: this.commands, weight: this.#weight }, now);
    if (use !== null) this.#governor.onUse(use);
    const everyMs = Math.max(measureEvery.ms, measureEvery.roundTrips * this.#governor.roundTripMs);
    this.#measureAt = now + (use === null ? firstMeasureMs : everyMs);
  }
}

export const commandWeight = (words: Command): number => weightOf(1, bytesOf(words));

/** The next items that weigh no more than `most` together; at least one. */
function sliceOf<Item>(
  items: readonly Item[],
  from: number,
  weigh: (item: Item) => number,
  most: number,
): { slice: Item[]; weight: number } {
  let [end, weight] = [from, 0];
  for (; end < items.length; end++) {
    const more = weigh(items[end] as Item);
    if (end > from && weight + more > most) break;
    weight += more;
  }
  return { slice: items.slice(from, end), weight };
}
