import { setTimeout as sleep } from 'node:timers/promises';
import type { Words } from '../clients/adapter.ts';
import type { Slot } from '../clients/slot.ts';
import { faultWith } from '../faults/causes.ts';
import type { Fault } from '../faults/fault.ts';
import { faultOf } from '../faults/of-error.ts';
import { flag } from '../flags.ts';
import { freesMemory, isWrite } from './commands.ts';
import { concernsWrites, isDenied, type Link, Tester } from './tester.ts';
import { disabled, mayHaveRun, RedisUnavailable, withoutLogin } from './unavailable.ts';

export interface RedisState {
  /** `open`: commands fail at once. `half-open`: a test is under way. */
  breaker: 'closed' | 'open' | 'half-open';
  /** Why Redis can't be used, also before the breaker opens. Null while it works. */
  fault: Fault | null;
  /** Since when. */
  since: Date | null;
}

/** Something keeps commands from being executed, since `since`. */
export interface Trouble {
  fault: Fault;
  readonly since: number;
  /** The time from which the delay until the breaker opens is counted. */
  patientSince: number;
  /** The last error that showed it. */
  cause: unknown;
  /** Whether `fault` is a guess: a lost connection or a missing answer can have many causes. */
  isVague: boolean;
}

/** The breakers of one client share them. */
interface BreakerOptions {
  /** Whether `protect` sees all commands of the client. */
  isProtected: boolean;
  patienceMs: number;
}

const firstPauseMs = 50;
const maxPauseMs = 2000;
const stepMs = 20;
const startMs = 5000;

/**
 * Knows whether one client can use Redis. When it can't, one test at a time finds out why, with growing pauses, until
 * it can again. The breaker opens when that takes too long, or when waiting can't help.
 */
export class Breaker {
  trouble: Trouble | null = null;
  #state: RedisState['breaker'] = 'closed';
  /** Blocking commands that are under way, as far as `protect` sees them. Others on the connection wait for them. */
  blocking = 0;
  readonly options: BreakerOptions;
  readonly tester: Tester;
  readonly #adapter: Link;
  readonly #onTrouble: (() => void) | undefined;
  #start: Promise<void> | undefined;
  readonly #listeners = new Set<(state: RedisState) => void>();
  #change = new Change();

  constructor(adapter: Link, onTrouble?: () => void, options = { isProtected: false, patienceMs: 5000 }) {
    this.#adapter = adapter;
    this.#onTrouble = onTrouble;
    this.options = options;
    this.tester = new Tester(adapter, () => this.ping());
  }

  /** The breaker that decides on a command now. In a cluster, each shard has its own. */
  of(_slot: Slot, _words?: Words): Breaker {
    return this;
  }

  ping(): Promise<unknown> {
    return this.#adapter.send(['PING']);
  }

  get state(): RedisState {
    const { trouble } = this;
    return {
      breaker: this.#state,
      fault: trouble?.fault ?? null,
      since: trouble && new Date(Date.now() - (performance.now() - trouble.since)),
    };
  }

  onChange(listener: (state: RedisState) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Settles when something changes. */
  get change(): Promise<void> {
    return this.#change.happened;
  }

  /** Settles `change`. */
  wake(): void {
    this.#change.happen();
    this.#change = new Change();
  }

  get isOpen(): boolean {
    return this.#state !== 'closed';
  }

  /** Whether the present trouble concerns this command: a full server and a replica still answer reads. */
  stops(words: Words): boolean {
    if (this.trouble === null) return !this.#adapter.isReady;
    const { code } = this.trouble.fault;
    if (!concernsWrites(this.trouble.fault)) return true;
    return isWrite(words) && !(code === 'memory/full-noeviction' && freesMemory(words));
  }

  /** Ends when the client has its first connection, or can't get it soon. */
  started(): Promise<void> {
    this.#start ??= this.#untilStarted();
    return this.#start;
  }

  async #untilStarted(): Promise<void> {
    // With `lazyConnect`, ioredis connects at its first command, which would never come.
    if (this.#adapter.library === 'ioredis') this.#adapter.connect();
    const until = performance.now() + startMs;
    while (this.isAway && this.#isConnecting && performance.now() < until) await sleep(10);
  }

  /** True until there is evidence that the client can't connect. */
  get #isConnecting(): boolean {
    return this.trouble === null || this.trouble.isVague || this.trouble.fault.code === 'app/never-connected';
  }

  get isAway(): boolean {
    return !this.#adapter.isReady || this.stops(['PING']);
  }

  /** Why Redis executes nothing now, not even reads. Null if it does. For callers that don't want to wait. */
  refusal(shard: Breaker = this): RedisUnavailable | null {
    if (!flag('REDIS_ENABLED')) return disabled();
    if (!this.#adapter.isOpen) return this.#unnamed('The client is closed, or was never connected.');
    return shard.isAway ? new RedisUnavailable(shard.doubt()) : null;
  }

  /** The error of a command, with its cause. `wasResent`: an earlier attempt may have run, whatever this one says. */
  explain(error: Error, wasResent: boolean): RedisUnavailable {
    if (error instanceof RedisUnavailable) return error;
    const since = performance.now();
    const fault = faultOf(error, 'ping', this.tester.subject);
    const trouble = this.suspect(error) ?? (fault && { fault, since });
    const details = { cause: error, mayHaveRun: wasResent || mayHaveRun(error) };
    if (trouble === null) return this.#unnamed(withoutLogin(error.message), details);
    return new RedisUnavailable({ ...trouble, ...details });
  }

  #unnamed(text: string, details?: { cause: Error; mayHaveRun: boolean }): RedisUnavailable {
    const fault = { ...faultWith('app/never-connected', 'ping', this.tester.subject), cause: text };
    return new RedisUnavailable({ fault, since: performance.now(), ...details });
  }

  /** The error of a command may mean that Redis can't be used. Null if it doesn't. */
  suspect(error: unknown): Trouble | null {
    if (error instanceof RedisUnavailable) return this.trouble;
    return isDenied(error) ? null : this.blame(error);
  }

  /** The same for an error of the connection. */
  blame(error: unknown): Trouble | null {
    const known = faultOf(error, 'ping', this.tester.subject);
    if (known === null) return null;
    const isVague = known.code === 'process/unresponsive';
    const { code = '', message } = error as NodeJS.ErrnoException;
    const isLost = isVague && /closed|ECONNRESET|EPIPE/.test(`${code} ${message}`);
    const fault = isLost ? faultWith('process/not-running', 'connect', this.tester.subject) : known;
    if (this.trouble === null) {
      const now = performance.now();
      this.trouble = { fault, since: now, patientSince: now, cause: error, isVague };
      void this.#untilOver(this.trouble);
      if (this.#onTrouble) queueMicrotask(this.#onTrouble);
    } else if (!isVague) Object.assign(this.trouble, { fault, cause: error, isVague });
    this.#judge();
    return this.trouble;
  }

  /** The client isn't connected, or an answer is late. That alone says nothing about the cause. */
  doubt(): Trouble {
    return this.trouble ?? (this.blame(new Error('Connection timeout')) as Trouble);
  }

  /** Records a missing answer. While a blocking command runs, that means nothing. */
  miss(): Trouble | null {
    return this.blocking > 0 ? this.trouble : this.doubt();
  }

  /** For a command that was sent at `since`, and has waited long enough for its answer. */
  late(since: number): RedisUnavailable {
    const trouble = this.miss() ?? { fault: faultWith('app/pool-exhausted', 'ping', this.tester.subject), since };
    return new RedisUnavailable({ ...trouble, since: Math.min(since, trouble.since), mayHaveRun: true });
  }

  async #untilOver(trouble: Trouble): Promise<void> {
    /** A refusal of writes that a stall has hidden. A PONG doesn't show that it is over. */
    let hidden: Fault | null = null;
    for (let pauseMs = firstPauseMs; ; pauseMs = Math.min(2 * pauseMs, maxPauseMs)) {
      await this.#pause(pauseMs * (0.5 + Math.random() / 2));
      // A wrong password that is sent again and again looks like an attack. The client notices when it is right.
      if (trouble.fault.meaning === 'settings' && this.#adapter.isOpen && !this.#adapter.isReady) continue;
      if (this.#state === 'open') this.#enter('half-open');
      let tested = trouble.fault;
      let fault = await this.tester.test(tested, this.options.isProtected);
      if (fault === null && hidden !== null && !concernsWrites(tested)) {
        tested = hidden;
        fault = await this.tester.test(tested, this.options.isProtected);
      }
      if (concernsWrites(tested)) hidden = fault?.code === 'process/unresponsive' ? tested : null;
      // The application may have closed the client meanwhile.
      if (fault === null || !this.#adapter.isOpen) break;
      // Redis works again, and only this client has to connect.
      if (fault.code === 'app/never-connected') {
        const isNew = trouble.fault.code !== fault.code;
        if (isNew) trouble.patientSince = performance.now();
        if (isNew || this.#adapter.isReady) pauseMs = firstPauseMs;
      }
      Object.assign(trouble, { fault, isVague: false });
      this.#enter(this.#state === 'half-open' ? 'open' : this.#state);
      this.#judge();
    }
    this.trouble = null;
    this.tester.isAnswered = false;
    this.#enter('closed');
  }

  /** Ends early when the client has connected again, or a late answer has come. */
  async #pause(ms: number): Promise<void> {
    const until = performance.now() + ms;
    const wasReady = this.#adapter.isReady;
    while (performance.now() < until && (wasReady ? !this.tester.isAnswered : !this.#adapter.isReady))
      await new Promise((resolve) => setTimeout(resolve, stepMs).unref());
  }

  #judge(): void {
    if (this.trouble === null || this.#state !== 'closed') return;
    const { fault, patientSince } = this.trouble;
    const canWait = fault.meaning !== 'settings' && fault.meaning !== 'full';
    if (!canWait || performance.now() - patientSince > this.options.patienceMs) this.#enter('open');
  }

  #enter(wanted: RedisState['breaker']): void {
    const state = flag('ENABLE_CIRCUIT_BREAKER') ? wanted : 'closed';
    const isNew = this.#state !== state;
    this.#state = state;
    this.wake();
    if (!isNew) return;
    const now = this.state;
    // An error of a listener is not caught here, like that of any event. But Redis must still be tested.
    for (const listener of this.#listeners) queueMicrotask(() => listener(now));
  }
}

class Change {
  happen = (): void => undefined;
  readonly happened = new Promise<void>((resolve) => {
    this.happen = resolve;
  });
}
