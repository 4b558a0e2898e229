import { ownTime, stopwatch, unanswered, wasLate } from '../../common/time/own-time.ts';
import { pause } from '../../diagnose/sources/probes/wire/stage.ts';
import { type ServerKind, serverKind } from '../../facts/servers/server-kind.ts';
import { shortStallMs } from '../../facts/servers/timeouts.ts';
import type { Traffic } from '../../facts/servers/traffic.ts';
import { isErrorOf } from '../../redis/errors/reply.ts';
import { type Command, ConnectionLost, hasKeyspaceSection, RedisError, type Reply, text } from '../../redis/index.ts';
import type { Endpoint, Target } from '../../redis/target/index.ts';
import type { ClientGroup } from '../clients/group.ts';
import { emptyDatabases, metricsOfInfo } from '../metrics/from-info.ts';
import type { Sample } from '../metrics/sample.ts';
import { type FailureReason, failure as failureOf, failureOfReply, type ProbeFailure } from './failure.ts';
import { countdown, failureOfLoss } from './open.ts';
import { ownDelay } from './own-delay.ts';
import { ProbeConnection } from './probe-connection.ts';
import { QuestionBook } from './question-book.ts';
import type { QuestionContext } from './questions.ts';
import { Rights } from './rights.ts';
import { type Earlier, type ServerState, stateOf, unknownState } from './server-state.ts';
import { countsCommands, type Routine, sparing } from './sparing.ts';
import { TrafficMeter } from './traffic-meter.ts';

export interface ProbeResult extends ServerState {
  /** When it began, in ms since 1970. */
  at: number;
  /** It takes commands, and new clients can connect. */
  isUp: boolean;
  /** The time of a single PING on a connection that was already open. */
  latencyMs: number | null;
  failure: ProbeFailure | null;
  /** The clients of the last minute; null if unknown. */
  clients: readonly ClientGroup[] | null;
  /** The current samples. After a failure, there is little more than `redis_up`. */
  samples: readonly Sample[];
  /** Only at a service that bills or limits commands. */
  billing?: Billing;
  /** Only in the probe that ends a window: once a minute, and less often where commands are billed. */
  traffic?: Traffic;
}

interface Billing {
  kind: ServerKind;
  /** How many commands each probe sends. */
  checks: number;
  /** Additional commands, each sent at most once in a probe. */
  routines: readonly Routine[];
}

export interface ServerProbeOptions {
  endpoint: Endpoint;
  /** The target that declares its credentials and certificates. They go only to servers that they belong to. */
  target: Target;
  /** By default, the servers that a `sentinel://` target names are. */
  isSentinel?: boolean;
  /** For connecting, and again for the answers, in ms. A server that is back within this time has not failed. */
  limitMs?: number;
  /** After this, in ms, a new connection takes the place of the old one. */
  renewMs?: number;
  /** Whether a service that bills or limits commands is asked less often. Default: true. */
  savesCommands?: boolean;
  now?: () => number;
}

/** Failures that a restart shows briefly. */
const passing: ReadonlySet<FailureReason> = new Set(['refused', 'connect-failed', 'no-socket', 'connection-closed']);
const retryMs = 50;
/** On an overloaded machine, a server gets up to this many times its time limit. */
const maxTimeoutFactor = 4;
/** Reading an answer takes some time, too. */
const usualOwnMs = 2;
/** For this long after a failover, a restart or refused logins, each probe lists the clients of the primary. */
const followMs = 30_000;
/** The same interval at which clients are listed. */
const trafficWindowMs = 60_000;

const isTimeout = (failure: ProbeFailure | null): boolean =>
  failure?.reason === 'no-answer' || failure?.reason === 'connect-timed-out' || failure?.code === 'ETIMEDOUT';

type Ask = (commands: readonly Command[]) => Promise<Reply[]>;
type Attempt = Pick<ProbeResult, 'failure' | 'latencyMs' | 'samples'>;

const remembered = 100;
const quantiles = ['0.5', '0.99'].map((quantile) => ({ share: Number(quantile), labels: { quantile } }));

/** The times of a server's last hundred answers, for the usual time and the 99th percentile. */
class AnswerTimes {
  readonly #seconds: number[] = [];
  #next = 0;

  add(seconds: number): void {
    this.#seconds[this.#next] = seconds;
    this.#next = (this.#next + 1) % remembered;
  }

  /** Whether this wait is far longer than the usual one. */
  isStall(ms: number): boolean {
    if (ms < shortStallMs) return false;
    const sorted = Float64Array.from(this.#seconds).sort();
    return ms >= (sorted[(sorted.length - 1) >> 1] ?? Number.NaN) * 1000 + shortStallMs;
  }

  samples(): Sample[] {
    const sorted = Float64Array.from(this.#seconds).sort();
    return quantiles.map(({ share, labels }) => {
      // The second highest of a hundred, because a single slow answer means nothing.
      const rank = Math.floor(share * (sorted.length - 1));
      return { name: 'rediscue_answer_seconds', labels, value: sorted[rank] ?? Number.NaN };
    });
  }
}

/** Probes one server, Sentinel or cluster node over one persistent connection. */
export class ServerProbe {
  readonly #host: string;
  readonly #savesCommands: boolean;
  readonly #renewMs: () => number;
  readonly #limitMs: number;
  readonly #now: () => number;
  readonly #rights = new Rights();
  readonly #connection: ProbeConnection;
  readonly #book = new QuestionBook();
  readonly #answerTimes = new AnswerTimes();
  readonly #meter = new TrafficMeter();
  #traffic: Traffic | null = null;
  #running: Promise<ProbeResult> | null = null;
  #wasUp = false;
  #stalls = 0;
  #isStalled = false;
  #primarySince = Number.NEGATIVE_INFINITY;
  #wasLockedOut = false;
  #hasSeenInfo = false;
  #infoFailure: ProbeFailure | null = null;
  #kind: ServerKind | null;
  #earlier: Earlier = { state: unknownState, commands: undefined };
  #known: QuestionContext = { state: unknownState, texts: new Map(), databases: 1, clients: null };

  constructor({
    endpoint,
    target,
    isSentinel,
    limitMs = 1000,
    renewMs = 4000,
    now = Date.now,
    savesCommands = true,
  }: ServerProbeOptions) {
    this.#host = endpoint.host;
    this.#savesCommands = savesCommands;
    this.#kind = serverKind({ host: endpoint.host });
    this.#known.isSparing = savesCommands && countsCommands(this.#kind);
    this.#renewMs = () => (this.#known.isSparing ? sparing.reconnectEveryMs : renewMs);
    const { kind, addresses } = target.fact;
    const isNamed = addresses.some(({ host, port }) => host === endpoint.host && port === endpoint.port);
    const options = {
      endpoint,
      target,
      limitMs: () => this.#patientMs(),
      renewMs: this.#renewMs,
      now,
      isSentinel: isSentinel ?? (kind === 'sentinel' && isNamed),
    };
    this.#limitMs = limitMs;
    this.#now = now;
    this.#connection = new ProbeConnection(options, this.#rights);
  }

  /** Never rejects. While one is under way, it is the answer. */
  probe(): Promise<ProbeResult> {
    this.#running ??= this.#probe().finally(() => {
      this.#running = null;
    });
    return this.#running;
  }

  close(): void {
    this.#connection.close();
  }

  async #probe(): Promise<ProbeResult> {
    const at = this.#now();
    const began = performance.now();
    const attempt = await this.#outlastRestart(at);
    const isUp = attempt.failure === null;
    if (attempt.failure?.reason !== 'not-checked') this.#wasUp = isUp;
    const samples = [...attempt.samples, ...this.#ownSamples(attempt, (performance.now() - began) / 1000)];
    const clients = attempt.samples.length > 0 ? this.#known.clients : null;
    const more = { ...this.#billing(), ...(this.#traffic && { traffic: this.#traffic }) };
    this.#traffic = null;
    return { at, isUp, ...this.#earlier.state, ...attempt, clients, samples, ...more };
  }

  /**
   * Tries again until an attempt that began at the end of the time limit has failed too. That time is the clock's: a
   * restart goes on while this process is busy, and a busy process would never get to the end of its own time.
   */
  async #outlastRestart(at: number): Promise<Attempt> {
    const began = performance.now();
    for (;;) {
      const isLast = !this.#wasUp || performance.now() - began >= this.#patientMs() - retryMs;
      const attempt = await this.#judged(at);
      if (isLast || attempt.failure === null || !passing.has(attempt.failure.reason)) return attempt;
      await pause(retryMs, this.#connection.signal);
    }
  }

  /** While this process is often late, a server on the same machine is, too. */
  #patientMs(): number {
    return Math.min(this.#limitMs + maxTimeoutFactor * ownDelay.worstMs(), maxTimeoutFactor * this.#limitMs);
  }

  /** A timeout counts only if this process was running on time for as long as the server may take. */
  async #judged(at: number): Promise<Attempt> {
    using waited = stopwatch();
    const attempt = await this.#attempt(at);
    const wait = waited();
    const isDoubtful = isTimeout(attempt.failure) && wasLate(wait) && wait.waitedMs < 2 * this.#limitMs;
    return isDoubtful ? { ...attempt, failure: failureOf('not-checked') } : attempt;
  }

  #billing(): { billing?: Billing } {
    if (this.#kind === null || !countsCommands(this.#kind)) return {};
    const checks = Math.max(1, (['ping', 'info'] as const).filter((each) => this.#rights.mayAsk(each)).length);
    const connecting = { commands: this.#connection.greetings, everyMs: this.#renewMs() };
    return { billing: { kind: this.#kind, checks, routines: [connecting, ...this.#book.routines] } };
  }

  async #attempt(at: number): Promise<Attempt> {
    const problem = await this.#connection.renew();
    this.#noteLogin(problem);
    const connection = this.#connection.current;
    if (connection === null) return { failure: problem, latencyMs: null, samples: [] };
    const left = countdown(this.#patientMs());
    const ask: Ask = (commands) => {
      this.#meter.count(commands);
      return connection.pipeline(commands, { timeoutMs: left() });
    };
    let latencyMs: number | null = null;
    try {
      let standstill: ProbeFailure | null = null;
      if (this.#rights.mayAsk('ping')) {
        // Sent alone, because after other commands it would wait for them.
        const [sent, own] = [performance.now(), ownTime()];
        using atLeast = unanswered();
        using stopped = stopwatch();
        const [reply] = await ask([['PING']]);
        const waited = performance.now() - sent;
        // The answer may have come at any time while this process was busy or stopped.
        latencyMs = Math.max(waited - Math.max(own(), stopped().lateMs), atLeast(), Math.min(waited, usualOwnMs));
        standstill = this.#rights.judge('ping', reply);
      } else if (!this.#rights.mayAsk('info')) {
        // Every account may send HELLO. Without any question, a server that hangs would count as up.
        const [reply] = await ask([['HELLO']]);
        standstill = reply instanceof RedisError ? failureOfReply(reply) : null;
      }
      const samples = await this.#askInfo(at, ask);
      standstill ??= this.#infoFailure ?? (await this.#readKey(ask));
      return { failure: problem ?? standstill, latencyMs, samples };
    } catch (error) {
      if (!(error instanceof ConnectionLost)) throw error;
      return { failure: problem ?? failureOfLoss(error), latencyMs, samples: [] };
    }
  }

  /** When logins work again, a new list of clients shows when the applications came back. */
  #noteLogin(problem: ProbeFailure | null): void {
    if (problem?.reason === 'password-rejected' || problem?.reason === 'password-missing') this.#wasLockedOut = true;
    if (problem !== null || !this.#wasLockedOut) return;
    this.#wasLockedOut = false;
    this.#primarySince = performance.now();
    this.#known.clients = null;
  }

  /** A proxy answers PING by itself. Only a command for a key shows whether a server is behind it. */
  async #readKey(ask: Ask): Promise<ProbeFailure | null> {
    if (!this.#rights.lacksInfo || !this.#rights.mayAsk('key')) return null;
    const [reply] = await ask([['EXISTS', 'rediscue:probe:watch']]);
    return isErrorOf(reply, 'wrong-server') ? null : this.#rights.judge('key', reply);
  }

  /** INFO, and whatever else is due. */
  async #askInfo(at: number, ask: Ask): Promise<Sample[]> {
    this.#infoFailure = null;
    if (!this.#rights.mayAsk('info')) return [];
    const [reply] = await ask([['INFO', 'all']]);
    const { samples, texts } = metricsOfInfo(text(reply) ?? '');
    const failure = this.#rights.judge('info', reply);
    // An unknown error may be a service's own way to say that it has no INFO. PING decides then.
    const mayLackInfo = failure?.reason === 'error-reply' && !this.#hasSeenInfo && this.#rights.mayAsk('ping');
    if (!mayLackInfo) this.#infoFailure = failure;
    if (failure !== null || texts.size === 0) return [];
    this.#hasSeenInfo = true;
    const { runId, role } = this.#earlier.state;
    this.#earlier = stateOf(texts, at, this.#earlier);
    const isNew = role === 'replica' || (runId !== null && runId !== this.#earlier.state.runId);
    if (isNew && this.#earlier.state.role === 'primary') this.#primarySince = performance.now();
    this.#known.isNewPrimary = performance.now() - this.#primarySince < followMs;
    const isSameRun = runId === this.#earlier.state.runId;
    if (!isSameRun) this.#book.forget();
    const clients = isSameRun ? this.#known.clients : null;
    if (this.#known.texts.size === 0 || !isSameRun) this.#kind = serverKind({ host: this.#host, info: texts });
    const isSparing = this.#savesCommands && countsCommands(this.#kind);
    const refusedWrites = samples
      .filter(
        ({ name, labels }) => name === 'redis_errors_total' && /^(?:OOM|MISCONF|NOREPLICAS)$/.test(labels?.err ?? ''),
      )
      .reduce((sum, { value }) => sum + value, 0);
    this.#known = { ...this.#known, state: this.#earlier.state, texts, clients, isSparing, refusedWrites };
    // Each answer takes long while it loads.
    if (texts.get('loading') !== '1') await this.#book.put(this.#known, () => performance.now(), ask);
    this.#readTraffic(reply ?? null);
    const countsKeys = hasKeyspaceSection(reply ?? null) && !texts.has('kvrocks_version');
    const empty = countsKeys ? emptyDatabases(samples, this.#known.databases) : [];
    return [...samples, ...empty, ...this.#book.samples];
  }

  #readTraffic(info: Reply): void {
    const { state, isSparing, clientLines = null } = this.#known;
    this.#known.clientLines = undefined;
    if (state.role === 'sentinel') return;
    const windowMs = isSparing ? sparing.questionEveryMs : trafficWindowMs;
    this.#traffic = this.#meter.read(performance.now(), info, clientLines, windowMs);
  }

  /** Late probes in a row are one stall. */
  #countStall(failure: ProbeFailure | null, latencyMs: number | null): void {
    if (failure?.reason === 'not-checked') return;
    const isStalled = failure?.reason === 'no-answer' || (latencyMs !== null && this.#answerTimes.isStall(latencyMs));
    if (isStalled && !this.#isStalled) this.#stalls++;
    this.#isStalled = isStalled;
  }

  /** The samples that redis_exporter has about its own work. */
  #ownSamples({ failure, latencyMs, samples }: Attempt, seconds: number): Sample[] {
    const exporter = 'redis_exporter_last_scrape';
    const { connectMs, certificateUntil } = this.#connection;
    const { startedAt } = this.#earlier.state;
    this.#countStall(failure, latencyMs);
    if (latencyMs !== null) this.#answerTimes.add(latencyMs / 1000);
    const hasAnswered = samples.length > 0;
    const inSeconds = (name: string, ms: number | null): Sample[] => (ms === null ? [] : [{ name, value: ms / 1000 }]);
    return [
      { name: 'redis_up', value: failure === null || hasAnswered ? 1 : 0 },
      { name: `${exporter}_error`, labels: { err: failure?.reason ?? '' }, value: failure === null ? 0 : 1 },
      { name: `${exporter}_duration_seconds`, value: seconds },
      ...inSeconds(`${exporter}_connect_time_seconds`, connectMs),
      ...inSeconds(`${exporter}_ping_time_seconds`, latencyMs),
      ...(latencyMs === null ? [] : this.#answerTimes.samples()),
      { name: 'rediscue_stalls_total', value: this.#stalls },
      ...inSeconds('redis_start_time_seconds', hasAnswered ? startedAt : null),
      ...inSeconds('probe_ssl_earliest_cert_expiry', certificateUntil),
    ];
  }
}
