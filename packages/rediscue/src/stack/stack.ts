import type { Machine } from './files/machine-limits.ts';
import type { ProfileName } from './profiles.ts';

export type Topology = 'standalone' | 'replicated' | 'cluster';

/** One server or Sentinel of the stack. `name` is also the name of its folder: `node-1`, `sentinel-2`. */
export interface Member {
  name: string;
  port: number;
}

export const isSentinel = (memberName: string): boolean => memberName.startsWith('sentinel-');

/**
 * The description of a stack, as stored in `stack.json`. Holds no secret, and not the current primary, which changes by
 * itself.
 */
export interface Stack {
  schema: 1;
  /** Distinguishes this stack from others on the same machine. */
  id: string;
  topology: Topology;
  profile: ProfileName;
  /** The program that runs servers and Sentinels. */
  server: string;
  /** The address where all members listen, and which they announce. */
  host: string;
  tls: boolean;
  nodes: readonly Member[];
  /** The number of primaries: one, except in a cluster. The other nodes are replicas. */
  primaries: number;
  sentinels: readonly Member[];
  /**
   * Passes connections on to the primary, so that its address stays the same after a failover. Missing in clusters, and
   * in stacks of earlier releases until their next `up`.
   */
  proxy?: Member;
  /** The machine's memory and cores when the stack was configured. */
  machine: Machine;
  /** How many Sentinels must agree that the primary is down; 0 without Sentinels. */
  quorum: number;
  /** The user's directives for every redis.conf. */
  directives: Readonly<Record<string, string>>;
}

/**
 * The state that a user last requested, as stored in `wanted.json`. The supervisor carries it out, even if one of the
 * two processes dies meanwhile.
 */
export interface DesiredState {
  state: 'up' | 'down';
  /**
   * A planned failover to this node, or to the best one. `request` is the ISO time of the request, and identifies it.
   */
  failover?: { to: string | null; request: string };
  /** ISO time: members that were started earlier are restarted one at a time, to apply changed settings. */
  freshSince?: string;
  /** Names of the members to restart; missing: all. */
  outdated?: string[];
  /** ISO time: a person has accepted the loss of earlier data. */
  lossAccepted?: string;
  /** With `down`: the data is about to be deleted, so no server has to save it. */
  discardsData?: true;
  /** With `up`: the supervisor has cancelled a stop, because these servers can't save their data. */
  unsaved?: string[];
  /** Those of `unsaved` that exited without their last snapshot. */
  exited?: string[];
}

/** The name that Sentinels use for the primary. */
export const primaryName = 'primary';
