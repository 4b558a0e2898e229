import type { Member } from '../agent/members.ts';
import { isAnswering } from '../probes/answering.ts';
import { numberOf } from './measurements.ts';
import { spanText } from './times.ts';

/** The clocks of the server and of this machine, and the time that loading takes. */
const clockToleranceMs = 5_000;

/** How old the file is that a server writes by itself; null: it doesn't say. */
export function snapshotOf(last: Member['last'], now: number): { savedAt: number | null; says: string } | null {
  if (last === null || !isAnswering(last)) return null;
  const seconds = numberOf(last.samples, 'redis_rdb_last_save_timestamp_seconds');
  if (seconds === null) return null;
  const [savedAt, startedAt] = [seconds * 1000, last.startedAt ?? 0];
  // Until the first one is saved, a server gives the time of its own start.
  if (numberOf(last.samples, 'redis_rdb_saves_total') === 0 || savedAt <= startedAt + clockToleranceMs)
    return { savedAt: null, says: `none since its start, ${spanText(Math.max(0, now - startedAt))} ago` };
  return { savedAt, says: `saved ${spanText(Math.max(0, now - savedAt))} ago` };
}
