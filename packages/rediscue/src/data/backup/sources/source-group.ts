import type { Endpoint } from '../../../redis/target/index.ts';

export interface Candidate {
  endpoint: Endpoint;
  role: 'primary' | 'replica';
}

/** Servers that hold the same data. One of them is saved: the first that can be. */
export interface SourceGroup {
  /** Replicas first: a snapshot costs the server a fork and its bandwidth. */
  candidates: Candidate[];
  /** Slots of a cluster, as ranges that include both ends; null outside of one. */
  slots: [number, number][] | null;
  /** Sentinels read the primary's list of replicas, and take up for good what they find there. */
  isWatched: boolean;
  /**
   * The replication id that they share, if the replicas' addresses are those between servers: from here, another server
   * may have that address. Null for addresses that Sentinels and clusters announce, which are for clients too.
   */
  replicationId: string | null;
  /** The server that was asked about the group holds keys. Sentinels and clusters don't say. */
  holdsKeys?: boolean;
  /** A replica was named: the address that it has for its primary. */
  follows?: string;
}

/** Slots of a cluster that no server can be asked for, and why. */
export interface LostSlots {
  count: number;
  what: string;
  why: string;
}

/** One server by itself. */
export const groupOf = (candidate: Candidate): SourceGroup => ({
  candidates: [candidate],
  slots: null,
  isWatched: false,
  replicationId: null,
});

/** If a replica was named, it stays. */
export function withoutReplicas(group: SourceGroup): SourceGroup {
  const candidates = group.candidates.filter(({ role }) => role === 'primary');
  return candidates.length === 0 ? group : { ...group, candidates };
}
