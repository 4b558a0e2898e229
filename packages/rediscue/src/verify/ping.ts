import { CheckFailed } from '../redis/checks/check.ts';
import { RedisError } from '../redis/index.ts';
import type { Endpoint } from '../redis/target/index.ts';
import type { Subject } from './subject.ts';
import type { UsedRedis } from './used-redis.ts';

const timeoutMs = 5000;

/** Logs in to a server as the app does, and sends one PING, or more after each other. Returns how long each took. */
export async function pingTimes(
  redis: UsedRedis,
  endpoint: Endpoint,
  { signal }: Subject,
  isMore: (taken: readonly number[]) => boolean = () => false,
): Promise<number[]> {
  const connection = await redis.asApp(endpoint);
  const taken: number[] = [];
  try {
    do {
      const began = performance.now();
      const reply = await connection.call(['PING'], { timeoutMs, signal });
      taken.push(performance.now() - began);
      if (reply instanceof RedisError)
        throw new CheckFailed(`${endpoint.subject} answers PING with an error: ${reply.text}.`);
    } while (isMore(taken));
  } finally {
    connection.close();
  }
  return taken;
}

/** Proves by its own counters that the servers behind the app's Redis are there: one PING to each. */
export async function pingEach(redis: UsedRedis, subject: Subject) {
  const endpoints = await redis.writable();
  return redis.counted({ ping: endpoints.length }, async () => {
    for (const endpoint of endpoints) await pingTimes(redis, endpoint, subject);
  });
}
