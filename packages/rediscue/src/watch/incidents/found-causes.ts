import type { PlannedServer } from '../agent/plan.ts';
import type { Incident } from '../store/tables/incidents.ts';
import {
  type Case,
  casesOfCauses,
  type HasErrors,
  hidesOthers,
  isAbout,
  type OwnProblem,
  silentRules,
} from './case.ts';
import { detailsOf } from './details.ts';
import { canDoHarm, fitsKind, serverOf } from './explains.ts';
import { isQueueUnchanged } from './queue-recovery.ts';
import { covers, type Diagnosis, hasInfoOf } from './root-cause.ts';
import { confirmMs, isAcute } from './urgency.ts';

interface Situation {
  at: number;
  diagnosis: Diagnosis | null;
  planned: readonly PlannedServer[];
  /** The open incidents. */
  open: readonly Incident[];
  /** The current alerts. */
  alerts: readonly Case[];
  hasErrors: HasErrors;
  problems: readonly OwnProblem[];
}

/** Two diagnoses that are so far apart show that an acute fault is over. */
const acuteOverMs = 4_000;
/** How long an incident waits for a diagnosis that its server answers. */
export const unansweredMs = 600_000;

/** Causes that diagnoses find and that no alert covers. */
export class FoundCauses {
  #judged: Diagnosis | null = null;
  readonly #found = new Map<string, Case>();
  /** When a diagnosis saw them last. */
  readonly #seenAt = new Map<string, number>();
  /** Open ones that are no longer found, and since when. */
  readonly #missed = new Map<string, number>();

  /** The same, also by diagnoses that got no answer from the server. */
  readonly #unansweredSince = new Map<string, number>();

  #startedAt: number | null = null;
  /** By group: when it last had an alert or a message about a stall. */
  readonly #stalledAt = new Map<string | null, number>();

  /** When each acute fault was first found, confirmed or not. */
  get acuteSince(): number[] {
    return [...this.#found.values()].flatMap(({ wake, cause, since }) =>
      wake !== 'log' && isAcute(cause) ? since : [],
    );
  }

  /** Since when diagnoses miss each open one that is acute. */
  missedSince(open: readonly Incident[]): number[] {
    return open.flatMap(({ key, cause, wake }) =>
      wake !== 'log' && isAcute(cause) ? (this.#missed.get(key) ?? []) : [],
    );
  }

  /** When a diagnosis first missed an open one; undefined while it is found. */
  missedAt(key: string): number | undefined {
    return this.#missed.get(key);
  }

  /** Returns the confirmed causes. */
  update({ at, diagnosis, planned, open, alerts, hasErrors, problems }: Situation): Case[] {
    this.#startedAt ??= at;
    const reported = open.filter((each) => each.cause === 'latency/slow-command' && detailsOf(each).isTold);
    for (const { group } of [...alerts.filter(({ rule }) => silentRules.includes(rule)), ...reported])
      this.#stalledAt.set(group, at);
    const reportedUntil = (group: string) => this.#stalledAt.get(group) ?? this.#startedAt ?? at;
    const isCovered = (group: string | null, cause: string | null) =>
      alerts.some(
        (alert) =>
          (hidesOthers(alert) ||
            [alert.cause, alert.root].includes(cause) ||
            (alert.isSymptom && fitsKind(alert.rule, cause ?? ''))) &&
          alert.servers.some(({ subject }) => subject.group === group),
      );
    if (diagnosis !== null && diagnosis !== this.#judged) {
      this.#judged = diagnosis;
      const now = new Map(
        casesOfCauses(diagnosis, planned, hasErrors, reportedUntil).map((each) => {
          const key = this.#keyBefore(each, open) ?? each.key;
          return [key, { ...each, key }];
        }),
      );
      const isLookedAt = (group: string | null) =>
        covers(
          diagnosis,
          planned.filter(({ subject }) => subject.group === group),
        );
      for (const [key, { group }] of this.#found) if (!now.has(key) && isLookedAt(group)) this.#forget(key);
      for (const [key, each] of now) {
        this.#found.set(key, { ...each, since: this.#found.get(key)?.since ?? each.since });
        this.#seenAt.set(key, diagnosis.at);
      }
      for (const { key, group, cause, rule } of open) {
        if (rule !== null) continue;
        const servers = planned.filter(({ subject }) => subject.group === group);
        if (now.has(key) || isQueueUnchanged(diagnosis, { key, cause }, servers)) this.#clearMisses(key);
        // While a server is down, its other problems can't be seen.
        else if (isLookedAt(group) && diagnosis.report.status !== 'unknown' && !isCovered(group, cause)) {
          const since = this.#unansweredSince.getOrInsertComputed(key, () => diagnosis.at);
          if (hasAnswered(diagnosis, key, servers) || diagnosis.at - since >= unansweredMs)
            this.#missed.set(key, this.#missed.get(key) ?? diagnosis.at);
        }
      }
    }
    // Such an alert continues the incident.
    const isSame = (found: Case) => alerts.some((alert) => isAbout(alert, found));
    const isOpen = (key: string) => open.some((incident) => incident.key === key);
    // The schedule reports its own failed backups.
    const isReported = ({ cause }: Case) => cause === 'backup/failed' && problems.some((each) => each.cause === cause);
    // A cause that belongs to an alert ends with the alert, and not at the next diagnosis.
    for (const [key, found] of this.#found)
      if ((!isOpen(key) && (isCovered(found.group, found.cause) || isReported(found))) || isSame(found))
        this.#forget(key);
    return [...this.#found.values()].filter((each) => this.#isConfirmed(each) || isOpen(each.key));
  }

  isOver({ key, cause }: Incident): boolean {
    const since = this.#missed.get(key);
    const neededMs = isAcute(cause) ? acuteOverMs : confirmMs(cause);
    if (since === undefined || this.#judged === null || this.#judged.at - since < neededMs) return false;
    this.#clearMisses(key);
    return true;
  }

  /** A page about a probed server has a second witness already: the probes. */
  #isConfirmed({ key, since, cause, wake, servers }: Case): boolean {
    return (wake === 'page' && servers.length > 0) || (this.#seenAt.get(key) ?? 0) - since >= confirmMs(cause);
  }

  #clearMisses(key: string): void {
    this.#missed.delete(key);
    this.#unansweredSince.delete(key);
  }

  /** A case continues while one of its findings does. After a restart, its group and cause identify it. */
  #keyBefore({ findings, group, cause, wake }: Case, open: readonly Incident[]): string | undefined {
    const isFound = (key: string) => findings.includes(key);
    const before = this.#found.values().find((each) => each.findings.some(isFound));
    const isSame = (incident: Incident) =>
      isFound(incident.key) || (incident.rule === null && incident.group === group && incident.cause === cause);
    // Harm and its cause are one incident, whichever was found first.
    const isSameHarm = (incident: Incident) =>
      incident.rule === null &&
      incident.group === group &&
      ![wake, incident.wake].includes('log') &&
      (canDoHarm(cause, incident.key) || canDoHarm(incident.cause, findings[0]));
    return before?.key ?? (open.find(isSame) ?? open.find(isSameHarm))?.key;
  }

  #forget(key: string): void {
    this.#found.delete(key);
    this.#seenAt.delete(key);
  }
}

/** A diagnosis that ran out of time before the server of a finding answered doesn't show that it is gone. */
function hasAnswered(diagnosis: Diagnosis, key: string, servers: readonly PlannedServer[]): boolean {
  const server = serverOf({ key }, servers);
  return servers.length === 0 || hasInfoOf(diagnosis, servers, server?.subject.instance);
}
