import { defineCheck } from '../../check.ts';
import { forEachRedis } from '../../for-each-redis.ts';
import { provenIsolation } from '../../isolation/index.ts';
import { pingEach } from '../../ping.ts';
import { uncheckedPart, writtenViews } from '../../view.ts';

export default defineCheck({
  name: 'firewall',
  category: 'network',
  level: 'gate',
  what: "The app gets through to Redis, and other networks don't.",
  causes: ['network/filtered'],
  run: (subject) =>
    forEachRedis(subject, async (redis) => {
      const servers = await pingEach(redis, subject);
      const proofs: string[] = [];
      for (const [endpoint, view] of await writtenViews(subject, redis))
        proofs.push(await provenIsolation(endpoint, view, subject));
      return { summary: [...proofs, ...uncheckedPart(redis)].join(' '), servers };
    }),
});
