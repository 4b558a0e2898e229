import { setTimeout as sleep } from 'node:timers/promises';
import { durationOf } from '../../common/duration-option.ts';
import { jsonText } from '../../common/json-text.ts';
import { findSources } from '../../data/backup/sources/find.ts';
import { configuredName } from '../../facts/source-name.ts';
import { CheckFailed } from '../../redis/checks/check.ts';
import type { Target } from '../../redis/target/index.ts';
import { beginRun, planRun } from '../../run/commands/begin.ts';
import { refuseUnfinished } from '../../run/commands/prepare.ts';
import { meantBy, type Surroundings, survey, targetFor } from '../../run/commands/survey.ts';
import { mayChange } from '../../run/consent.ts';
import { promoteReplica } from '../../run/library/promote-replica/index.ts';
import { drillErrors } from '../../verify/drills/errors.ts';
import { measure } from '../../verify/drills/measure.ts';
import { groupOfTarget, type TargetGroup } from '../../verify/drills/target-group.ts';
import type { Call, Outcome, World } from '../command.ts';
import type { failoverDrillOptions } from '../stack/options.ts';
import { disturbanceResult } from './disturbance.ts';
import { limitsOf, recordedWithGuard } from './record.ts';

const healedWithinMs = 60_000;
const everyMs = 300;

/** Fails over servers that are no local stack, as `run promote-replica` does, while clients measure it. */
export async function runPlannedDrill(
  { arguments: [primary], options }: Call<typeof failoverDrillOptions>,
  world: World,
): Promise<Outcome> {
  const within = options['outage-within'];
  const outageMs = within === undefined ? Number.POSITIVE_INFINITY : durationOf('--outage-within', within, 1, 600_000);
  if (!options['dry-run']) refuseUnfinished(world.folder);
  const { named, reported } = meantBy(options.target);
  const surroundings = await survey(named, world);
  const target = targetFor(promoteReplica, surroundings, reported);
  refuseUnfit(target, surroundings);
  const group = await groupOfTarget(target, primary === undefined ? [] : [primary], world.signal);
  const [to] = group.replicas;
  if (to === undefined)
    throw drillErrors.notPossible({ why: `${group.primary} has no replica that could take over`, instead: null });
  const run = await planRun(promoteReplica, surroundings, target.fact.kind === 'cluster' ? { to } : {}, world);
  const text =
    `${run.plan.title}, while test clients write to it.\n` +
    `Writes pause until ${group.replicas.length === 1 ? to : 'a replica'} is the primary. None should be lost.`;
  if (options['dry-run'])
    return answer(options.json, { outcome: 'planned', from: [group.primary] }, `${text}\nNothing was changed.\n`);
  if (!(await mayChange(text, target, options, drillErrors.noConsent({}), world)))
    return answer(options.json, { outcome: 'declined' }, 'Nothing was changed.\n');
  const about = { drill: 'failover' as const, target: nameOf(target), limits: limitsOf({ 'outage-within': within }) };
  return recordedWithGuard(about, target, world, async () => {
    using _ = world.progress(() => `Failing over ${nameOf(target)}`);
    const quiet = { ...world, progress: () => ({ [Symbol.dispose]: () => undefined }) };
    const began = performance.now();
    const start = async () => {
      // Errors are judged when the drill is over.
      const { ending } = await beginRun(run, { named, by: 'person' }, { acceptsErrors: true }, quiet);
      if (ending.outcome !== 'done' && ending.outcome !== 'not-verified')
        throw drillErrors.failed({ why: ending.why ?? 'the failover was not done', now: 'rediscue run history' });
    };
    const settle = () => untilWhole(target, group, began, world.signal);
    const measured = await measure(group, { start, settle }, world.signal).catch(explained);
    const limits = { outageMs, lostWrites: 0, twoPrimariesMs: 0 };
    const from = [group.primary];
    const { json } = options;
    return disturbanceResult(
      measured,
      { target: nameOf(target), fault: 'planned', from, limits, isSeenInside: false, json },
      world,
    );
  });
}

/** As rediscue.yaml names it. */
export const nameOf = (target: Target): string => configuredName(target.fact) ?? target.fact.name;

export const answer = (json: boolean, document: object, text: string): Outcome => ({
  status: 0,
  stdout: json ? jsonText({ schema: 1, ...document }) : text,
});

/** What clients saw is the reason. */
export function explained(error: unknown): never {
  throw error instanceof CheckFailed
    ? drillErrors.failed({ why: error.message, now: 'Find out why: rediscue diagnose' }, { cause: error })
    : error;
}

/** A drill on what is broken already would break more, and prove nothing. Throws `drill/not-possible`. */
export function refuseUnfit({ fact }: Target, { causes }: Pick<Surroundings, 'causes'>): void {
  if (fact.kind === 'server' || fact.kind === 'unix')
    throw drillErrors.notPossible({
      why: `clients of ${fact.name} know one address, and wouldn't find another primary`,
      instead: 'Use the address of the Sentinels or of the cluster: --target sentinel://host:26379/mymaster',
    });
  const broken = causes.find(({ target, isCritical }) => isCritical && [null, fact.name].includes(target));
  if (broken !== undefined) throw drillErrors.notPossible({ why: broken.summary, instead: 'Fix this first.' });
}

/** Waits until the group has as many replicas as before. The time since `began`; null if that takes too long. */
export async function untilWhole(
  target: Target,
  { servers, primary, replicas }: TargetGroup,
  began: number,
  signal: AbortSignal,
): Promise<number | null> {
  const members = [primary, ...replicas];
  const until = performance.now() + healedWithinMs;
  while (performance.now() < until) {
    const sources = await findSources(target, signal).catch(() => []);
    signal.throwIfAborted();
    const present = sources
      .filter(({ candidates }) => candidates.some(({ endpoint }) => members.includes(endpoint.subject)))
      .flatMap(({ candidates }) => candidates);
    if (present.length >= servers.length && present.filter(({ role }) => role === 'primary').length === 1)
      return performance.now() - began;
    await sleep(everyMs, undefined, { signal });
  }
  return null;
}
