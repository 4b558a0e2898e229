import type { Keeper } from '../collected.ts';
import { at, type Json, last, list, portIn, text } from '../json.ts';
import type { Part } from '../schema.ts';
import { resource } from './resource.ts';

type Instance = Part<'instances'>;

/** `provisioningState` of Microsoft.Cache, as its reference lists them. */
function stateOf(status: string | null): Instance['state'] {
  if (status === null) return 'unknown';
  if (/^(Succeeded|Running)$/i.test(status)) return 'ready';
  if (/^(Creating|Provisioning)$/i.test(status)) return 'creating';
  if (/^(Deleting|Unprovisioning|Unlinking)$/i.test(status)) return 'deleting';
  if (/fail|disabled|canceled/i.test(status)) return 'failed';
  return /^(Updating|Scaling|Linking|Rebooting|RecoveringScaleFailure|ConfiguringAAD|Enabling|Moving)$/i.test(status)
    ? 'changing'
    : 'unknown';
}

/** Azure Cache for Redis, and Azure Managed Redis with its databases where these are known. */
export function cache(document: Json, host: string | null, into: Keeper): boolean {
  const name = text(document, 'name');
  if (name === null) return false;
  // `az` flattens what the API keeps below `properties`.
  const get = (key: string) => at(document, key) ?? at(document, 'properties', key);
  const isManaged = /enterprise/i.test(text(document, 'type') ?? text(document, 'id') ?? '');
  const status = text({ status: get('resourceState') ?? get('provisioningState') }, 'status');
  const entrance = isManaged ? databaseOf(get('databases')) : cacheOf(get);
  const privateEndpoints = endpointsOf(get('privateEndpointConnections'));
  const access = get('publicNetworkAccess');
  // Before it had this setting, a private endpoint closed the public one of Azure Managed Redis.
  const isClosed =
    typeof access === 'string' ? access === 'Disabled' : isManaged && (privateEndpoints ?? []).length > 0;
  const subnet = text({ id: get('subnetId') }, 'id');
  return into.keep('instances', {
    ...resource(document),
    product: isManaged ? 'Azure Managed Redis' : 'Azure Cache for Redis',
    name,
    status,
    state: stateOf(status),
    endpoints:
      host === null ? [] : (entrance.ports.length > 0 ? entrance.ports : [null]).map((port) => ({ host, port })),
    tls: entrance.tls,
    accessKeys: entrance.accessKeys,
    network: last(subnet),
    reach: subnet !== null || isClosed ? 'network' : 'public',
    privateEndpoints,
    allowed: rangesOf(get('firewallRules')),
    passwords: ['primaryKey', 'secondaryKey'].flatMap((key) => text(get('accessKeys'), key) ?? []),
  });
}

interface Entrance {
  ports: number[];
  tls: boolean | null;
  accessKeys: boolean | null;
}

/** By `disableAccessKeyAuthentication` of the one kind, and `accessKeysAuthentication` of the other. */
const isAccepted = new Map<unknown, boolean>([
  [true, false],
  [false, true],
  ['Disabled', false],
  ['Enabled', true],
]);

function cacheOf(get: (key: string) => unknown): Entrance {
  const isPlainToo = get('enableNonSslPort') === true;
  const ports = [portIn({ port: get('sslPort') }, 'port'), isPlainToo ? portIn({ port: get('port') }, 'port') : null];
  const isOff = get('disableAccessKeyAuthentication');
  return {
    ports: ports.flatMap((port) => port ?? []),
    tls: get('enableNonSslPort') === false ? true : null,
    accessKeys: isAccepted.get(isOff) ?? null,
  };
}

/** An instance has one database, which is called `default`. */
function databaseOf(databases: unknown): Entrance {
  const [database] = list({ databases }, 'databases');
  const get = (key: string) => at(database, key) ?? at(database, 'properties', key);
  const port = portIn({ port: get('port') }, 'port');
  const [protocol, keys] = [get('clientProtocol'), get('accessKeysAuthentication')];
  return {
    ports: port === null ? [] : [port],
    tls: typeof protocol === 'string' ? protocol === 'Encrypted' : null,
    accessKeys: isAccepted.get(keys) ?? null,
  };
}

function endpointsOf(connections: unknown): Instance['privateEndpoints'] {
  if (!Array.isArray(connections)) return null;
  return list({ connections }, 'connections').flatMap((connection) => {
    const id = text(connection, 'id');
    const state = at(connection, 'privateLinkServiceConnectionState', 'status');
    const status = state ?? at(connection, 'properties', 'privateLinkServiceConnectionState', 'status');
    if (id === null) return [];
    const known = ['approved', 'pending'] as const;
    return { id, state: known.find((each) => each === String(status).toLowerCase()) ?? ('rejected' as const) };
  });
}

/** Without rules, everybody is let in. */
function rangesOf(rules: unknown): string[] | null {
  const all = list({ rules }, 'rules').flatMap((rule) => {
    const get = (key: string) => text(rule, 'properties', key) ?? text(rule, key);
    const [from, to] = [get('startIP') ?? get('startIp'), get('endIP') ?? get('endIp')];
    return from === null || to === null ? [] : `${from}-${to}`;
  });
  return all.length === 0 ? null : all;
}
