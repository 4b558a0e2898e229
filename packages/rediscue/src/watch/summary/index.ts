import { showsValue } from '../../common/text/shown-value.ts';
import type { Member } from '../agent/members.ts';
import type { ListedGroup } from '../servers/contract.ts';
import { type Rates, usageOf } from '../servers/usage.ts';
import type { ServerTraffic } from '../traffic/contract.ts';
import type { Availability, GroupSummary, Summary } from './contract.ts';

const maxLines = 5;

/**
 * The servers whose numbers are those of the group. Replicas have the same keys again. A primary that is down counts
 * only in a cluster, while no replica has replaced it: its keys are then missing from the sum.
 */
export function primariesOf(members: readonly Member[]): Member[] {
  const servers = members.filter(({ planned }) => !planned.isSentinel);
  const primaries = servers.filter(({ last }) => last?.role !== 'replica');
  const answering = primaries.filter(({ last }) => last?.isUp);
  const clusterState = answering.flatMap(({ last }) => last?.samples ?? []).filter(isClusterState);
  if (clusterState.some(({ value }) => value === 0)) return primaries;
  if (clusterState.length > 0) return answering;
  // After a failover, two servers may say that they are the primary. Sentinels know which one is.
  const elected = new Set(members.flatMap(({ last }) => last?.monitored ?? []).map(({ address }) => address));
  const [first] = [
    ...answering.filter(({ planned }) => elected.has(planned.subject.instance)),
    ...answering,
    ...primaries,
    ...servers,
  ];
  return first === undefined ? [] : [first];
}

const isClusterState = ({ name }: { name: string }): boolean => name === 'redis_cluster_state';

export function groupSummary(
  { name, state, says, servers }: ListedGroup,
  members: readonly Member[],
  rates: Rates,
  availability: Availability,
): GroupSummary {
  const [worst] = servers;
  const isOfServer = worst !== undefined && state !== 'healthy' && worst.state === state;
  const where =
    isOfServer && servers.length > 1 && !showsValue(worst.says, worst.instance) ? `${worst.instance}: ` : '';
  const own = new Set(servers.map(({ instance }) => instance));
  const monitored = members.flatMap(({ last }) => last?.monitored ?? []).find(({ address }) => own.has(address));
  return {
    name,
    state,
    says: isOfServer ? `${where}${worst.says}` : says,
    sentinelName: monitored === undefined || monitored.name === name ? null : monitored.name,
    usage: usageOf(primariesOf(members), rates),
    availability,
  };
}

/** The top of the traffic of a group's busiest primary, and the group's queues that matter most. */
export function trafficSummary(
  busiest: ServerTraffic | null,
  all: readonly ServerTraffic['queues'][],
): Pick<Summary, 'trafficOf' | 'top' | 'topMissing' | 'queues' | 'moreQueues'> {
  const queues = all
    .flat()
    .toSorted(
      (one, other) =>
        Number(other.problem !== null) - Number(one.problem !== null) || (other.waiting ?? 0) - (one.waiting ?? 0),
    );
  const top = (busiest?.lines ?? [])
    .toSorted((one, other) => (other.failedShare ?? 0) - (one.failedShare ?? 0))
    .slice(0, maxLines);
  const missing = busiest?.shown == null ? 'Traffic is recorded once a minute. There is none yet' : busiest.sentence;
  return {
    trafficOf: busiest?.instance ?? null,
    top,
    topMissing: top.length > 0 ? null : `${missing}.`,
    queues: queues.slice(0, maxLines),
    moreQueues: Math.max(0, queues.length - maxLines),
  };
}
