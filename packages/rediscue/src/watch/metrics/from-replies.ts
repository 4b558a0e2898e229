import { parseAclLog, parseConfig, parseLatencyLatest, type Reply } from '../../redis/index.ts';
import { numberIn } from './info-line.ts';
import type { Sample } from './sample.ts';

/** The settings that are metrics. Secrets are never asked for. */
export const settings = [
  ...['databases', 'maxclients', 'maxmemory', 'io-threads', 'repl-backlog-size', 'timeout', 'tcp-keepalive'],
  'client-output-buffer-limit',
];

/** CONFIG GET: one reply, or one for each setting. */
export function settingsOf(replies: readonly Reply[]): Map<string, string> {
  return new Map(replies.flatMap((reply) => [...(parseConfig(reply) ?? [])]));
}

const underOwnName = new Set(['maxclients', 'maxmemory', 'io-threads', 'repl-backlog-size']);

export function configSamples(config: ReadonlyMap<string, string>): Sample[] {
  const samples: Sample[] = [];
  for (const [key, written] of config) {
    const value = numberIn(written);
    if (value === undefined) continue;
    if (underOwnName.has(key)) samples.push({ name: `redis_config_${key.replaceAll('-', '_')}`, value });
    else if (key !== 'databases') samples.push({ name: 'redis_config_value', labels: { key }, value });
  }
  return [...samples, ...bufferLimits(config.get('client-output-buffer-limit') ?? '')];
}

/** `normal 0 0 0 slave 268435456 67108864 60 pubsub …`: class, hard limit, soft limit, seconds. */
function bufferLimits(written: string): Sample[] {
  const words = written.split(' ');
  const name = 'redis_config_client_output_buffer_limit';
  const samples: Sample[] = [];
  for (let at = 0; at + 3 < words.length; at += 4) {
    const [className = '', ...limits] = words.slice(at, at + 4);
    const [hard, soft, seconds] = limits.map(numberIn);
    const add = (ending: string, limit: string, value: number | undefined) => {
      if (value !== undefined) samples.push({ name: `${name}_${ending}`, labels: { class: className, limit }, value });
    };
    add('bytes', 'hard', hard);
    add('bytes', 'soft', soft);
    add('overcome_seconds', 'soft', seconds);
  }
  return samples;
}

/** SLOWLOG LEN and SLOWLOG GET 1. The command itself isn't kept, because it holds values of keys. */
export function slowlogSamples([length, last]: readonly Reply[]): Sample[] {
  const samples: Sample[] = [];
  if (typeof length === 'number') samples.push({ name: 'redis_slowlog_length', value: length });
  if (!Array.isArray(last)) return samples;
  const [id = 0, , microseconds = 0] = Array.isArray(last[0]) ? last[0] : [];
  if (typeof id !== 'number' || typeof microseconds !== 'number') return samples;
  samples.push({ name: 'redis_slowlog_last_id', value: id });
  samples.push({ name: 'redis_last_slow_execution_duration_seconds', value: microseconds / 1e6 });
  return samples;
}

/** LATENCY LATEST. */
export const latencySamples = ([reply = null]: readonly Reply[]): Sample[] =>
  (parseLatencyLatest(reply) ?? []).flatMap(({ event, at, latestMs }) => [
    { name: 'redis_latency_spike_last', labels: { event_name: event }, value: at },
    { name: 'redis_latency_spike_duration_seconds', labels: { event_name: event }, value: latestMs / 1000 },
  ]);

/** ACL LOG: refusals that it still holds, without those of our own questions. */
export function aclLogSamples([reply = null]: readonly Reply[], isOwnName: (name: string) => boolean): Sample[] {
  const log = parseAclLog(reply);
  if (log === undefined) return [];
  return [{ name: 'rediscue_acl_log_entries', value: log.filter(({ clientName }) => !isOwnName(clientName)).length }];
}
