import type { Reply } from '../resp.ts';
import { fields, list, number } from './shape.ts';

export interface SlotStats {
  slot: number;
  keys: number;
  /** Since the server started. Only with `cluster-slot-stats-enabled`. */
  micros: number | undefined;
}

/** CLUSTER SLOT-STATS. */
export function parseSlotStats(reply: Reply): SlotStats[] | undefined {
  return list(reply)?.flatMap((entry) => {
    const [first, second] = list(entry) ?? [];
    const [slot, stats] = [number(first), fields(second)];
    const keys = number(stats?.get('key-count'));
    return slot === undefined || keys === undefined ? [] : [{ slot, keys, micros: number(stats?.get('cpu-usec')) }];
  });
}
