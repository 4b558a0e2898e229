import { isRediscueError } from '../../common/errors/errors.ts';
import { factsFor } from '../../diagnose/index.ts';
import { endpointsOf } from '../../diagnose/sources/probes/open-server.ts';
import { onlyTargets } from '../../diagnose/targets/index.ts';
import type { Target } from '../../redis/target/index.ts';
import { type ProjectSurvey, surveyOf } from '../../run/commands/survey.ts';
import { findTargets } from '../../run/diagnose/find-targets.ts';
import { groupBehind, runIdOf } from '../../run/servers/proxy/group-behind.ts';
import { stackProxies } from '../../run/servers/proxy/other-way.ts';
import { channelContextOf } from '../../watch/notices/channels.ts';
import type { DrillContext } from './drill.ts';
import { drillErrors } from './errors.ts';
import type { TargetGroup } from './target-group.ts';

/** The diagnosis of the Sentinel group behind a proxy. Null for any other target. Throws `drill/not-possible`. */
export async function surveyBehind(
  target: Target,
  { request }: ProjectSurvey,
  context: DrillContext,
): Promise<{ target: Target; surveyed: ProjectSurvey } | null> {
  using _ = context.progress?.(() => 'Looking for Sentinels');
  const behind = await groupBehind(target, context);
  if (behind === null || behind.kind === 'direct') return null;
  if (behind.kind === 'unreachable')
    throw drillErrors.notPossible({
      why: `${target.fact.name} leads to a primary with Sentinels, but ${behind.why}`,
      instead: 'Run it where the servers and Sentinels can be reached, such as on a machine or in a pod of the stack.',
    });
  const chosen = onlyTargets([behind.group]);
  const facts = await factsFor(chosen, request, context.signal);
  return { target: behind.group, surveyed: await surveyOf(facts, request, context.signal, chosen) };
}

/** The proxies of a Sentinel group: those of a rendered agent, and the project's addresses that lead to its primary. */
export async function knownProxies(
  target: Target,
  { endpoint }: TargetGroup,
  context: DrillContext,
): Promise<Target[]> {
  if (target.fact.kind !== 'sentinel') return [];
  const { folder, signal } = context;
  const proxies = stackProxies(target, channelContextOf(folder, context).variable);
  const declared = await findTargets({ ...context, targets: [] }, { mayLackToken: true }).catch((error: unknown) => {
    if (isRediscueError(error)) return [];
    throw error;
  });
  const primaryId = await runIdOf(endpoint, target, signal);
  for (const { target: other, isAbsent } of declared) {
    const [entry] = endpointsOf(other);
    if (entry === undefined || other.fact.kind !== 'server' || isAbsent || primaryId === null) continue;
    if (proxies.some((each) => endpointsOf(each)[0]?.subject === entry.subject)) continue;
    if ((await runIdOf(entry, other, signal)) !== primaryId) continue;
    if ((await groupBehind(other, context))?.kind === 'proxy') proxies.push(other);
  }
  return proxies;
}
