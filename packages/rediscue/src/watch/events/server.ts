import type { PlannedServer } from '../agent/plan.ts';
import { connectedTo } from '../clients/connected.ts';
import { type ClientGroup, clientName, isUnnamed } from '../clients/group.ts';
import { isAnswering } from '../probes/answering.ts';
import type { FailureReason } from '../probes/failure.ts';
import type { ProbeResult } from '../probes/server-probe.ts';
import type { Contents } from './contents.ts';
import { Evictions } from './evictions.ts';
import { callsBetween, growth, type Reading, readingOf } from './reading.ts';

/** How a server stopped taking commands. `blocked`: by one long command. */
export type FailureMode = 'died' | 'cut-off' | 'frozen' | 'script' | 'blocked' | 'loading' | 'paused' | RefusalMode;
type RefusalMode = 'cannot-save' | 'locked-out';

/** A time in which a server took no commands. */
export interface Absence {
  from: number;
  /** Null while it lasts. */
  to: number | null;
  mode: FailureMode;
  /** The command that blocked it, known once it answers again. */
  command: string | null;
  /** The applications that were connected before. */
  apps: readonly string[];
  /** When the first of them had connected again, after its death. */
  servedAt?: number;
}

/** A server that fails like this still runs, and may serve some of its clients. */
const refusalModes: Partial<Record<FailureReason, RefusalMode>> = {
  'cannot-save': 'cannot-save',
  'password-missing': 'locked-out',
  'password-rejected': 'locked-out',
};

/** These failures show that the server is gone for its clients. */
const modes: Partial<Record<FailureReason, FailureMode>> = {
  refused: 'died',
  'no-socket': 'died',
  'connection-closed': 'died',
  unreachable: 'cut-off',
  'connect-timed-out': 'cut-off',
  'connect-failed': 'cut-off',
  'name-unknown': 'cut-off',
  'no-answer': 'frozen',
  busy: 'script',
  loading: 'loading',
};
/** A server that is cut off or runs a script only gives no answer at first. The last one says most. */
const byCertainty: readonly FailureMode[] = ['frozen', 'loading', 'cut-off', 'script', 'died'];
/** A server that fails is probed once a second, so it changed about half a second from a probe. */
const halfProbeMs = 500;
/** Sentinels publish on their primary every two seconds, which moves its replication offset. */
const stalledMs = 3_000;
/** A paused primary still pings its replicas. */
const pingBytes = 14;

/** An application that connects later than this after a restart was not waiting for it. */
const reconnectMs = 8_000;
/** After many refused logins, clients wait longer between their tries: BullMQ for 20 s. */
const loginRetryMs = 21_000;

/** A client without a name may be anybody, such as a person with redis-cli: it counts only if none has one. */
export function namedIn(apps: readonly string[]): readonly string[] {
  const named = apps.filter((name) => !isUnnamed(name));
  return named.length > 0 ? named : apps;
}

/** For how long its clients waited, once it is over. */
export const waitedIn = ({ from, to, servedAt }: Absence): number | null =>
  to === null ? null : Math.round((servedAt ?? to) - from);

/** The recent results of one server's probes. */
export class TrackedServer {
  planned: PlannedServer;
  last: ProbeResult | null = null;
  /** The last one, however long ago. */
  reading: Reading | null = null;
  /** The present one, or the last. */
  absence: Absence | null = null;
  /** The present time in which it answers with a refusal, or the last. */
  refusal: Absence | null = null;
  /** When its probes began to fail, if it was a primary then. Null once one succeeds. */
  failingSince: number | null = null;
  apps: readonly string[] = [];
  /** Another server took over from it, and it hasn't become a replica yet. */
  isReplaced = false;
  /** Of the last two diagnoses, the newest first: that one may have seen a loss before a probe did. */
  contents: readonly Contents[] = [];
  readonly evictions = new Evictions();
  /** The last reading in which writes went on. */
  #moving: Reading | null = null;
  #pausedAt = Number.NEGATIVE_INFINITY;

  constructor(planned: PlannedServer) {
    this.planned = planned;
  }

  get instance(): string {
    return this.planned.subject.instance;
  }

  get isAbsent(): boolean {
    return this.absence !== null && this.absence.to === null;
  }

  get isRefusing(): boolean {
    return this.refusal !== null && this.refusal.to === null;
  }

  /** Whether it was seen to work again after it had failed like this. A replica answers PING also with a full disk. */
  hasRecoveredFrom(mode: FailureMode): boolean {
    return !this.isAbsent && !this.isRefusing && (mode !== 'cannot-save' || this.reading?.isSaveFailing === false);
  }

  /** A server that is back has no results until a diagnosis has checked it, so its last failure may be outdated. */
  isStillAbsent(now: number): boolean {
    return this.isAbsent && now - (this.last?.at ?? 0) < 6 * halfProbeMs;
  }

  /** By its last answer. A server that reports no role, as at Upstash, takes writes. */
  get isPrimary(): boolean {
    return this.reading !== null && (this.reading.role ?? 'primary') === 'primary' && !this.isReplaced;
  }

  /** Since when a primary answers, but keeps writes waiting. Without Sentinels, it may only be idle. */
  get pause(): Absence | null {
    const [moving, now] = [this.#moving, this.reading];
    if (moving === null || now?.role !== 'primary' || this.isAbsent || now.at - moving.at < stalledMs) return null;
    const isWaitedFor = (now.blockedClients ?? 0) > (moving.blockedClients ?? 0) || this.#pausedAt >= moving.at;
    // The reading that counted the last writes came after them.
    return isWaitedFor
      ? { from: moving.at - halfProbeMs, to: null, mode: 'paused', command: null, apps: this.apps }
      : null;
  }

  /** Returns the reading of this result, if it has one. `now`: when the probe ended. */
  hear(result: ProbeResult, now: number): Reading | null {
    const [last, before] = [this.last, this.reading];
    const mode = result.failure === null ? undefined : modes[result.failure.reason];
    const reading = readingOf(result);
    this.last = result;
    if (result.isUp) this.failingSince = null;
    else if (this.isPrimary) this.failingSince ??= result.at;
    this.#noteRefusal(result, last);
    if (mode !== undefined && (mode === 'loading' || mode === 'script' || !isAnswering(result))) {
      this.#fail(mode, result.at, last);
      return null;
    }
    if (this.absence?.to === null) {
      // A server that was gone is probed only after a diagnosis, which is later than its return.
      const to = Math.min(now, (last?.at ?? now) + (this.absence.mode === 'died' ? 1 : 4) * halfProbeMs);
      Object.assign(this.absence, { to }, before && reading && blockedBy(before, reading, this.absence, to));
    }
    if (result.clients !== null && result.clients !== last?.clients) {
      this.apps = connectedTo([{ connected: result.clients }]);
      this.#noteReturn(result.clients, result.at);
      this.#noteLogin(result.clients, result.at);
    }
    if (reading === null) return null;
    const sent = (reading.offset ?? 0) - (before?.offset ?? 0);
    if (!reading.offset || (sent !== 0 && sent !== pingBytes)) this.#moving = reading;
    if (before !== null && callsBetween(before, reading, 'client|pause') > 0) this.#pausedAt = reading.at;
    if (reading.role === 'replica') this.isReplaced = false;
    this.reading = reading;
    return reading;
  }

  /** Clients retry with a delay, so their writes wait for longer than the server was gone. */
  #noteReturn(clients: readonly ClientGroup[], at: number): void {
    const { absence } = this;
    if (absence?.mode !== 'died' || absence.to === null || absence.servedAt !== undefined) return;
    const servedAt = Math.max(absence.to, firstConnectedAt(absence.apps, clients, at));
    if (servedAt - absence.to <= reconnectMs) absence.servedAt = servedAt;
  }

  /** Applications may log in before or after the probe does. One that has kept its connection never waited. */
  #noteLogin(clients: readonly ClientGroup[], at: number): void {
    const { refusal } = this;
    if (refusal?.mode !== 'locked-out' || refusal.to === null || refusal.servedAt !== undefined) return;
    const servedAt = Math.max(refusal.from, firstConnectedAt(refusal.apps, clients, at));
    if (servedAt - refusal.to <= loginRetryMs) refusal.servedAt = servedAt;
  }

  #noteRefusal({ at, failure }: ProbeResult, last: ProbeResult | null): void {
    const mode = failure === null ? undefined : refusalModes[failure.reason];
    if (this.refusal?.to !== null) {
      if (mode !== undefined)
        this.refusal = { from: beganAt(at, last), to: null, mode, command: null, apps: this.apps };
    } else if (failure === null) this.refusal.to = Math.max(at - halfProbeMs, this.refusal.from);
  }

  /** Whether it accepts logins again, and none of the applications that it had is back yet. */
  awaitsLogins(now: number): boolean {
    const { refusal } = this;
    if (refusal?.mode !== 'locked-out' || refusal.to === null || !this.isPrimary) return false;
    return refusal.apps.length > 0 && refusal.servedAt === undefined && Math.abs(now - refusal.to) < loginRetryMs;
  }

  /** Whether it is back, and its applications are too or have had their time. */
  isServing(now: number): boolean {
    const { absence } = this;
    if (absence?.mode !== 'died') return !this.isAbsent;
    const isExpected = absence.apps.length > 0 && absence.servedAt === undefined;
    return absence.to !== null && (!isExpected || Math.abs(now - absence.to) >= reconnectMs);
  }

  #fail(mode: FailureMode, at: number, last: ProbeResult | null): void {
    if (this.absence?.to !== null)
      this.absence = { from: beganAt(at, last), to: null, mode, command: null, apps: this.apps };
    else if (byCertainty.indexOf(mode) > byCertainty.indexOf(this.absence.mode)) this.absence.mode = mode;
  }
}

const beganAt = (at: number, last: ProbeResult | null): number =>
  Math.max(at - halfProbeMs, Math.min(last?.at ?? at, at));

/** When the oldest connection of these applications was opened. Infinite if none is connected. */
function firstConnectedAt(apps: readonly string[], clients: readonly ClientGroup[], listedAt: number): number {
  const ages = clients.flatMap((each) => (namedIn(apps).includes(clientName(each)) ? each.ageSeconds : []));
  return listedAt - 1_000 * Math.max(...ages) - halfProbeMs;
}

/** The command that ran for most of the time in which a server gave no answer. */
function blockedBy(before: Reading, now: Reading, { from, mode }: Absence, to: number): Partial<Absence> | null {
  if (before.runId !== now.runId || (mode !== 'frozen' && mode !== 'script')) return null;
  const isLong = ([name, seconds]: [string, number]) =>
    growth(before.seconds.get(name), seconds) >= Math.max(2, (0.6 * (to - from)) / 1000);
  const long = [...now.seconds].filter(isLong).map(([name]) => name);
  // The commands inside a script are counted, too.
  if (long.some((name) => /^(?:eval|fcall)/.test(name))) return { mode: 'script' };
  return long[0] === undefined ? null : { mode: 'blocked', command: long[0].replace('|', ' ').toUpperCase() };
}
