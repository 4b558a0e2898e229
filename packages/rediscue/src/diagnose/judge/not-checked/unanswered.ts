import { type Address, addressText } from '../../../common/network/address.ts';
import { milliseconds } from '../../../common/text/layout.ts';
import { targetPart } from '../../../facts/diagnosis/not-checked.ts';
import type { Facts, NotChecked } from '../../../facts/index.ts';
import { neverAnswered, stoppedAnswering } from '../../../facts/servers/timeouts.ts';
import { endpointAt, isSentinel } from '../causes/live/index.ts';
import type { EndpointView, ProjectView, TargetView } from '../causes/view.ts';
import { isSwitchedOff } from '../links/contact.ts';
import { wasLookedAt } from '../unusable.ts';

/** A target of which it is unknown whether it works. */
interface Unanswered {
  target: string;
  note: NotChecked;
}

/** Targets with a primary that didn't answer, or that was never asked. They are not healthy, and not proven down. */
export function unanswered(project: ProjectView, facts: Facts): Unanswered[] {
  if (project.look === 'files') return [];
  return project.targets
    .filter((target) => target.declared !== undefined && wasLookedAt(target) && !isSwitchedOff(target))
    .flatMap((target) => {
      const why = outOfTime(target, facts) ?? withoutAnswer(target);
      return why === null ? [] : [{ target: target.name, note: { ...targetPart(target.name), why } }];
    });
}

/** The budget ended before the servers that the application is configured to use had answered. */
export const isOutOfTime = (target: TargetView, { outOfTime }: Facts): boolean =>
  outOfTime?.servers.some(
    ({ target: name, subject }) => name === target.name && (subject === null || target.endpoint(subject)?.isEntry),
  ) ?? false;

function outOfTime(target: TargetView, facts: Facts): string | null {
  const { servers = [], lateMs = null } = facts.outOfTime ?? {};
  const waiting = servers.filter((server) => server.target === target.name).map(({ subject }) => subject);
  const primaries = primariesOf(target);
  const missed = primaries.length === 0 ? waiting[0] : waiting.find((one) => one === null || primaries.includes(one));
  if (missed === undefined) return null;
  const budget = milliseconds(facts.budgetMs);
  const more = `--budget ${Math.min(600, Math.max(10, Math.ceil((facts.budgetMs * 3) / 1000)))}s`;
  return lateMs === null
    ? `the budget of ${budget} ended before ${missed ?? 'it'} was fully checked. Try again with \`${more}\``
    : `Rediscue itself ran ${milliseconds(lateMs)} late, probably because this machine is overloaded. That says ` +
        `nothing about Redis. Try again with \`${more}\``;
}

function withoutAnswer(target: TargetView): string | null {
  const primaries = primariesOf(target);
  if (target.declared?.kind === 'sentinel' && primaries.length === 0 && target.entries.some(isSentinelThatWasAsked))
    return 'no Sentinel said where the primary is, so the primary was not checked';
  // A single server that never answers is down. In a group, it may be one of several.
  const isGroup = target.declared?.kind === 'sentinel' || target.declared?.kind === 'cluster';
  const silent = target.endpoints.find(
    (at) => primaries.includes(at.subject) && (stoppedAnswering(at.get) || (isGroup && neverAnswered(at.get))),
  );
  return silent
    ? `${silent.subject} ${neverAnswered(silent.get) ? "didn't answer" : 'stopped answering during the check'}`
    : null;
}

const isSentinelThatWasAsked = (at: EndpointView): boolean => isSentinel(at) || stoppedAnswering(at.get);

/** The servers that get the application's writes, as far as they are known. */
function primariesOf(target: TargetView): string[] {
  const { declared, endpoints, entries } = target;
  if (declared?.kind === 'sentinel')
    return endpoints
      .flatMap((at) => at.value('sentinel')?.primaries ?? [])
      .filter(({ name }) => declared.primaryName === null || name === declared.primaryName)
      .flatMap(({ answered }) => (answered ? subjectOf(target, answered) : []));
  const nodes = endpoints.flatMap((at) =>
    (at.value('cluster')?.nodes ?? [])
      .filter(({ role, slots }) => role === 'primary' && slots > 0)
      .map((node) => (node.myself ? at.subject : subjectOf(target, node))),
  );
  return declared?.kind === 'cluster' && nodes.length > 0 ? nodes : entries.map(({ subject }) => subject);
}

const subjectOf = (target: TargetView, address: Address): string =>
  endpointAt(target, address)?.subject ?? addressText(address);
