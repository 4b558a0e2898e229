import { hideSecrets } from '../../common/secrets/known-secrets.ts';
import type { QuietHoursSettings, SilenceSettings } from '../../config/schema/watch-notify.ts';
import type { Contact } from '../on-call/calls.ts';
import { ChannelQueue, heldFor, ownIncidents, type QueueEnvironment } from './channel-queue.ts';
import type { Channel } from './channels.ts';
import { type Clock, systemClock } from './clock.ts';
import { type Entry, type Journal, memoryJournal } from './journal.ts';
import type { Notice } from './notice.ts';
import { quietUntil } from './quiet-hours.ts';
import { silencedUntil } from './silences.ts';
import { time } from './words.ts';

interface Options {
  channels: readonly Channel[];
  /** Without one, what waits is lost with the process. */
  journal?: Journal;
  quietHours?: QuietHoursSettings | null;
  /** Asked for each notice: they may change while the agent runs. */
  silences?: () => readonly SilenceSettings[];
  clock?: Clock;
  /** From 0 to 1, for the spread of retries. */
  random?: () => number;
  /** Writes to the agent's own log. */
  log?: (text: string) => void;
  /** Gets every notice about an incident that has arrived somewhere. */
  onSent?: (sent: SentNotice) => void;
  /** The person on call at a time, and then the escalation order. */
  onCall?: (at: number) => readonly string[];
  acknowledgeLink?: QueueEnvironment['acknowledgeLink'];
}

export interface SentNotice {
  channel: string;
  /** Whose channel it is; null: it is for everybody. */
  person: string | null;
  notice: Notice;
  at: number;
}

export interface ChannelStatus {
  name: string;
  service: string;
  /** Why it fails; null while it works, as far as is known. */
  problem: string | null;
  failingSince: number | null;
  waiting: number;
  /** When a message arrived last; null: none yet. */
  lastSentAt: number | null;
}

const stopMs = 2_000;

/**
 * Tells people: each notice goes to the channels that take it, once, in order, and also after a restart. When a channel
 * fails, the others say so, and get what only that one would have got.
 */
export class Notices {
  readonly #queues: readonly ChannelQueue[];
  readonly #journal: Journal;
  readonly #clock: Clock;
  readonly #log: (text: string) => void;
  readonly #onCall: (at: number) => readonly string[];
  readonly #surroundings: QueueEnvironment;
  readonly #stopping = new AbortController();
  #isSaving = false;
  #waiters: (() => void)[] = [];

  constructor({ channels, journal = memoryJournal(), quietHours = null, silences = () => [], ...more }: Options) {
    const { clock = systemClock, random = Math.random, log = () => undefined, onSent = () => undefined } = more;
    const { onCall = () => [], acknowledgeLink = () => null } = more;
    this.#onCall = onCall;
    this.#journal = journal;
    this.#clock = clock;
    this.#log = log;
    this.#surroundings = {
      clock,
      random,
      signal: this.#stopping.signal,
      silencedUntil: (notice, now) => silencedUntil(silences(), notice, now),
      quietUntil: (now) => (quietHours === null ? null : quietUntil(quietHours, now)),
      changed: () => this.#changed(),
      tried: () => {
        for (const resolve of this.#waiters.splice(0)) resolve();
      },
      sent: ({ channel }, notice, at) => {
        if (isOfIncident(notice)) onSent({ channel: channel.name, person: channel.person ?? null, notice, at });
      },
      failing: (queue, why) => this.#failing(queue, why),
      working: (queue, since) => this.#working(queue, since),
      lost: (queue, notice) => this.#lost(queue, notice),
      leftOut: (queue, count) => this.#leftOut(queue, count),
      acknowledgeLink,
    };
    this.#queues = channels.map((channel) => new ChannelQueue(channel, this.#surroundings));
    this.#restore(journal.load());
  }

  /**
   * Queues a notice and returns at once. A repeated notice changes nothing. Personal channels get it if they belong to
   * `people`, by default those on call. Everyone who learned of the incident also learns of its end.
   */
  tell(notice: Notice, people = this.#onCallFor(notice)): void {
    const masked = withoutSecrets(notice);
    for (const queue of this.#receivers(masked, people)) queue.accept(masked);
  }

  /** Tells one person alone. */
  wake(person: string, notice: Notice): void {
    const masked = withoutSecrets(notice);
    for (const queue of this.#queuesOf(person)) if (queue.takes(masked)) queue.accept(masked);
  }

  /** None of its recipients can be reached, so an important notice goes to everybody else. */
  passOn(notice: Notice): void {
    this.#lost(undefined, withoutSecrets(notice));
  }

  /** Drops this person's undelivered notices of an incident. */
  withdraw(person: string, incident: string): void {
    for (const queue of this.#queuesOf(person)) queue.withdraw(incident);
  }

  contact(person: string, { incident, wake }: Pick<Notice, 'incident' | 'wake'>): Contact {
    const all = this.#queuesOf(person).filter(({ channel }) => channel.wake.includes(wake));
    const entries = all.flatMap(({ entries: each }) => each.get(incident) ?? []);
    const reached = entries.filter(({ sent }) => sent?.wake === wake && sent.event !== 'resolved');
    return {
      takes: all.length > 0,
      works: all.some(({ problem }) => problem === null),
      isKnown: entries.length > 0,
      reachedAt: reached.length === 0 ? null : Math.min(...reached.map(({ sentAt }) => sentAt)),
    };
  }

  /** Now, or at the end of a silence or of the quiet hours. */
  goesOutAt(notice: Notice, now: number): number {
    return now + heldFor(notice, now, this.#surroundings);
  }

  /** For the readers of these channels alone. */
  tellThrough(names: readonly string[], notice: Notice): void {
    const masked = withoutSecrets(notice);
    for (const queue of this.#queues) if (names.includes(queue.channel.name)) queue.accept(masked);
  }

  /** Silences are others now: what waited for the end of one may go out. */
  reconsider(): void {
    for (const queue of this.#queues) queue.schedule();
  }

  status(): ChannelStatus[] {
    return this.#queues.map(({ channel, problem, failingSince, entries }) => {
      const all = [...entries.values()];
      return {
        name: channel.name,
        service: channel.service.name,
        problem: problem ?? channel.problem,
        failingSince,
        waiting: all.filter(({ waiting }) => waiting !== null).length,
        lastSentAt: all.reduce<number | null>(
          (last, { sent, sentAt }) => (sent === null ? last : Math.max(last ?? 0, sentAt)),
          null,
        ),
      };
    });
  }

  /** Until everything that may go out was tried once: for a run that ends by itself. */
  async settled(): Promise<void> {
    while (this.#queues.some(({ isBusy }) => isBusy)) await new Promise<void>((resolve) => this.#waiters.push(resolve));
  }

  /** Stops within seconds. Undelivered notices stay in the journal. */
  async stop(): Promise<void> {
    const cancel = this.#clock.after(stopMs, () => this.#stopping.abort());
    await Promise.all(this.#queues.map((queue) => queue.stop()));
    cancel();
    this.#save();
  }

  #queuesOf(person: string): ChannelQueue[] {
    return this.#queues.filter(({ channel }) => channel.person === person);
  }

  /** Whom an incident calls next is decided elsewhere. */
  #peopleFor(notice: Notice): string[] {
    return isOfIncident(notice) ? [] : this.#onCallFor(notice);
  }

  /** The person on call, and the next one who can be reached. */
  #onCallFor(notice: Notice): string[] {
    const order = this.#onCall(this.#clock.now());
    const [first] = order;
    if (first === undefined || !this.contact(first, notice).takes) return [];
    return [first, order.find((person) => this.contact(person, notice).works) ?? first];
  }

  /**
   * The channels that take a notice, and those that already know its incident. If all takers fail, or there is none, an
   * important notice goes to all other channels.
   */
  #receivers(notice: Notice, people: readonly string[], except?: ChannelQueue): ChannelQueue[] {
    const isFor = ({ channel: { person = null }, entries }: ChannelQueue) =>
      person === null || people.includes(person) || (notice.event === 'resolved' && entries.has(notice.incident));
    const others = this.#queues.filter((queue) => queue !== except && isFor(queue));
    const takers = others.filter((queue) => queue.takes(notice));
    const knowing = others.filter(({ entries }) => entries.has(notice.incident));
    const isUrgent = notice.wake === 'page' || (except !== undefined && notice.wake === 'ticket');
    const isWorking = (queue: ChannelQueue) => queue.problem === null;
    const isWaking = (queue: ChannelQueue) => (queue.channel.person ?? null) !== null && queue.takes(notice);
    const isCovered =
      notice.event === 'resolved' ||
      takers.some(isWorking) ||
      this.#queues.some((queue) => isWaking(queue) && isWorking(queue));
    const rest =
      isCovered || !isUrgent ? [] : others.filter((queue) => queue.problem === null && queue.canTake(notice));
    return [...new Set([...takers, ...knowing, ...rest])];
  }

  #failing(queue: ChannelQueue, why: string): void {
    const { name } = queue.channel;
    const pages = [...queue.entries.values()].flatMap(({ waiting }) => (waiting?.wake === 'page' ? [waiting] : []));
    const headline = `Notifications through ${name} fail: ${why}.`;
    this.#log(headline);
    const notice = this.#about(queue, 'opened', headline);
    for (const other of this.#receivers(notice, this.#peopleFor(notice), queue)) other.accept(notice);
    for (const page of pages) this.#lost(queue, page);
  }

  /** A notice that would reach nobody goes to the other channels, but only once, because they may fail too. */
  #lost(queue: ChannelQueue | undefined, notice: Notice): void {
    for (const other of this.#receivers(notice, this.#peopleFor(notice), queue))
      if (!other.entries.has(notice.incident)) other.accept(notice);
  }

  #working(queue: ChannelQueue, since: number): void {
    const { name } = queue.channel;
    const headline = `Notifications through ${name} work again. They failed since ${time(since)}.`;
    this.#log(headline);
    const notice = this.#about(queue, 'resolved', headline, since);
    for (const other of this.#queues) if (other !== queue) other.accept(notice);
    const details = ['Messages of that time came late or went to other channels.'];
    if (!queue.channel.service.incidentsOnly) queue.accept({ ...notice, event: 'summary', details });
  }

  #leftOut(queue: ChannelQueue, count: number): void {
    const { name } = queue.channel;
    const messages = count === 1 ? 'message was' : 'messages were';
    const headline = `${count} more ${messages} left out, as too many came at once.`;
    this.#log(`${name}: ${headline}`);
    const notice = this.#about(queue, 'summary', headline);
    if (!queue.channel.service.incidentsOnly) queue.accept({ ...notice, incident: `${notice.incident}:left-out` });
  }

  #about(queue: ChannelQueue, event: Notice['event'], headline: string, since = this.#clock.now()): Notice {
    const { name } = queue.channel;
    return {
      incident: queue.ownIncident,
      event,
      severity: 'warning',
      wake: 'ticket',
      at: this.#clock.now(),
      since,
      headline,
      symptom: null,
      subject: `notifications through ${name}`,
      group: null,
      cause: null,
      rule: null,
      value: null,
      limit: null,
      next: `Check the settings of ${name} under watch.notify in rediscue.yaml.`,
      link: null,
      affected: [],
    };
  }

  #restore(entries: readonly Entry[]): void {
    const gone: Notice[] = [];
    for (const entry of entries) {
      const queue = this.#queues.find(({ channel }) => channel.name === entry.channel);
      const notice = entry.waiting ?? entry.sent;
      if (notice === null) continue;
      queue?.entries.set(notice.incident, entry);
      // Its channel was removed, or its name belongs to another one now.
      if (entry.waiting !== null && !queue?.takes(entry.waiting)) gone.push(entry.waiting);
      if (notice.incident.startsWith(ownIncidents) && notice.event === 'opened') {
        const failed = this.#queues.find(({ ownIncident }) => ownIncident === notice.incident);
        if (failed === undefined) gone.push({ ...notice, event: 'resolved', at: this.#clock.now() });
        else failed.resumeFailing('it failed before the restart', notice.since);
      }
    }
    for (const queue of this.#queues) {
      if (queue.channel.problem !== null) this.#failing(queue, queue.channel.problem);
      queue.schedule();
    }
    for (const notice of gone) this.tell(notice, this.#peopleFor(notice));
  }

  /** Once for all changes of a turn. */
  #changed(): void {
    if (this.#isSaving) return;
    this.#isSaving = true;
    queueMicrotask(() => {
      this.#isSaving = false;
      this.#save();
    });
  }

  #save(): void {
    try {
      this.#journal.save(this.#queues.flatMap(({ entries }) => [...entries.values()]));
    } catch (error) {
      // The notices are still sent.
      this.#log(`Can't save waiting notifications: ${hideSecrets(String(error))}`);
    }
  }
}

const isOfIncident = ({ event, incident }: Notice): boolean =>
  event !== 'summary' && event !== 'test' && !incident.startsWith(ownIncidents);

/** Texts from clients and logs may hold a password that this run knows. */
function withoutSecrets(notice: Notice): Notice {
  const clean = (value: unknown): unknown => {
    if (typeof value === 'string') return hideSecrets(value);
    return Array.isArray(value) ? value.map(clean) : value;
  };
  return Object.fromEntries(Object.entries(notice).map(([key, value]) => [key, clean(value)])) as unknown as Notice;
}
