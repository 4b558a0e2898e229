import type { Proof } from '../redis/checks/check.ts';
import { CheckFailed } from '../redis/checks/check.ts';
import type { Subject } from './subject.ts';
import type { UsedRedis } from './used-redis.ts';

/** The same check for every Redis of the app, one after the other. All have to pass. */
export async function forEachRedis({ redis }: Subject, check: (redis: UsedRedis) => Promise<Proof>): Promise<Proof> {
  const proofs: Proof[] = [];
  for (const each of redis) proofs.push(await check(each));
  return combined(proofs);
}

/** The subject without the servers that the app only reads from. */
export function withoutReadOnly(subject: Subject): Subject {
  const [first, ...others] = subject.redis.filter(({ target }) => !target.fact.readOnly);
  if (first === undefined)
    throw new CheckFailed(
      'The app only reads from its Redis, so nothing can be written as the app does it.',
      'Name the Redis that it writes to: set REDIS_URL, or add it to `targets` in rediscue.yaml.',
    );
  return { ...subject, redis: [first, ...others] };
}

export const combined = (proofs: readonly Proof[]): Proof => ({
  summary: proofs.map(({ summary }) => summary).join(' '),
  servers: proofs.flatMap(({ servers }) => servers),
});
