import type { Member } from '../agent/members.ts';
import type { PlannedServer } from '../agent/plan.ts';
import type { Case } from '../incidents/case.ts';
import type { Diagnosis } from '../incidents/root-cause.ts';
import type { Incident } from '../store/tables/incidents.ts';
import { awaitsFailover, follows, isRepetition } from './absorb.ts';
import { contentsOf } from './contents.ts';
import { Group, type GroupUpdate } from './group.ts';
import { outageRules } from './outages.ts';
import { TrackedServer } from './server.ts';
import { type Story, storyIn } from './story.ts';

/** Alerts and findings outlast their fault: until the next diagnosis, or their rule's window has passed. */
const echoMs = 60_000;
/** Failovers, restarts and full copies are counted over ten minutes. */
const repeatedMs = 600_000 + 2 * echoMs;
/** For a proxy to follow a new primary, and for its probe to show that. */
const followMs = 6_000;

/** Derives events from the probes of each second: failovers, restarts, lost keys, and how long writes failed. */
export class Events {
  readonly #groups = new Map<string, Group>();
  readonly #groupOf = new Map<string, Group>();
  #planned: readonly PlannedServer[] = [];
  #diagnosis: Diagnosis | null = null;
  #ended: { story: Story; at: number }[] = [];

  /** None before the servers are known: a story whose servers aren't watched counts as over. */
  get groups(): Iterable<Group> {
    return this.#planned.length === 0 ? [] : this.#groups.values();
  }

  /** Goes on with the stories that were open when the agent stopped. */
  restore(open: readonly Incident[]): void {
    for (const story of open.flatMap((incident) => storyIn(incident) ?? []))
      this.#named(story.group).stories.add(story);
  }

  /** The servers that are watched from now on. */
  watch(planned: readonly PlannedServer[], now: number): void {
    if (planned === this.#planned) return;
    this.#planned = planned;
    const wanted = new Map(planned.filter(({ proxyOf }) => !proxyOf).map((each) => [each.subject.instance, each]));
    for (const [instance, group] of this.#groupOf) {
      const server = group.servers.get(instance);
      if (server === undefined || wanted.get(instance)?.subject.group === group.name) continue;
      group.forget(server, now);
      this.#groupOf.delete(instance);
    }
    for (const [instance, each] of wanted) {
      const group = this.#named(each.subject.group);
      const server = group.servers.get(instance) ?? new TrackedServer(each);
      server.planned = each;
      group.servers.set(instance, server);
      this.#groupOf.set(instance, group);
    }
    for (const { name, servers, stories } of this.#groups.values())
      if (servers.size === 0 && stories.size === 0) this.#groups.delete(name);
  }

  hear({ planned, last }: Pick<Member, 'planned' | 'last'>, now: number): GroupUpdate {
    const group = this.#groupOf.get(planned.subject.instance);
    const server = group?.servers.get(planned.subject.instance);
    return group && server && last ? group.hear(server, last, now) : { lines: [], needsDiagnosis: false };
  }

  /** Remembers what each server holds, to say what a loss has taken. */
  learn(diagnosis: Diagnosis | null, now: number): void {
    if (diagnosis === null || diagnosis === this.#diagnosis) return;
    this.#diagnosis = diagnosis;
    for (const [instance, facts] of Map.groupBy(diagnosis.report.evidence, ({ subject }) => subject)) {
      const server = this.#groupOf.get(instance)?.servers.get(instance);
      const contents = server && contentsOf(facts, diagnosis, now);
      if (server && contents) server.contents = [contents, ...server.contents.slice(0, 1)];
    }
  }

  /** `wasTold`: people know of it, so what follows from it stays quiet for a little longer. */
  end(story: Story, at: number, wasTold: boolean): void {
    this.#groups.get(story.group)?.stories.delete(story);
    this.#ended = [
      ...this.#ended.filter((each) => Math.abs(at - each.at) < repeatedMs),
      ...(wasTold ? [{ story, at }] : []),
    ];
  }

  /** Whether an alert or a finding gets no message of its own, because a story says it or is about to. */
  absorbs(each: Case, now: number): boolean {
    const proxyOf = each.group === null ? undefined : each.servers[0]?.proxyOf;
    // A proxy fails whenever its primary does. Its only news is that it fails alone.
    if (proxyOf)
      return each.rule !== 'unavailable' || now - (this.#groups.get(proxyOf.group)?.failedAt ?? 0) < followMs;
    const [name, other] = new Set(
      each.group === null ? each.servers.map(({ subject, proxyOf }) => proxyOf?.group ?? subject.group) : [each.group],
    );
    const group = other === undefined ? this.#groups.get(name ?? '') : undefined;
    if (group === undefined) return false;
    if (outageRules.has(each.rule) && awaitsFailover(group, now)) return true;
    const all = [...[...group.stories].map((story) => ({ story, at: now })), ...this.#ended];
    const recent = all.filter(({ story, at }) => story.group === name && now - at < repeatedMs);
    if (recent.some(({ story, at }) => isRepetition(each, story, at))) return true;
    const ended = this.#ended.filter(({ story, at }) => story.group === name && each.since <= at && now - at < echoMs);
    return [...group.stories, ...ended.map(({ story }) => story)].some((story) => follows(each, story, group, now));
  }

  /**
   * Whether the alert of an outage has ended without a recovery: another server takes the writes while the one that
   * failed still does, or the applications have not logged in again.
   */
  awaitsRecovery({ rule, group, opened }: Incident, now: number): boolean {
    if (rule !== 'unavailable') return false;
    return [...(this.#groups.get(group ?? '')?.servers.values() ?? [])].some(
      (each) => (!each.isAbsent && each.failingSince !== null && each.failingSince <= opened) || each.awaitsLogins(now),
    );
  }

  /** For how long writes failed because of the incident of an alert or a finding. For a machine, the longest time. */
  outageMs(incident: Incident, now: number): number | null {
    const { groups = [incident.group ?? ''] } = (incident.details ?? {}) as { groups?: string[] };
    const times = groups.flatMap((name) => this.#groups.get(name)?.outages.during(incident, now) ?? []);
    return times.length === 0 ? null : Math.max(...times);
  }

  #named(name: string): Group {
    return this.#groups.getOrInsertComputed(name, () => new Group(name));
  }
}
