import { renderErrors } from '../errors.ts';
import { expression } from './hcl.ts';
import { type CloudDeployment, directivesAt, guarded, type Plan, variable } from './plan.ts';

const gibibyte = 1024 ** 3;
/** A smaller instance has a standby, but no replica to read from. */
const minGibForReplicas = 5;

const settable = new Set([
  'maxmemory-policy',
  'notify-keyspace-events',
  'activedefrag',
  'lfu-decay-time',
  'lfu-log-factor',
  'stream-node-max-bytes',
  'stream-node-max-entries',
]);

/** Memorystore for Redis. */
export function google(deployment: CloudDeployment): Plan {
  const { name, topology, replicas, cache, cloud, memoryBytes } = deployment;
  if (topology === 'cluster')
    throw renderErrors.cannotRender({
      setting: 'stack.topology',
      why: 'a Redis Cluster of Google Cloud takes no passwords, but tokens that expire every hour',
      right: 'Leave it out, or set stack.deploy.cloud.provider to aws.',
    });
  if (cloud.readRegions?.length)
    throw renderErrors.cannotRender({
      setting: 'stack.deploy.cloud.readRegions',
      why: 'Memorystore for Redis has all its replicas in one region',
      right: 'Leave it out, or set stack.deploy.cloud.provider to aws or upstash.',
    });
  const gibibytes = Math.ceil(memoryBytes / gibibyte);
  const isReplicated = topology === 'replicated';
  const isRead = isReplicated && gibibytes >= minGibForReplicas;
  const { settings, byHand } = directivesAt('Memorystore', deployment, settable);
  const instance = 'google_redis_instance.redis';
  return {
    providers: { google: { source: 'hashicorp/google', version: '~> 6.50' } },
    blocks: [
      variable('project', expression('string'), 'Project at Google Cloud.'),
      variable('network', expression('string'), 'Network of your application.', { default: 'default' }),
      {
        type: 'provider',
        labels: ['google'],
        attributes: { project: expression('var.project'), region: cloud.region },
      },
      {
        type: 'resource',
        labels: ['google_redis_instance', 'redis'],
        attributes: {
          name,
          region: cloud.region,
          authorized_network: expression('var.network'),
          tier: isReplicated ? 'STANDARD_HA' : 'BASIC',
          memory_size_gb: gibibytes,
          redis_version: 'REDIS_7_2',
          replica_count: isRead ? Math.min(replicas, 5) : undefined,
          read_replicas_mode: isRead ? 'READ_REPLICAS_ENABLED' : undefined,
          auth_enabled: true,
          transit_encryption_mode: 'SERVER_AUTHENTICATION',
          redis_configs: settings,
        },
        blocks: [
          ...(cache
            ? []
            : [
                {
                  type: 'persistence_config',
                  attributes: { persistence_mode: 'RDB', rdb_snapshot_period: 'ONE_HOUR' },
                },
              ]),
          guarded,
        ],
      },
    ],
    endpoint: expression(`${instance}.host`),
    port: expression(`${instance}.port`),
    password: expression(`${instance}.auth_string`),
    authority: expression(`${instance}.server_ca_certs[0].cert`),
    byHand: ['Set TF_VAR_project in your environment, and log in: gcloud auth application-default login', ...byHand],
  };
}
