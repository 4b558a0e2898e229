import { milliseconds } from '../../../common/text/layout.ts';
import { parseDuration } from '../../../common/time/duration.ts';
import { poll } from '../../../common/time/wait.ts';
import { CheckFailed } from '../../../redis/checks/check.ts';
import { numberOf, parseInfo } from '../../../redis/index.ts';
import type { Endpoint } from '../../../redis/target/index.ts';
import { defineCheck } from '../../check.ts';
import { forEachRedis } from '../../for-each-redis.ts';
import { Prometheus, selector } from '../../monitoring/prometheus.ts';
import type { Subject } from '../../subject.ts';
import type { UsedRedis } from '../../used-redis.ts';

const timeoutMs = 5000;
const everyMs = 500;
/** Prometheus asks a server every minute, if nothing else is set. */
const defaultLimitMs = 70_000;

export default defineCheck({
  name: 'metrics',
  category: 'observability',
  level: 'gate',
  what: "The servers' metrics arrive in Prometheus.",
  causes: ['app/metrics-missing'],
  run: (subject) => {
    const { prometheus } = subject.settings;
    if (prometheus === undefined)
      throw new CheckFailed(
        "It isn't known where your metrics arrive.",
        'Set `verify.prometheus` in rediscue.yaml to the address of Prometheus, such as http://prometheus:9090.',
      );
    return forEachRedis(subject, (redis) => metricsOf(redis, new Prometheus(prometheus, subject.signal), subject));
  },
});

/** Prometheus has to show a count of commands that the server reached only just now. */
async function metricsOf(redis: UsedRedis, prometheus: Prometheus, { settings, signal }: Subject) {
  const limitMs = parseDuration(settings.metricsWithin ?? '') ?? defaultLimitMs;
  const began = performance.now();
  const servers = await redis.counted({ ping: 1 }, async () => {
    for (const endpoint of await redis.writable()) {
      const { id, executed } = await executedBy(redis, endpoint, signal);
      const leftMs = began + limitMs - performance.now();
      const seen = await poll(
        () => shownBy(prometheus, id),
        (count) => count >= executed,
        leftMs,
        { everyMs, signal },
      );
      if (seen === 0)
        throw new CheckFailed(
          `Prometheus has no metrics of ${endpoint.subject}.`,
          `It looks for redis_commands_processed_total of the server with run_id ${id}, as redis_exporter and ` +
            '`rediscue watch` report it.',
        );
      if (seen < executed)
        throw new CheckFailed(
          `Prometheus shows old metrics of ${endpoint.subject}: nothing new arrived in ${milliseconds(limitMs)}.`,
          'See Status > Targets in Prometheus. If it asks less often, set `verify.metricsWithin`.',
        );
    }
  });
  return {
    summary: `Prometheus shows the commands of ${redis.name} after ${milliseconds(performance.now() - began)}.`,
    servers,
  };
}

/** The server's own number of commands, after one of ours. */
async function executedBy(redis: UsedRedis, endpoint: Endpoint, signal: AbortSignal) {
  const connection = await redis.asApp(endpoint);
  const options = { timeoutMs, signal };
  await connection.call(['PING'], options);
  connection.close();
  const info = parseInfo(await redis.ask(endpoint, ['INFO', 'all']));
  const [id, executed] = [info?.get('run_id'), numberOf(info?.get('total_commands_processed'))];
  if (id === undefined || executed === undefined)
    throw new CheckFailed(
      `The metrics of ${endpoint.subject} can't be checked: its INFO has no run_id or no count of commands.`,
    );
  return { id, executed };
}

/** The count of commands that Prometheus has for this server, or 0. */
async function shownBy(prometheus: Prometheus, id: string): Promise<number> {
  const values: number[] = [];
  for (const { labels } of await prometheus.query(`redis_instance_info${selector({ run_id: id })}`)) {
    // Both come from one scrape, and share the labels that don't describe the server itself.
    const shared = Object.entries(labels).filter(([name]) => !describesServer.has(name));
    const found = await prometheus.query(`redis_commands_processed_total${selector(Object.fromEntries(shared))}`);
    values.push(...found.map(({ value }) => value));
  }
  return Math.max(0, ...values);
}

/** Labels of `redis_instance_info` alone, in redis_exporter and in ours. */
const describesServer = new Set(
  (
    '__name__ role redis_version redis_build_id redis_mode os maxmemory_policy tcp_port run_id process_id ' +
    'master_replid valkey_version valkey_release_stage server_name'
  ).split(' '),
);
