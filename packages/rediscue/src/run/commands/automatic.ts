import { isRediscueError } from '../../common/errors/errors.ts';
import { runErrors } from '../contract/errors.ts';
import { describe } from '../operations/bind.ts';
import type { Runbook } from '../plan/runbook.ts';
import { beginRun } from './begin.ts';
import type { RunContext, RunResult, StartRequest } from './contract.ts';
import { findRunbook } from './find-runbook.ts';
import { planOnly } from './plan-document.ts';
import { type AnyRun, planAnyRun } from './plan-run.ts';
import { prepareRunbooks } from './prepare.ts';
import { causesFor, type ProjectSurvey, survey } from './survey.ts';

/**
 * For the agent: runs the first allowed runbook that fits a present problem and can help, without asking. It never
 * deletes data. Throws `run/not-possible` if there is none.
 */
export async function runAutomatic(
  request: Pick<StartRequest, 'target' | 'dryRun' | 'onStep' | 'onHarm'>,
  context: RunContext,
): Promise<RunResult> {
  const { runbooks, automatic: allowed } = await prepareRunbooks(request.dryRun ?? false, context);
  const named = request.target ?? null;
  const surveyed = await survey(named, context);
  const fitting = allowed
    .map((name) => findRunbook(name, runbooks))
    .filter((each) => causesFor(each, surveyed).length > 0);
  let refusal: unknown = runErrors.notPossible({ why: 'no allowed runbook fits what is wrong now', instead: null });
  for (const runbook of fitting) {
    const run = await harmlessRun(runbook, surveyed, context).catch((error: unknown) => {
      // Another one may still help.
      if (!isRediscueError(error) || error.code !== runErrors.table.notPossible.code) throw error;
      refusal = error;
      return null;
    });
    if (run !== null && request.dryRun) return planOnly(run);
    if (run !== null) return beginRun(run, { named, by: 'agent' }, request, context);
  }
  throw refusal;
}

async function harmlessRun(runbook: Runbook, surveyed: ProjectSurvey, context: RunContext): Promise<AnyRun> {
  const run = await planAnyRun(runbook, surveyed, {}, context);
  const deletes = run.plan.operations.some((operation) => describe(operation).effect === 'destructive');
  const names = [runbook.name, ...(run.plan.included ?? [])];
  if (!deletes && run.plan.loss === undefined && !run.losing.some((name) => names.includes(name))) return run;
  throw runErrors.notPossible({
    why: `${runbook.name} ${deletes ? 'deletes data' : 'can lose data here'}, so a person has to start it`,
    instead: `rediscue run ${runbook.name}`,
  });
}
