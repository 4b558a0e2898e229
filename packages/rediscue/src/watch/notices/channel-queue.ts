import { hourMs, secondMs } from '../../common/time/duration.ts';
import type { Channel } from './channels.ts';
import type { Clock } from './clock.ts';
import { deliver } from './deliver.ts';
import type { Entry } from './journal.ts';
import type { Notice } from './notice.ts';

/** Longer waits come from a clock that was changed, or from a service that errs. */
const maxBackoffMs = 300 * secondMs;
/** After a day it is history, which the summary has. */
const giveUpMs = 24 * hourMs;
/** A single refused connection is not worth a message; a page that is late is. */
const failuresToReport = 3;
const lateMs = 15 * secondMs;
const maxWaiting = 200;
const maxEntries = 1_000;

export const ownIncidents = 'notifications:';

/** The dependencies and callbacks of one channel's queue. */
export interface QueueEnvironment {
  clock: Clock;
  random: () => number;
  signal: AbortSignal;
  /** When the silence of such alerts ends, and when the quiet hours end; null where there are none now. */
  silencedUntil(notice: Notice, now: number): number | null;
  quietUntil(now: number): number | null;
  /** Something that has to survive a restart is different. */
  changed(): void;
  /** One more try is over. */
  tried(): void;
  failing(queue: ChannelQueue, why: string): void;
  working(queue: ChannelQueue, since: number): void;
  /** It arrived. */
  sent(queue: ChannelQueue, notice: Notice, at: number): void;
  /** It never arrives here. */
  lost(queue: ChannelQueue, notice: Notice): void;
  /** Called with the number of notices dropped because too many came at once. */
  leftOut(queue: ChannelQueue, count: number): void;
  /** The link with which one person can acknowledge a page; null if there is no such page. */
  acknowledgeLink(person: string, incident: string): string | null;
}

type HoldTimes = Pick<QueueEnvironment, 'silencedUntil' | 'quietUntil'>;

/** How long a notice is held back. A silence doesn't hide the end of an incident that was already reported. */
export function heldFor(notice: Notice, now: number, by: HoldTimes, quietUntil = by.quietUntil(now)): number {
  const { event, wake } = notice;
  if (event === 'test' || isNoIncident(event)) return 0;
  const silence = event === 'resolved' ? null : by.silencedUntil(notice, now);
  const quiet = wake === 'page' ? null : quietUntil;
  return Math.max(silence ?? now, quiet ?? now) - now;
}

/**
 * Sends to one channel, one message at a time. Only the newest message of each incident waits, so that after an outage
 * people read the current state and no history. The order is kept, and nothing is sent twice.
 */
export class ChannelQueue {
  readonly channel: Channel;
  readonly entries = new Map<string, Entry>();
  /** Why it fails, once that was reported; null while it works. */
  problem: string | null = null;
  /** Settings for the next try of a message that has reached some of its recipients. */
  readonly #retries = new WeakMap<Notice, object>();
  readonly #by: QueueEnvironment;
  #failures = 0;
  #failingSince = 0;
  #notBefore = 0;
  #leftOut = 0;
  #current: Entry | null = null;
  #sending: Promise<void> | null = null;
  #cancelTimer: () => void = () => undefined;
  #isStopped = false;

  constructor(channel: Channel, surroundings: QueueEnvironment) {
    this.channel = channel;
    this.problem = channel.problem;
    this.#by = surroundings;
  }

  /** A pager has no use for a summary, and a failing channel can't report its own failure. */
  canTake({ event, incident }: Notice): boolean {
    return !(isNoIncident(event) && this.channel.service.incidentsOnly) && incident !== this.ownIncident;
  }

  takes(notice: Notice): boolean {
    return (
      this.canTake(notice) && (['test', 'ready'].includes(notice.event) || this.channel.wake.includes(notice.wake))
    );
  }

  /** The ID of the incident about the channel itself. */
  get ownIncident(): string {
    return `${ownIncidents}${this.channel.name}`;
  }

  /** The channel failed before a restart, and other channels reported it. They must also report its recovery. */
  resumeFailing(why: string, since: number): void {
    this.problem = why;
    this.#failures = 1;
    this.#failingSince = since;
  }

  accept(notice: Notice): void {
    const { incident, event } = notice;
    const now = this.#by.clock.now();
    const entry = this.entries.get(incident) ?? this.#entryFor(now);
    const last = entry.waiting ?? entry.sent;
    if (!isNews(notice, last)) return;
    const mayBeKnown = isOpen(entry.sent) || entry === this.#current || entry.attempts > 0;
    if (event === 'resolved' && !mayBeKnown && last !== null && this.#isNeverTold(last, now)) {
      this.entries.delete(incident);
      this.#by.changed();
      return;
    }
    if (entry.waiting === null) Object.assign(entry, { attempts: 0, notBefore: 0 });
    // The newest message has a whole day, however long older ones were tried.
    entry.since = now;
    entry.waiting = event === 'reminder' && entry.waiting?.event === 'worse' ? { ...notice, event: 'worse' } : notice;
    this.entries.set(incident, entry);
    this.#makeRoom(now);
    this.#by.changed();
    this.schedule();
  }

  /** If the start was never sent, the end isn't either. After quiet hours, people still want to know. */
  #isNeverTold(last: Notice, now: number): boolean {
    return this.channel.service.incidentsOnly === true || this.#by.silencedUntil(last, now) !== null;
  }

  /** It need not go out any more, unless it is on its way. */
  withdraw(incident: string): void {
    const entry = this.entries.get(incident);
    if (entry === undefined || entry === this.#current) return;
    if (entry.sent === null) this.entries.delete(incident);
    else entry.waiting = null;
    this.#by.changed();
  }

  /**
   * Adds a link with which a page's reader can acknowledge it without a login. The link is a secret, and isn't stored.
   */
  #withLink(notice: Notice): Notice {
    const { wake, event, incident } = notice;
    const { person = null } = this.channel;
    if (person === null || wake !== 'page' || event === 'resolved' || event === 'test' || isNoIncident(event))
      return notice;
    // Messages of its procedure are `3f9a01c2/procedure`, and have null once it is acknowledged.
    if (notice.acknowledge === null) return notice;
    return { ...notice, acknowledge: this.#by.acknowledgeLink(person, incident.replace(/\/.*$/, '')) };
  }

  #entryFor(now: number): Entry {
    return { channel: this.channel.name, waiting: null, since: now, attempts: 0, notBefore: 0, sent: null, sentAt: 0 };
  }

  /** Sends the due messages, or sets a timer for the next one. */
  schedule(): void {
    this.#cancelTimer();
    if (this.#isStopped || this.#sending !== null) return;
    const now = this.#by.clock.now();
    const pause = until(this.#notBefore, now, hourMs);
    const quietUntil = this.#by.quietUntil(now);
    const all = [...this.entries.values()].map((entry) => ({
      entry,
      wait: Math.max(this.#waitOf(entry, now, quietUntil), pause),
    }));
    const ready = all.filter(({ wait }) => wait <= 0).map(({ entry }) => entry);
    const [first] = ready.toSorted((a, b) => rank(a) - rank(b) || a.attempts - b.attempts || a.since - b.since);
    if (first !== undefined) {
      this.#current = first;
      this.#sending = this.#send(first, now).finally(() => {
        this.#sending = null;
        this.#current = null;
        this.schedule();
        this.#by.tried();
      });
      return;
    }
    const wait = all.reduce((least, each) => Math.min(least, each.wait), Number.POSITIVE_INFINITY);
    if (wait === Number.POSITIVE_INFINITY) return;
    this.#cancelTimer = this.#by.clock.after(Math.min(wait, hourMs), () => this.schedule());
  }

  #waitOf({ waiting, notBefore, sent, sentAt }: Entry, now: number, quietUntil: number | null): number {
    const { repeatMs } = this.channel.service;
    const isRepeated = repeatMs !== undefined && isOpen(sent) && waiting?.event !== 'resolved';
    const repeat = isRepeated ? until(sentAt + repeatMs, now, repeatMs) : Number.POSITIVE_INFINITY;
    if (waiting === null) return repeat;
    // Repetitions go on while a newer message is held back, or the service would end the alert.
    const held = heldFor(waiting, now, this.#by, quietUntil);
    return held > 0 ? Math.min(held, repeat) : until(notBefore, now, hourMs);
  }

  async #send(entry: Entry, startedAt: number): Promise<void> {
    const { sent } = entry;
    const waiting = entry.waiting && heldFor(entry.waiting, startedAt, this.#by) > 0 ? null : entry.waiting;
    const newest = waiting ?? sent;
    if (newest === null) return;
    if (entry.attempts === 0) entry.since = startedAt;
    const notice = waiting === null ? newest : { ...newest, event: eventFor(newest, sent) };
    const settings = { ...this.channel.settings, ...this.#retries.get(newest) };
    const delivery = await deliver({ ...this.channel, settings }, this.#withLink(notice), sent, {
      now: startedAt,
      signal: this.#by.signal,
    });
    const now = this.#by.clock.now();
    const pause = Math.max(this.channel.service.limits.everyMs, Math.min(delivery.waitMs ?? 0, hourMs));
    // A newer one may have come meanwhile.
    const isNewest = entry.waiting === waiting;
    // A repetition is due again later, whatever became of it.
    if (delivery.ok || waiting === null) entry.sentAt = now;
    if (delivery.ok) {
      entry.sent = notice;
      if (isNewest) entry.waiting = null;
      this.#notBefore = now + pause;
      if (waiting !== null) this.#by.sent(this, notice, now);
      this.#works(now);
    } else {
      if (delivery.retryWith) this.#retries.set(newest, delivery.retryWith);
      const isLost = !delivery.mayRetry || now - entry.since > giveUpMs;
      if (isLost && isNewest) entry.waiting = null;
      // An incident that is over must not be repeated as open.
      if (isLost && notice.event === 'resolved') entry.sent &&= notice;
      entry.attempts += 1;
      entry.notBefore = now + this.#backoff(entry.attempts);
      this.#failures += 1;
      this.#notBefore = now + Math.max(pause, delivery.mayRetry ? this.#backoff(this.#failures) : 0);
      if (this.#failures === 1) this.#failingSince = startedAt;
      const isLate = this.#failures >= failuresToReport || now - this.#failingSince >= lateMs;
      if (this.problem === null && (isLost || isLate)) {
        this.problem = delivery.why;
        this.#by.failing(this, delivery.why);
      }
      if (isLost && waiting !== null) this.#by.lost(this, waiting);
    }
    if (waiting !== null) this.#by.changed();
  }

  #works(now: number): void {
    const wasFailing = this.#failures > 0;
    this.#failures = 0;
    // Notices that wait for a retry can go now.
    if (wasFailing) for (const entry of this.entries.values()) entry.notBefore = 0;
    if (this.problem !== null) {
      this.problem = null;
      this.#by.working(this, this.#failingSince);
    }
    // There is room for it only when the others are gone.
    if (this.#leftOut > 0 && this.entries.values().every(({ waiting }) => waiting === null)) {
      const count = this.#leftOut;
      this.#leftOut = 0;
      this.#by.leftOut(this, count);
    }
    for (const [incident, { waiting, sent, sentAt }] of this.entries)
      if (waiting === null && !isOpen(sent) && now - sentAt > hourMs) this.entries.delete(incident);
  }

  /** Randomised, so that many agents don't retry at the same time. */
  #backoff(failures: number): number {
    const maxMs = Math.min(secondMs * 2 ** (failures - 1), maxBackoffMs);
    return maxMs * (0.5 + this.#by.random() / 2);
  }

  /** Drops the least important entries first: delivered ones, then the oldest that aren't pages. */
  #makeRoom(now: number): void {
    const all = [...this.entries].filter(([, entry]) => entry !== this.#current);
    const waiting = all.filter(([, entry]) => entry.waiting !== null);
    const done = all.filter(([, entry]) => entry.waiting === null);
    const oldest = (a: Entry, b: Entry) => Math.max(a.since, a.sentAt) - Math.max(b.since, b.sentAt);
    if (all.length > maxEntries) {
      const [first] = done.toSorted(([, a], [, b]) => Number(isOpen(a.sent)) - Number(isOpen(b.sent)) || oldest(a, b));
      if (first !== undefined) this.entries.delete(first[0]);
    }
    if (waiting.length <= maxWaiting) return;
    const [first] = waiting.toSorted(([, a], [, b]) => rank(b) - rank(a) || oldest(a, b));
    if (first === undefined) return;
    const [incident, entry] = first;
    this.#leftOut += 1;
    if (isOpen(entry.sent) && isOpen(entry.waiting)) Object.assign(entry, { waiting: null, sentAt: now });
    else this.entries.delete(incident);
  }

  /** Whether a message waits that was never tried and may go out. After a failure, it could take long. */
  get isBusy(): boolean {
    const now = this.#by.clock.now();
    const quietUntil = this.#by.quietUntil(now);
    const isUntried = ({ waiting, attempts }: Entry) =>
      waiting !== null && attempts === 0 && heldFor(waiting, now, this.#by, quietUntil) === 0;
    return this.#sending !== null || (this.#failures === 0 && this.entries.values().some(isUntried));
  }

  get failingSince(): number | null {
    return this.problem === null ? null : this.#failingSince;
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancelTimer();
    await this.#sending;
  }
}

/** Such a notice needs no action, and is only useful now. */
const isNoIncident = (event: Notice['event']): boolean => event === 'summary' || event === 'ready';

const isOpen = (sent: Notice | null): boolean =>
  sent !== null && !['resolved', 'ready', 'summary', 'test'].includes(sent.event);

/** The event as the reader sees it. A notice that was replaced while it waited was never sent. */
function eventFor({ event }: Notice, sent: Notice | null): Notice['event'] {
  if (event === 'opened') return isOpen(sent) ? 'reminder' : event;
  return (event === 'worse' || event === 'reminder') && !isOpen(sent) ? 'opened' : event;
}

/** Pages first. */
function rank({ waiting }: Entry): number {
  if (waiting === null) return 1;
  return waiting.wake === 'page' ? 0 : 2;
}

/** Whether it says more than the last one of the same incident. */
function isNews(notice: Notice, last: Notice | null): boolean {
  const { event, at } = notice;
  if (event === 'resolved') return last !== null && last.event !== 'resolved';
  if (last === null) return true;
  if (event === 'opened') return last.event === 'resolved' && at >= last.at;
  // Ignore the clock here, because it may have been set back.
  if (event === 'worse' && urgencyOf(notice) > urgencyOf(last)) return true;
  // A notice repeated after a crash is the same one, even if its reader saw it as the first.
  return at > last.at || (at === last.at && event !== last.event && notice.headline !== last.headline);
}

const urgencyOf = ({ wake, severity }: Notice): number =>
  2 * ['log', 'ticket', 'page'].indexOf(wake) + Number(severity === 'critical');

/** Milliseconds until then: none where that is past, or further away than it can be. */
const until = (at: number, now: number, maxMs: number): number => (at - now > maxMs ? 0 : Math.max(at - now, 0));
