import { errors } from '../../common/errors.ts';
import { beginRun, planRun } from '../../run/commands/begin.ts';
import { refuseUnfinished } from '../../run/commands/prepare.ts';
import { meantBy, survey, targetFor } from '../../run/commands/survey.ts';
import { mayChange } from '../../run/consent.ts';
import { promoteReplica } from '../../run/library/promote-replica/index.ts';
import { type DisturbanceReport, disturbanceReport } from './disturbance.ts';
import { type DrillContext, type DrillResult, limitOf, nameOf, runDrill } from './drill.ts';
import { drillErrors } from './errors.ts';
import { explained, measure } from './measure.ts';
import type { FailoverRequest } from './stack-failover.ts';
import { groupOfTarget, refuseUnfit, untilWhole } from './target-group.ts';

/** Fails over servers that aren't a local stack, as `run promote-replica` does, while clients measure it. */
export async function drillPlannedFailover(
  request: FailoverRequest,
  context: DrillContext,
): Promise<DrillResult<DisturbanceReport>> {
  const { primary, outageWithin, fault = 'kill' } = request;
  const { signal } = context;
  if (fault !== 'kill')
    throw errors.conflictingOptions({
      options: `--fault ${fault} and --target`,
      why: 'Servers elsewhere fail over as planned, without a fault.',
    });
  const limits = { outageMs: limitOf('--outage-within', outageWithin, 600_000), lostWrites: 0, twoPrimariesMs: 0 };
  if (!request.dryRun) refuseUnfinished(context.folder);
  const { named, reported } = meantBy(request.target);
  const surveyed = await survey(named, context);
  const target = targetFor(promoteReplica, surveyed, reported);
  refuseUnfit(target, surveyed);
  const group = await groupOfTarget(target, primary === undefined ? [] : [primary], signal);
  const [to] = group.replicas;
  if (to === undefined)
    throw drillErrors.notPossible({ why: `${group.primary} has no replica that could take over`, instead: null });
  const promotion = await planRun(promoteReplica, surveyed, target.fact.kind === 'cluster' ? { to } : {}, context);
  const name = nameOf(target);
  const from = [group.primary];
  const start = async () => {
    const { progress: _, ...quiet } = context;
    // Errors of clients are judged when the drill is over.
    const { ending } = await beginRun(promotion, { named, by: 'person' }, { acceptsErrors: true }, quiet);
    if (ending.outcome !== 'done' && ending.outcome !== 'not-verified')
      throw drillErrors.failed({ why: ending.why ?? 'the failover was not done', now: 'rediscue history' });
  };
  const run = async () => {
    using _ = context.progress?.(() => `Failing over ${name}`);
    const began = performance.now();
    const settle = () => untilWhole(target, group, began, signal);
    const measured = await measure(group, { start, settle }, context).catch(explained);
    return await disturbanceReport({ ...measured, target: name, fault: 'planned', from, limits }, false);
  };
  return runDrill(
    {
      name: 'failover',
      target: name,
      limits: { 'outage-within': outageWithin },
      guarded: target,
      plan:
        `${promotion.plan.title}, while test clients write to it.\n` +
        `Writes pause until ${group.replicas.length === 1 ? to : 'a replica'} is the primary. None should be lost.`,
      planned: { from },
      confirm: (plan) => mayChange(plan, target, request, drillErrors.noConsent({}), context),
      run,
    },
    request,
    context,
  );
}
