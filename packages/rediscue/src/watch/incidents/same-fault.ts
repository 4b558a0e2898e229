import type { Incident } from '../store/tables/incidents.ts';
import { type Case, weight } from './case.ts';
import { detailsOf } from './details.ts';

/** Rules that see one fault from different sides, unless a diagnosis has found different causes. */
const relatedRules: readonly (readonly string[])[] = [
  ['server-down', 'no-replica', 'replica-link-down', 'replica-late', 'shard-without-replica', 'sentinel-no-candidate'],
  ['server-down', 'sentinel-no-quorum'],
  ['server-down', 'cluster-broken'],
];

type Fault = Pick<Case, 'group' | 'rule' | 'wake'> & { root: string | null };

function isSameFault(one: Fault, other: Fault): boolean {
  if (one.group === null || one.group !== other.group || one.wake === 'log' || other.wake === 'log') return false;
  if (one.root !== null && other.root !== null) return one.root === other.root;
  return relatedRules.some((rules) => rules.includes(one.rule ?? '') && rules.includes(other.rule ?? ''));
}

/**
 * One case for each fault. An alert joins the incident or the alert that has the same cause, and stays with it. The
 * most urgent one represents all.
 */
export function oneForEachFault(alerts: readonly Case[], open: readonly Incident[]): Case[] {
  const faults = new Map<string, Case[]>();
  const add = (key: string, each: Case) => faults.getOrInsert(key, []).push(each);
  const newcomers: Case[] = [];
  for (const each of alerts.toSorted((one, other) => weight(other) - weight(one))) {
    const own =
      open.find(({ key }) => key === each.key) ?? open.find((other) => detailsOf(other).joined?.includes(each.key));
    if (own === undefined) newcomers.push(each);
    else add(own.key, each);
  }
  for (const each of newcomers) {
    const isSame = (other: Case) =>
      !each.isExplained && !other.isExplained && isSameFault(faultOf(each), faultOf(other));
    add([...faults].find(([, all]) => all.some(isSame))?.[0] ?? each.key, each);
  }
  return [...faults].flatMap(([key, all]) => {
    const [first] = all.toSorted((a, b) => Number(a.isExplained) - Number(b.isExplained) || weight(b) - weight(a));
    const joined = all.map((each) => each.key).filter((other) => other !== key);
    return first === undefined ? [] : [{ ...first, key, joined, isGone: all.every(({ isGone }) => isGone) }];
  });
}

const faultOf = ({ group, rule, wake, root = null }: Case): Fault => ({ group, rule, wake, root });
