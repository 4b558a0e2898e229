import type { ContainerOrigin } from '../../../../redis/target/compose-origin.ts';
import type { Layer } from '../environment/layers.ts';
import type { Program, Use } from '../reading.ts';
import type { RawLayer, Unread } from './effective-layers.ts';

/** An application that connects to a Redis: a service, a workload, a unit, or what runs from a folder. */
export interface Consumer {
  /** Its name in reports: `api in docker-compose.yml`, `the application in backend`. */
  name: string;
  /** Null for what runs from a folder without a file that starts it. */
  program: Program | null;
  folder: string;
  runs: Program['runs'];
  /** `test`, `staging`, …; null: what runs without more being said. */
  variant: string | null;
  /** The units and processes that were seen to run with these settings. */
  apps?: readonly string[];
  /** All variables that it is given, as they are written, the stronger layer first. */
  given: readonly RawLayer[];
  stacks: Layer[][];
  unread: Unread[];
  /** Names whose value can't be read here. */
  unknown: ReadonlySet<string>;
  /** Env files that it, or the tool that starts it, reads. */
  envFiles: string[];
  /** The places where its code reads connection settings. */
  uses: readonly Use[];
  /** The variable without which its published image doesn't start, and which nothing sets. */
  lacks: Use | null;
  /** Nothing shows how it is given its server, so that variables count by their names alone. */
  isUnknown: boolean;
  /** Its code runs in a container. This is how it would run on the host, which nothing shows that it does. */
  isOnlyPossible?: true;
}

/** A container that runs for a service of compose, with the variables that its process has. */
export interface RunningContainer {
  container: string;
  service: string;
  origin: ContainerOrigin;
  variables: ReadonlyMap<string, string>;
}
