import type { LostReplica } from '../../diagnose/probes/lost-replica.ts';
import type { ProbeResult } from '../probes/server-probe.ts';
import { hasLostPrimary } from './known-targets.ts';
import type { Member } from './members.ts';

/**
 * Replicas that answer us on the same connection as before, and have lost their primary. A diagnosis that starts at the
 * primary would miss them, and with them the reason.
 */
export const lostReplicas = (members: Iterable<Member>): LostReplica[] =>
  [...members].flatMap(({ planned: { endpoint, targets }, last }) =>
    endpoint.announcedBy !== undefined && last?.isUp && hasLostPrimary(last)
      ? targets.map((target) => ({ target, host: endpoint.host, port: endpoint.port, by: endpoint.announcedBy ?? '' }))
      : [],
  );

/** A link that breaks again within this time has the same reason. Diagnoses cost much more than probes. */
const sameReasonMs = 60_000;

/** Notices when a replica loses its primary: it answers, but its data gets older. */
export class BrokenLinks {
  readonly #brokenAt = new WeakMap<Member, number>();

  /** Whether its link has just broken, for the first time in a while. */
  isNew(member: Member, before: ProbeResult | null): boolean {
    const { last } = member;
    if (before === null || last === null || hasLostPrimary(before) || !hasLostPrimary(last)) return false;
    const brokenAt = this.#brokenAt.get(member);
    if (brokenAt !== undefined && Math.abs(last.at - brokenAt) < sameReasonMs) return false;
    this.#brokenAt.set(member, last.at);
    return true;
  }
}
