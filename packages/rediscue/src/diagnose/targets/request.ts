import type { Config } from '../../config/read.ts';
import type { SourceRequest } from '../sources/index.ts';
import type { ProbeOptions } from '../sources/probes/context.ts';
import type { Survey } from '../survey/index.ts';
import type { OwnStack } from './own-stack.ts';

/** The options of the probes that a caller sets. The stages add the others. */
type Probing = Omit<
  ProbeOptions,
  'app' | 'said' | 'channels' | 'logPlatform' | 'logEnvironments' | 'targets' | 'onWindow'
>;

/** What decides which servers are checked, and how. */
export interface TargetRequest extends SourceRequest, Probing {
  /** Only the Redis of the `named` environment is checked, and it has to have one. */
  isOnlyNamed?: boolean;
  /** The stack that `rediscue up` keeps for the project. */
  ownStack?: OwnStack | null;
  /** The caller has a stack to fall back on, which wins over the settings of a systemd unit. */
  skipsUnits?: boolean;
  /** A Redis that only runs beside the app isn't enough: the app's data may be elsewhere. */
  needsAppsTarget?: boolean;
  /** What runs decides which of the project's set-ups counts. Not for changes: they must always mean one server. */
  followsSetUp?: boolean;
  /** A typed address without a password gets the one that the project has for that server. */
  isOfRun?: boolean;
  /** Replaces the database of each target. */
  database?: number;
  /** A target as a report has named it. It may be one that only the set-up in use has. */
  reported?: string;
  /** The project's rediscue.yaml. */
  config?: Config | null;
  /** A target whose token can't be fetched is kept, without a password. Otherwise that is an error. */
  mayLackToken?: boolean;
  /** The survey, if it has begun. */
  survey?: Survey;
  /** The report has no server or app of another project, as an assistant's must not. */
  staysInProject?: boolean;
}
