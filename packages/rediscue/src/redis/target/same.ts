import { addressText } from '../../common/network/address.ts';
import { comparable, type Target } from './index.ts';

/** One server, or one group of them: any node of a cluster and any Sentinel leads to all of it. */
export function isSame({ fact }: Target, { fact: other }: Target): boolean {
  if (fact.kind !== other.kind || fact.path !== other.path || fact.primaryName !== other.primaryName) return false;
  const [some, others] = [comparable(fact.addresses), comparable(other.addresses)].map((each) => each.map(addressText));
  return fact.kind === 'server' || fact.kind === 'unix'
    ? String(some) === String(others)
    : some?.some((address) => others?.includes(address)) === true;
}
