import type { Profile } from '../profiles.ts';

/** A node's last answer about replication. */
export type Replication =
  | { role: 'primary'; history: readonly string[]; offset: number; goodReplicas: number }
  /**
   * `offset` is 1 until the replica has copied its primary's data, or has read its position from its own files. Source:
   * server.c, `genRedisInfoString`.
   */
  | { role: 'replica'; history: readonly string[]; offset: number; of: number; isLinked: boolean; isCopying: boolean };

/** `stopped`: by SIGSTOP. `ending`: it was asked to stop, and is saving its data. */
export type ProcessState = 'ended' | 'running' | 'stopped' | 'ending';

/** A server as the supervisor sees it. Times in ms. */
export interface NodeView {
  name: string;
  port: number;
  process: ProcessState;
  /** How long it has been stopped. */
  stoppedMs: number;
  /** How long a question or a connection attempt has been waiting for an answer. */
  silentMs: number;
  /** How long the last answer took. */
  answerMs: number;
  /** `silent` until the first answer. */
  state: 'silent' | 'loading' | 'ready';
  /** From the current process; null until it answers. */
  replication: Replication | null;
  /** It has keys. While it cannot answer, its files decide. */
  hasData: boolean;
  /** False when someone removed or truncated the files of a stopped node: it would start with less data. */
  isWhole: boolean;
  /** The last known replication offset, to compare stopped nodes. */
  heldOffset: number;
  /** Ms until it may be started again. A node that crashes often waits longer. */
  waitMs: number;
  /** Whether it answers over the network; null when that was not tried lately. */
  isReachable: boolean | null;
  /** It runs with outdated settings, and is to be restarted when that is harmless. */
  isOutdated: boolean;
  /** How often it crashed within the last minute. */
  deaths: number;
}

export interface SentinelView {
  name: string;
  port: number;
  process: ProcessState;
  stoppedMs: number;
  silentMs: number;
  waitMs: number;
  isOutdated: boolean;
  /** It has answered, even if it knows no primary. */
  hasAnswered: boolean;
  /**
   * Its answer when clients ask for the primary, whether it can reach that server, and how many other Sentinels it
   * knows. Null until it answers.
   */
  answer: { port: number; epoch: number; isFailingOver: boolean; isInDoubt: boolean; others: number } | null;
  /** The primary that it named last, in an answer or in its file; null when unknown. */
  decided: { port: number; epoch: number } | null;
}

/** The current primary: our decision or the Sentinels', whichever has the higher epoch. */
export interface Leader {
  name: string;
  epoch: number;
  /**
   * Replication IDs of the primary's data. A server with one of them has the same data. Empty until the primary
   * answers.
   */
  history: readonly string[];
}

export interface View {
  profile: Profile;
  leader: Leader | null;
  nodes: readonly NodeView[];
  sentinels: readonly SentinelView[];
}

/** One action. Actions that are decided together are done in this order. */
export type Action =
  /** `of`: start as a replica of that node; null: as the primary. */
  | { do: 'start'; member: string; of: string | null }
  | { do: 'kill'; member: string; why: string }
  /** Shut it down cleanly. The next check starts it again. */
  | { do: 'restart'; member: string }
  /** A planned failover to the best replica. */
  | { do: 'hand-over' }
  /** Try whether a node answers over the network, as clients and Sentinels connect to it. */
  | { do: 'connect'; node: string }
  /** Resume a stopped process. */
  | { do: 'wake'; member: string }
  /**
   * Make a replica the primary, let the others replicate it, and inform the Sentinels. `why` the primary changes; null:
   * there was no other one.
   */
  | { do: 'promote'; node: string; why: string | null }
  /** Record `node` as the primary: it already is, or will be started as such. Empty `why`: no event. */
  | { do: 'accept'; node: string; epoch: number; why: string | null }
  | { do: 'follow'; node: string; leader: string }
  /** Inform the Sentinels about the primary and about each other. */
  | { do: 'announce'; to: readonly string[] };
