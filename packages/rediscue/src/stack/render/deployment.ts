import type { AgentSettings, AlertChannel, CloudSettings, DeployedAppSettings } from '../../config/schema/index.ts';
import type { Profile } from '../profiles.ts';
import type { Topology } from '../stack.ts';
import type { Project } from './project.ts';

export type Runner = 'kubernetes' | 'helm' | 'compose' | 'systemd';

/** The `stack:` section of rediscue.yaml with all defaults. Every format is rendered from it. */
export interface Deployment {
  name: string;
  topology: Topology;
  primaries: number;
  /** Of each primary. */
  replicas: number;
  sentinels: number;
  quorum: number;
  /** HAProxy leads to the primary. Only a stack with Sentinels can have it. */
  proxy: boolean;
  /** The stack in the output folder doesn't have it yet: see `renderChange`. */
  addsProxy?: boolean;
  /** What runs the servers in production. */
  runner: Runner;
  /** Where its files are, relative to the project. Default: the usual folder. */
  runnerFolder?: string;
  profile: Profile;
  tls: boolean;
  /** Every key may be lost at any time, so nothing is written to disk. */
  cache: boolean;
  /** From the output folder: see `renderChange`. */
  passwords: {
    /** Counts their changes, from 1. */
    version: number;
    /** Users whose old password is still accepted. */
    previous: readonly string[];
  };
  /** With its version. */
  image: string;
  memoryBytes: number;
  storageBytes: number;
  /** Of the containers on one machine: `10.213.7.0/24`. */
  subnet: string;
  /** Machines that share the servers, for formats without containers. */
  hosts: readonly string[];
  monitoring: boolean;
  /** Null unless the user asks for it. */
  agent: AgentDeployment | null;
  /** Null when the application has none. */
  postgres: { database: string; keepDays: number } | null;
  /** Operators that the Kubernetes cluster has. */
  operators: readonly ('cert-manager' | 'prometheus-operator')[];
  /** The applications' metrics addresses: `shop.internal:9464`. */
  applications: readonly string[];
  /** An application exposes metrics, for Prometheus or for the agent. */
  hasAppMetrics: boolean;
  alerts: Readonly<Record<'page' | 'ticket', AlertChannel>>;
  /** The user's own directives. */
  directives: Readonly<Record<string, string | readonly string[]>>;
  /** The stack of `rediscue up`. The port is that of the first server; undefined when the user chose none. */
  local: { host: string; port: number | undefined };
  /** Null when it runs on the user's own servers. */
  cloud: CloudSettings | null;
  app: DeployedAppSettings;
  project: Project;
}

/** Rediscue itself, beside the stack. */
export interface AgentDeployment extends Pick<AgentSettings, 'schedule' | 'notify'> {
  image: string | null;
  /** A bucket. Null: its own volume. */
  store: string | null;
  storageBytes: number;
  archive: boolean;
}
