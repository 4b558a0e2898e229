import { minuteMs } from '../../common/duration.ts';
import type { SeriesGrid, Values } from './series-grid.ts';

/** Our own checks read a few keys, too. With fewer reads in a second, the hit rate may be theirs. */
const fewestReads = 2;

/** Takes the hits and misses in a second, over a minute or more. */
export const hitRate = (hits: number, misses: number): number | null =>
  hits + misses < fewestReads ? null : hits / (hits + misses);

/** Each value is that of several points: the few reads of a quiet server would jump between none and all. */
export function hitRates(measured: SeriesGrid): Values {
  const [hits, misses] = [measured.rate('redis_keyspace_hits_total'), measured.rate('redis_keyspace_misses_total')];
  const [first = 0, second = first + minuteMs] = measured.at;
  const points = Math.max(6, Math.ceil(minuteMs / (second - first)));
  const recent = (values: Values, slot: number): number =>
    values.slice(Math.max(0, slot + 1 - points), slot + 1).reduce<number>((sum, value) => sum + (value ?? 0), 0) /
    points;
  return hits.map((value, slot) =>
    value === null || misses[slot] === null ? null : hitRate(recent(hits, slot), recent(misses, slot)),
  );
}
