import type { Context } from '../../common/command/context.ts';
import type { RediscueError } from '../../common/errors/errors.ts';
import type { disturbances } from '../../config/schema/watch-drill.ts';
import type { ScheduleSettings } from '../../config/schema/watch-schedule.ts';
import type { CreateDocument, CreateRequest } from '../../data/commands/backup-create.ts';
import type { ListDocument, ListRequest } from '../../data/commands/backup-list.ts';
import type { PruneDocument, PruneRequest } from '../../data/commands/backup-prune.ts';
import type { VerifyBackupRequest } from '../../data/commands/backup-verify.ts';
import type { KeysRequest } from '../../data/commands/keys.ts';
import type { KeysReport } from '../../data/keys/report/contract.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import type { RunResult } from '../../run/commands/contract.ts';
import type { RunRequest } from '../../run/commands/run.ts';
import type { RunbooksDocument, RunDocument } from '../../run/contract/documents.ts';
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
  undo: { request: { run: string }; document: RunDocument };
  'run resume': { request: { run: string }; document: RunDocument };
  'run automatic': { request: Record<string, never>; document: Pick<RunResult, 'status' | 'document'> };
  audit: { request: Record<string, never>; document: Report };
  keys: { request: Pick<KeysRequest, 'source' | 'sample'>; document: KeysReport };
  'backup create': { request: CreateRequest; document: CreateDocument };
  'backup list': { request: ListRequest; document: ListDocument };
  'backup verify': { request: VerifyBackupRequest; document: { id: string } };
  /** Deletes without asking. `isHeld`: old backups stay, because no newer one is verified. */
  'backup prune': { request: Pick<PruneRequest, 'store' | 'rules'>; document: PruneDocument & { isHeld: boolean } };
  'drill restore': {
    request: VerifyBackupRequest & Pick<DrillSettings, 'recoveryWithin' | 'lossWithin'>;
    document: { passed: boolean; document: { recoveryMs: number | null; lossMs: number; isRecoveryInTime: boolean } };
  };
  /** A drill that disturbs servers. It doesn't ask: rediscue.yaml has the consent. */
  drill: { request: ScheduledDrill; document: { passed: boolean; document: { summary: string } } };
}

/** watch/ can't import verify/, so a drill's request is its settings in rediscue.yaml. */
type DrillSettings = Extract<ScheduleSettings['drill'], { at: string }>;

export type ScheduledDrill = Pick<DrillSettings, Exclude<keyof typeof disturbances, 'what' | 'production'>> & {
  what: Exclude<DrillSettings['what'], 'restore' | undefined>;
};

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

/** The answer of the called process. */
export type Answer<Name extends CallName> =
  { kind: 'done'; document: DocumentOf<Name> } | { kind: 'failed'; error: SentError };

/** `lost`: there is no answer, because the process didn't start, crashed, or was stopped. */
export type Reply<Name extends CallName> = Answer<Name> | { kind: 'lost'; why: string };

export interface CallMessage<Name extends CallName = CallName> {
  name: Name;
  request: RequestOf<Name>;
  /** The call continues when the agent exits. */
  outlivesAgent: boolean;
}
