import type { ObjectOf } from '../../../../facts/index.ts';
import type { ManagedRedis } from './managed-redis.ts';
import type { Plan, PlannedResource } from './plan.ts';
import { blocksNamed, given, ignoresChanges } from './resources.ts';
import { knownNumber, plainText } from './values.ts';

const subnets = ['subnet_group_name', 'subnet_ids'];
const groups = ['security_group_ids', 'security_group_names'];
/** It takes its network from another instance. */
const inherited = ['replication_group_id', 'global_replication_group_id'];

/** Resources that a project makes for a network of its own. */
const ofOwnNetwork = ['aws_vpc', 'aws_subnet', 'aws_db_subnet_group', 'aws_elasticache_subnet_group'];

/** Caches that AWS puts into the default network or the default security group, because no other is given. */
export function outsideNetwork(redis: readonly ManagedRedis[], plan: Plan): ObjectOf<'cache-outside-network'>[] {
  const network = plan.ofTypes(...ofOwnNetwork).find(({ mode }) => mode === 'managed');
  if (network === undefined || usesDefaultNetwork(plan)) return [];
  return redis.flatMap(({ resource, cloud }): ObjectOf<'cache-outside-network'>[] => {
    const isGiven = (names: readonly string[]) =>
      names.some((name) => resource.names.has(name)) || ignoresChanges(resource, ...names);
    const isJoined = resource.type === 'aws_elasticache_cluster' && isGiven(inherited.slice(0, 1));
    if (cloud !== 'aws' || resource.mode !== 'managed' || isJoined || isGiven(inherited.slice(1))) return [];
    const port = knownNumber(given(resource, 'port')) ?? 6379;
    const group = isGiven(groups) ? undefined : plan.ofTypes('aws_security_group').find((each) => opens(each, port));
    const lacks = [...(isGiven(subnets) ? [] : ['subnets' as const]), ...(group ? ['group' as const] : [])];
    const [subnet = '', security = ''] =
      resource.type === 'aws_elasticache_serverless_cache'
        ? ['subnet_ids', 'security_group_ids']
        : [subnets[0], groups[0]];
    return lacks.length === 0
      ? []
      : [
          {
            kind: 'cache-outside-network',
            name: resource.address,
            place: resource.place,
            data: {
              attributes: lacks.map((each) => (each === 'subnets' ? subnet : security)),
              isInDefault: lacks.includes('subnets'),
              group: group ? { name: `${group.type}.${group.name}`, place: group.place } : null,
            },
          },
        ];
  });
}

/** The project's subnets are those of the default network, where AWS also puts the cache. */
const usesDefaultNetwork = (plan: Plan): boolean =>
  plan.ofTypes('aws_default_vpc', 'aws_default_subnet').length > 0 ||
  plan.ofTypes('aws_vpc').some((each) => plainText(given(each, 'default')) === 'true');

const opens = (group: PlannedResource, port: number): boolean =>
  blocksNamed(group, 'ingress').some(
    (rule) => knownNumber(given(rule, 'from_port')) === port && knownNumber(given(rule, 'to_port')) === port,
  );
