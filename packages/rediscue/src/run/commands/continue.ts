import { join } from 'node:path';
import { hasConsent } from '../../common/command/consent.ts';
import { similarWords } from '../../common/text/nearest-word.ts';
import { printable } from '../../common/text/printable.ts';
import type { RunDocument } from '../contract/documents.ts';
import { runErrors } from '../contract/errors.ts';
import { presentRun, runDocument } from '../engine/document.ts';
import { checkUndo, stepsToUndo } from '../guard/before.ts';
import { copiesAhead } from '../guard/save-first.ts';
import { hasGuard } from '../journal/confirmation.ts';
import { Journal } from '../journal/journal.ts';
import { lockProject } from '../journal/lock.ts';
import { askToStop, type RunRecord, readRuns, runsOf } from '../journal/records.ts';
import { lockForRestore } from '../journal/restore-lock.ts';
import { dropRebuilt } from '../keys/backup-source.ts';
import { describe } from '../operations/bind.ts';
import type { Description } from '../plan/operation.ts';
import { openTools } from '../servers/tools.ts';
import { startGuard } from './confirm/start-guard.ts';
import type { ChangeRequest, RunContext, RunResult } from './contract.ts';
import { performRun, undoJournal } from './perform.ts';
import { declined } from './plan-document.ts';
import { renewStarts } from './renew-starts.ts';
import { namedAgain, targetOf } from './target-of-run.ts';
import { withWarnings } from './warnings.ts';

export interface ContinueRequest extends ChangeRequest {
  /** Its ID. Default: the last run. */
  run?: string | undefined;
}

export interface UndoRequest extends ContinueRequest {
  /** Goes on even if Redis then deletes keys that have no copy. */
  acceptsDataLoss?: boolean;
}

/** Asks, and undoes a run, the last step first. Throws `run/unknown-run` and `run/nothing-to-do`. */
export async function undoRun(request: UndoRequest, context: RunContext): Promise<RunResult> {
  const runs = runsOf(context.folder);
  const record = recordOf(request.run, runs);
  // What couldn't be undone can be tried again. An interrupted run blocks all others until it is ended.
  if (changingSteps(record).length === 0 && record.outcome !== null)
    throw runErrors.nothingToDo({
      id: record.id,
      why: record.outcome === 'undone' ? 'was undone already' : 'has changed nothing',
    });
  const again = await namedAgain(record, request.target, context);
  const warnings = request.yes && !request.onWarnings ? [] : await undoWarnings(record, again, context);
  const refusal = runErrors.noConsent({ runbook: 'undo' });
  if (!(await hasConsent({ kind: 'undo', record, warnings }, request, refusal, request)))
    return declined(runDocument(record, false));
  const target = await targetOf(record, again, context);
  using _restore = await lockForRestore(record.operations, target, context);
  using _ = lockProject(runs, record.id);
  const notes = await renewStarts(record, again, context);
  using journal = reopen(record, runs, 'undo');
  const ended = await withWarnings(warnings, request, () => undoJournal(journal, target, request, context));
  ended.document.notes.push(...notes);
  if (!isInEffect(ended.record)) await tidy(journal);
  else if (record.outcome === 'undone') ended.document.notes.push(...wayPast(record, runs));
  return ended;
}

/** An undo that fails again may never work, as after a change by hand. Without an ID, each one means this run. */
function wayPast({ id, startedAt }: RunRecord, runs: string): string[] {
  const earlier = readRuns(runs).find(
    (each) => each.startedAt < startedAt && runDocument(each, false).can.includes('undo'),
  );
  return earlier ? [`To leave ${id} as it is, and undo the change before it: rediscue undo ${earlier.id}`] : [];
}

/** An interrupted restore has kept the data that it needs to go on. */
async function tidy({ record, folder }: Journal): Promise<void> {
  if (record.runbook === 'restore-backup') await dropRebuilt(folder);
}

/** The steps that have changed something, or may have. */
export const changingSteps = ({ operations, steps }: RunRecord): (Description & { number: number })[] =>
  operations
    .map((operation, index) => ({ ...describe(operation), number: index + 1 }))
    .filter(
      ({ effect }, index) => effect !== 'none' && ['begun', 'done', 'failed'].includes(steps[index]?.state ?? ''),
    );

/** Also after an undo that failed: whoever repeats that means this run, and not the one before. */
const isInEffect = (record: RunRecord): boolean =>
  record.outcome !== 'undone' || runDocument(record, false).can.includes('undo');

/** What clients would notice of an undo. */
async function undoWarnings(
  record: RunRecord,
  named: string | undefined,
  context: RunContext,
): Promise<readonly string[]> {
  const { folder: project, environment, signal } = context;
  const target = await targetOf(record, named, context);
  const folder = join(runsOf(project), record.id);
  await using tools = openTools({ project, environment, folder, target, signal, progress: () => undefined });
  const operations = stepsToUndo(record).map(([, operation]) => operation);
  return [...(await checkUndo(record, tools)).warnings, ...(await copiesAhead(operations, 'undo', tools))];
}

/** Asks, and does the steps that are left. Throws `run/unknown-run` and `run/nothing-to-do`. */
export async function resumeRun(request: UndoRequest, context: RunContext): Promise<RunResult> {
  const runs = runsOf(context.folder);
  const record = recordOf(request.run, runs);
  const { id, outcome } = record;
  if (outcome === 'undone') throw runErrors.nothingToDo({ id, why: 'was undone' });
  if (outcome === 'done' || outcome === 'not-verified') throw runErrors.nothingToDo({ id, why: 'has done every step' });
  if (!(await hasConsent({ kind: 'resume', record }, request, runErrors.noConsent({ runbook: 'resume' }), request)))
    return declined(runDocument(record, false));
  const again = await namedAgain(record, request.target, context);
  const target = await targetOf(record, again, context);
  using _restore = await lockForRestore(record.operations, target, context);
  using _ = lockProject(runs, id);
  const notes = await renewStarts(record, again, context);
  using journal = reopen(record, runs);
  if (record.confirmWithinMs !== undefined && !record.isConfirmed && !hasGuard(runs, id))
    await startGuard(id, again, context);
  const ended = await performRun(journal, target, { ...request, target: again }, context);
  ended.document.notes.push(...notes);
  if (ended.ending.outcome === 'done') await tidy(journal);
  return ended;
}

/** Asks a run to stop after its present step. Throws `run/nothing-to-do`. */
export function stopRun({ run }: Pick<ContinueRequest, 'run'>, { folder }: RunContext): RunDocument {
  const runs = runsOf(folder);
  const record = recordOf(run, runs);
  const { id } = record;
  if (presentRun(record, runs).outcome !== 'running') throw runErrors.nothingToDo({ id, why: 'is not running' });
  askToStop(runs, id);
  return presentRun(record, runs);
}

/** While one person read the question, another may have continued or undone the run. Throws `run/nothing-to-do`. */
function reopen({ id, steps }: RunRecord, runs: string, purpose: 'continue' | 'undo' = 'continue'): Journal {
  const now = recordOf(id, runs).steps;
  if (now.some(({ state }, index) => state !== steps[index]?.state))
    throw runErrors.nothingToDo({ id, why: 'was continued or undone meanwhile' });
  return Journal.resume(runs, id, purpose);
}

/** The named run, or the last one. Throws `run/unknown-run`. */
export function recordOf(named: string | undefined, runs: string): RunRecord {
  const records = readRuns(runs);
  const found = named === undefined ? records[0] : records.find(({ id }) => id === named);
  if (found !== undefined) return found;
  const id = named === undefined ? 'to continue or undo' : printable(named);
  const [nearest = null] = similarWords(
    named ?? '',
    records.map((record) => record.id),
  );
  throw runErrors.unknownRun({ id, nearest });
}
