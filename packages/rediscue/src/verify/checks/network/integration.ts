import { get } from '../../../diagnose/sources/probes/app/http.ts';
import { CheckFailed } from '../../../redis/checks/check.ts';
import { numberOf, parseInfo } from '../../../redis/index.ts';
import { connectedTo } from '../../app-clients.ts';
import { defineCheck } from '../../check.ts';
import { forEachRedis } from '../../for-each-redis.ts';
import { pingEach } from '../../ping.ts';
import type { Subject } from '../../subject.ts';
import type { UsedRedis } from '../../used-redis.ts';

const timeoutMs = 5000;
/** More new connections than anybody else opens meanwhile. */
const requests = 5;

export default defineCheck({
  name: 'integration',
  category: 'network',
  level: 'must',
  what: 'The app itself uses this Redis.',
  causes: [
    'app/never-connected',
    'app/running-with-other-settings',
    'app/left-without-redis',
    'cloud/change-not-deployed',
    'config/change-not-applied',
    'config/redis-disabled',
    'network/idle-disconnect',
  ],
  run: (subject) =>
    forEachRedis(subject, async (redis) => {
      const servers = await pingEach(redis, subject);
      const { app, others } = await connectedTo(redis, subject);
      if (app.length > 0)
        return { summary: `${app.join(', ')} ${app.length === 1 ? 'uses' : 'use'} ${redis.name}.`, servers };
      const url = subject.app.health ?? subject.app.url;
      if (url !== null && (await connectsOnRequest(redis, new URL(url), subject)))
        return { summary: `The app connects to ${redis.name} for each request.`, servers };
      const instead =
        others.length === 0 ? 'Nobody is' : `Only ${others.join(', ')} ${others.length === 1 ? 'is' : 'are'}`;
      throw new CheckFailed(
        `Your app isn't connected to ${redis.name}. ${instead}.`,
        url === null
          ? 'Start the app with these settings. If it only connects for a request, set APP_URL to its address.'
          : 'Start the app with these settings.',
        { servers },
      );
    }),
});

/** Apps without a pool, such as most in PHP, connect for each request. */
async function connectsOnRequest(redis: UsedRedis, url: URL, { signal }: Subject): Promise<boolean> {
  const [endpoint] = await redis.writable();
  const accepted = async () => {
    const info = parseInfo(await redis.ask(endpoint, ['INFO', 'stats']));
    return numberOf(info?.get('total_connections_received')) ?? Number.NaN;
  };
  const before = await accepted();
  for (let sent = 0; sent < requests; sent += 1) await get(url, timeoutMs, signal);
  // The second question needs a connection, too.
  return (await accepted()) - before > requests;
}
