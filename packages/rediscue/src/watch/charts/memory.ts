import type { ChartRow } from './contract.ts';
import type { SeriesGrid, Values } from './series-grid.ts';
import { valueText } from './value-text.ts';

interface Limit {
  name: string;
  used: Values;
  /** 0: none is set. */
  limit: Values;
}

/** Memory, and of all its limits the one that is reached first. */
export function memory(measured: SeriesGrid): Pick<ChartRow, 'about' | 'values' | 'limits' | 'limitName'> {
  const used = measured.gauge('redis_memory_used_bytes');
  const first = limitsOf(measured, used)
    .map((each) => ({ ...each, left: leftAtTheEnd(each) }))
    .filter(({ left }) => left !== null)
    .toSorted((one, other) => Number(one.left) - Number(other.left))[0];
  if (first === undefined) return { about: null, values: used, limits: [], limitName: null };
  const limits = changesOf(first.limit, measured.at);
  // The process takes more than Redis counts, which the other numbers of a page show.
  const about = `${first.used === used ? '' : 'whole process, '}of ${valueText(limits.at(-1)?.value ?? null, 'bytes')}`;
  return { about, values: first.used, limits, limitName: first.name };
}

function limitsOf(measured: SeriesGrid, used: Values): Limit[] {
  const limitOf = (name: string) => measured.gauge(name, { column: 'last' });
  // The kernel counts resident memory, and what a fork copies while it saves.
  const resident = measured.gauge('redis_memory_used_rss_bytes');
  const copies = measured.combine(
    ['redis_rdb_last_cow_size_bytes', 'redis_aof_last_cow_size_bytes'].map((name) => measured.gauge(name)),
    Math.max,
  );
  const hasCopies = copies.some((copy) => copy !== null && copy > 0);
  const ofKernel = (name: string, limit: Values): Limit => ({
    name: hasCopies ? `${name}, less the copy while saving` : name,
    used: resident,
    limit: limit.map((value, slot) => value && Math.max(1, value - (copies[slot] ?? 0))),
  });
  return [
    { name: 'maxmemory', used, limit: limitOf('redis_memory_max_bytes') },
    ofKernel('memory of the container', limitOf('rediscue_memory_limit_bytes')),
    ofKernel('memory of the machine', machine(measured, resident) ?? limitOf('redis_total_system_memory_bytes')),
  ];
}

/** The machine's free memory is measured only now and then. In between, the limit keeps its last value. */
function machine(measured: SeriesGrid, resident: Values): Values | null {
  const free = measured.gauge('node_memory_MemAvailable_bytes', { column: 'last' });
  if (free.every((value) => value === null)) return null;
  let limit: number | null = null;
  return free.map((value, slot) => {
    const used = resident[slot] ?? null;
    if (value === null) limit = null;
    else if (used !== null && (limit === null || value !== free[slot - 1])) limit = used + value;
    return limit;
  });
}

function leftAtTheEnd({ used, limit }: Limit): number | null {
  const slot = used.findLastIndex((value, index) => value !== null && (limit[index] ?? null) !== null);
  const last = limit[slot] ?? 0;
  return last === 0 ? null : last - (used[slot] ?? 0);
}

/** Smaller changes of a limit are those of other programs. */
const noticeable = 0.02;

/** A limit as steps. A server that doesn't answer keeps its limit. */
export function changesOf(limit: Values, at: readonly number[]): ChartRow['limits'] {
  const steps: ChartRow['limits'] = [];
  for (const [slot, value] of limit.entries()) {
    const before = steps.at(-1)?.value ?? 0;
    if (value !== null && Math.abs(value - before) > before * noticeable)
      steps.push({ from: at[slot] ?? 0, value: value || null });
  }
  return steps;
}
