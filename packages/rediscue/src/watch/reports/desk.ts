import { type AgentClock, repeat } from '../agent/clock.ts';
import { isForPeople, isHealed } from '../history/outages.ts';
import { lookOnMs } from '../history/story.ts';
import type { Notice } from '../notices/notice.ts';
import type { Store } from '../store/index.ts';
import type { Incident } from '../store/tables/incidents.ts';
import { knownOf, recordOf, write } from './document.ts';
import { tasksOf } from './follow-ups.ts';
import { type Letter, remove, waitingIn } from './inbox.ts';
import { isOwn } from './input.ts';
import { apply, type ReportRecord, storedRecord } from './record.ts';
import { eventsAround } from './related-events.ts';
import { reminderOf } from './reminder.ts';
import { addReported } from './reported.ts';
import { isBetter, remainingProblems, type Watched, witness, witnessAfterwards } from './witness.ts';

interface Options {
  /** The agent's folder. */
  home: string;
  store: Pick<Store, 'addEvent' | 'replaceEvent' | 'saveReport' | 'events' | 'incidents' | 'reports' | 'series'>;
  agent: () => Watched;
  clock: AgentClock;
  hasChannels: boolean;
  tell: (notice: Notice) => void;
  log?: (text: string) => void;
  link?: (incident: string) => string | null;
  /** The name of the person on call; null if unknown. */
  onCall?: (at: number) => string | null;
  /** All follow-ups of the full procedure. */
  isFull?: boolean;
}

/** An incident that is over, and whose report may still get better. */
interface ResolvedIncident {
  incident: Incident;
  /** The input from which the report was last written. */
  seen: string | null;
  lookedAt: number;
}

const lookEveryMs = 1_000;
const lookAgainMs = 5_000;
const remindEveryMs = 60_000;

/**
 * Keeps the reports of incidents. It records the evidence while they last, and writes the report when they are over.
 */
export class ReportDesk {
  readonly #options: Required<Options>;
  readonly #open = new Map<string, { incident: Incident; record: ReportRecord; diagnosis: Watched['diagnosis'] }>();
  readonly #ended = new Map<string, ResolvedIncident>();
  /** Reports with open tasks. */
  readonly #unfinished = new Map<string, { incident: Incident; record: ReportRecord }>();
  #remindedAt = 0;
  /** The last error, so that one that stays is logged once, and not every second. */
  #failed: string | null = null;
  #end: () => void = () => undefined;
  #looking: Promise<void> = Promise.resolve();

  constructor(options: Options) {
    this.#options = { log: () => undefined, link: () => null, onCall: () => null, isFull: false, ...options };
  }

  async start(): Promise<void> {
    const { store, clock } = this.#options;
    const records = await store.reports();
    const incidents = new Map((await store.incidents()).map((incident) => [incident.id, incident]));
    for (const { id, report } of records) {
      const incident = incidents.get(id);
      const record = storedRecord(report);
      if (incident === undefined) continue;
      this.#keepUnfinished(incident, record);
      // The agent was stopped before it was written, or soon after.
      const isRecent = clock.now() - (incident.resolved ?? 0) < lookOnMs;
      if (incident.resolved !== null && (record.written === null || isRecent))
        this.#ended.set(id, { incident, seen: null, lookedAt: 0 });
    }
    this.#end = repeat(clock, lookEveryMs, () => void this.look());
  }

  async stop(): Promise<void> {
    this.#end();
    await this.look();
  }

  /** An incident may begin and end between two looks, and gets its report all the same. */
  heard(incidents: readonly Incident[]): void {
    for (const incident of incidents) {
      const { id, resolved } = incident;
      if (resolved === null || !isForPeople(incident) || isOwn(incident)) continue;
      if (!this.#open.has(id) && !this.#ended.has(id)) this.#ended.set(id, { incident, seen: null, lookedAt: 0 });
    }
    void this.look();
  }

  /** Now, and not only within a second. */
  look(): Promise<void> {
    this.#looking = this.#looking
      .then(() => this.#look())
      .then(() => {
        this.#failed = null;
      })
      .catch((error: Error) => {
        if (this.#failed !== error.message) this.#options.log(`Can't write the reports of incidents: ${error.message}`);
        this.#failed = error.message;
      });
    return this.#looking;
  }

  async #look(): Promise<void> {
    const { home, clock } = this.#options;
    const errors: unknown[] = [];
    /** One failure doesn't hold up the other steps. */
    const attempt = (work: Promise<void>) => work.catch((error) => void errors.push(error));
    for (const letter of await waitingIn(home)) await attempt(this.#take(letter).then(() => remove(home, letter)));
    const now = clock.now();
    await attempt(this.#watchOpen());
    for (const ended of this.#ended.values()) await attempt(this.#write(ended, now));
    if (Math.abs(now - this.#remindedAt) >= remindEveryMs) await attempt(this.#remind(now));
    if (errors.length > 0) throw errors[0];
  }

  async #take(letter: Letter): Promise<void> {
    const { store } = this.#options;
    if (letter.type === 'event') return addReported(store, letter.event);
    const [incident] = await store.incidents({ id: letter.incident });
    if (incident === undefined) return;
    const before = await recordOf(store, incident.id);
    const record = apply(before, letter);
    if (record === before) return;
    await this.#save(incident, record);
    const open = this.#open.get(incident.id);
    if (open !== undefined) open.record = record;
  }

  /** Records the diagnosis of open incidents now, because its evidence disappears with the fault. */
  async #watchOpen(): Promise<void> {
    const { agent, store } = this.#options;
    const seen = agent();
    const open = new Map(seen.open.map((incident) => [incident.id, incident]));
    for (const incident of open.values()) {
      if (!isForPeople(incident) || isOwn(incident)) continue;
      const before = this.#open.get(incident.id);
      if (before?.incident === incident && before.diagnosis === seen.diagnosis) continue;
      const record = before?.record ?? (await recordOf(store, incident.id));
      const witnessed = witness(incident, seen);
      const next = isBetter(witnessed, record.witnessed, incident) ? { ...record, witnessed } : record;
      this.#open.set(incident.id, { incident, record: next, diagnosis: seen.diagnosis });
      if (next !== record) await this.#save(incident, next);
    }
    for (const [id, { incident }] of this.#open) {
      if (open.has(id)) continue;
      this.#open.delete(id);
      this.#ended.set(id, { incident, seen: null, lookedAt: 0 });
    }
  }

  /** Once it is over, and again when more became known within minutes. */
  async #write(ended: ResolvedIncident, now: number): Promise<void> {
    if (ended.seen !== null && Math.abs(now - ended.lookedAt) < lookAgainMs) return;
    const { store, agent, hasChannels, onCall, isFull } = this.#options;
    const [incident] = await store.incidents({ id: ended.incident.id });
    // Another incident went on with it.
    if (incident === undefined || incident.resolved === null) {
      this.#ended.delete(ended.incident.id);
      return;
    }
    const events = await eventsAround(store, incident, now);
    const left = remainingProblems(incident, agent());
    const seen = JSON.stringify([events.length, left.map(({ code }) => code)]);
    const stored = await recordOf(store, incident.id);
    const better = witnessAfterwards(incident, stored.witnessed, agent());
    if (seen !== ended.seen || better !== null) {
      const record: ReportRecord = { ...stored, witnessed: better ?? stored.witnessed };
      const known = await knownOf({ store, incident, events, record, left, hasChannels, now });
      // Channels are reminded of tasks, and they never got this incident.
      const tasks = isHealed(incident) ? [] : tasksOf(known, { before: record.tasks, onCall: onCall(now), isFull });
      await this.#save(incident, { ...record, written: { at: now, ...write(known) }, tasks });
    }
    Object.assign(ended, { seen, lookedAt: now });
    if (now - incident.resolved >= lookOnMs) this.#ended.delete(incident.id);
  }

  async #save(incident: Incident, record: ReportRecord): Promise<void> {
    await this.#options.store.saveReport({ id: incident.id, at: incident.opened, report: record as never });
    this.#keepUnfinished(incident, record);
  }

  #keepUnfinished(incident: Incident, record: ReportRecord): void {
    if (record.tasks.some(({ done }) => done === null) || record.remindedOn !== null)
      this.#unfinished.set(incident.id, { incident, record });
    else this.#unfinished.delete(incident.id);
  }

  async #remind(now: number): Promise<void> {
    const { tell, link } = this.#options;
    this.#remindedAt = now;
    for (const { incident, record } of this.#unfinished.values()) {
      const reminder = reminderOf(incident, record, now, link(incident.id));
      if (reminder === null) continue;
      // Send before saving. After a crash, the repeated message is identical, and goes out once.
      tell(reminder.notice);
      await this.#save(incident, { ...record, remindedOn: reminder.day });
    }
  }
}
