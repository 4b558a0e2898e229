import type { RediscueError } from '../../common/errors.ts';
import type { Settings } from '../../config/schema/index.ts';
import type { LostReplica } from '../../diagnose/probes/lost-replica.ts';
import type { SentCommands } from '../../redis/sent-commands.ts';
import type { ReachedTarget } from '../../redis/target/index.ts';

// What the agent and the process that runs commands for it (`cli/session.ts`) say to each other.

/** Where a command runs. */
export interface Surroundings {
  folder: string;
  environment: Record<string, string>;
}

/** What a command prints, and its exit status. */
export interface Answer {
  stdout: string;
  stderr: string;
  status: number;
}

/** A target, and how its servers are reached from here. It holds secrets. */
export interface ProjectTarget extends ReachedTarget {
  /** What a person types to mean this one alone; null where it has no name. */
  argument: string | null;
}

/** It logs in with a token, and none could be fetched. A diagnosis that includes it fails as a whole. */
export const lacksToken = ({ target: { credentials } }: ProjectTarget): boolean =>
  credentials.source !== undefined && credentials.password === null;

interface CommandQuestion extends Surroundings {
  argv: readonly string[];
  /** For `diagnose`. */
  lostReplicas?: readonly LostReplica[];
}

/** A command, the question which servers `diagnose` would check, or what rediscue.yaml says. */
export type Question =
  | CommandQuestion
  | (Surroundings & ({ targets: readonly string[] } | { wants: 'settings' }));
export type Request = Question & { id: number };

export interface Failure {
  error: string;
  /** Of an error that is meant for people: only its fields arrive in another process. */
  refusal?: Pick<RediscueError, 'code' | 'exit' | 'message' | 'hint'>;
}

/** `targets` and `settings` hold secrets: they are for the parent alone. */
export type Result =
  | { answer: Answer; sent?: SentCommands }
  | { targets: ProjectTarget[] }
  | { settings: Settings }
  | Failure;

/** `passwords`: all that were read for this result. The agent masks what it stores with them. */
export type Reply = Result & { id: number; passwords?: readonly string[] };
