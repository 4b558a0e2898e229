import type { ProbeResult } from '../probes/server-probe.ts';
import type { TimelineEvent } from '../store/tables/events.ts';
import type { Subject } from '../subject.ts';

/** Finds failovers: lines of the timeline, which explain what the charts show. */
export class Roles {
  /** The replication ID that each server last had as a primary, until another server takes over from it. */
  readonly #primaries = new Map<string, string>();

  /** The events between two answers of a server. */
  update({ kind, group, host, instance }: Subject, before: ProbeResult | null, now: ProbeResult): TimelineEvent[] {
    if (kind !== 'server' || now.runId === null) return [];
    const isPromoted = now.role === 'primary' && (this.#tookOver(instance, now) || before?.role === 'replica');
    return isPromoted ? [{ at: now.at, group, host, instance, kind: 'failover' }] : [];
  }

  /** A promoted replica keeps the ID of its old primary, so it shows a failover even in its first answer. */
  #tookOver(instance: string, { replicationId, formerReplicationId }: ProbeResult): boolean {
    const own = this.#primaries.get(instance);
    if (replicationId === null || own === replicationId) return false;
    this.#primaries.set(instance, replicationId);
    // One server may be watched under several names.
    const old = [...this.#primaries].filter(([, id]) => id === formerReplicationId);
    for (const [name] of old) this.#primaries.delete(name);
    // A restart keeps the server's own ID in the same way.
    return old.length > 0 && own !== formerReplicationId;
  }
}
