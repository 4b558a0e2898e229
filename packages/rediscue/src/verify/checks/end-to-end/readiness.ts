import { masker } from '../../../common/secrets/mask-log.ts';
import { namesRedis } from '../../../diagnose/judge/causes/app/health-checks.ts';
import { healthOf } from '../../../diagnose/sources/probes/app/health-body.ts';
import { CheckFailed, type CountedServer } from '../../../redis/checks/check.ts';
import { causedCommand } from '../../caused-command.ts';
import { defineCheck } from '../../check.ts';
import { askHealth } from '../../health-check.ts';
import { type Answer, shownUrl } from '../../web.ts';

export default defineCheck({
  name: 'readiness',
  category: 'end-to-end',
  level: 'must',
  what: 'The health check of the app says ready, and asks Redis.',
  causes: ['app/*'],
  run: async (subject) => {
    const health = await askHealth(subject);
    refuseUnready(health);
    // The address is known now.
    const withHealthUrl = { ...subject, app: { ...subject.app, health: health.url } };
    const asked: string[] = [];
    const others: string[] = [];
    const servers: CountedServer[] = [];
    for (const redis of subject.redis) {
      using watch = await redis.watch();
      const command = await causedCommand(
        watch,
        async () => refuseUnready(await askHealth(withHealthUrl)),
        subject.signal,
      );
      if (command === null) others.push(redis.name);
      else {
        asked.push(`${redis.name} with ${command.replace('|', ' ').toUpperCase()}`);
        servers.push(...(await watch.end([command])).servers);
      }
    }
    const url = shownUrl(health.url);
    if (asked.length === 0)
      throw new CheckFailed(
        `${url} answers ${health.status}, but causes no command on Redis.`,
        'So it may say the same when Redis is down. Let it send PING each time, over the connection that the app uses.',
      );
    const rest = others.length === 0 ? '' : ` It doesn't ask ${others.join(' and ')}.`;
    return { summary: `${url} answers ${health.status}, and asks ${asked.join(' and ')}.${rest}`, servers };
  },
});

/** An app that can go on without Redis answers 200 without it, too, and says so in its answer. */
function refuseUnready({ url, status, text }: Answer & { url: string }): void {
  const redis = healthOf(text, masker([]))?.health.dependencies.find(({ name }) => namesRedis(name));
  const failing = redis?.isOk === false ? ` and says that ${redis.name} is "${redis.state}"` : '';
  if (status < 200 || status > 299 || failing !== '')
    throw new CheckFailed(`${shownUrl(url)} answers ${status}${failing}.`, redis?.text ?? null);
}
