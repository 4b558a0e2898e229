import type { Sample } from '../metrics/sample.ts';
import { labelOf, numberOf } from './measurements.ts';

const policies: Readonly<Record<string, string>> = {
  noeviction: 'refuses writes',
  'allkeys-lru': 'removes keys that were not used for longest',
  'allkeys-lfu': 'removes keys that are used least',
  'allkeys-lrm': 'removes keys that were not changed for longest',
  'allkeys-random': 'removes any keys',
  'volatile-lru': 'removes keys with a TTL that were not used for longest',
  'volatile-lfu': 'removes keys with a TTL that are used least',
  'volatile-lrm': 'removes keys with a TTL that were not changed for longest',
  'volatile-random': 'removes any keys with a TTL',
  'volatile-ttl': 'removes keys that expire soonest',
};

/** What a server does when its memory is full. */
export interface WhenFull {
  says: string;
  /** It makes room, as a cache does. */
  isCache: boolean;
}

/** Null: it is not known. */
export function whenFull(samples: readonly Sample[]): WhenFull | null {
  const [policy, limit] = [labelOf(samples, 'maxmemory_policy'), numberOf(samples, 'redis_memory_max_bytes')];
  if (policy === null || limit === null) return null;
  if (limit === 0) return { says: 'has no limit of its own: it takes the memory of the machine', isCache: false };
  const expiring = numberOf(samples, 'redis_db_keys_expiring');
  if (policy.startsWith('volatile-') && expiring === null) return null;
  const isRemoving = !policy.startsWith('volatile-') || expiring !== 0;
  if (policy !== 'noeviction' && !isRemoving) return { says: 'refuses writes, as no key has a TTL', isCache: false };
  return { says: policies[policy] ?? policy, isCache: policy !== 'noeviction' };
}
