import { keySeconds } from '../../../redis/checks/writer.ts';
import { defineCheck } from '../../check.ts';
import { type Feature, features } from '../../client/features.ts';
import { ownKey, type Shard, shardsOf } from '../../client/own-keys.ts';
import { AppSession, readFromEach } from '../../client/session.ts';
import { forEachRedis } from '../../for-each-redis.ts';
import type { Subject } from '../../subject.ts';
import type { UsedRedis } from '../../used-redis.ts';

export default defineCheck({
  name: 'operations',
  category: 'client',
  level: 'must',
  what: 'Redis stores, changes and deletes keys for the app.',
  causes: [
    ...(['memory/full-noeviction', 'memory/policy-misfit', 'process/busy-script'] as const),
    'harm/*',
    ...(['persistence/writes-blocked', 'persistence/disk-full', 'persistence/permission-denied'] as const),
    ...(['persistence/directory-missing', 'persistence/fork-failed'] as const),
    ...(['replication/not-enough-replicas', 'replication/write-to-replica', 'replication/stale-refused'] as const),
    ...(['cluster/slots-uncovered', 'cluster/client-not-cluster-aware', 'cluster/cross-slot'] as const),
    ...(['cluster/address-changed', 'cluster/bus-unreachable', 'cluster/slots-disputed'] as const),
    ...(['auth/command-denied', 'auth/key-denied', 'auth/channel-denied'] as const),
  ],
  writes: true,
  run: (subject) =>
    forEachRedis(subject, async (redis) => {
      const shards = await shardsOf(redis);
      const missing = new Set<Feature>();
      if (redis.target.fact.readOnly) {
        const servers = await readFromEach(redis, shards, subject);
        return { summary: `${redis.name} answers reads. The app only reads there.`, servers };
      }
      const servers = await redis.counted({ set: shards.length, incr: shards.length }, async () => {
        for (const shard of shards) {
          await checkStrings(redis, shard, subject);
          for (const name of Object.keys(features) as Feature[])
            if ((await features[name](redis, shard, subject)) === 'missing') missing.add(name);
        }
      });
      return { summary: summaryOf(redis, missing), servers };
    }),
});

async function checkStrings(redis: UsedRedis, shard: Shard, subject: Subject): Promise<void> {
  using session = await AppSession.open(redis, shard.endpoint, subject);
  const key = ownKey(subject, 'string', shard);
  await session.expect('OK', 'SET', key, '1', 'EX', String(keySeconds));
  await session.expect(2, 'INCR', key);
  await session.expect('2', 'GET', key);
  await session.expect(1, 'DEL', key);
  await session.expect(null, 'GET', key);
}

function summaryOf({ name }: UsedRedis, missing: ReadonlySet<Feature>): string {
  const named = (isMissing: boolean) =>
    (Object.keys(features) as Feature[]).filter((feature) => missing.has(feature) === isMissing).join(', ');
  return [
    `${name} stores, changes and deletes keys.`,
    ...(named(false) === '' ? [] : [`Also tried: ${named(false)}.`]),
    ...(named(true) === '' ? [] : [`The app's user may not use these: ${named(true)}.`]),
  ].join(' ');
}
