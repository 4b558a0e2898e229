import { errors, isRediscueError } from '../../common/errors/errors.ts';
import { managedBy } from '../../diagnose/judge/causes/cloud/managed.ts';
import { whyNotRewritten } from '../../diagnose/judge/causes/fixes/saving-way.ts';
import { isHalfChecked } from '../../diagnose/judge/causes/fixes/whole-start.ts';
import { endpointsOf, reachable } from '../../diagnose/sources/probes/open-server.ts';
import type { Target } from '../../redis/target/index.ts';
import { runErrors } from '../contract/errors.ts';
import { checkAhead } from '../guard/before.ts';
import { refuseInCluster } from '../guard/in-cluster.ts';
import { copiesAhead } from '../guard/save-first.ts';
import { requireEveryNode } from '../harms/every-node.ts';
import { notReached, unreachedServers } from '../harms/unreached.ts';
import { refuseSettingSteps } from '../harms/without-config.ts';
import type { RunStart } from '../journal/records.ts';
import { describe, lossOf } from '../operations/bind.ts';
import { refuseAtProvider, withUsersWay } from '../plan/managed.ts';
import type { Plan, Runbook, Situation } from '../plan/runbook.ts';
import { type SeenStarts, seenStarts } from '../saving/arguments.ts';
import { openTools } from '../servers/tools.ts';
import type { RunContext } from './contract.ts';
import { causesFor, type ProjectSurvey, survey, targetFor } from './survey.ts';

/** A runbook with its plan for one target. */
export interface PlannedRun<Made extends Plan = Plan, About extends Target | null = Target> {
  /** Commands of their own name their runs without a runbook. */
  runbook: Pick<Runbook, 'name' | 'isWhole'>;
  plan: Made;
  /** Null: it is about no Redis of this project. */
  target: About;
  /** The target as the person named it. */
  named?: string | null;
  /** Serious problems that Redis has already. */
  before: readonly string[];
  /** The problems that it is for. */
  causes: RunStart['causes'];
  starts?: SeenStarts;
}

interface Diagnosed {
  /** Runbooks that can lose data here, by the diagnosis that the plan was made from. */
  losing: readonly string[];
}

/** Of any runbook. */
export type AnyRun = PlannedRun<Plan, Target | null>;

type ParameterValues = Readonly<Record<string, string>>;

/** A plan may ask the servers, and changes nothing. Throws `run/not-possible`. */
export async function planRun<Made extends Plan>(
  runbook: Runbook<Made>,
  surveyed: ProjectSurvey,
  given: ParameterValues,
  context: RunContext,
  reported: string | null = null,
): Promise<PlannedRun<Made> & Diagnosed> {
  const target = targetFor(runbook, surveyed, reported);
  return { ...(await planFor(runbook, target, surveyed, given, context)), target };
}

/** The same for a runbook that may be about a hosted service. */
export async function planAnyRun(
  runbook: Runbook,
  surveyed: ProjectSurvey,
  given: ParameterValues,
  context: RunContext,
  reported: string | null = null,
): Promise<AnyRun & Diagnosed> {
  if (runbook.isAboutService) return { ...(await planFor(runbook, null, surveyed, given, context)), target: null };
  const plan = (from: ProjectSurvey) => planRun(runbook, from, given, context, reported);
  const { all, request } = surveyed;
  if (request.budgetMs >= patientMs) return plan(surveyed);
  try {
    const run = await plan(surveyed);
    if (halfCheckedStarts(run.plan, surveyed).length === 0) return run;
  } catch (error) {
    // What it lacks, such as a named server or its redis.conf, may only not have been found in time.
    const code = isRediscueError(error) ? error.code : null;
    const mayBeLate =
      code === runErrors.table.notPossible.code
        ? all.targets.some(({ endpoints }) => endpoints.some(isHalfChecked))
        : code === runErrors.table.badParameter.code && all.isOutOfTime;
    if (!mayBeLate) throw error;
  }
  return plan(await survey(request.targets[0] ?? request.reported ?? null, context, { budgetMs: patientMs }));
}

const patientMs = 60_000;

/** Such a start could empty a replica that the diagnosis had no time to find. */
function halfCheckedStarts({ operations }: Plan, { all }: ProjectSurvey): string[] {
  const servers = all.targets.flatMap(({ endpoints }) => endpoints.filter(isHalfChecked).map(({ subject }) => subject));
  return servers.filter((server) => operations.some((each) => lossOf(each, 'do').start?.server === server));
}

async function planFor<Made extends Plan>(
  runbook: Runbook<Made>,
  target: Target | null,
  surveyed: ProjectSurvey,
  given: ParameterValues,
  context: RunContext,
): Promise<Omit<PlannedRun<Made>, 'target'> & Diagnosed> {
  const view = target && surveyed.all.targets.find(({ name }) => name === target.fact.name);
  if (view === undefined) throw runErrors.notPossible({ why: `${target?.fact.name} was not checked`, instead: null });
  let doing = 'Making a plan';
  using _ = context.progress?.(() => doing);
  await using tools = openTools({
    project: context.folder,
    environment: context.environment,
    folder: '',
    target,
    signal: context.signal,
    held: context.held,
    onlyReads: context.onlyReads,
    progress: (text) => {
      doing = text;
    },
  });
  const ofTarget = (each: Runbook) =>
    causesFor(each, surveyed).filter((cause) => view === null || [null, view.name].includes(cause.target));
  const causes = ofTarget(runbook);
  const { all } = surveyed;
  const known = new Set(surveyed.causes.map(({ key }) => key));
  const foresee: Situation['foresee'] = (settings) =>
    surveyed.foresee(settings).filter((cause) => cause.target === view?.name && !known.has(cause.key));
  const [named = null] = surveyed.request.targets;
  const adminStarts: SeenStarts = {};
  const situation: Situation = {
    project: context.folder,
    all,
    causes,
    causesFor: ofTarget,
    foresee,
    tools,
    viewAsAdmin: async () => {
      const { progress: _, ...quiet } = context;
      const again = await survey(named ?? surveyed.request.reported ?? null, quiet, { fallsBackToAdmin: true });
      const asAdmin = again.all.targets.find(({ name }) => name === view?.name) ?? missing();
      // The first diagnosis doesn't show how a server that rejects the app is started.
      Object.assign(adminStarts, seenStarts(asAdmin, context.folder));
      return asAdmin;
    },
    get target() {
      return target ?? missing();
    },
    get view() {
      return view ?? missing();
    },
  };
  if (view !== null) refuseAtProvider(view, runbook.name);
  const made = await runbook.plan(situation, given).catch(async (error) => {
    // The diagnosis has left out a container that can't be reached. This says what helps.
    if (target?.containers && view?.consumers.some(({ looked }) => looked === 'not' || looked === 'in-place'))
      for (const entry of endpointsOf(target)) await reachable(entry, target, context.signal);
    throw view === null ? error : withUsersWay(error, view.entries[0]?.subject ?? view.name, managedBy(view));
  });
  if (view !== null) refuseAtProvider(view, runbook.name, made.operations);
  if (view !== null) await refuseSettingSteps(view, made.operations, tools);
  refuseInCluster(made.operations);
  const down = runbook.isForEveryNode ? await serversLeftOut(situation, made) : [];
  const caveats = [
    ...(made.caveats ?? []),
    ...down,
    ...halfCheckedStarts(made, surveyed).map((server) => `Not checked in time: whether ${server} has replicas.`),
  ];
  const warnings = [
    ...caveats,
    ...(view === null ? [] : rewriteWarnings(view, made)),
    ...(await checkAhead(made.operations, tools)).warnings,
    ...(await copiesAhead(made.operations, 'do', tools)),
  ];
  const plan =
    warnings.length === 0 ? made : { ...made, caveats, warnings, notes: [...(made.notes ?? []), ...warnings] };
  if (plan.operations.length === 0 && !plan.next?.length)
    throw runErrors.notPossible({ why: `${runbook.name} has nothing to do`, instead: null });
  const before = surveyed.causes.filter(({ isSerious }) => isSerious).map(({ key }) => key);
  const starts = view === null ? {} : { ...seenStarts(view, context.folder), ...adminStarts };
  const losing = surveyed.causes.flatMap((cause) => cause.losing);
  const fixed = causes
    .filter(({ subjects }) => made.onlyServer === undefined || subjects.includes(made.onlyServer))
    // A warning whose edit nobody has made, such as that of an old image, isn't why the run was started.
    .filter(({ isSerious, afterEdit }) => isSerious || !afterEdit.includes(runbook.name));
  return { runbook, plan, named, before, starts, losing, causes: fixed.map(({ key, summary }) => ({ key, summary })) };
}

/** A plan shows the same by hand, but its run saves in another way there. */
function rewriteWarnings({ endpoints }: Situation['view'], { operations }: Plan): string[] {
  if (!operations.some((each) => describe(each).commands.some((command) => command.endsWith('CONFIG REWRITE'))))
    return [];
  return endpoints.flatMap((at) => {
    const why = at.info('config_file') ? whyNotRewritten(at) : null;
    return why === null ? [] : `Don't let ${at.subject} rewrite its file, because ${why}.`;
  });
}

async function serversLeftOut(situation: Situation, { operations }: Plan): Promise<string[]> {
  const { view, tools } = situation;
  if (!view.endpoints.some((at) => at.info('cluster_enabled') === '1'))
    return unreachedServers(situation, operations).map(notReached);
  const answering = view.endpoints.filter((at) => at.get('speak')?.state === 'resp');
  return requireEveryNode(await Promise.all(answering.map((at) => tools.server(at.subject))), { mayBeDown: true });
}

const missing = (): never => {
  throw errors.noTarget({});
};
