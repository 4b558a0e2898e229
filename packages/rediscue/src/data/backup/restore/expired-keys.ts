import { isRediscueError } from '../../../common/errors/errors.ts';
import { SnapshotReader } from '../../../redis/rdb/index.ts';
import type { Manifest } from '../format/manifest.ts';
import { type ReadableStore, shardContent } from '../format/shard-content.ts';

/** If fewer keys than this have a TTL, their number isn't worth reading the whole backup. */
const noteworthy = 1 / 10;

/** How many keys of a backup have expired by now. Null if they weren't counted. */
export async function expiredIn(
  readable: ReadableStore,
  { shards }: Manifest,
  signal: AbortSignal,
): Promise<number | null> {
  const databases = shards.flatMap((shard) => shard.databases);
  const sum = (field: 'keys' | 'expiring') => databases.reduce((all, each) => all + each[field], 0);
  if (sum('expiring') <= sum('keys') * noteworthy) return null;
  const now = Date.now();
  let expired = 0;
  try {
    for (const shard of shards) {
      const reader = new SnapshotReader({
        onKey: ({ expiresAt }) => {
          if (expiresAt !== null && expiresAt <= now) expired += 1;
        },
      });
      for await (const chunk of shardContent(readable, shard, signal)) if (!reader.write(chunk)) break;
    }
  } catch (error) {
    // The restore verifies the backup, and records that it is damaged.
    if (isRediscueError(error) && !signal.aborted) return null;
    throw error;
  }
  return expired;
}
