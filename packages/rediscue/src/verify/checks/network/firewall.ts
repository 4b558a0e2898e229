import { defineCheck } from '../../check.ts';
import { forEachRedis } from '../../for-each-redis.ts';
import { provenIsolation } from '../../isolation/index.ts';
import { pingEach } from '../../ping.ts';
import { endpointView } from '../../view.ts';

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
      for (const endpoint of await redis.writable())
        proofs.push(await provenIsolation(endpoint, endpointView(subject, redis, endpoint), subject));
      return { summary: proofs.join(' '), servers };
    }),
});
