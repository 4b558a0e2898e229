import type { PlannedResource } from '../plan.ts';
import { blocksAt, blocksNamed, given, isOpen } from '../resources.ts';
import type { NetworkAccess, TerraformBlock } from '../types.ts';
import { plainText, type TerraformValue } from '../values.ts';
import { type Container, type ContainerVariable, noAccess, pairsOf, type Service, stored, valued } from './service.ts';

const second = ['google_cloud_run_v2_service', 'google_cloud_run_v2_job', 'google_cloud_run_v2_worker_pool'];
const types = [
  ...second,
  'google_cloud_run_service',
  'google_cloudfunctions_function',
  'google_cloudfunctions2_function',
];

/** Cloud Run and Cloud Functions. */
export function googleServices(
  resources: readonly PlannedResource[],
  regionOf: (resource: PlannedResource) => TerraformValue | null,
): Service[] {
  return resources
    .filter(({ type, mode }) => mode === 'managed' && types.includes(type))
    .map((resource) => ({
      resource,
      cloud: 'google',
      containers: containersOf(resource),
      region: given(resource, 'location', 'region') ?? regionOf(resource),
      access: accessOf(resource),
    }));
}

/** Between its template and its containers. */
const innerBlocks: Readonly<Record<string, readonly string[]>> = {
  google_cloud_run_service: ['spec'],
  google_cloud_run_v2_job: ['template'],
};

function containersOf(resource: PlannedResource): Container[] {
  if (resource.type.startsWith('google_cloudfunctions')) return [functionOf(resource)];
  const inner = innerBlocks[resource.type] ?? [];
  const containers = blocksAt(resource, 'template', ...inner, 'containers');
  return containers.map((container, index) => ({
    name: containers.length > 1 ? (plainText(given(container, 'name')) ?? String(index)) : null,
    variables: blocksNamed(container, 'env').flatMap(variableOf),
    image: given(container, 'image'),
    command: given(container, 'command'),
    ports: blocksNamed(container, 'ports').flatMap(({ place, attributes }) => {
      const inside = Number(plainText(attributes.get('container_port')));
      return Number.isInteger(inside) && inside > 0 ? [{ inside, outside: null, address: null, place }] : [];
    }),
  }));
}

function variableOf(env: TerraformBlock): ContainerVariable[] {
  const name = plainText(given(env, 'name'));
  if (name === null || env.maybe) return [];
  const value = given(env, 'value');
  const [ref] = [...blocksAt(env, 'value_source', 'secret_key_ref'), ...blocksAt(env, 'value_from', 'secret_key_ref')];
  const id = ref ? given(ref, 'secret', 'name') : null;
  if (ref && id) return [stored(name, id, given(ref, 'version', 'key'))];
  // `value = null` sets nothing.
  return valued(name, value);
}

function functionOf(resource: PlannedResource): Container {
  const holders =
    resource.type === 'google_cloudfunctions2_function' ? blocksNamed(resource, 'service_config') : [resource];
  const variables = holders.flatMap((holder): ContainerVariable[] => [
    ...pairsOf(given(holder, 'environment_variables')),
    ...blocksNamed(holder, 'secret_environment_variables').flatMap((block): ContainerVariable[] => {
      const [name, id] = [plainText(given(block, 'key')), given(block, 'secret')];
      return name === null || !id ? [] : [stored(name, id, given(block, 'version'))];
    }),
  ]);
  return { name: null, variables };
}

function accessOf(resource: PlannedResource): NetworkAccess {
  const nothing = noAccess(resource.place);
  if (second.includes(resource.type)) {
    const outer =
      resource.type === 'google_cloud_run_v2_job'
        ? blocksAt(resource, 'template', 'template')
        : blocksNamed(resource, 'template');
    if (outer.some((template) => isOpen(template, 'vpc_access')) || isOpen(resource, 'template'))
      return { ...nothing, state: 'maybe' };
    const [access] = outer.flatMap((template) => blocksNamed(template, 'vpc_access'));
    if (!access) return outer.length === 0 ? { ...nothing, state: 'maybe' } : nothing;
    if (isOpen(access, 'network_interfaces')) return { ...nothing, state: 'maybe', place: access.place };
    const [way] = blocksNamed(access, 'network_interfaces');
    const connector = given(access, 'connector');
    const egress = given(access, 'egress');
    if (connector) return byConnector(connector, egress);
    if (!way) return { ...nothing, place: access.place };
    return {
      ...nothing,
      state: 'direct',
      network: given(way, 'network'),
      subnetwork: given(way, 'subnetwork'),
      egress,
      place: way.place,
    };
  }
  if (resource.type === 'google_cloud_run_service') return annotated(resource, nothing);
  const holders =
    resource.type === 'google_cloudfunctions2_function' ? blocksNamed(resource, 'service_config') : [resource];
  const [holder] = holders;
  const connector = holder ? given(holder, 'vpc_connector') : null;
  if (
    !holder ||
    holders.some(({ attributes }) => attributes.has('direct_vpc_network_interface')) ||
    blocksNamed(holder, 'direct_vpc_network_interface').length > 0
  )
    return { ...nothing, state: 'maybe' };
  return connector ? byConnector(connector, given(holder, 'vpc_connector_egress_settings')) : nothing;
}

function byConnector(connector: TerraformValue, egress: TerraformValue | null): NetworkAccess {
  // A variable without a value may be given nothing.
  const isVariable = connector.is === 'reference' && /(^|\.)var\.[^.]+$/.test(connector.to);
  const state = connector.is === 'unknown' || isVariable ? 'maybe' : 'connector';
  return { ...noAccess(connector.place), state, connector, egress };
}

/** The first Cloud Run says it in annotations of the revision. */
function annotated(resource: PlannedResource, nothing: NetworkAccess): NetworkAccess {
  const metadata = blocksAt(resource, 'template', 'metadata');
  if (
    isOpen(resource, 'template') ||
    blocksNamed(resource, 'template').some((template) => isOpen(template, 'metadata'))
  )
    return { ...nothing, state: 'maybe' };
  for (const block of metadata) {
    const annotations = given(block, 'annotations');
    if (!annotations) continue;
    if (annotations.is !== 'object') return { ...nothing, state: 'maybe' };
    const connector = annotations.entries.get('run.googleapis.com/vpc-access-connector') ?? null;
    const egress = annotations.entries.get('run.googleapis.com/vpc-access-egress') ?? null;
    if (connector) return byConnector(connector, egress);
    const direct = annotations.entries.get('run.googleapis.com/network-interfaces');
    if (direct) return { ...nothing, state: 'maybe', egress, place: direct.place };
  }
  return nothing;
}
