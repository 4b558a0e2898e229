import type { MetricName } from '../../diagnose/judge/causes/alerts/index.ts';
import type { Sample } from '../metrics/sample.ts';
import type { Subject } from '../subject.ts';
import { answers, Group, unavailable } from './availability.ts';
import { type ExportedFamily, exportFamily, fill } from './exported.ts';
import type { WatchedSubject } from './family.ts';
import { Family } from './family.ts';
import { needs } from './needs.ts';
import { newWatched } from './watched.ts';

/** Metrics that `INFO` has in only one role. They are dropped with the next `INFO` that lacks them. */
const ofOneRole: readonly MetricName[] = [
  'redis_master_link_up',
  'redis_master_sync_in_progress',
  'redis_connected_slave_lag_seconds',
];

/**
 * Recent numbers of everything that is watched, in memory: only what alert rules read, for as long as they need it.
 */
export class Series {
  readonly #watched = new Map<string, WatchedSubject>();
  readonly #families = new Map<string, Set<Family>>();
  readonly #groups = new Map<string, Group>();
  /** Groups whose outages are planned: they cost nothing of the error budget. */
  isPlanned: (group: string) => boolean = () => false;
  /** Exported by an earlier run, until their subject is heard. */
  readonly #restored = new Map<string, ExportedFamily>();

  /**
   * Adds what a subject gave at one time, in milliseconds. Several calls may share the work, but one call has all
   * series of each metric that it names. A call without `up` says that the subject was reached. `redis_up` 0 ends what
   * its server said before.
   */
  record(subject: Subject, at: number, samples: readonly Sample[]): void {
    const watched = this.#watchedAs(subject);
    const byName = new Map<string, Sample[]>();
    // The agent itself isn't a scraped target, so it has no `up`.
    if (subject.kind !== 'agent') byName.set('up', [{ name: 'up', value: 1 }]);
    for (const sample of samples) {
      if (!needs.has(sample.name) || !Number.isFinite(sample.value)) continue;
      const others = byName.get(sample.name);
      if (others === undefined || sample.name === 'up') byName.set(sample.name, [sample]);
      else others.push(sample);
    }
    if (byName.has('redis_instance_info')) {
      for (const name of ofOneRole) if (!byName.has(name) && watched.families.has(name)) byName.set(name, []);
    }
    for (const [name, together] of byName) this.#add(watched, name, at, together);

    const answer = byName.get('redis_up')?.[0]?.value;
    if (answer === 0) for (const [name, family] of watched.families) if (!byName.has(name)) family.isOver = true;
    if (answer !== undefined && subject.kind === 'server') this.#judgeGroup(watched, at);
  }

  /** Forgets a subject that is no longer watched. */
  forget(subject: Subject): void {
    const key = subjectKey(subject);
    const watched = this.#watched.get(key);
    for (const [exported, { subject: other }] of this.#restored) {
      if (subjectKey(other) === key) this.#restored.delete(exported);
    }
    if (watched === undefined) return;
    this.#watched.delete(key);
    for (const family of watched.families.values()) this.#families.get(family.metric)?.delete(family);
    const group = this.#groups.get(subject.group);
    group?.forget(watched);
    if (group?.members.size !== 0) return;
    this.#groups.delete(subject.group);
    this.forget(asGroup(subject.group));
  }

  /** The series of one metric, of everything that is watched. */
  families(metric: MetricName): Iterable<Family> {
    return this.#families.get(metric) ?? [];
  }

  has(metric: MetricName): boolean {
    return this.#families.has(metric);
  }

  get watched(): Iterable<WatchedSubject> {
    return this.#watched.values();
  }

  /** Machines of this group's servers and Sentinels that don't answer. */
  lostHosts(group: string, at: number): string[] {
    const members = [...(this.#groups.get(group)?.members ?? [])];
    return [...new Set(members.filter((server) => !answers(server, at)).map(({ subject }) => subject.host))];
  }

  /** How many numbers are remembered. */
  get size(): number {
    let size = 0;
    for (const { series } of this.#all()) {
      for (const { windows } of series) for (const { state } of windows) for (const each of state) size += each.length;
    }
    return size;
  }

  /** Exports the series that take long to measure again: the error budget, and the growth of memory and disks. */
  export(): ExportedFamily[] {
    return [...this.#restored.values(), ...[...this.#all()].flatMap(exportFamily)];
  }

  /** Takes what an earlier run exported. It counts as soon as its subject is heard again. */
  restore(exported: readonly ExportedFamily[]): void {
    for (const each of exported) this.#restored.set(familyKey(each.subject, each.metric), each);
  }

  *#all(): Iterable<Family> {
    for (const families of this.#families.values()) yield* families;
  }

  #watchedAs(subject: Subject): WatchedSubject {
    const key = subjectKey(subject);
    const known = this.#watched.get(key);
    if (known) return known;
    const watched = newWatched(subject);
    this.#watched.set(key, watched);
    if (subject.kind === 'server' || subject.kind === 'sentinel') {
      const group = this.#groups.get(subject.group) ?? new Group();
      group.members.add(watched);
      this.#groups.set(subject.group, group);
    }
    return watched;
  }

  #judgeGroup(server: WatchedSubject, at: number): void {
    const name = server.subject.group;
    const group = this.#groups.get(name);
    if (!group?.hear(server, at)) return;
    const value = unavailable(group.servers, at);
    if (value === undefined) return;
    this.#add(this.#watchedAs(asGroup(name)), 'rediscue:unavailable', at, [{ name: '', value }], this.isPlanned(name));
  }

  #add(watched: WatchedSubject, metric: string, at: number, samples: readonly Sample[], isPlanned = false): void {
    const family = watched.families.get(metric) ?? this.#newFamily(watched, metric, at);
    family.add(at, samples, isPlanned);
  }

  /** With what an earlier run knew of it. */
  #newFamily(watched: WatchedSubject, metric: string, at: number): Family {
    const family = new Family(watched, metric, at);
    watched.families.set(metric, family);
    this.#families.set(metric, (this.#families.get(metric) ?? new Set()).add(family));
    const key = familyKey(watched.subject, metric);
    const restored = this.#restored.get(key);
    if (restored) fill(family, restored);
    this.#restored.delete(key);
    return family;
  }
}

/** A group as a whole has no machine and no address. */
const asGroup = (group: string): Subject => ({ kind: 'agent', group, host: '', instance: '' });

const subjectKey = ({ kind, group, host, instance }: Subject): string => [kind, group, host, instance].join('\n');
const familyKey = (subject: Subject, metric: string): string => [subjectKey(subject), metric].join('\n');
