import type { Agent } from '../agent/agent.ts';
import type { Member } from '../agent/members.ts';
import { storyIn } from '../events/story.ts';
import { isForPeople } from '../history/outages.ts';

const urgency = { page: 0, ticket: 1, log: 2 };

/**
 * The server to show: the one that is named, or that has the most urgent problem, or the primary. Without any name, of
 * the group that has a problem. After a failover it is the server that took over: the old one has nothing new to show.
 */
export function chartedServer(
  { members, open }: { members: Iterable<Pick<Member, 'planned' | 'last'>> } & Pick<Agent, 'open'>,
  { group, instance, target }: Record<'group' | 'instance' | 'target', string | null>,
): Pick<Member, 'planned' | 'last'> | null {
  const all = [...members].filter(
    ({ planned: { subject, targets } }) =>
      (group === null || subject.group === group) &&
      (instance === null || subject.instance === instance) &&
      (target === null || targets.includes(target)),
  );
  const [first] = open
    .filter((incident) => isForPeople(incident) && all.some(({ planned }) => planned.subject.group === incident.group))
    .toSorted((one, other) => urgency[one.wake] - urgency[other.wake] || one.opened - other.opened);
  const story = first === undefined ? null : storyIn(first);
  const concerned = story?.kind === 'failover' ? story.successor : first?.subject;
  const rank = ({ planned: { subject }, last }: (typeof all)[number]): number => {
    if (first !== undefined && subject.group !== first.group) return 5;
    if (subject.kind !== 'server') return 4;
    // Its successor may have failed since.
    if (concerned === subject.instance && (story?.kind !== 'failover' || last?.isUp)) return 0;
    // After a failover the old primary may still say that it is one.
    if (last?.role === 'primary') return last.isUp ? 1 : 2;
    return 3;
  };
  return all.toSorted((one, other) => rank(one) - rank(other))[0] ?? null;
}
