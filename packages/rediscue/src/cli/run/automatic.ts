import { isRediscueError } from '../../common/errors.ts';
import { describe } from '../../run/bind.ts';
import { findRunbook } from '../../run/commands/find-runbook.ts';
import { causesFor, type Surroundings, survey } from '../../run/commands/survey.ts';
import { runErrors } from '../../run/errors.ts';
import type { Runbook } from '../../run/runbook.ts';
import type { Outcome, World } from '../command.ts';
import { type AnyRun, beginRun, planAnyRun } from './begin.ts';
import { planOnly } from './plan-text.ts';

/**
 * For the agent: runs the first allowed runbook that fits a present problem and can help, without asking. It never
 * deletes data. Throws `run/not-possible` if there is none.
 */
export async function runAutomatic(
  runbooks: readonly Runbook[],
  allowed: readonly string[],
  options: { target?: string | undefined; 'dry-run': boolean; json: boolean },
  world: World,
): Promise<Outcome> {
  const named = options.target ?? null;
  const surroundings = await survey(named, world);
  const fitting = allowed
    .map((name) => findRunbook(name, runbooks))
    .filter((each) => causesFor(each, surroundings).length > 0);
  let refusal: unknown = runErrors.notPossible({ why: 'no allowed runbook fits what is wrong now', instead: null });
  for (const runbook of fitting) {
    const run = await harmlessRun(runbook, surroundings, world).catch((error: unknown) => {
      // Another one may still help.
      if (!isRediscueError(error) || error.code !== runErrors.table.notPossible.code) throw error;
      refusal = error;
      return null;
    });
    if (run !== null && options['dry-run']) return planOnly(run, null, options, world.stderr);
    if (run !== null) return beginRun(run, { named, by: 'agent' }, options, world);
  }
  throw refusal;
}

async function harmlessRun(runbook: Runbook, surroundings: Surroundings, world: World): Promise<AnyRun> {
  const run = await planAnyRun(runbook, surroundings, {}, world);
  const deletes = run.plan.operations.some((operation) => describe(operation).effect === 'destructive');
  if (!deletes && !surroundings.causes.some(({ losing }) => losing.includes(runbook.name))) return run;
  throw runErrors.notPossible({
    why: `${runbook.name} ${deletes ? 'deletes data' : 'can lose data here'}, so a person has to start it`,
    instead: `rediscue run ${runbook.name}`,
  });
}
