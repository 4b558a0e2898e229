import { CheckFailed } from '../../redis/checks/check.ts';
import { keySeconds } from '../../redis/checks/writer.ts';
import { isErrorOf } from '../../redis/errors/reply.ts';
import { RedisError, text } from '../../redis/index.ts';
import type { Subject } from '../subject.ts';
import type { UsedRedis } from '../used-redis.ts';
import { ownKey, ownName, type Shard } from './own-keys.ts';
import { AppSession, refused } from './session.ts';

/** Not every app needs these, so its user may lack the right, and a proxy may lack the command. */
export const features = { transactions, scripts, messages } as const;
export type Feature = keyof typeof features;

type FeatureTest = (redis: UsedRedis, shard: Shard, subject: Subject) => Promise<'works' | 'missing'>;

/** Whether the server refuses a command as such. Any other error, such as OOM, fails the check. */
function isMissing(reply: unknown, command: string, shard: Shard, redis: UsedRedis): boolean {
  if (!(reply instanceof RedisError)) return false;
  if (isErrorOf(reply, 'no-right', 'unknown-command')) return true;
  throw refused(shard.endpoint.subject, [command], reply, redis);
}

async function transactions(...[redis, shard, subject]: Parameters<FeatureTest>): ReturnType<FeatureTest> {
  using session = await AppSession.open(redis, shard.endpoint, subject);
  if (isMissing(await session.ask('MULTI'), 'MULTI', shard, redis)) return 'missing';
  const key = ownKey(subject, 'transaction', shard);
  await session.expect('QUEUED', 'SET', key, '1', 'EX', String(keySeconds));
  await session.expect('QUEUED', 'INCR', key);
  await session.expect('QUEUED', 'DEL', key);
  const results = await session.call('EXEC');
  if (Array.isArray(results) && results.map((each) => text(each)).join() === 'OK,2,1') return 'works';
  throw new CheckFailed(`${shard.endpoint.subject} doesn't run all commands of a transaction.`);
}

async function scripts(...[redis, shard, subject]: Parameters<FeatureTest>): ReturnType<FeatureTest> {
  using session = await AppSession.open(redis, shard.endpoint, subject);
  const key = ownKey(subject, 'script', shard);
  const script = "redis.call('SET', KEYS[1], ARGV[1], 'EX', 60) return redis.call('DEL', KEYS[1])";
  const reply = await session.ask('EVAL', script, '1', key, 'x');
  if (isMissing(reply, 'EVAL', shard, redis)) return 'missing';
  if (reply === 1) return 'works';
  throw new CheckFailed(`${shard.endpoint.subject} answers a script with a wrong result.`);
}

async function messages(...[redis, shard, subject]: Parameters<FeatureTest>): ReturnType<FeatureTest> {
  using subscriber = await AppSession.open(redis, shard.endpoint, subject);
  using publisher = await AppSession.open(redis, shard.endpoint, subject);
  const channel = ownName(subject, 'channel');
  if (isMissing(await subscriber.ask('SUBSCRIBE', channel), 'SUBSCRIBE', shard, redis)) return 'missing';
  // An empty command has no reply: what arrives next is the message.
  const arriving = subscriber.ask().catch(() => null);
  if (isMissing(await publisher.ask('PUBLISH', channel, 'hello'), 'PUBLISH', shard, redis)) return 'missing';
  const message = await arriving;
  if (Array.isArray(message) && message.map(text).join() === `message,${channel},hello`) return 'works';
  throw new CheckFailed(`${shard.endpoint.subject} doesn't deliver a message to a client that subscribed to it.`);
}
