import { errors } from '../../common/errors/errors.ts';
import { rememberSecret } from '../../common/secrets/known-secrets.ts';
import { runErrors } from '../contract/errors.ts';
import { isAllowed, refuseUnacceptedLoss } from '../guard/consent.ts';
import type { Runbook } from '../plan/runbook.ts';
import { fileFix } from '../runbooks/file-fix.ts';
import { typedVariable } from '../runners/hosted/new-value.ts';
import { HeldServers } from '../servers/server.ts';
import { beginRun } from './begin.ts';
import type { RunCallbacks, RunContext, RunResult, StartRequest } from './contract.ts';
import { findRunbook, valuesFor } from './find-runbook.ts';
import { runFix } from './fix.ts';
import { declined, planDocument, planOnly } from './plan-document.ts';
import { planAnyRun } from './plan-run.ts';
import { prepareRunbooks } from './prepare.ts';
import { keepPlan } from './saved-plan.ts';
import { meantBy, surveyFor } from './survey.ts';

export interface RunRequest extends StartRequest {
  runbook: string;
  /** Values for the runbook, by name. */
  values?: Readonly<Record<string, string>>;
  /** The same as a person types them: in the order of the parameters, and as `NAME=VALUE`. */
  words?: readonly string[];
  set?: readonly string[];
  /** Saves the plan for `runSavedPlan`, and changes nothing. */
  savePlan?: boolean;
}

/** Plans a runbook, asks, and does it. */
export async function runRunbook(request: RunRequest, context: RunContext): Promise<RunResult> {
  const { runbook: name, words = [], set = [], dryRun = false, savePlan = false } = request;
  const { runbooks } = await prepareRunbooks(dryRun || savePlan, context);
  if (name === fileFix.name && !runbooks.some((runbook) => runbook.name === name)) {
    valuesFor(fileFix, words, set, request.values);
    if (request.target !== undefined)
      throw errors.conflictingOptions({
        options: 'fix and --target',
        why: 'It corrects the files of this project, whatever Redis they name.',
      });
    return runFix(request, context);
  }
  const runbook = findRunbook(name, runbooks);
  const values = valuesFor(runbook, words, set, request.values);
  // A saved plan is done by another process, which doesn't know what was typed here.
  if (savePlan) return runOne(runbook, values, request, context);
  const typed = await withTypedValue(runbook, values, request, context);
  using held = new HeldServers();
  return await runOne(runbook, typed.given, request, { ...typed.context, held });
}

async function runOne(
  runbook: Runbook,
  given: Readonly<Record<string, string>>,
  request: RunRequest,
  context: RunContext,
): Promise<RunResult> {
  const { named, reported } = meantBy(request.target);
  for (;;) {
    const run = await planAnyRun(
      runbook,
      await surveyFor(runbook, request.target ?? null, context),
      given,
      context,
      reported,
    );
    if (request.savePlan) return planOnly(run, keepPlan(run, given, named ?? undefined, context));
    if (request.dryRun) return planOnly(run);
    if (request.yes) refuseUnacceptedLoss(run.plan);
    const refusal = runErrors.noConsent({ runbook: runbook.name });
    const ask = (production: string | null) => request.ask?.({ kind: 'steps', plan: run.plan, production });
    if (!(await isAllowed(run.target, request, refusal, context, ask))) return declined(planDocument(run, 'declined'));
    const ended = await beginRun(run, { named, by: 'person' }, request, context);
    if (!ended.ending.isOutdated || request.onOutdated === undefined) return ended;
    request.onOutdated(ended.ending.why ?? '');
  }
}

type ParameterValues = Readonly<Record<string, string>>;

/**
 * Asks for the secret that a runbook needs, so that nobody has to write it into a command. Without a terminal, its plan
 * says what is missing.
 */
async function withTypedValue(
  { asks }: Runbook,
  given: ParameterValues,
  callbacks: RunCallbacks,
  context: RunContext,
): Promise<{ given: ParameterValues; context: RunContext }> {
  const question = asks?.question(given) ?? null;
  const value = question === null ? null : ((await callbacks.askSecret?.(question)) ?? null);
  if (asks === undefined || value === null) return { given, context };
  rememberSecret(value);
  return {
    given: { ...given, [asks.for]: typedVariable },
    context: { ...context, environment: { ...context.environment, [typedVariable]: value } },
  };
}
