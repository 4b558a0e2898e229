import type { ObjectOf } from '../../../../facts/index.ts';
import { ownEntry } from '../own-entry.ts';
import type { PlannedResource } from './plan.ts';
import { blocksNamed, given } from './resources.ts';
import type { TerraformResource } from './types.ts';
import { knownBoolean, plainText, type TerraformValue } from './values.ts';

/** A managed Redis with what decides who can reach it. */
export interface ManagedRedis {
  resource: PlannedResource;
  cloud: 'google' | 'aws' | 'azure' | 'upstash' | 'redis-cloud' | 'digitalocean';
  /** Null: not written and not known from its provider. */
  region: TerraformValue | null;
  zone: TerraformValue | null;
  /** Null: not written, so that the provider's default counts. */
  network: TerraformValue | null;
}

interface ManagedType {
  cloud: ManagedRedis['cloud'];
  region: readonly string[];
  /** Blocks that hold its network; without them it is an attribute of its own. */
  networkIn?: readonly string[];
  /** The type has other engines, too. */
  isRedis?: (engine: string | null) => boolean;
}

const isCache = (engine: string | null): boolean => engine !== 'memcached';

const types: Readonly<Record<string, ManagedType>> = {
  google_redis_instance: { cloud: 'google', region: ['region'] },
  google_redis_cluster: { cloud: 'google', region: ['region'], networkIn: ['psc_configs'] },
  google_memorystore_instance: {
    cloud: 'google',
    region: ['location'],
    networkIn: ['desired_psc_auto_connections', 'desired_auto_created_endpoints'],
  },
  aws_elasticache_cluster: { cloud: 'aws', region: ['region'], isRedis: isCache },
  aws_elasticache_replication_group: { cloud: 'aws', region: ['region'] },
  aws_elasticache_serverless_cache: { cloud: 'aws', region: ['region'], isRedis: isCache },
  aws_memorydb_cluster: { cloud: 'aws', region: ['region'] },
  azurerm_redis_cache: { cloud: 'azure', region: ['location'] },
  azurerm_managed_redis: { cloud: 'azure', region: ['location'] },
  upstash_redis_database: { cloud: 'upstash', region: ['primary_region', 'region'] },
  rediscloud_subscription_database: { cloud: 'redis-cloud', region: [] },
  rediscloud_essentials_database: { cloud: 'redis-cloud', region: [] },
  digitalocean_database_cluster: {
    cloud: 'digitalocean',
    region: ['region'],
    isRedis: (engine) => engine === 'redis' || engine === 'valkey',
  },
};

/** Types of resources that are a Redis, or may be one. */
export const managedRedisTypes: ReadonlySet<string> = new Set(Object.keys(types));

/** Null for any other resource, and for the same kinds with another engine. `region`: its provider's. */
export function managedRedisOf(resource: PlannedResource, region: TerraformValue | null): ManagedRedis | null {
  const type = ownEntry(types, resource.type);
  if (!type || type.isRedis?.(plainText(given(resource, 'engine'))) === false) return null;
  return {
    resource,
    cloud: type.cloud,
    region: given(resource, ...type.region) ?? region,
    zone: given(resource, 'location_id'),
    network: type.networkIn ? networkIn(resource, type.networkIn) : given(resource, 'authorized_network'),
  };
}

/** The attributes that allow connections without TLS. If none is set, TLS is required. */
const plainPorts: Readonly<Record<string, readonly string[]>> = {
  azurerm_redis_cache: ['non_ssl_port_enabled', 'enable_non_ssl_port'],
  aws_elasticache_serverless_cache: [],
};

/** Attributes that turn TLS on for all connections, with the values that do. */
const encryption: Readonly<Record<string, readonly [attribute: string, on: RegExp, usual: boolean]>> = {
  google_redis_instance: ['transit_encryption_mode', /^SERVER_AUTHENTICATION$/, false],
  google_redis_cluster: ['transit_encryption_mode', /SERVER_AUTHENTICATION$/, false],
  google_memorystore_instance: ['transit_encryption_mode', /SERVER_AUTHENTICATION$/, false],
  aws_memorydb_cluster: ['tls_enabled', /^true$/, true],
};

/** The setting or default by which it requires TLS; null if it may accept connections without. */
export function onlyTls(resource: PlannedResource): ObjectOf<'managed-redis'>['data']['onlyTls'] {
  const { type, mode, names, place } = resource;
  if (mode !== 'managed') return null;
  if (type === 'aws_elasticache_replication_group') {
    const attribute = 'transit_encryption_enabled';
    const isPreferred = plainText(given(resource, 'transit_encryption_mode')) !== 'required';
    return knownBoolean(given(resource, attribute)) === true && !(names.has('transit_encryption_mode') && isPreferred)
      ? { attribute, place: names.get(attribute) ?? place }
      : null;
  }
  const [switchedBy, on, usual] = ownEntry(encryption, type) ?? [];
  if (switchedBy && on) {
    const isOn = names.has(switchedBy) ? on.test(plainText(given(resource, switchedBy)) ?? '') : usual;
    return isOn
      ? { attribute: names.has(switchedBy) ? switchedBy : null, place: names.get(switchedBy) ?? place }
      : null;
  }
  const switches = ownEntry(plainPorts, type);
  const attribute = switches?.find((name) => names.has(name)) ?? null;
  if (!switches || (attribute !== null && knownBoolean(given(resource, attribute)) !== false)) return null;
  return { attribute, place: (attribute === null ? undefined : names.get(attribute)) ?? place };
}

const networkIn = (resource: TerraformResource, blocks: readonly string[]): TerraformValue | null =>
  blocks
    .flatMap((type) => blocksNamed(resource, type))
    .map((block) => given(block, 'network'))
    .find((network) => network !== null) ?? null;
