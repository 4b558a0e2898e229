import type { Server, ServerOptions } from '../../../../testbed/index.ts';
import type { ContainerOptions, Machine } from './container.ts';

/** `pair`: a primary and its replica, without Sentinels. */
export const topologies = ['server', 'pair', 'sentinel', 'cluster', 'container'] as const;
export type Topology = (typeof topologies)[number];

/** Who runs the servers. All but the first need a host of testbed/hosts. */
export const runners = ['process', 'systemd', 'docker', 'compose'] as const;
export type Runner = (typeof runners)[number];

/** Compose runs on the host of Docker, and has its scenes and traits too. */
export const hostOf = (runner: Runner): Runner => (runner === 'compose' ? 'docker' : runner);

export interface StageOptions {
  runner: Runner;
  topology: Topology;
  binary: string;
  /** Lines of each redis.conf. */
  config: NonNullable<ServerOptions['config']>;
  /** Null: the servers need none. */
  password: string | null;
  files: Readonly<Record<string, string>>;
  /** The servers' folders are in the project. */
  hasServerFiles: boolean;
  container: ContainerOptions;
  /** Of servers with a past. */
  setup?: Setup;
}

export interface Started {
  servers: Server[];
  sentinels: Server[];
  url: string;
  machine?: Machine;
  adminUrl?: string;
  caFile?: string;
  /** What starts each server. */
  commands?: string[];
}

export type Config = StageOptions['config'];
export type Place = 'file' | 'include' | 'arguments' | 'aclfile' | 'nowhere';

/** How somebody has installed the servers. Without any of this, all settings are in one file. */
export interface Setup {
  config?: Config;
  /** Where each directive is written. */
  places?: Readonly<Record<string, Place>>;
  hasNoFile?: true;
  includesFirst?: true;
  hasRelativePaths?: true;
  isFileLinked?: true;
  isFileReadOnly?: true;
  runsAsNobody?: true;
  hasTls?: true;
  hasNoPassword?: true;
  /** The app has a user of its own, with these rights. */
  appRights?: string;
  hasAdminUrl?: true;
  isUrlTyped?: true;
  isOutsideProject?: true;
  /** Which of two servers is started as the replica. */
  replica?: 'first' | 'second';
  /** systemd or Docker starts it again when it exits. */
  hasRestartPolicy?: true;
  /** A container's data is in a named volume, not in a mounted folder. */
  hasVolume?: true;
  /** Instead of the folder of its configuration. Redis can't replace such a file. */
  mountsEachFile?: true;
  hasHostNetwork?: true;
  /** A service's `command` is a list, not a string. */
  hasCommandList?: true;
  /** Another service reads the files of the first server. */
  hasNeighbour?: true;
  /** What CONFIG is renamed to. */
  configCommand?: string;
}
