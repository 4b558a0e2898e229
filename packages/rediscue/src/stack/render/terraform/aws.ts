import { renderErrors } from '../errors.ts';
import { type Block, expression, type Value } from './hcl.ts';
import { type CloudDeployment, directivesAt, guarded, type Plan, variable } from './plan.ts';

/** Memory for data in each ElastiCache node type, in GiB, smallest first. */
const nodes: readonly (readonly [type: string, gibibytes: number])[] = [
  ['cache.t4g.small', 1.37],
  ['cache.t4g.medium', 3.09],
  ['cache.m7g.large', 6.38],
  ['cache.m7g.xlarge', 12.93],
  ['cache.r7g.xlarge', 26.32],
  ['cache.r7g.2xlarge', 52.82],
  ['cache.r7g.4xlarge', 105.81],
  ['cache.r7g.8xlarge', 209.55],
  ['cache.r7g.12xlarge', 317.77],
  ['cache.r7g.16xlarge', 419.09],
];
const maxReplicas = 5;
const maxReadRegions = 2;

const settable = new Set([
  'maxmemory-policy',
  'notify-keyspace-events',
  'timeout',
  'tcp-keepalive',
  'activedefrag',
  'lfu-decay-time',
  'lfu-log-factor',
  'slowlog-log-slower-than',
  'slowlog-max-len',
]);

/** ElastiCache: one replication group, or with read regions a global datastore of several groups. */
export function aws(deployment: CloudDeployment): Plan {
  const { name, topology, primaries, replicas, cache, cloud } = deployment;
  const { region, readRegions = [] } = cloud;
  refuse(deployment);
  const isCluster = topology === 'cluster';
  const { settings, byHand } = directivesAt('ElastiCache', deployment, settable);
  const group = 'aws_elasticache_replication_group.redis';
  const network = (of: Value & string): Record<string, Value> => ({
    subnet_group_name: expression('var.subnet_group_name'),
    security_group_ids: expression(`var.security_group_ids[${of}]`),
  });
  const survives = { automatic_failover_enabled: replicas > 0, multi_az_enabled: replicas > 0 };
  return {
    providers: {
      aws: { source: 'hashicorp/aws', version: '~> 6.0' },
      random: { source: 'hashicorp/random', version: '~> 3.7' },
    },
    blocks: [
      variable(
        'subnet_group_name',
        expression('string'),
        'ElastiCache subnet group of your application. It has this name in every region.',
      ),
      variable(
        'security_group_ids',
        expression('map(list(string))'),
        'Security groups that let your application in, by region.',
      ),
      { type: 'provider', labels: ['aws'], attributes: { region } },
      {
        type: 'resource',
        labels: ['random_password', 'redis'],
        attributes: { length: 64, special: false },
      },
      {
        type: 'resource',
        labels: ['aws_elasticache_parameter_group', 'redis'],
        attributes: { name, family: 'valkey8' },
        blocks: Object.entries({ ...(isCluster ? { 'cluster-enabled': 'yes' } : {}), ...settings }).map(parameter),
      },
      {
        type: 'resource',
        labels: ['aws_elasticache_replication_group', 'redis'],
        attributes: {
          replication_group_id: name,
          description: `${name}, rendered by Rediscue`,
          engine: 'valkey',
          engine_version: '8.0',
          node_type: cloud.plan ?? nodeFor(deployment),
          ...(isCluster
            ? { num_node_groups: primaries, replicas_per_node_group: replicas }
            : { num_cache_clusters: 1 + replicas }),
          ...survives,
          port: 6379,
          parameter_group_name: expression('aws_elasticache_parameter_group.redis.name'),
          ...network(JSON.stringify(region)),
          at_rest_encryption_enabled: true,
          transit_encryption_enabled: true,
          auth_token: expression('random_password.redis.result'),
          snapshot_retention_limit: cache ? 0 : 7,
          final_snapshot_identifier: cache ? undefined : `${name}-final`,
        },
        blocks: [guarded],
      },
      ...(readRegions.length === 0
        ? []
        : global(name, readRegions, {
            ...(isCluster ? { replicas_per_node_group: replicas } : { num_cache_clusters: 1 + replicas }),
            ...survives,
            ...network('each.key'),
          })),
    ],
    endpoint: expression(`${group}.${isCluster ? 'configuration_endpoint_address' : 'primary_endpoint_address'}`),
    port: expression(`${group}.port`),
    password: expression('random_password.redis.result'),
    ...(readRegions.length === 0
      ? {}
      : {
          readEndpoints: expression(
            '{ for region, group in aws_elasticache_replication_group.read : region => ' +
              `group.${isCluster ? 'configuration_endpoint_address' : 'reader_endpoint_address'} }`,
          ),
        }),
    byHand: [
      'Write subnet_group_name and security_group_ids into terraform.tfvars.',
      'ElastiCache runs Valkey 8.0: it has no Redis after 7.1. Test with the same version.',
      ...byHand,
    ],
  };
}

const parameter = ([name, value]: readonly [string, string]): Block => ({
  type: 'parameter',
  attributes: { name, value },
});

/**
 * One global datastore. The groups in other regions copy the first one, with its engine, node type, encryption and
 * password.
 */
const global = (name: string, regions: readonly string[], settings: Record<string, Value>): Block[] => [
  {
    type: 'resource',
    labels: ['aws_elasticache_global_replication_group', 'redis'],
    attributes: {
      global_replication_group_id_suffix: name,
      primary_replication_group_id: expression('aws_elasticache_replication_group.redis.id'),
    },
    blocks: [guarded],
  },
  {
    type: 'resource',
    labels: ['aws_elasticache_replication_group', 'read'],
    attributes: {
      for_each: expression(`toset(${JSON.stringify(regions).replaceAll(',', ', ')})`),
      region: expression('each.key'),
      replication_group_id: name,
      description: `${name}, a copy to read from`,
      global_replication_group_id: expression(
        'aws_elasticache_global_replication_group.redis.global_replication_group_id',
      ),
      ...settings,
    },
    blocks: [guarded],
  },
];

function refuse({ name, topology, replicas, cloud }: CloudDeployment): void {
  const { readRegions = [], plan } = cloud;
  const wrong = (setting: string, why: string, right: string) => renderErrors.cannotRender({ setting, why, right });
  if (name.includes('--'))
    throw wrong('stack.deploy.name', 'ElastiCache takes no name with two hyphens in a row', 'Use one hyphen.');
  if (replicas > maxReplicas)
    throw wrong(
      'stack.replicas',
      `ElastiCache has at most ${maxReplicas} replicas`,
      `Set it to ${maxReplicas} or less.`,
    );
  if (readRegions.length > maxReadRegions)
    throw wrong(
      'stack.deploy.cloud.readRegions',
      `ElastiCache copies to at most ${maxReadRegions} other regions`,
      `Name at most ${maxReadRegions}.`,
    );
  if (readRegions.length === 0) return;
  if (topology === 'standalone')
    throw wrong(
      'stack.deploy.cloud.readRegions',
      'ElastiCache copies to other regions only what has a replica at home',
      'Set stack.topology to replicated.',
    );
  if (plan?.startsWith('cache.t'))
    throw wrong(
      'stack.deploy.cloud.plan',
      `ElastiCache does not copy ${plan} to other regions`,
      'Take cache.m7g.large or a larger one.',
    );
}

/** The smallest node with this memory. Small ones cannot be copied to other regions. */
function nodeFor({ memoryBytes, cloud }: CloudDeployment): string {
  const fits = nodes.find(
    ([type, gibibytes]) =>
      gibibytes * 1024 ** 3 >= memoryBytes && !(cloud.readRegions?.length && type.startsWith('cache.t')),
  );
  if (fits !== undefined) return fits[0];
  throw renderErrors.cannotRender({
    setting: 'stack.deploy.memory',
    why: 'no node of ElastiCache is that large',
    right: 'Divide the keys: set stack.topology to cluster, and memory to that of one primary.',
  });
}
