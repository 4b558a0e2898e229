import type { Proof } from './check.ts';
import type { Subject } from './subject.ts';
import type { UsedRedis } from './used-redis.ts';

/** The same check for every Redis of the app, one after the other. All have to pass. */
export async function forEachRedis({ redis }: Subject, check: (redis: UsedRedis) => Promise<Proof>): Promise<Proof> {
  const proofs: Proof[] = [];
  for (const each of redis) proofs.push(await check(each));
  return {
    summary: proofs.map(({ summary }) => summary).join(' '),
    servers: proofs.flatMap(({ servers }) => servers),
  };
}
