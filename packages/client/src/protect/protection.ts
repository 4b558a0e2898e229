import type { Breaker } from '../breaker/breaker.ts';
import { isBlocking, isOrdinary, isRead, isRepeatable, isSubscribing, nameOf } from '../breaker/commands.ts';
import { disabled, mayHaveRun, RedisUnavailable } from '../breaker/unavailable.ts';
import { type AroundCommand, type ClientAdapter, isScript, type Words } from '../clients/adapter.ts';
import { isBatch, markAsRun, transaction } from '../clients/batches.ts';
import type { ClientConnection, Subscriber } from '../clients/connection.ts';
import type { Slot } from '../clients/slot.ts';
import { TimeOver, within } from '../common/within.ts';
import { isDisconnection, isReply, isServerWording } from '../faults/origin.ts';
import { flag } from '../flags.ts';
import { ConnectionState, type Context } from './connection-state.ts';
import { Deadlines } from './deadlines.ts';
import { answeredAt, timing } from './timing.ts';

export interface ProtectOptions {
  /** Names this client in metrics. Default: `redis`. */
  name?: string;
  /**
   * How long a command may take, with all waiting and repeating. When Redis is away for longer, commands fail at once.
   * Default: 5,000. Blocking commands such as BLPOP have their own limits.
   */
  deadlineMs?: number;
  /** How many commands may wait for Redis. Further ones fail at once. Default: 1,000. */
  maxWaiting?: number;
  /**
   * Which commands are sent again when their answer is missing, so that Redis may execute them twice:
   * - `reads` (default): only those that change nothing
   * - `repeatable`: also those that lead to the same data, such as SET. They may overwrite what others wrote meanwhile.
   * - `none`
   */
  repeat?: 'none' | 'reads' | 'repeatable';
}

type Send = () => Promise<unknown>;

/** Whether a command, a script or a batch may have changed data although it has failed like this. */
function mayHaveWritten(words: Words, error: unknown): boolean {
  if (isRead(words) || isSubscribing(words)) return false;
  if (mayHaveRun(error)) return true;
  // A script may have written before it failed, and may word its error as the server does.
  if (isScript(words)) return isReply(error) && !(error as Error).message.startsWith('NOSCRIPT No matching script');
  if (!isBatch(words) || isTransaction(words)) return false;
  // The other commands of a pipeline are executed when one fails, or doesn't fit into the client's queue.
  return !isDisconnection(error);
}

const isTransaction = (words: Words): boolean => nameOf(words.slice(1)) === transaction[1];

/** One call of the application, which may take several attempts. */
interface Call {
  readonly words: Words;
  readonly send: Send;
  readonly slot: Slot;
  /** Of the server that the last attempt went to. */
  breaker: Breaker;
  readonly since: number;
  readonly context: Context;
  /** An attempt may have changed data, whatever later ones say. */
  mayHaveWritten: boolean;
}

/** An answer that is missing for this long is suspicious. */
const doubtMs = 1000;
/** Reading a flag takes longer than the rest. */
const flagMs = 250;
/** How long a failed command waits for its cause. */
const namedMs = 300;
const connectedMs = 50;

const maxHeartbeatPauseMs = 2500;

/**
 * A subscriber only listens, so it would never notice that its connection is dead. A PING now and then shows that: the
 * breaker finds the cause of a missing answer and replaces the connection, and the client subscribes again.
 */
function startHeartbeat(adapter: ClientAdapter, connection: ClientConnection, deadlineMs: number): void {
  let isRunning = false;
  const check = ({ ping, reconnect }: Subscriber) =>
    within(deadlineMs, ping()).catch((error) => {
      if (error instanceof TimeOver) reconnect?.();
    });
  const beat = async () => {
    // A timer would keep a closed client in memory.
    isRunning = adapter.isOpen;
    if (!isRunning) return;
    if (adapter.isReady) await Promise.all(connection.subscribers.map(check));
    wait();
  };
  const wait = () => {
    isRunning = true;
    setTimeout(beat, Math.min(deadlineMs / 2, maxHeartbeatPauseMs)).unref();
  };
  connection.onReady(() => isRunning || wait());
  wait();
}

/** Sends the commands of one client: at once while Redis is healthy, and carefully when it isn't. */
export class Protection {
  readonly #breaker: Breaker;
  readonly #adapter: ClientAdapter;
  readonly #connection: ClientConnection;
  readonly #state: ConnectionState;
  readonly #options: Required<Omit<ProtectOptions, 'name'>>;
  readonly #deadlines: Deadlines;
  #waiting = 0;
  #isEnabled = true;
  #readFlagAt = 0;
  /** While this is true, a command needs no look at the flag, nor at the clock. */
  #wasJustEnabled = false;
  #isSelecting = false;

  constructor(adapter: ClientAdapter, connection: ClientConnection, breaker: Breaker, options: ProtectOptions) {
    this.#adapter = adapter;
    this.#connection = connection;
    this.#breaker = breaker;
    const { deadlineMs = 5000, maxWaiting = 1000, repeat = 'reads' } = options;
    this.#options = { deadlineMs, maxWaiting, repeat };
    breaker.options.isProtected = true;
    breaker.options.patienceMs = deadlineMs;
    this.#state = new ConnectionState(connection, () => breaker.tester.subject, deadlineMs);
    this.#deadlines = new Deadlines(deadlineMs, doubtMs, {
      tick: () => {
        this.#wasJustEnabled = false;
      },
      doubt: (pending) => pending.breaker.miss(),
      late: (pending, sentAt) => pending.reject(pending.breaker.late(sentAt)),
    });
    startHeartbeat(adapter, connection, deadlineMs);
  }

  readonly run: AroundCommand = (words, send, slot) => {
    const breaker = this.#breaker.of(slot, words);
    const isUsual = breaker.trouble === null && this.#adapter.isReady && this.#state.isPlain && isOrdinary(words);
    if (!isUsual) return this.#unusually(words, send, slot, breaker);
    this.#wasJustEnabled ||= this.#readFlag();
    return this.#wasJustEnabled ? this.#quickly(words, send, slot, breaker) : Promise.reject(disabled());
  };

  #readFlag(): boolean {
    const now = performance.now();
    if (now >= this.#readFlagAt) {
      this.#readFlagAt = now + flagMs;
      this.#isEnabled = flag('REDIS_ENABLED');
    }
    return this.#isEnabled;
  }

  /** Nearly every command comes this way, so that it has to be cheap. */
  #quickly(words: Words, send: Send, slot: Slot, breaker: Breaker): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const began = timing.record === null ? 0 : performance.now();
      const { database } = this.#state;
      const answer = send();
      const pending = this.#deadlines.add(breaker, reject);
      answer.then(
        (reply) => {
          this.#deadlines.end(pending);
          if (began !== 0) timing.record?.(words, answeredAt() - began);
          resolve(reply);
        },
        (error) => {
          if (pending.isOver) return began === 0 ? undefined : timing.record?.(words, performance.now() - began);
          this.#deadlines.end(pending);
          const since = began || (pending.period.endedAt ?? performance.now());
          const call = {
            words,
            send,
            slot,
            breaker,
            since,
            context: { names: [], database, transaction: null },
            mayHaveWritten: false,
          };
          this.#carefully(call, { error }).then(resolve, reject);
        },
      );
    });
  }

  #unusually(words: Words, send: Send, slot: Slot, breaker: Breaker): Promise<unknown> {
    if (this.#breaker.tester.isSending) {
      if (!this.#readFlag()) return Promise.reject(disabled());
      // Its PING would become a part of the application's transaction.
      return this.#state.isQueuing ? Promise.reject(new Error('A transaction is open.')) : send();
    }
    const selected = this.#selectForGood(words);
    if (selected) return selected;
    const context = this.#state.contextOf(words);
    return this.#carefully({ words, send, slot, breaker, since: performance.now(), context, mayHaveWritten: false });
  }

  /** Makes the client remember the database of a SELECT that was sent as a raw command. */
  #selectForGood(words: Words): Promise<unknown> | undefined {
    const isSelect = nameOf(words) === 'select' && words.length === 2 && /^\d+$/.test(String(words[1]));
    if (!isSelect || this.#isSelecting || this.#state.isQueuing) return undefined;
    this.#isSelecting = true;
    try {
      return this.#connection.select(Number(String(words[1])));
    } finally {
      this.#isSelecting = false;
    }
  }

  /**
   * Waits while Redis can't be used, and repeats what it surely has not executed. `first`: an attempt that has failed.
   * A command that needn't wait is sent before this returns, so that commands keep their order.
   */
  async #carefully(call: Call, first?: { error: unknown }): Promise<unknown> {
    const { words, context } = call;
    try {
      if (first) await this.#mayRepeat(call, first.error);
      for (let isRepeated = first !== undefined; ; isRepeated = true) {
        const waiting = this.#wait(call, isRepeated);
        if (waiting) await waiting;
        const answer = this.#state.send(words, context, () => this.#attempt(call));
        // A client that is closed, or not open yet, sends nothing, and answers best by itself.
        if (!this.#adapter.isOpen) return await answer;
        try {
          const reply = await answer;
          return isBatch(words) && this.#adapter.library === 'ioredis' ? this.#explainAll(call, reply) : reply;
        } catch (error) {
          if (error instanceof RedisUnavailable) throw error;
          await this.#mayRepeat(call, error);
        }
      }
    } catch (error) {
      this.#state.fail(words, context, error);
      if (!call.mayHaveWritten) throw error;
      if (!(error instanceof RedisUnavailable)) throw markAsRun(error);
      const since = call.breaker.trouble?.since ?? call.since;
      throw error.mayHaveRun ? error : new RedisUnavailable({ ...error, cause: error.cause, since, mayHaveRun: true });
    } finally {
      timing.record?.(words, performance.now() - call.since);
    }
  }

  /** Nothing if the command can be sent now. */
  #wait({ words, slot, since, context }: Call, isRepeated: boolean): Promise<void> | undefined {
    // Once Redis has the MULTI, no command of the transaction may be left out.
    if (context.transaction !== null && context.transaction.epoch !== null) return undefined;
    if (!this.#readFlag()) throw disabled();
    if (!this.#adapter.isOpen) return undefined;
    // ioredis subscribes again as soon as it has a connection, and only once. The breaker may still be open then.
    if (isSubscribing(words) && isRepeated) return this.#untilConnected();
    if (isSubscribing(words) && this.#adapter.isReady) return undefined;
    const stopped = context.transaction === null ? words : transaction;
    if (!this.#breaker.of(slot, stopped).stops(stopped)) return undefined;
    return this.#untilPossible(stopped, slot, since + this.#options.deadlineMs);
  }

  #attempt(call: Call): Promise<unknown> {
    const { words, send, slot } = call;
    call.breaker = this.#breaker.of(slot, words);
    if (isSubscribing(words)) return this.#subscribe(send);
    return isBlocking(words) ? this.#unlimited(call) : this.#limited(call);
  }

  /** It has no deadline, because ioredis forgets a subscription that has failed. A dead connection is replaced. */
  #subscribe(send: Send): Promise<unknown> {
    const doubts = setInterval(() => this.#breaker.miss(), doubtMs).unref();
    return send().finally(() => clearInterval(doubts));
  }

  async #unlimited({ send, breaker }: Call): Promise<unknown> {
    // In a cluster, commands without a key may wait for it too.
    const blocked = new Set([breaker, this.#breaker]);
    for (const one of blocked) one.blocking += 1;
    try {
      return await send();
    } finally {
      for (const one of blocked) one.blocking -= 1;
    }
  }

  #limited({ send, since, breaker }: Call): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const limit = setTimeout(
        () => setImmediate(() => reject(breaker.late(since))),
        Math.max(0, since + this.#options.deadlineMs - performance.now()),
      );
      send()
        .then(resolve, reject)
        .finally(() => clearTimeout(limit));
    });
  }

  /** Returns if the command may be sent again, and throws what the application gets otherwise. */
  async #mayRepeat(call: Call, error: unknown): Promise<void> {
    const { words, since, context, breaker } = call;
    const hasMaybeWritten = mayHaveWritten(words, error);
    call.mayHaveWritten ||= hasMaybeWritten;
    if (isScript(words) && isReply(error) && !isServerWording(error as Error)) throw error;
    const trouble = breaker.suspect(error);
    if (trouble === null || !this.#adapter.isOpen) throw error;
    if (isSubscribing(words) && isDisconnection(error)) return;
    const { meaning } = trouble.fault;
    if (isReply(error) && (meaning === 'full' || meaning === 'settings' || hasMaybeWritten)) throw error;
    // A batch can be sent only once, and a part of a transaction never alone.
    const isSingle = !isBatch(words) && context.transaction === null && nameOf(words) !== 'exec';
    if (!isSingle && !mayHaveRun(error)) throw error;
    const { repeat, deadlineMs } = this.#options;
    const isHarmless = repeat !== 'none' && (repeat === 'reads' ? isRead : isRepeatable)(words);
    if (isSingle && (!mayHaveRun(error) || isHarmless)) return;
    if (trouble.isVague)
      await within(Math.min(namedMs, since + deadlineMs - performance.now()), breaker.change).catch(() => 0);
    throw new RedisUnavailable({ ...trouble, cause: error, mayHaveRun: true });
  }

  /** A pipeline of ioredis succeeds even if its connection breaks: each command has its own error. */
  #explainAll({ words, breaker }: Call, results: unknown): unknown {
    if (!Array.isArray(results)) return results;
    const hasScripts = words.some((name) => isScript([name]));
    for (const result of results) {
      const error: unknown = result?.[0];
      if (!(error instanceof Error)) continue;
      if (mayHaveRun(error)) result[0] = breaker.explain(error, false);
      // A reply of ioredis names its command.
      else if (
        hasScripts &&
        mayHaveWritten([(error as { command?: { name?: string } }).command?.name ?? 'eval'], error)
      )
        markAsRun(error);
    }
    return results;
  }

  async #untilConnected(): Promise<void> {
    do await new Promise((resolve) => setTimeout(resolve, connectedMs).unref());
    while (this.#adapter.isOpen && !this.#adapter.isReady);
  }

  async #untilPossible(words: Words, slot: Slot, until: number): Promise<void> {
    let breaker = this.#breaker.of(slot, words);
    if (!breaker.isOpen && this.#waiting >= this.#options.maxWaiting) throw new RedisUnavailable(breaker.doubt());
    this.#waiting += 1;
    try {
      while (breaker.stops(words) && this.#adapter.isOpen) {
        const trouble = breaker.doubt();
        const leftMs = until - performance.now();
        if (breaker.isOpen || leftMs <= 0) throw new RedisUnavailable(trouble);
        await within(leftMs, breaker.change).catch(() => undefined);
        breaker = this.#breaker.of(slot, words);
      }
    } finally {
      this.#waiting -= 1;
    }
  }
}
