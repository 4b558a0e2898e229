import { randomUUID } from 'node:crypto';
import { keySeconds } from '../../../redis/checks/writer.ts';
import { defineCheck } from '../../check.ts';
import { ownKey, type Shard, shardsOf } from '../../client/own-keys.ts';
import { AppSession } from '../../client/session.ts';
import { forEachRedis, withoutReadOnly } from '../../for-each-redis.ts';
import type { Subject } from '../../subject.ts';
import type { UsedRedis } from '../../used-redis.ts';

const users = 10;

export default defineCheck({
  name: 'sessions',
  category: 'client',
  level: 'gate',
  what: 'Users stay logged in, and none gets the session of another.',
  causes: [],
  writes: true,
  run: async (subject) =>
    forEachRedis(withoutReadOnly(subject), async (redis) => {
      const shards = await shardsOf(redis);
      const all = users * shards.length;
      const servers = await redis.counted({ set: all, get: all }, async () => {
        for (const shard of shards) await checkSessions(redis, shard, subject);
      });
      return {
        summary:
          `${redis.name} kept ${users} sessions apart that were used at the same time over several connections. ` +
          'Who logged out had none.',
        servers,
      };
    }),
});

/** Users log in at the same time, each request comes over another connection, and one of them logs out. */
async function checkSessions(redis: UsedRedis, shard: Shard, subject: Subject): Promise<void> {
  using one = await AppSession.open(redis, shard.endpoint, subject);
  using other = await AppSession.open(redis, shard.endpoint, subject);
  const sessions = Array.from({ length: users }, (_, index) => ({
    key: ownKey(subject, 'session', shard),
    user: randomUUID(),
    ...(index % 2 === 0 ? { first: one, next: other } : { first: other, next: one }),
  }));
  await Promise.all(
    sessions.map(({ first, key, user }) => first.expect('OK', 'SET', key, user, 'EX', String(keySeconds))),
  );
  await Promise.all(sessions.map(({ next, key, user }) => next.expect(user, 'GET', key)));
  const [leaving, ...staying] = sessions as [(typeof sessions)[number], ...typeof sessions];
  await leaving.first.expect(1, 'DEL', leaving.key);
  await Promise.all([
    leaving.next.expect(null, 'GET', leaving.key),
    ...staying.map(({ first, key, user }) => first.expect(user, 'GET', key)),
  ]);
  await Promise.all(staying.map(({ next, key }) => next.expect(1, 'DEL', key)));
}
