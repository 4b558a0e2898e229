import type { Manifest } from './manifest.ts';

/** All parts of a backup together: keys, bytes in the store, bytes as the servers sent them. */
export function total({ shards }: Manifest): { keys: number; stored: number; source: number } {
  const sum = { keys: 0, stored: 0, source: 0 };
  for (const { keys, bytes, sourceBytes } of shards) {
    sum.keys += keys;
    sum.stored += bytes;
    sum.source += sourceBytes;
  }
  return sum;
}
