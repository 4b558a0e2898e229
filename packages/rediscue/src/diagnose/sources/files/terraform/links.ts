import type { DeclaredNetwork, ObjectOf } from '../../../../facts/index.ts';
import type { ManagedRedis } from './managed-redis.ts';
import type { Plan, PlannedResource } from './plan.ts';
import { given } from './resources.ts';
import type { Service } from './services/service.ts';
import type { NetworkAccess } from './types.ts';
import { addressOf, plainText, type TerraformValue } from './values.ts';

type CloudService = ObjectOf<'cloud-service'>['data'];

/** A variable of Redis, with the values of secrets of the same plan put in. */
export interface RedisVariable {
  variable: string;
  value: TerraformValue | null;
  place: PlannedResource['place'];
}

/**
 * Managed instances that the variables of a service lead to. Only references count, because equal values may be a
 * coincidence.
 */
export function instancesOf(
  variables: readonly RedisVariable[],
  cloud: Service['cloud'],
  redis: readonly ManagedRedis[],
  plan: Plan,
): CloudService['instances'] {
  return redis.flatMap((instance) => {
    const { resource } = instance;
    const leads = (to: string) => addressOf(to)?.resource === withoutKey(resource.address);
    const found = variables.find(({ value }) => value?.through.some(leads));
    if (found === undefined || instance.cloud !== cloud) return [];
    return {
      name: resource.address,
      type: resource.type,
      place: resource.place,
      variable: { name: found.variable, place: found.place },
      region: { text: regionOf(instance), place: instance.region?.place ?? resource.place },
      network: networkOfInstance(instance, plan),
      range: plainText(resource.attributes.get('reserved_ip_range')),
    };
  });
}

/** Addresses of copies (`for_each`) are referred to without their key. */
export const withoutKey = (address: string): string => address.replace(/\["[^"]*"\]$/, '');

/** The region of an instance, or else of its zone. */
function regionOf({ region, zone }: ManagedRedis): string | null {
  const text = plainText(region);
  if (text !== null) return text;
  const within = plainText(zone);
  return within !== null && /-[a-z]$/.test(within) ? within.slice(0, -2) : null;
}

/** How a service reaches private addresses, with its connector and the network that it leads into. */
export function accessOf(access: NetworkAccess, plan: Plan): NonNullable<CloudService['access']> {
  const { state, egress, place } = access;
  const connector = connectorOf(access, plan);
  return {
    state,
    connector: connector && { name: connector.address, place: connector.place },
    connectorRegion:
      regionInPath(plainText(access.connector)) ??
      (connector && plainText(given(connector, 'region') ?? plan.regionOf(connector))),
    network: state === 'connector' ? connector && networkOfConnector(connector, plan) : networkOfEgress(access, plan),
    egress: egress && { text: plainText(egress), place: egress.place },
    place,
  };
}

const regionInPath = (text: string | null): string | null =>
  /\/locations\/([a-z]+-[a-z]+\d+)\/connectors\//.exec(text ?? '')?.[1] ?? null;

/** The connector that a service names: by reference, by name or by its path. */
function connectorOf({ connector: value }: NetworkAccess, plan: Plan): PlannedResource | null {
  if (!value) return null;
  const name = plainText(value)?.split('/').at(-1);
  const found = plan
    .ofTypes('google_vpc_access_connector')
    .find(
      (connector) =>
        value.through.some((to) => addressOf(to)?.resource === withoutKey(connector.address)) ||
        (name !== undefined && name === plainText(given(connector, 'name'))),
    );
  return found ?? null;
}

/** The network that a value names; null where it is not known. */
function networkOf(value: TerraformValue | null | undefined, plan: Plan): DeclaredNetwork | null {
  if (!value) return null;
  const to = value.through
    .map((each) => addressOf(each))
    .findLast((address) => address !== null && /^google_compute_(network|subnetwork)$/.test(address.type));
  if (to?.type === 'google_compute_network') {
    // Two resources may make, and a literal may name, the same network: the name decides where it is known.
    const name = plainText(plan.at(to.resource)?.attributes.get('name'));
    if (name !== null) return { by: 'name', is: name };
    return to.data ? null : { by: 'resource', is: to.resource };
  }
  if (to) return to.data ? null : networkOf(plan.at(to.resource)?.attributes.get('network'), plan);
  const text = plainText(value);
  return text === null || text === '' ? null : { by: 'name', is: text.split('/').at(-1) ?? text };
}

export function networkOfEgress(
  { network, subnetwork }: Pick<NetworkAccess, 'network' | 'subnetwork'>,
  plan: Plan,
): DeclaredNetwork | null {
  if (network) return networkOf(network, plan);
  if (subnetwork?.through.length !== 0) return networkOf(subnetwork, plan);
  const name = plainText(subnetwork)?.split('/').at(-1);
  const declared = plan
    .ofTypes('google_compute_subnetwork')
    .find(({ attributes }) => plainText(attributes.get('name')) === name);
  return networkOf(declared?.attributes.get('network'), plan);
}

function networkOfConnector(connector: PlannedResource, plan: Plan): DeclaredNetwork | null {
  const network = given(connector, 'network');
  if (network) return networkOf(network, plan);
  const subnet = connector.blocks.find(({ type }) => type === 'subnet')?.attributes.get('name');
  const to = subnet?.through
    .map((each) => addressOf(each))
    .find((address) => address?.type === 'google_compute_subnetwork');
  return to ? networkOf(plan.at(to.resource)?.attributes.get('network'), plan) : null;
}

/** If no network is written, Memorystore for Redis uses `default`. */
export function networkOfInstance({ resource, network }: ManagedRedis, plan: Plan): DeclaredNetwork | null {
  if (network) return networkOf(network, plan);
  const isDefault =
    resource.type === 'google_redis_instance' &&
    resource.mode === 'managed' &&
    !resource.attributes.has('authorized_network');
  return isDefault ? { by: 'name', is: 'default' } : null;
}
