// The result of this stage: the servers to check, and where the app's side is read.

import type { NotChecked } from '../../facts/index.ts';
import type { Target } from '../../redis/target/index.ts';
import { isOnThisMachine } from '../../redis/target/on-this-machine.ts';
import type { Budget } from '../sources/budget.ts';
import type { Sources } from '../sources/index.ts';
import type { Survey } from '../survey/index.ts';
import { type AppSide, appElsewhere, appHere, noApp } from './app-side.ts';
import { type SurveyedTargets, withProjectServers, withServersInUse } from './found/index.ts';
import { type ChosenTargets, targetsOf } from './index.ts';
import type { NoTarget } from './no-target.ts';
import { withOwnTargets } from './of-process.ts';
import type { TargetRequest } from './request.ts';

/** What a plan is made from. */
export interface Inputs {
  request: TargetRequest;
  sources: Sources;
  survey: Survey | undefined;
  budget: Budget;
}

export interface Plan extends Inputs {
  /** What the project's files and the survey lead to. */
  chosen: SurveyedTargets;
  /** The same for the named environment or process. */
  project: ChosenTargets;
  /** The servers to check. They are the project's, unless the app runs elsewhere. */
  targets: readonly Target[];
  app: AppSide;
  notChecked: readonly NotChecked[];
  /** Servers that an earlier plan had, and that we couldn't get into. */
  closed: readonly NotChecked[];
  /** The project has no Redis that could be checked. The plan is about the other servers of this machine. */
  missing?: { error: NoTarget; isInProject: boolean };
  /** No other plan can follow, whatever the checks find. */
  isLast?: true;
}

/** Chooses the targets: what was named or is declared, and the project's own servers that the survey has found. */
export async function chooseTargets(inputs: Inputs): Promise<Plan> {
  const { sources, survey, budget } = inputs;
  const { signal } = budget;
  const isTyped = inputs.request.targets.length > 0;
  const request = { ...inputs.request, ...(survey && { followsSetUp: !isTyped }) };
  const surveyed = survey && !isTyped && { survey, engines: survey.engines };
  // `lsof` is slow, so it runs while the files are read. A failure is thrown where the processes are awaited.
  if (surveyed) survey.processes().catch(() => undefined);
  const declared = await targetsOf({ ...request, ...surveyed, budgetMs: budget.leftMs() }, sources.cluster, signal);
  if (sources.process && !isTyped && ofNamedProcess(declared, inputs).targets.length === 0) {
    const around = (await import('../survey/index.ts')).startSurvey(request, signal);
    return planFor(await withServersInUse(declared, sources.process, around, request.project, signal, true), inputs);
  }
  // A typed URL of another machine needs no survey.
  if (!survey || (isTyped && !declared.targets.some(isOnThisMachine)))
    return planFor({ ...declared, found: [] }, { ...inputs, request, survey: undefined });
  const isSet = isTyped || request.config?.settings.targets !== undefined || declared.isCutShort;
  // A given log, and a provider's facts, may be about another machine.
  const mayBeElsewhere = declared.targets.length === 0 && (sources.log !== undefined || sources.cloud !== undefined);
  const chosen =
    isSet || mayBeElsewhere
      ? { ...declared, found: [] }
      : await withProjectServers(declared, survey, request.project, signal);
  return planFor(chosen, { ...inputs, request: { ...request, engines: survey.engines } });
}

/** The plan for targets that are chosen already. */
export async function planFor(chosen: SurveyedTargets, inputs: Inputs): Promise<Plan> {
  const { request, sources, survey, budget } = inputs;
  const project = ofNamedProcess(await ofNamedEnvironment(chosen, inputs), inputs);
  const { targets, notChecked } = project;
  const app = sources.watched ? noApp : appHere(project, request, sources, survey);
  const plan: Plan = { request, sources, survey, budget, chosen, project, targets, app, notChecked, closed: [] };
  return forPlatformLog(forOtherMachines(plan));
}

async function ofNamedEnvironment(chosen: ChosenTargets, { request, budget }: Inputs): Promise<ChosenTargets> {
  if (!request.named) return chosen;
  const { inEnvironment, withItsEnvFile } = await import('./named-environment.ts');
  const choose = request.isOnlyNamed ? inEnvironment : withItsEnvFile;
  return choose(request.named, chosen, { ...request, budgetMs: budget.leftMs() }, budget.signal);
}

function ofNamedProcess(chosen: ChosenTargets, { request, sources }: Inputs): ChosenTargets {
  if (!sources.process || request.targets.length > 0 || request.config?.settings.targets) return chosen;
  return withOwnTargets(chosen, sources.process);
}

/** Targets that are declared only for other machines can't be checked from here, but their files can be judged. */
function forOtherMachines(plan: Plan): Plan {
  const { request, sources, targets, project, app } = plan;
  const declared = project.model?.targets.map(({ target }) => target) ?? [];
  if (targets.length > 0 || sources.watched || declared.length === 0) return plan;
  const { scope: _, ...search } = app.search;
  return { ...plan, targets: declared, app: { ...appElsewhere(request, sources), search } };
}

/** An app whose log is from a platform doesn't use the Redis of this machine. */
async function forPlatformLog(plan: Plan): Promise<Plan> {
  const { request, sources, app } = plan;
  if (!sources.log || sources.cluster || request.targets.length > 0) return plan;
  const found = (await import('./platform-log.ts')).platformLog(sources.log, sources.cloud, plan.targets);
  if (found === null) return plan;
  const { settings } = sources.watched ? app : appElsewhere(request, sources);
  return {
    ...plan,
    targets: found.targets,
    app: { ...app, settings, log: { logPlatform: found.platform } },
    notChecked: [...plan.notChecked, ...found.notChecked],
  };
}
