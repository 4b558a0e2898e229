import type { Config } from '../config/read.ts';
import type { HistoryFact } from '../facts/harm.ts';
import type { AppLogFact, BackupsFact, CloudFact, Facts, OtherStoresFact, SwitchedOffFact } from '../facts/index.ts';
import type { KnownQueues } from '../facts/queues.ts';
import type { UnfinishedRunsFact } from '../facts/runs.ts';
import type { HostedLog } from './sources/cloud/hosted-log.ts';
import type { LogTail } from './sources/files/app/index.ts';
import type { ClusterRequest } from './sources/probes/kubernetes/cluster.ts';
import type { LostReplica } from './sources/probes/lost-replica.ts';
import type { Engines } from './sources/probes/runtime/engine.ts';
import type { Survey } from './survey/index.ts';
import type { OwnStack } from './targets/own-stack.ts';

/** The application's log, as it was read. */
interface ApplicationLog {
  file: string;
  read: LogTail;
  from: NonNullable<AppLogFact['from']>;
}

/** Asks the providers once the hosts of the targets are known. Ends by itself in time, and never fails. */
type AskClouds = (hosts: readonly string[]) => Promise<{ fact: CloudFact; logs: readonly HostedLog[] }>;

export interface DiagnoseRequest {
  /** Targets as typed, among them names of rediscue.yaml; none: those of rediscue.yaml, or else what is declared. */
  targets: readonly string[];
  project: string;
  budgetMs: number;
  windowMs: number;
  /** Whether a short sample of commands may be taken with MONITOR. */
  sample?: boolean;
  /** Whether one short-lived key of our own may be written. */
  write: boolean;
  /** A server that rejects the app is still inspected, if it accepts the administrator. */
  fallsBackToAdmin?: boolean;
  environment: Readonly<Record<string, string | undefined>>;
  /** The chosen environment, such as `staging`. The values of its own env file are intended. */
  named?: string;
  /** Only the Redis of that environment is checked, and it has to have one. */
  isOnlyNamed?: boolean;
  /** The stack that `rediscue up` keeps for the project. */
  ownStack?: OwnStack | null;
  /** The caller has a stack to fall back on, which wins over the settings of a systemd unit. */
  skipsUnits?: boolean;
  /** A Redis that only runs beside the app isn't enough: the app's data may be elsewhere. */
  needsAppsTarget?: boolean;
  /** What runs decides which of the project's set-ups counts. Not for changes: they must always mean one server. */
  followsSetUp?: boolean;
  /** A target as a report has named it. It may be one that only the set-up in use has. */
  reported?: string;
  /** The project's rediscue.yaml. */
  config?: Config | null;
  log?: ApplicationLog;
  /** The errors in the output of an app that was watched. It has stopped, so its URLs and other logs aren't checked. */
  said?: AppLogFact;
  /** Channels whose subscribers are counted. */
  channels?: readonly string[];
  /** One container is checked, so the URLs and logs that this machine's settings name aren't. */
  isAppKnown?: boolean;
  /** Whether the user's own processes in the project are compared with its files. */
  findsRunningApps?: boolean;
  /** Whether a named Redis of this machine gets a survey, with the journals of all services. */
  findsServices?: boolean;
  /** One process to compare in their place. Its window is added to the budget. */
  process?: { pid: number; windowMs: number };
  /** Whether an address that only a log names may get a PING: only if a person has started this run. */
  mayPingLogged?: boolean;
  /** The providers' facts about instances, services and secrets. */
  cloud?: CloudFact | AskClouds;
  /** The state of the project's backup store. It is read concurrently, with its own timeout. */
  backups?: Promise<BackupsFact>;
  /** The same for its other stores. */
  otherStores?: Promise<OtherStoresFact | undefined>;
  /** Since when the application works without Redis, because a run has switched it off. */
  switchedOff?: SwitchedOffFact;
  /** Runs of this project, and the user's recent ones elsewhere. */
  unfinishedRuns?: UnfinishedRunsFact | undefined;
  /** The incidents of the project's agent. */
  history?: HistoryFact | undefined;
  /** A target whose token can't be fetched is kept, without a password. Otherwise that is an error. */
  mayLackToken?: boolean;
  /** Replicas to check although nothing names them any more. */
  lostReplicas?: readonly LostReplica[];
  /** The queues that the agent's last diagnosis has read. */
  knownQueues?: readonly KnownQueues[];
  /** The cluster to read beside all else. */
  kubernetes?: ClusterRequest;
  /** The container engines, if they are already open. */
  engines?: Promise<Engines>;
  /** What runs on this machine. */
  survey?: Survey;
  /** The report has no server or app of another project, as an assistant's must not. */
  staysInProject?: boolean;
  /** Outside a project, the errors of every app count. */
  scope?: 'machine';
  /** Called while rates are being measured: there is time for other work. */
  onWindow?: () => void;
  /** Judge saved facts instead of gathering new ones. */
  facts?: Facts;
}
