import { bytes } from '../../common/text/bytes.ts';
import { plural } from '../../common/text/plural.ts';
import { dataSizeIn, infoNumber, isAbove, sumOfReported } from '../../facts/servers/info.ts';
import { headroomBytes } from '../../redis/eviction.ts';
import { parseKeyspace } from '../../redis/index.ts';
import type { Info, Reading } from '../servers/reading.ts';

/** How much more a server takes before it reaches its memory limit. Infinite where no limit is known. */
export function roomIn(info: Info): number {
  const { usedBytes, limitBytes } = dataSizeIn(info);
  if (usedBytes === undefined || !limitBytes) return Number.POSITIVE_INFINITY;
  return limitBytes - (usedBytes - sumOfReported(info, 'mem_not_counted_for_evict'));
}

/** Its policy lets it evict keys, and it has such keys. */
export function canEvict(info: Info): boolean {
  const policy = info.get('maxmemory_policy') ?? '';
  return (
    policy.startsWith('allkeys-') || (policy.startsWith('volatile-') && parseKeyspace(info).some((db) => db.expires))
  );
}

const isNearlyFull = (info: Info): boolean =>
  roomIn(info) < headroomBytes || isAbove(dataSizeIn(info).limitBytes, roomIn(info) * 10);

/** A cache that is full and has evicted keys before: it does so all the time. */
export const isEvictingCache = (info: Info): boolean =>
  canEvict(info) && isAbove(infoNumber(info, 'evicted_keys'), 0) && isNearlyFull(info);

/** Why a server refuses writes, by the error that clients get. */
export function refusalsOf({ info, neededReplicas }: Pick<Reading, 'info' | 'neededReplicas'>): Map<string, string> {
  const found = new Map<string, string>();
  if (info.get('role') === 'slave') return found;
  const { usedBytes, limitBytes } = dataSizeIn(info);
  if (usedBytes !== undefined && limitBytes !== undefined && roomIn(info) < headroomBytes && !canEvict(info))
    found.set('OOM', `it uses ${bytes(usedBytes)}, and its limit is ${bytes(limitBytes)}`);
  const good = infoNumber(info, 'min_slaves_good_slaves');
  if (neededReplicas !== null && good !== undefined && neededReplicas > good)
    found.set('NOREPLICAS', `it needs ${plural(neededReplicas, 'replica')}, and has ${good}`);
  return found;
}

/** Whether a server already was in the state that leads to this error. Null: the error has no such state. */
export function wasInState(code: string, reading: Reading): boolean | null {
  const { info, neededReplicas } = reading;
  switch (code) {
    case 'OOM':
      // A server at its limit takes writes for a moment whenever keys are deleted or expire.
      return (
        refusalsOf(reading).has(code) ||
        // A replica with a limit of its own that has lost keys before.
        (info.get('role') === 'slave' && isAbove(infoNumber(info, 'evicted_keys'), 0)) ||
        (info.has('errorstat_OOM') && isNearlyFull(info) && !info.get('maxmemory_policy')?.startsWith('allkeys-'))
      );
    case 'NOREPLICAS':
      return neededReplicas === null && info.has('min_slaves_good_slaves') ? null : refusalsOf(reading).has(code);
    case 'MISCONF':
      return info.get('rdb_last_bgsave_status') === 'err' || info.get('aof_last_write_status') === 'err';
    case 'READONLY':
      return info.get('role') === 'slave';
    case 'MASTERDOWN':
      return info.get('master_link_status') === 'down';
    default:
      return null;
  }
}
