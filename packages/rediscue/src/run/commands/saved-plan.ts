import { isRediscueError } from '../../common/errors/errors.ts';
import { runErrors } from '../contract/errors.ts';
import { isAllowed, refuseUnacceptedLoss } from '../guard/consent.ts';
import { nameInJournal } from '../journal/name-in-journal.ts';
import { readPlan, refuseUsed, type SavedPlan, savePlan } from '../journal/plans.ts';
import { runsOf } from '../journal/records.ts';
import { bind, describe } from '../operations/bind.ts';
import type { Operation } from '../plan/operation.ts';
import type { Runbook } from '../plan/runbook.ts';
import { fileFix } from '../runbooks/file-fix.ts';
import { openTools } from '../servers/tools.ts';
import { beginRun } from './begin.ts';
import type { RunContext, RunResult, StartRequest } from './contract.ts';
import { findRunbook } from './find-runbook.ts';
import { runSavedFix } from './fix.ts';
import { declined, planDocument, planOnly } from './plan-document.ts';
import { type AnyRun, planAnyRun } from './plan-run.ts';
import { prepareRunbooks } from './prepare.ts';
import { meantAgain, surveyFor } from './survey.ts';

/** Returns the ID of the plan. */
export const keepPlan = (
  { runbook, plan, target, causes }: AnyRun,
  given: SavedPlan['given'],
  named: string | undefined,
  { folder }: RunContext,
): string =>
  savePlan(runsOf(folder), { runbook: runbook.name, ...plan, given, causes, ...nameInJournal(named, target) });

/**
 * Does exactly the plan that a person has read. Throws `run/unknown-plan`, `run/plan-used`, and `run/plan-outdated`
 * with what has changed since: then nothing is done. `isRead`: a person has confirmed the plan elsewhere.
 */
export async function runSavedPlan(
  request: StartRequest & { plan: string; isRead?: boolean },
  context: RunContext,
): Promise<RunResult> {
  const { plan: id, dryRun = false } = request;
  const { runbooks } = await prepareRunbooks(dryRun, context);
  const runs = runsOf(context.folder);
  const saved = readPlan(runs, id);
  refuseUsed(id, runs);
  if (saved.runbook === fileFix.name && !runbooks.some(({ name }) => name === saved.runbook))
    return runSavedFix(saved, request, context);
  const present = await presentPlan(saved, runbooks, request.target, context);
  // The file of a plan doesn't say what a person has to save, or what the result repeats.
  const { unsaved = [], diff = [], next = [], caveats = [], needsNextSteps = false, logins } = present.plan;
  const run = { ...present, plan: { ...saved, unsaved, diff, next, caveats, needsNextSteps, logins } };
  if (dryRun) return planOnly(run, id);
  if (request.yes && !request.isRead) refuseUnacceptedLoss(present.plan);
  const refusal = runErrors.noConsent({ runbook: saved.runbook });
  // The target may have been named when the plan was saved.
  const asking = { yes: request.yes, target: request.target ?? saved.named ?? undefined };
  const ask = (production: string | null) => request.ask?.({ kind: 'steps', plan: saved, production });
  if (!(await isAllowed(run.target, asking, refusal, context, ask))) return declined(planDocument(run, 'declined', id));
  return beginRun(run, { named: saved.named, by: 'person' }, request, context, id);
}

/** The plan as it would be now. What was measured may differ; what the saved one relies on may not. */
async function presentPlan(
  saved: SavedPlan,
  runbooks: readonly Runbook[],
  again: string | undefined,
  context: RunContext,
): Promise<AnyRun> {
  const { runbook: name, causes, given, target, named } = saved;
  const outdated = (why: string) => runErrors.planOutdated({ why, runbook: name });
  const text = meantAgain(again, named);
  // One of several, which was chosen when the plan was made.
  const reported = text === null ? (again ?? target) : null;
  const surveyed = await surveyFor(
    findRunbook(name, runbooks),
    text ?? (reported?.includes('***') ? reported : null),
    context,
  );
  const run = await planAnyRun(findRunbook(name, runbooks), surveyed, given, context, reported).catch(
    (error: unknown) => {
      const isRefusal = isRediscueError(error) && error.code.startsWith('run/');
      throw isRefusal ? outdated(error.message) : error;
    },
  );
  const about = run.target?.fact.name ?? null;
  if (about !== target) throw outdated(`the plan is about ${target}, not ${about}`);
  const isThere = ({ key }: SavedPlan['causes'][number]) => run.causes.some((cause) => cause.key === key);
  if (causes.length > 0 && !causes.some(isThere))
    throw outdated(`this problem is gone: ${causes.map(({ summary }) => summary).join(' ')}`);
  const different = otherStep(saved.operations, run.plan.operations) ?? (await changedSince(saved, run, context));
  if (different !== null) throw outdated(different);
  return run;
}

/** What a step does it to, and the commands that people write. Everything else may have been measured. */
const subjects = ['server', 'cloud', 'service', 'name', 'id', 'file', 'folder', 'program', 'command', 'undo'];

const subjectOf = ({ kind, input }: Operation): string =>
  JSON.stringify([kind, ...subjects.map((name) => (input as Record<string, unknown>)[name])]);

/** Another step, or one for something else. */
function otherStep(before: readonly Operation[], now: readonly Operation[]): string | null {
  const isSame = (one: Operation) => (other: Operation) => subjectOf(one) === subjectOf(other);
  const added = now.find((step) => !before.some(isSame(step)));
  const gone = before.find((step) => !now.some(isSame(step)));
  if (gone !== undefined) return `the plan no longer has this step: ${describe(gone).title}`;
  return added === undefined ? null : `the plan has another step now: ${describe(added).title}`;
}

/** What somebody has changed that the first step is about. Each further step checks the same before it begins. */
async function changedSince(
  { operations: [first] }: SavedPlan,
  { target }: AnyRun,
  context: RunContext,
): Promise<string | null> {
  if (first === undefined) return null;
  const { environment, folder: project, signal } = context;
  await using tools = openTools({ project, environment, folder: '', target, signal, progress: () => undefined });
  const state = await bind(first, tools).observe?.();
  return state?.is === 'changed' ? state.what : null;
}
