import { addressText } from '../../../common/network/address.ts';
import { bytes } from '../../../common/text/bytes.ts';
import { milliseconds, plural } from '../../../common/text/layout.ts';
import { queueLabel } from '../../../facts/queues/queue-names.ts';
import { countOf } from '../../../facts/servers/slots.ts';
import { answered, type Describers, fields, list } from './words.ts';

/** The fields that a family of causes uses. */
const infoFields: Record<string, readonly string[]> = {
  memory: [
    'total_data_size',
    'max_data_size',
    'used_memory',
    'maxmemory',
    'maxmemory_policy',
    'used_memory_rss',
    'mem_fragmentation_ratio',
    'evicted_keys',
  ],
  persistence: [
    'loading',
    'rdb_last_bgsave_status',
    'rdb_changes_since_last_save',
    'aof_enabled',
    'aof_last_write_status',
    'aof_last_bgrewrite_status',
  ],
  replication: [
    'role',
    'master_host',
    'master_port',
    'master_link_status',
    'connected_slaves',
    'min_slaves_good_slaves',
    'sync_full',
    'sync_partial_err',
  ],
  process: ['loading', 'loading_eta_seconds', 'uptime_in_seconds', 'process_id'],
  network: ['connected_clients', 'maxclients', 'rejected_connections'],
  latency: ['instantaneous_ops_per_sec', 'latest_fork_usec', 'aof_delayed_fsync', 'expired_keys'],
  cluster: ['cluster_enabled', 'redis_mode'],
  sentinel: ['redis_mode', 'sentinel_masters', 'sentinel_tilt', 'master0'],
  security: ['redis_version', 'valkey_version', 'connected_slaves'],
};
const otherInfoFields = [
  'redis_version',
  'redis_mode',
  'role',
  'loading',
  'connected_clients',
  'used_memory',
  'maxmemory',
];
const configFields: Record<string, readonly string[]> = {
  memory: ['maxmemory', 'maxmemory-policy', 'client-output-buffer-limit'],
  persistence: ['save', 'appendonly', 'appendfsync', 'dir', 'dbfilename', 'stop-writes-on-bgsave-error'],
  replication: [
    'replicaof',
    'replica-serve-stale-data',
    'min-replicas-to-write',
    'min-replicas-max-lag',
    'repl-backlog-size',
    'repl-timeout',
  ],
  network: ['bind', 'protected-mode', 'port', 'tls-port', 'maxclients', 'timeout', 'tcp-keepalive'],
  latency: ['slowlog-log-slower-than', 'appendfsync', 'no-appendfsync-on-rewrite', 'hz'],
  security: ['bind', 'protected-mode', 'dir', 'dbfilename', 'enable-debug-command', 'enable-module-command'],
  config: ['databases', 'dir', 'maxmemory', 'save', 'appendonly'],
};

const roles: Readonly<Record<string, string>> = { master: 'primary', slave: 'replica' };

/** Fields have the names of INFO, so that people can look them up; sizes and roles are written for people. */
function infoLine(value: Readonly<Record<string, string>>, family: string): string {
  return list(
    (infoFields[family] ?? otherInfoFields).map((name) => {
      const text = value[name];
      if (text === undefined || text === '') return null;
      if (name === 'role') return `role ${roles[text] ?? text}`;
      const isSize = /^(used_memory|maxmemory|used_memory_rss)$/.test(name) && Number.isFinite(Number(text));
      return `${name} ${isSize ? bytes(Number(text)) : text}`;
    }),
  );
}

/** Evidence that a server reports about itself. */
export const server = {
  info: (data, family) => answered<'info'>(data, (value) => infoLine(value, family)),
  rates: (data) =>
    answered<'rates'>(data, ({ windowMs, delta }) => {
      const increases = Object.entries(delta).flatMap(([name, by]) => (by > 0 ? [`${name} +${by}`] : []));
      return `over ${milliseconds(windowMs)}: ${list(increases) || 'no change'}`;
    }),
  traffic: (data) =>
    answered<'traffic'>(data, ({ windowMs, lines }) => {
      const costly = lines
        .slice(0, 3)
        .map(({ command, client, calls, micros }) =>
          list([
            `${command}${client ? ` from ${client.label}` : ''}: ${plural(Math.round(calls), 'call')}`,
            micros !== null && milliseconds(micros / 1000),
          ]),
        );
      return `over ${milliseconds(windowMs)}: ${costly.join('; ') || 'no commands'}`;
    }),
  config: (data, family) =>
    answered<'config'>(data, ({ values }) =>
      fields(values, configFields[family] ?? ['bind', 'maxmemory', 'maxmemory-policy', 'appendonly', 'dir']),
    ),
  acl: (data) =>
    list([
      data.whoami.state === 'ok' && `logged in as ${data.whoami.value}`,
      data.log.state === 'ok' && `${data.log.value.length} entries in the ACL log`,
      ...(data.sentinelUsers ?? []).map(
        ({ name, lacks }) => lacks !== null && `the Sentinels' user ${name} lacks ${lacks.join(' ') || 'nothing'}`,
      ),
    ]),
  clients: (data) =>
    answered<'clients'>(
      data,
      ({ total, byAddress }) =>
        `${total} clients${byAddress[0] ? `, ${byAddress[0].count} of them from ${byAddress[0].address}` : ''}`,
    ),
  slowlog: (data) =>
    answered<'slowlog'>(
      data,
      ({ entries }) =>
        `${entries.length} ` +
        `entries${entries[0] ? `, the last ${entries[0].command} with ${milliseconds(entries[0].micros / 1000)}` : ''}`,
    ),
  latency: (data) =>
    answered<'latency'>(
      data,
      ({ events }) => list(events.map(({ event, maxMs }) => `${event} up to ${maxMs} ms`)) || 'no events',
    ),
  memory: (data) =>
    answered<'memory'>(data, (value) =>
      list(
        Object.entries(value)
          .slice(0, 3)
          .map(([name, count]) => `${name} ${count}`),
      ),
    ),
  channels: (data) =>
    answered<'channels'>(data, ({ subscribers, patterns }) =>
      list([
        ...subscribers.map(({ channel, count }) => `subscribers of ${channel}: ${count}`),
        `patterns: ${patterns}`,
      ]),
    ),
  modules: (data) => answered<'modules'>(data, (value) => list(value.map(({ name }) => name)) || 'no modules'),
  role: (data) =>
    answered<'role'>(data, (value) => {
      if (value.role === 'replica')
        return `replica of ${addressText({ host: value.primaryHost, port: value.primaryPort })}, link ${value.link}`;
      return value.role === 'primary' ? `primary with ${value.replicas.length} replicas` : 'Sentinel';
    }),
  script: (data) =>
    answered<'script'>(data, ({ running }) =>
      running ? `${running.name} has run for ${milliseconds(running.durationMs)}` : 'no long-running command',
    ),
  keys: (data) => answered<'keys'>(data, ({ total, sampled }) => `${total} keys, ${sampled} sampled`),
  queues: (data) =>
    answered<'queues'>(data, ({ queues, inOtherDatabases = [] }) =>
      list(
        [...queues, ...inOtherDatabases]
          .slice(0, 3)
          .map((queue) => `${queueLabel(queue)} has ${queue.waiting ?? 'an unknown number'} waiting`),
      ),
    ),
  cluster: (data) =>
    answered<'cluster'>(
      data,
      (value) => `cluster ${value.state}, ${value.slotsOk} of 16384 slots ok, ${value.knownNodes} nodes known`,
    ),
  clusterViews: ({ watchedMs, unanswered, disputed }) =>
    `asked again for ${watchedMs} ms: ${unanswered.length} nodes unanswered, ${countOf(disputed)} slots disputed`,
  sentinel: (data) =>
    answered<'sentinel'>(
      data,
      ({ primaries }) =>
        list(
          primaries.map(
            ({ name, host, port, flags }) => `${name} is ${addressText({ host, port })} (${flags.join(', ')})`,
          ),
        ) || 'watches no primary',
    ),
} satisfies Partial<Describers>;
