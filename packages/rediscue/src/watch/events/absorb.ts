import type { Upset } from '../../diagnose/judge/causes/row.ts';
import { traitsOf } from '../../diagnose/judge/causes/traits.ts';
import type { Case } from '../incidents/case.ts';
import type { Group } from './group.ts';
import type { TrackedServer } from './server.ts';
import { type Blackout, type Story, serversOf } from './story.ts';
import { canElect } from './story-text.ts';

/** The fields of an alert or a finding that show whether it only follows from a story. */
type Consequence = Pick<Case, 'rule' | 'cause' | 'since' | 'affected'>;

const comesWith = (cause: string | null, upset: Upset): boolean => traitsOf(cause).follows?.includes(upset) === true;

/** A server that is back needs this long to be demoted by the Sentinels and to connect to its primary. */
const rejoinMs = 30_000;
/** An alert about an outage may begin, and continue, for this long after the outage. */
const alertLagMs = 3_000;

/** Whether a story says it already. */
export function follows(each: Consequence, story: Story, group: Group, now: number): boolean {
  const { rule, cause, since } = each;
  if (story.kind === 'data-loss') return rule === 'hit-rate-low' || (rule === null && comesWith(cause, 'lost-keys'));
  if (story.kind === 'blackout') return follows(each, asDeparture(story), group, now) || isOfBlackout(each, story, now);
  const endedAt = outageEndOf(story);
  if (rule === 'unavailable' || rule === 'cluster-broken')
    return endedAt !== null && since <= endedAt + alertLagMs && now - endedAt < 2 * alertLagMs;
  if (rule?.startsWith('budget-burns')) return endedAt !== null && since <= endedAt + alertLagMs;
  if (story.kind === 'interruption') return false;
  if (story.kind === 'failover' && story.mode === 'cannot-save' && comesWith(cause, 'failed-save'))
    return each.affected.length === 0 || each.affected.includes(story.server);
  const servers = serversOf(story).flatMap((instance) => group.servers.get(instance) ?? []);
  const isAway = servers.some(
    ({ absence, pause, reading, isRefusing }) =>
      reading === null ||
      pause !== null ||
      isRefusing ||
      now - (absence === null ? story.since : (absence.to ?? now)) < rejoinMs,
  );
  // A problem that remains long after the servers are back has a cause of its own.
  if (!isAway) return false;
  if (rule === 'server-down' || rule === 'host-down') {
    const told = [...group.stories, story].flatMap(serversOf);
    return each.affected.every((instance) => told.includes(instance));
  }
  if (story.kind === 'sentinels') return comesWith(cause, 'lost-sentinels') || comesWith(cause, 'lost-server');
  if (rule === 'no-replica') return true;
  if (rule === 'replica-link-down') return each.affected.every((instance) => serversOf(story).includes(instance));
  if (story.kind === 'failover' && comesWith(cause, 'lost-primary')) return since <= story.promotedAt + rejoinMs;
  if (story.kind === 'failover' && cause === 'replication/split-brain') return true;
  return comesWith(cause, 'lost-replica') || (rule === null && comesWith(cause, 'lost-server'));
}

/** Whether it only counts one more failover, restart or full copy, and a story has just said that one. */
export function isRepetition({ rule, cause, since }: Consequence, story: Story, endedAt: number): boolean {
  if (cause === 'sentinel/repeated-failovers') return story.kind === 'failover';
  const isCounted = rule === 'server-restarts' || (rule === null && cause === 'replication/resync-loop');
  // A server that crashes again and again makes one interruption, which doesn't say how often.
  const isOnce =
    story.kind === 'data-loss' ? story.losses.some(({ by }) => by === 'restart') : story.kind !== 'interruption';
  return isCounted && isOnce && since >= story.since - alertLagMs && since <= endedAt + rejoinMs;
}

const asDeparture = ({ group, since, servers }: Blackout): Story => ({ kind: 'replicas', group, since, servers });

function isOfBlackout({ rule, cause, since }: Consequence, story: Blackout, now: number): boolean {
  const endedAt = story.waitedMs === null ? now : story.since + story.waitedMs;
  if (rule?.startsWith('budget-burns')) return since <= endedAt + alertLagMs;
  const isOutage = rule === 'unavailable' || rule === 'cluster-broken' || cause === 'cluster/slots-uncovered';
  return (isOutage || comesWith(cause, 'lost-primary')) && now - endedAt < 2 * alertLagMs;
}

function outageEndOf(story: Story): number | null {
  if (story.kind === 'failover') return story.promotedAt;
  return story.kind === 'interruption' ? story.backAt : null;
}

/** Sentinels that wait longer than this for a primary are not waited for. */
const maxDownAfterMs = 15_000;
/** The election and the promotion. */
const electionMs = 8_000;
/** A cluster's default `cluster-node-timeout`. */
const nodeTimeoutMs = 15_000;

/** Whether a primary has just failed, and a replica is about to take over: one message then says all of it. */
export function awaitsFailover(group: Group, now: number): boolean {
  const servers = [...group.servers.values()];
  const failed = servers.filter((each) => each.isPrimary && failedAt(each) !== null);
  if (failed.length === 0 || failed.some((each) => group.replicasOf(each).length === 0)) return false;
  const bySentinels = canElect(group) ? group.sentinelSetting('down_after_milliseconds') : undefined;
  const waitMs = failed[0]?.reading?.isClustered ? nodeTimeoutMs : bySentinels;
  if (waitMs === undefined || waitMs > maxDownAfterMs) return false;
  return failed.every((each) => Math.abs(now - (failedAt(each) ?? 0)) < waitMs + electionMs);
}

/** Sentinels also replace a primary that can't save, as it answers their PING with an error. A cluster doesn't. */
function failedAt({ absence, refusal, reading }: TrackedServer): number | null {
  if (absence?.to === null) return absence.from;
  return refusal?.to === null && refusal.mode === 'cannot-save' && !reading?.isClustered ? refusal.from : null;
}
