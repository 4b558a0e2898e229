import type { Backups } from '../events/restore-step.ts';
import type { News, OwnProblem } from '../incidents/index.ts';
import type { Notices } from '../notices/queue.ts';
import type { OnCall } from '../on-call/index.ts';
import type { Store } from '../store/index.ts';
import { type AgentClock, agentClock } from './clock.ts';
import type { Acknowledgement } from './home.ts';
import { type Network, network } from './network.ts';
import type { Session } from './session.ts';
import type { Shard } from './shard.ts';

/** The parts that a simulation replaces. */
export interface AgentEnvironment {
  /** Answers questions that need the command line: diagnoses above all. */
  session: Pick<Session, 'ask' | 'close'>;
  clock: AgentClock;
  /** The connection to the servers. */
  network: Network;
}

export interface AgentOptions extends Partial<AgentEnvironment> {
  /**
   * The project's folder, its environment, and the targets to watch. Without targets, all declared ones are watched.
   */
  folder: string;
  environment: Record<string, string>;
  targets: readonly string[];
  /** How many targets rediscue.yaml names. */
  declared?: number;
  /** It watches a part of them; null: all. */
  shard?: Shard | null;
  /** If the project names no Redis, wait for one instead of giving up. */
  waitsForTarget?: boolean;
  /** The URLs at which applications expose metrics. */
  applications?: readonly string[];
  /** Between two probes of a server; null: by their number. */
  everyMs: number | null;
  /** Whether servers that bill or limit commands are asked less often. */
  savesCommands?: boolean;
  /** Whether it takes one sample with MONITOR when an alert opens. */
  samples?: boolean;
  session: AgentEnvironment['session'];
  store: Store;
  notices: Pick<Notices, 'tell'>;
  link?: (incident: string) => string | null;
  /** Problems of the agent itself. */
  problems?: () => readonly OwnProblem[];
  /** Whether work on a group is planned now. */
  isPaused?: (group: string) => boolean;
  /** Incidents that people acknowledged on the command line. One may come more than once. */
  takeAcknowledged?: () => Promise<readonly Acknowledgement[]>;
  /** Wakes people in turn; null: there are only channels for everybody. */
  onCall?: OnCall | null;
  /** Dependents of rediscue.yaml that need one of these targets. */
  dependentsOn?: (targets: readonly string[]) => readonly string[];
  /** The project's backups, for the message about lost keys. */
  backups?: () => Promise<Backups>;
  /** Gets the events that `rediscue watch` prints. */
  onNews?: (news: News) => void;
  log?: (text: string) => void;
}

export const withDefaults = (options: AgentOptions): Required<AgentOptions> => ({
  link: () => null,
  takeAcknowledged: async () => [],
  onCall: null,
  isPaused: () => false,
  problems: () => [],
  dependentsOn: () => [],
  backups: async () => ({ listed: null }),
  declared: 0,
  applications: [],
  shard: null,
  waitsForTarget: false,
  savesCommands: true,
  samples: false,
  clock: agentClock,
  network,
  onNews: () => undefined,
  log: () => undefined,
  ...options,
});
