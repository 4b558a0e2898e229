import type { ListedGroup } from '../../servers/contract.ts';
import { serverList } from '../../servers/list.ts';
import { recentRates } from '../../servers/usage.ts';
import { availabilityOf, ProbedDays } from '../../summary/availability.ts';
import type { Summary } from '../../summary/contract.ts';
import { groupSummary, primariesOf, trafficSummary } from '../../summary/index.ts';
import { queueRows } from '../../traffic/document.ts';
import { problems } from '../problems.ts';
import { recentIncidents } from './incidents.ts';
import type { Query } from './query.ts';
import { serverTraffic } from './traffic.ts';
import type { Watching } from './watching.ts';

const maxGroups = 12;
const probedDays = new WeakMap<Watching['store'], ProbedDays>();

/** The numbers of the first page. */
export async function summaryOf(watching: Watching, query: Query, now: number): Promise<Summary> {
  const { agent, store } = watching;
  const [named, offsetMs] = [query.text('group'), offsetOf(query)];
  const days = probedDays.getOrInsertComputed(store, () => new ProbedDays(store));
  const [rates, incidents] = await Promise.all([recentRates(store, now), recentIncidents(watching)]);
  const { groups } = serverList(agent, now);
  const members = Map.groupBy(agent.members, ({ planned }) => planned.subject.group);
  const chosen = named === null ? groups[0] : groups.find(({ name }) => name === named);
  if (named !== null && chosen === undefined) throw problems.unknownGroup();
  const summarize = async (group: ListedGroup) => {
    const availability = availabilityOf(group.name, await days.of(group.name, now, offsetMs), incidents, now);
    return groupSummary(group, members.get(group.name) ?? [], rates, availability);
  };
  const listed = await Promise.all(groups.slice(0, maxGroups).map(summarize));

  const primaries = primariesOf((chosen && members.get(chosen.name)) ?? [])
    .map(({ planned }) => planned.subject.instance)
    .toSorted((one, other) => (rates.get(other)?.operations ?? 0) - (rates.get(one)?.operations ?? 0));
  const traffic = primaries[0] === undefined ? null : await serverTraffic(watching, primaries[0], null, now);
  const read = primaries.flatMap((instance) => agent.queues.of(instance, now) ?? []);
  const queues = read.flatMap(({ all }) => all.map(queueRows));
  return {
    schema: 1,
    at: new Date(now).toISOString(),
    groups: listed,
    moreGroups: groups.length - listed.length,
    shown: chosen === undefined ? null : await summarize(chosen),
    ...trafficSummary(traffic, queues),
    queuesAt: read.length === 0 ? null : new Date(Math.min(...read.map(({ at }) => at))).toISOString(),
  };
}

function offsetOf(query: Query): number {
  const given = query.text('utcOffset') ?? '0';
  const minutes = Number(given);
  if (!/^-?\d{1,3}$/.test(given) || Math.abs(minutes) > 840 || minutes % 15 !== 0)
    throw problems.badParameter('utcOffset', 'the minutes that a time zone is ahead of UTC, such as 60 or -480');
  return minutes * 60_000;
}
