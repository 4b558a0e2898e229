import { mebibyte } from '../../../../common/bytes.ts';
import { maxStackMemory, minStackMemory } from '../../../../common/stack-memory.ts';
import { isAbove } from '../../../../facts/info.ts';
import type { EndpointView } from '../define.ts';
import { isOfStack } from '../fixes/own-stack.ts';
import { isSentinel } from '../live/index.ts';
import { thresholds } from '../thresholds.ts';

/** Bytes that the machine and the group of a server have left: null when that is not known. */
export function left(at: EndpointView): number | null {
  // The kernel's numbers are those of this machine; they say nothing about a server elsewhere.
  if (at.get('process') === undefined) return null;
  const group = at.get('cgroup');
  const known = [
    at.machine.get('kernel')?.memoryAvailableBytes ?? null,
    group?.memoryLimitBytes != null && group.memoryUsedBytes !== null
      ? group.memoryLimitBytes - group.memoryUsedBytes
      : null,
  ].filter((each) => each !== null);
  return known.length === 0 ? null : Math.max(0, Math.min(...known));
}

/** How many bytes more a server may take here without starving the machine: null when that is not known. */
export function room(at: EndpointView): number | null {
  const bytes = left(at);
  return bytes === null ? null : bytes / 2;
}

/** The highest limit that `rediscue up` accepts for a server of its stack. Any other server has none. */
function allowedByStack(at: EndpointView): number {
  const total = isOfStack(at) ? at.machine.get('kernel')?.memoryTotalBytes : null;
  if (total == null) return Number.POSITIVE_INFINITY;
  const nodes = at.target.endpoints.filter((each) => !isSentinel(each)).length;
  return maxStackMemory(Math.min(total, at.get('cgroup')?.memoryLimitBytes ?? total), Math.max(1, nodes));
}

/** Connections and statistics alone can fill a smaller step. */
const minStep = 4 * mebibyte;

/**
 * The higher memory limit that reports, the dashboard and `raise-memory-limit` all propose, in whole MiB. Null: the
 * machine has no room. It grows from the limit in large steps, so it stays the same while the used memory varies.
 */
export function raisedMebibytes(at: EndpointView, limit: number): number | null {
  const used = at.infoNumber('used_memory');
  let wanted = Math.max(limit * 1.5, limit + minStep, isOfStack(at) ? minStackMemory : 0);
  // A limit that was lowered may lie far below what is used.
  while (isAbove(used, wanted * (thresholds.memoryShare - 0.02))) wanted *= 1.5;
  const now = Math.max(limit, used ?? limit);
  const upperLimit = Math.min(now + (room(at) ?? Number.POSITIVE_INFINITY), allowedByStack(at) - mebibyte);
  if (wanted <= upperLimit) return Math.ceil(wanted / mebibyte);
  const step = Math.max(mebibyte, limit / 20);
  const possible = limit + Math.floor((upperLimit - limit) / step) * step;
  return possible < now * 1.05 ? null : Math.floor(possible / mebibyte);
}

/** The same for CONFIG SET and redis.conf. */
export function raised(at: EndpointView, limit: number): string | null {
  const mebibytes = raisedMebibytes(at, limit);
  return mebibytes === null ? null : `${mebibytes}mb`;
}

/** The data was seen to fit below this limit: setting it neither evicts keys nor makes writes fail. */
export const fitsBelow = (at: EndpointView, limit: number): boolean =>
  (at.infoNumber('used_memory') ?? Number.POSITIVE_INFINITY) < limit * 0.95;

/** The server is full or nearly full with this limit. 0 is no limit. */
export const isNearlyFull = (at: EndpointView, limit: number): boolean =>
  limit > 0 && isAbove(at.infoNumber('used_memory'), limit * thresholds.memoryShare);
