import type { CountedServer } from '../../redis/checks/check.ts';
import type { Subject } from '../subject.ts';
import type { UsedRedis } from '../used-redis.ts';
import { ownName, type Shard } from './own-keys.ts';
import { AppSession } from './session.ts';

/** Reads from each server as the app does. A check that takes long begins with it: a mock is found at once. */
export function contact(
  redis: UsedRedis,
  shards: readonly Shard[],
  subject: Subject,
): Promise<readonly CountedServer[]> {
  return redis.counted({ get: shards.length }, async () => {
    for (const shard of shards) {
      using session = await AppSession.open(redis, shard.endpoint, subject);
      await session.expect(null, 'GET', ownName(subject, 'missing', shard));
    }
  });
}
