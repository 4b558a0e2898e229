import { milliseconds } from '../../common/text/layout.ts';
import { numberText } from '../../common/text/number-text.ts';
import { plural } from '../../common/text/plural.ts';
import type { Proof } from '../../redis/checks/check.ts';
import { CheckFailed } from '../../redis/checks/check.ts';
import { keySeconds } from '../../redis/checks/writer.ts';
import { defineCheck } from '../check.ts';
import { shardsOf } from '../client/own-keys.ts';
import { AppWriter } from '../client/writer.ts';
import { isReplaced, oncePerServer, serverId } from '../failover/groups.ts';
import { combined, forEachRedis, withoutReadOnly } from '../for-each-redis.ts';
import { recreate } from '../recreate/index.ts';
import type { Subject } from '../subject.ts';
import type { UsedRedis } from '../used-redis.ts';

/** A server may need long to load its data. */
const restartMs = 300_000;
const timeoutMs = 10_000;
/** `recreate` waits until the old server has stopped, so it must be gone within this time. */
const sameMs = 3000;

export default defineCheck({
  name: 'persistence',
  category: 'persistence',
  level: 'gate',
  what: 'Data survives if the container or server is replaced by a new one.',
  causes: ['persistence/*', 'container/data-not-persisted'],
  writes: true,
  disturbs: () => 'Replaces Redis by a new container or process. Until it is back, the app has none.',
  run: async (subject) =>
    forEachRedis(await oncePerServer(withoutReadOnly(subject)), (redis) => checkPersistence(redis, subject)),
});

/** Replaces each server that takes writes, while a client writes. */
async function checkPersistence(redis: UsedRedis, subject: Subject): Promise<Proof> {
  const proofs: Proof[] = [];
  for (const [index, shard] of (await shardsOf(redis)).entries()) {
    const before = await serverId(redis, index);
    const primaries = await primariesOf(redis);
    await using writer = new AppWriter(redis, shard, subject);
    if (!(await writer.nextWrite(subject.signal, timeoutMs)))
      throw new CheckFailed(`The app can't write to ${shard.endpoint.subject}: ${writer.problem}`);
    const done = await recreate(redis, shard.endpoint, subject);
    await redis.findAgain();
    if (!(await isReplaced(before, redis, { index, withinMs: restartMs, sameMs, signal: subject.signal })))
      throw new CheckFailed(`${done} But ${shard.endpoint.subject} is still the same server.`);
    if (!(await writer.nextWrite(subject.signal, restartMs)))
      throw new CheckFailed(`${done} Since then, the app can't write: ${writer.problem}`, 'rediscue diagnose');
    proofs.push(await proofOf(done, redis, writer, primaries));
  }
  return combined(proofs);
}

const primariesOf = async ({ servers }: UsedRedis): Promise<string[]> =>
  (await servers.writable()).map(({ subject }) => subject);

/** `primaries`: those before the server was replaced. */
async function proofOf(done: string, redis: UsedRedis, writer: AppWriter, primaries: string[]): Promise<Proof> {
  let lost = 0;
  const servers = await redis.counted({ hkeys: 1 }, async () => {
    lost = await writer.countLost();
  });
  const { longestWaitMs, acknowledged } = writer;
  const away = `Writes waited for ${milliseconds(longestWaitMs)}`;
  if (lost > 0 && longestWaitMs > keySeconds * 1000)
    throw new CheckFailed(
      `${done} ${away}, and the keys of this check expire after ${keySeconds} s: nothing shows whether data survives.`,
      'Try it with less data, or look for a key of your own.',
      { servers },
    );
  if (lost === 0) return { summary: `${done} ${away}, and none of ${numberText(acknowledged)} was lost.`, servers };
  const successor = (await primariesOf(redis)).find((each) => !primaries.includes(each));
  throw new CheckFailed(
    `${done} ${plural(lost, 'acknowledged write')} of ${numberText(acknowledged)} were lost.`,
    successor === undefined
      ? 'Turn on the append-only file. Redis also has to get the signal to stop, and enough time to save its data.'
      : `${successor} became the primary meanwhile, and lacks them. Fail over before you replace a primary.`,
    { servers },
  );
}
