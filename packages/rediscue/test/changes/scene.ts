import type { ServerOptions } from '../../../../testbed/index.ts';
import type { ContainerOptions } from './container.ts';
import type { Stage } from './stage.ts';
import type { Runner, Topology } from './stage-options.ts';

/** What a scene can use to set itself up. */
export interface Props {
  stage: Stage;
  /** Runs Rediscue, and throws if it fails. */
  rediscue(line: string): Promise<void>;
}

/** One change, and the situation in which somebody would make it. It says nothing about the result. */
export interface Scene {
  /** As it is typed, without `--yes`. `Stage.filledIn` replaces `URL`, `REPLICA`, `FIRST` and `LAST`. */
  command: string;
  /** The command only diagnoses. The change is what it advises: its first commands, or its runbook. */
  advice?: 'first' | 'runbook';
  /** Tells scenes with the same command apart. */
  situation?: string;
  /** Default: one server, a Sentinel group and a cluster. */
  on?: readonly Topology[];
  /** Lines of each redis.conf. Default: an append-only file or snapshots, by the seed. */
  config?: ServerOptions['config'];
  container?: ContainerOptions;
  files?: Readonly<Record<string, string>>;
  /** It is drawn only for this one. */
  runner?: Runner;
  /** The names of the traits that its servers always have. */
  traits?: readonly string[];
  /** The original command may bring up other data or another role. The control run shows whether it does. */
  startsDifferently?: true;
  hasNoPassword?: true;
  /** A server that is down is only found by its files in the project. */
  needsServerFiles?: true;
  /** Happens while the app writes. What it does to the data isn't counted against the change. */
  prepare?(props: Props): Promise<unknown>;
  /** Makes Redis unusable, after the checker has read it. */
  outage?(props: Props): Promise<unknown>;
  /** Ends the outage, where the change only works around it. */
  afterwards?(props: Props): Promise<unknown>;
  /** It works through keys, so there are enough of them to interrupt it halfway. */
  isBulk?: true;
  /** Called again, it continues. */
  isRepeatable?: true;
  /** No key, setting or user is different afterwards. */
  leavesNoTrace?: true;
  /** The app can't write before the change. */
  refusesWrites?: true;
  /** It changes some servers of a group, and not the others. */
  isPerServer?: true;
  /** The command that undoes it. Null: none does. Default: `undo`. */
  undo?: string | null;
  /** Keys that the user has named in a file, so that the plan need not. */
  asked?: string;
  /** Exit codes that are right here. Default: 0. */
  exits?: readonly number[];
}

export const nameOf = ({ command, situation }: Scene): string =>
  situation === undefined ? command : `${command} (${situation})`;

export const topologiesOf = ({ on }: Scene): readonly Topology[] => on ?? ['server', 'sentinel', 'cluster'];
