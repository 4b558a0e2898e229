import type { Context } from '../../common/context.ts';
import type { RediscueError } from '../../common/errors.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import type { RunResult } from '../../run/commands/contract.ts';
import type { RunRequest } from '../../run/commands/run.ts';
import type { RunbooksDocument, RunDocument } from '../../run/contract.ts';
import type { DiagnoseOptions } from '../../run/diagnose/request.ts';

/**
 * The commands that the agent calls in another process. Requests and documents are plain JSON. `cli/calls.ts` has the
 * function for each row, so the compiler checks both sides.
 */
interface Calls {
  diagnose: { request: Omit<DiagnoseOptions, 'pasted'>; document: Report };
  runbooks: { request: Record<string, never>; document: RunbooksDocument };
  /** Saves the plan of a runbook. */
  'run plan': { request: Pick<RunRequest, 'runbook' | 'target' | 'values'>; document: RunDocument };
  /** Does a saved plan. Like undo and resume, it doesn't ask: a person has pressed its button. */
  'run start': { request: { plan: string }; document: RunDocument };
  'run undo': { request: { run: string }; document: RunDocument };
  'run resume': { request: { run: string }; document: RunDocument };
  'run automatic': { request: Record<string, never>; document: Pick<RunResult, 'status' | 'document'> };
}

export type CallName = keyof Calls;
export type RequestOf<Name extends CallName> = Calls[Name]['request'];
export type DocumentOf<Name extends CallName> = Calls[Name]['document'];

export type Handlers = {
  [Name in CallName]: {
    run(request: RequestOf<Name>, context: Context): Promise<DocumentOf<Name>>;
    /** After an abort it stops its servers and removes its files, and needs time for that. */
    tidiesUp?: true;
  };
};

/** The fields of an error that cross a process boundary. */
export type SentError = Pick<RediscueError, 'code' | 'exit' | 'message' | 'hint'>;

/** What the called process answers. */
export type Answer<Name extends CallName> =
  | { kind: 'done'; document: DocumentOf<Name> }
  | { kind: 'failed'; error: SentError };

/** `lost`: there is no answer, because the process didn't start, crashed, or was stopped. */
export type Reply<Name extends CallName> = Answer<Name> | { kind: 'lost'; why: string };

export interface CallMessage<Name extends CallName = CallName> {
  name: Name;
  request: RequestOf<Name>;
  /** The call goes on when the agent exits. */
  outlivesAgent: boolean;
}
