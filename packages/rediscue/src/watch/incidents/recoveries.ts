import type { PlannedServer } from '../agent/plan.ts';
import type { Incident } from '../store/tables/incidents.ts';
import type { Case } from './case.ts';
import { describe } from './describe.ts';
import { detailsOf, type Recovery } from './details.ts';
import { covers, type Diagnosis, hasInfoOf, rootCausesOf } from './root-cause.ts';

interface Situation {
  at: number;
  diagnosis: Diagnosis | null;
  planned: readonly PlannedServer[];
}

/** A value that keeps moving is not worth a write at each check. */
const refreshMs = 30_000;

const serversOf = ({ group, host }: Incident, planned: readonly PlannedServer[]): PlannedServer[] =>
  planned.filter(({ subject }) => subject.group === group || subject.host === host);

/** Whether the last diagnosis has the cause of an incident. */
export const isStillFound = (incident: Incident, { diagnosis, planned }: Situation): boolean =>
  diagnosis !== null &&
  rootCausesOf(diagnosis, serversOf(incident, planned)).some(({ code }) => code === incident.cause);

/** Finds open incidents that got better. Good numbers aren't enough: a later diagnosis has to miss the cause, too. */
export class Recoveries {
  /** By incident: since when its numbers are better, and the last diagnosis that still found its cause. */
  readonly #unconfirmed = new Map<string, { betterAt: number; foundAt: number }>();

  /** The beginnings of those that wait for a diagnosis. */
  get unconfirmedSince(): number[] {
    return [...this.#unconfirmed.values()].map(({ betterAt }) => betterAt);
  }

  forget(key: string): void {
    this.#unconfirmed.delete(key);
  }

  /** `each`: its case, if it still has one. Otherwise `goneAt` says when its fault was seen to be gone, if it was. */
  of(incident: Incident, each: Case | undefined, goneAt: number | undefined, situation: Situation): Recovery | null {
    const { at, diagnosis, planned } = situation;
    const { key, wake, cause } = incident;
    const { recovery: before = null } = detailsOf(incident);
    const { betterAt = goneAt ?? at, foundAt = 0 } = this.#unconfirmed.get(key) ?? {};
    // The clock may have been set back.
    const since = Math.min(before?.since ?? Math.max(betterAt, foundAt), at);
    this.forget(key);
    // While a bigger fault lasts, nothing new is known of this one.
    if (each?.isExplained) return before;
    const isMilder = wake === 'page' && each?.wake === 'ticket' && each.cause !== cause;
    const isGone = each === undefined ? goneAt !== undefined : each.isGone;
    if (wake === 'log' || !(isGone || isMilder)) return null;
    const servers = serversOf(incident, planned);
    const isChecked =
      diagnosis !== null &&
      diagnosis.at >= since &&
      (servers.length === 0 || (covers(diagnosis, servers) && hasInfoOf(diagnosis, servers)));
    const isFound = diagnosis !== null && isStillFound(incident, situation);
    if (isFound || (before === null && !isChecked)) {
      this.#unconfirmed.set(key, {
        betterAt: before === null ? Math.min(betterAt, at) : at,
        foundAt: isFound ? diagnosis.at : foundAt,
      });
      return null;
    }
    if (each === undefined || isGone) return before?.remaining === null ? before : { since, remaining: null };
    const { headline, step, cause: left } = describe(each, situation, undefined);
    const isCurrent = before?.remaining?.headline === headline || Math.abs(at - (before?.describedAt ?? 0)) < refreshMs;
    if (isCurrent && before?.remaining?.cause === left && before.remaining.severity === each.severity) return before;
    return {
      since,
      describedAt: at,
      remaining: { headline, step, cause: left, severity: each.severity, wake: each.wake },
    };
  }
}
