import type { ClientAdapter } from '../clients/adapter.ts';
import { within } from '../common/within.ts';
import { faultWith } from '../faults/causes.ts';
import type { Fault, Subject } from '../faults/fault.ts';
import { faultOf } from '../faults/of-error.ts';
import { isReply } from '../faults/origin.ts';
import { ProbeFailure } from '../ready/attempt.ts';
import { subjectFor } from '../ready/explain.ts';
import { probe } from '../ready/probe.ts';

export const answerMs = 1000;

/** What a breaker is about: a client, or its connection to one primary of a cluster. */
export type Link = Omit<ClientAdapter, 'resends' | 'around' | 'onError' | 'send'> & {
  send(words: ['PING']): Promise<unknown>;
};

/** Finds out whether one client can use Redis again, and why not. */
export class Tester {
  /** True while it sends a command: that one must pass. */
  isSending = false;
  /** Redis has answered since the last test began, perhaps too late for it. */
  isAnswered = false;
  readonly #adapter: Link;
  readonly #sendPing: () => Promise<unknown>;

  constructor(adapter: Link, sendPing: () => Promise<unknown>) {
    this.#sendPing = sendPing;
    this.#adapter = adapter;
  }

  /** The server that errors are about. */
  get subject(): Subject {
    return subjectFor(this.#adapter.settings);
  }

  /** Why Redis can't be used now; null if it can. `isProtected`: `protect` knows its blocking commands. */
  async test(before: Fault, isProtected: boolean): Promise<Fault | null> {
    this.isAnswered = false;
    const isWriting = concernsWrites(before);
    const wasReady = this.#adapter.isReady;
    const answer = isWriting || !wasReady ? null : this.#ping();
    const early = answer && (await within(answerMs, answer).catch(() => null));
    if (early !== null) return early === 'pong' ? null : early;
    const limits = { until: performance.now() + 2 * answerMs, pingLimitMs: answerMs };
    try {
      await probe(this.#adapter.settings, limits, isWriting);
    } catch (error) {
      return error instanceof ProbeFailure ? error.fault : faultWith('process/unresponsive', 'ping', this.subject);
    }
    if (this.#adapter.isReady && before.meaning === 'full') return null;
    // On a busy machine, the client may only be slow. So it gets more time than a whole new connection has taken.
    if (answer && (await within(answerMs, answer).catch(() => null)) === 'pong') return null;
    // Its connection is stuck, or leads to another server than a new one would. One that is new needs a test first.
    // Without `protect`, it may also wait for a blocking command of the application, which must not be interrupted.
    if (wasReady && this.#adapter.isReady && (isProtected || isWriting)) this.#adapter.reconnect();
    return faultWith('app/never-connected', 'ping', this.subject);
  }

  /** Null if the answer says nothing about the cause. */
  async #ping(): Promise<'pong' | Fault | null> {
    try {
      this.isSending = true;
      const answer = this.#sendPing();
      this.isSending = false;
      await answer;
    } catch (error) {
      const fault = faultOf(error, 'ping', this.subject);
      if (!isDenied(error)) return fault?.code === 'process/unresponsive' ? null : fault;
    } finally {
      this.isSending = false;
    }
    this.isAnswered = true;
    return 'pong';
  }
}

export const concernsWrites = ({ meaning }: Fault): boolean => meaning === 'full' || meaning === 'moved';

/** A right that is missing for one command says nothing about the others. */
export const isDenied = (error: unknown): boolean => isReply(error) && (error as Error).message.startsWith('NOPERM');
