import type { RediscueError } from '../../common/errors/errors.ts';
import type { Settings } from '../../config/schema/index.ts';
import type { SentCommands } from '../../redis/sent-commands.ts';
import type { ProjectTarget } from '../../run/diagnose/find-targets.ts';
import type { Answer as CallAnswer, RequestOf } from '../calls/contract.ts';

// Messages between the agent and the process that runs commands for it (`cli/session.ts`).

/** The folder and variables that a command runs with. */
export interface CommandEnvironment {
  folder: string;
  environment: Record<string, string>;
}

/** A command's output and exit status. */
export interface Answer {
  stdout: string;
  stderr: string;
  status: number;
}

/** It logs in with a token, and none could be fetched. A diagnosis that includes it fails as a whole. */
export const lacksToken = ({ target: { credentials } }: ProjectTarget): boolean =>
  credentials.source !== undefined && credentials.password === null;

/**
 * A diagnosis, the question which servers it would check, or what rediscue.yaml says. Tests also run whole command
 * lines this way, which saves them the start of a process.
 */
export type Question = CommandEnvironment &
  (
    | { diagnose: RequestOf<'diagnose'> }
    | { targets: readonly string[] }
    | { wants: 'settings' }
    | { argv: readonly string[] }
  );
export type Request = Question & { id: number };

export interface Failure {
  error: string;
  /** The fields of an error that is meant for people. An error object can't be sent to another process. */
  refusal?: Pick<RediscueError, 'code' | 'exit' | 'message' | 'hint'>;
}

/** `targets` and `settings` hold secrets: they are for the parent alone. */
export type Result =
  | { diagnosis: CallAnswer<'diagnose'>; sent: SentCommands }
  | { answer: Answer }
  | { targets: ProjectTarget[] }
  | { settings: Settings }
  | Failure;

/** `passwords`: all that were read for this result. The agent masks what it stores with them. */
export type Reply = Result & { id: number; passwords?: readonly string[] };
