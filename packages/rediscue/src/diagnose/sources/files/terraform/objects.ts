import { mayBeSecretName } from '../../../../common/secrets/index.ts';
import type { ObjectOf } from '../../../../facts/index.ts';
import type { DeclaredObject } from '../reading.ts';
import { accessOf, instancesOf, networkOfEgress, networkOfInstance, withoutKey } from './links.ts';
import { type ManagedRedis, managedRedisOf, onlyTls } from './managed-redis.ts';
import { outsideNetwork } from './outside-network.ts';
import { plainAddresses } from './plain-addresses.ts';
import type { Plan, PlannedResource } from './plan.ts';
import { given, ignoresChanges } from './resources.ts';
import { type StoredSecret, secretObject, secretsOf, secretUse, secretValues } from './secrets.ts';
import { closedGroups } from './security-groups.ts';
import { awsServices } from './services/aws.ts';
import { azureServices } from './services/azure.ts';
import { dockerServices } from './services/docker.ts';
import { googleServices } from './services/google.ts';
import { helmServices } from './services/helm.ts';
import { kubernetesServices } from './services/kubernetes.ts';
import { concernsRedis, type SecretValue, type Service } from './services/service.ts';
import type { NetworkAccess, TerraformBlock } from './types.ts';
import { addressOf, isNothing, plainText } from './values.ts';

export interface PlannedObjects {
  objects: DeclaredObject[];
  services: Service[];
  secretValue: SecretValue;
}

/** Something of a block was made from an address of that resource. */
const leadsTo = (block: Pick<TerraformBlock, 'attributes' | 'blocks'>, address: string): boolean =>
  block.attributes.values().some(({ through }) => through.some((to) => addressOf(to)?.resource === address)) ||
  block.blocks.some((each) => leadsTo(each, address));

/**
 * Clusters of Google whose pods are given a Memorystore in another network: only pods in the network of an instance
 * reach it. A resource that names no network is in `default`.
 */
function clustersApart(redis: readonly ManagedRedis[], plan: Plan): ObjectOf<'cluster-outside-network'>[] {
  const [cluster, ...others] = plan.ofTypes('google_container_cluster').filter(({ mode }) => mode === 'managed');
  // Which of several clusters gets the address depends on providers.
  if (cluster === undefined || others.length > 0 || ignoresChanges(cluster, 'network', 'subnetwork')) return [];
  const isNamed = cluster.names.has('network') || cluster.names.has('subnetwork');
  const access = { network: given(cluster, 'network'), subnetwork: given(cluster, 'subnetwork') };
  const own = isNamed ? networkOfEgress(access, plan) : ({ by: 'name', is: 'default' } as const);
  const inCluster = plan.resources.filter(({ type }) => /^(?:kubernetes_|helm_release$)/.test(type));
  return redis.flatMap((instance): ObjectOf<'cluster-outside-network'>[] => {
    const { resource } = instance;
    const network = networkOfInstance(instance, plan);
    const isOther = own !== null && network !== null && own.by === network.by && own.is !== network.is;
    if (!isOther || !inCluster.some((each) => leadsTo(each, withoutKey(resource.address)))) return [];
    return [
      {
        kind: 'cluster-outside-network',
        name: cluster.address,
        place: cluster.names.get('network') ?? cluster.names.get('subnetwork') ?? cluster.place,
        data: { network: own.is, cache: resource.address, cacheNetwork: network.is, cachePlace: resource.place },
      },
    ];
  });
}

/** Everything of a plan that says something of a Redis, of the way to it, or of its secrets; but for its programs. */
export function objectsOf(plan: Plan): PlannedObjects {
  const redis = plan.resources.flatMap((resource) => managedRedisOf(resource, plan.regionOf(resource)) ?? []);
  const secrets = secretsOf(plan);
  const secretValue = secretValues(plan, secrets);
  const services = [
    ...googleServices(plan.resources, (resource) => plan.regionOf(resource)),
    ...awsServices(plan),
    ...azureServices(plan),
    ...dockerServices(plan),
    ...kubernetesServices(plan),
    ...helmServices(plan),
  ];
  const objects = [
    ...redis.map(redisObject),
    ...outsideNetwork(redis, plan),
    ...clustersApart(redis, plan),
    ...closedGroups(redis, plan),
    ...plainAddresses(redis, plan),
    ...secrets.map(secretObject),
    ...services.flatMap((service) => serviceObject(service, redis, secrets, secretValue, plan) ?? []),
  ];
  return { objects, services, secretValue };
}

function redisObject(redis: ManagedRedis): ObjectOf<'managed-redis'> {
  const { root, variant, address, type, mode, place } = redis.resource;
  const id = plainText(given(redis.resource, 'name', 'database_name', 'cluster_id', 'replication_group_id'));
  return {
    kind: 'managed-redis',
    name: address,
    place,
    data: { root, variant, type, mode, id, region: plainText(redis.region), onlyTls: onlyTls(redis.resource) },
  };
}

function serviceObject(
  { resource, cloud, region = null, access, containers }: Service,
  redis: readonly ManagedRedis[],
  secrets: readonly StoredSecret[],
  secretValue: SecretValue,
  plan: Plan,
): ObjectOf<'cloud-service'> | null {
  if (cloud === undefined) return null;
  const { root, variant, address, complete, place } = resource;
  const given = containers.flatMap((container) => container.variables);
  const variables = given.flatMap((each) => {
    const value = each.secret ? secretValue(each.secret).value : each.value;
    const isOfRedis = concernsRedis({ name: each.name, value }) && !(value !== null && isNothing(value));
    return isOfRedis ? [{ variable: each.name, value, place: each.place }] : [];
  });
  if (variables.length === 0) return null;
  const names = new Set(variables.map(({ variable }) => variable));
  return {
    kind: 'cloud-service',
    name: address,
    place,
    data: {
      root,
      variant,
      cloud,
      complete,
      region: region && { text: plainText(region), place: region.place },
      redis: variables.map((each) => ({ ...each, value: hostIn(each.variable, plainText(each.value)) })),
      access: access ? accessOf(othersDecide(resource, access) ? { ...access, state: 'maybe' } : access, plan) : null,
      instances: instancesOf(variables, cloud, redis, plan),
      secrets: given.flatMap((each) =>
        each.secret && names.has(each.name) ? [secretUse(each, each.secret.id, secrets, plan)] : [],
      ),
    },
  };
}

/** A value that may be a password is never kept. */
const hostIn = (variable: string, text: string | null): string | null =>
  text !== null && /^[\w.-]+$/.test(text) && !mayBeSecretName(variable) ? text : null;

/** The way into a network may be given where no file shows it. */
const othersDecide = (resource: PlannedResource, { state }: NetworkAccess): boolean =>
  state === 'none' &&
  ignoresChanges(
    resource,
    'template.vpc_access',
    'template.metadata.annotations',
    'vpc_config',
    'service_config.vpc_connector',
    'vpc_connector',
  );
