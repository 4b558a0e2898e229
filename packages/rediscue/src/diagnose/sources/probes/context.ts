import { availableParallelism, loadavg } from 'node:os';
import { isRoot, needsSudo } from '../../../common/os/root.ts';
import { signalWithin } from '../../../common/time/deadline.ts';
import type { Part } from '../../../facts/diagnosis/not-checked.ts';
import { factWithoutTokens } from '../../../facts/diagnosis/without-tokens.ts';
import type { AppLogFact, Fact, FactData, NotChecked, ProbeName } from '../../../facts/index.ts';
import type { KnownQueues } from '../../../facts/queues/queues.ts';
import type { AppSettings } from '../files/app/index.ts';
import type { LostReplica } from './lost-replica.ts';
import type { Engines } from './runtime/engine.ts';

/** The clock that probes use, which tests can replace. */
export interface Clock {
  /** Milliseconds since 1970. */
  now(): number;
  /** Monotonic milliseconds. */
  tick(): number;
  /** How many times longer answers may take than on an idle machine. */
  patience(): number;
}

/** A server on a busy machine answers late. It must not be reported as silent. */
export const patience = (): number => Math.min(4, Math.max(1, (loadavg()[0] ?? 0) / availableParallelism() / 2));

const systemClock: Clock = { now: () => Date.now(), tick: () => performance.now(), patience };

export interface ProbeOptions {
  budgetMs: number;
  /** How long counters are observed to measure rates. */
  windowMs: number;
  /** Whether a short sample of commands may be taken with MONITOR. */
  sample?: boolean;
  /** Whether a test key may be written. */
  write: boolean;
  /** A server that rejects the app is still inspected, if it accepts the administrator. */
  fallsBackToAdmin?: boolean;
  /** Only the connection is wanted, so no key is read either. A user without rights to keys would log a refusal. */
  onlyConnects?: boolean;
  /** The project's folder, which may also have configurations and logs. */
  project: string;
  environment: Readonly<Record<string, string | undefined>>;
  /** The chosen environment, such as `staging`. The values of its own env file are intended. */
  named?: string;
  /** The user's settings for the application: its URLs, its log, its other servers. */
  app?: AppSettings | null;
  /** The errors in the output of an app that was watched. */
  said?: AppLogFact;
  /** Channels whose subscribers are counted. */
  channels?: readonly string[];
  /** The platform that the given log is from. */
  logPlatform?: AppLogFact['platform'];
  /** The project's other environments that it may be from. */
  logEnvironments?: AppLogFact['environments'];
  /** Placeholders that would cause its errors. */
  logTemplates?: AppLogFact['templates'];
  /** The targets that were named, as they were typed. */
  targets?: readonly string[];
  /** Whether an address that only a log names may get a PING. */
  mayPingLogged?: boolean;
  /** The container engines, if they are already open: one connection per run is enough. */
  engines?: Promise<Engines>;
  /** Replicas to check although nothing names them any more. */
  lostReplicas?: readonly LostReplica[];
  /** The queues that the agent's last diagnosis has read. */
  knownQueues?: readonly KnownQueues[];
  /** Called while rates are being measured: there is time for other work. */
  onWindow?: () => void;
}

/** The context of every probe: its time limits, and the list of facts. */
export class ProbeContext {
  readonly options: ProbeOptions;
  readonly signal: AbortSignal;
  readonly clock: Clock;
  readonly facts: Fact[] = [];
  readonly notChecked: NotChecked[] = [];
  readonly #waiting = new Set<() => void>();
  readonly #startedTick: number;
  readonly #startedAt: number;
  /** How many times longer usual tasks take here: more than 1 on a busy machine. */
  readonly patience: number;
  #windowEnd = Number.NEGATIVE_INFINITY;

  constructor(options: ProbeOptions, signal: AbortSignal, clock: Clock = systemClock) {
    this.options = options;
    this.signal = signal;
    this.clock = clock;
    this.#startedTick = clock.tick();
    this.#startedAt = clock.now();
    this.patience = clock.patience();
  }

  /** Milliseconds left of the budget, at least 0. */
  remaining(): number {
    return Math.max(0, this.options.budgetMs - (this.clock.tick() - this.#startedTick));
  }

  /**
   * Time limit for a task on this machine, in whole milliseconds: at most `ms` and what is left. On a busy machine it
   * is longer, up to half of what is left.
   */
  limit(ms: number): number {
    return this.exactly(Math.max(ms, Math.min(ms * this.patience, this.remaining() / 2)));
  }

  /**
   * The same without more time on a busy machine. For tasks whose duration is the result, such as a server that does
   * not answer, and for measurements over a time.
   */
  exactly(ms: number): number {
    return Math.max(1, Math.floor(Math.min(ms, this.remaining())));
  }

  /**
   * Milliseconds until the end of a measurement that begins now. When another one has just begun, both end together, so
   * that the wait isn't doubled. Rates are still exact, because their clocks are read.
   */
  windowFromNow(): number {
    const { windowMs } = this.options;
    const left = this.#windowEnd - this.clock.tick();
    if (left >= windowMs * 0.75) return this.exactly(left);
    this.#windowEnd = this.clock.tick() + windowMs;
    return this.exactly(windowMs);
  }

  /** Records a fact. `startTick` is `clock.tick()` from before the probe began. */
  record<K extends ProbeName>(
    probe: K,
    subject: string,
    target: string | null,
    data: FactData<K>,
    startTick: number,
  ): void {
    const end = this.clock.tick();
    this.facts.push({
      id: `e${this.facts.length + 1}`,
      probe,
      subject,
      target,
      at: new Date(this.#startedAt + (startTick - this.#startedTick)).toISOString(),
      durationMs: Math.round((end - startTick) * 100) / 100,
      data: factWithoutTokens(probe, data),
    } as Fact);
    for (const wake of this.#waiting) wake();
  }

  /** Removes facts of a check that is repeated. IDs are positions in the list, and nothing cites them yet. */
  forget(isOutdated: (fact: Fact) => boolean): void {
    const kept = this.facts.filter((fact) => !isOutdated(fact));
    for (const [index, fact] of kept.entries()) fact.id = `e${index + 1}`;
    this.facts.splice(0, this.facts.length, ...kept);
  }

  /** Waits for a fact, at most `ms` and never past the end of the run. */
  async known(probe: ProbeName, subject: string, target: string | null, ms: number): Promise<void> {
    const isOver = signalWithin(this.limit(ms), this.signal);
    while (!isOver.aborted && this.get(probe, subject, target) === undefined)
      await new Promise<void>((resolve) => {
        const wake = () => {
          isOver.removeEventListener('abort', wake);
          this.#waiting.delete(wake);
          resolve();
        };
        isOver.addEventListener('abort', wake, { once: true });
        this.#waiting.add(wake);
      });
  }

  /** Records what could not be checked, and which access would help. */
  skip(part: string | Part, why: string): void {
    const note = typeof part === 'string' ? { what: part, why } : { ...part, why };
    if (!this.notChecked.some((entry) => entry.what === note.what && entry.why === why)) this.notChecked.push(note);
  }

  /** Takes that back: it was checked in another way. */
  unskip(what: string): void {
    this.notChecked.splice(0, this.notChecked.length, ...this.notChecked.filter((entry) => entry.what !== what));
  }

  /** `skip` for what this user may not read. */
  skipForRoot(what: string): void {
    this.skip(what, isRoot() ? "it can't be read here" : needsSudo);
  }

  get<K extends ProbeName>(probe: K, subject: string, target: string | null): FactData<K> | undefined {
    return this.facts.findLast((fact) => fact.probe === probe && fact.subject === subject && fact.target === target)
      ?.data as FactData<K> | undefined;
  }
}
