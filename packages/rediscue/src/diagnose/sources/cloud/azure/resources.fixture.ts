import type { Json } from '../facts/json.ts';
import { inGroup } from './server.fixture.ts';

export const host = 'shop-cache.redis.cache.windows.net';

/** An Azure Cache for Redis, as its API describes it. */
export const cache = (properties: Json = {}, name = 'shop-cache'): Json => ({
  id: `${inGroup}/Microsoft.Cache/Redis/${name}`,
  location: 'West Europe',
  name,
  type: 'Microsoft.Cache/Redis',
  tags: {},
  properties: {
    provisioningState: 'Succeeded',
    redisVersion: '6.0',
    sku: { name: 'Standard', family: 'C', capacity: 1 },
    enableNonSslPort: false,
    publicNetworkAccess: 'Enabled',
    disableAccessKeyAuthentication: false,
    redisConfiguration: { 'maxmemory-policy': 'volatile-lru' },
    accessKeys: null,
    hostName: `${name}.redis.cache.windows.net`,
    port: 6379,
    sslPort: 6380,
    linkedServers: [],
    ...properties,
  },
});

export const firewallRule = (startIP: string, endIP: string): Json => ({
  id: `${inGroup}/Microsoft.Cache/Redis/shop-cache/firewallRules/office`,
  name: 'shop-cache/office',
  type: 'Microsoft.Cache/Redis/firewallRules',
  properties: { startIP, endIP },
});

export const managedRedis = (database: Json = {}): Json[] => {
  const id = `${inGroup}/Microsoft.Cache/redisEnterprise/shop-redis`;
  return [
    {
      id,
      location: 'West Europe',
      name: 'shop-redis',
      type: 'Microsoft.Cache/redisEnterprise',
      sku: { name: 'Balanced_B0' },
      properties: {
        provisioningState: 'Succeeded',
        resourceState: 'Running',
        hostName: 'shop-redis.westeurope.redis.azure.net',
        publicNetworkAccess: 'Enabled',
        minimumTlsVersion: '1.2',
      },
    },
    {
      id: `${id}/databases/default`,
      name: 'default',
      type: 'Microsoft.Cache/redisEnterprise/databases',
      properties: {
        clientProtocol: 'Encrypted',
        port: 10_000,
        provisioningState: 'Succeeded',
        resourceState: 'Running',
        clusteringPolicy: 'OSSCluster',
        accessKeysAuthentication: 'Enabled',
        ...database,
      },
    },
  ];
};

export const principal = '0b8e4a52-6f0d-4a35-8b1e-90f7d2c3a415';
const environment = `${inGroup}/Microsoft.App/managedEnvironments/shop`;

interface AppOptions {
  name?: string;
  /** Of the revision that runs, where it has others than the latest one. */
  before?: Json[];
  secrets?: Json[];
  properties?: Json;
  subnet?: string;
}

/** A Container App with its revisions and its environment. */
export function app(
  env: Json[],
  { name = 'shop-api', before, secrets = [], properties, subnet }: AppOptions = {},
): Json[] {
  const id = `${inGroup}/Microsoft.App/containerApps/${name}`;
  const template = (variables: Json[]) => ({
    containers: [{ image: 'shop.azurecr.io/api:2', name: 'api', env: variables }],
  });
  const revision = (suffix: string, variables: Json[], state: Json): Json => ({
    id: `${id}/revisions/${name}--${suffix}`,
    name: `${name}--${suffix}`,
    type: 'Microsoft.App/containerApps/revisions',
    properties: { active: true, provisioningState: 'Provisioned', template: template(variables), ...state },
  });
  return [
    {
      id,
      name,
      type: 'Microsoft.App/containerApps',
      location: 'West Europe',
      identity: { type: 'SystemAssigned', principalId: principal, tenantId: '2f6c' },
      properties: {
        provisioningState: 'Succeeded',
        runningStatus: 'Running',
        managedEnvironmentId: environment,
        environmentId: environment,
        latestRevisionName: `${name}--2`,
        latestReadyRevisionName: before === undefined ? `${name}--2` : `${name}--1`,
        outboundIpAddresses: ['20.76.1.10', '20.76.1.11'],
        configuration: {
          activeRevisionsMode: 'Single',
          secrets,
          ingress: { external: true, targetPort: 8080, traffic: [{ latestRevision: true, weight: 100 }] },
        },
        template: template(env),
        ...properties,
      },
    },
    revision('2', env, before === undefined ? { runningState: 'Running' } : { runningState: 'ActivationFailed' }),
    ...(before === undefined ? [] : [revision('1', before, { runningState: 'Running' })]),
    {
      id: environment,
      name: 'shop',
      type: 'Microsoft.App/managedEnvironments',
      location: 'West Europe',
      properties: {
        provisioningState: 'Succeeded',
        vnetConfiguration: subnet === undefined ? null : { infrastructureSubnetId: subnet },
      },
    },
  ];
}

export const vault = (properties: Json = { enableRbacAuthorization: true }): Json => ({
  id: `${inGroup}/Microsoft.KeyVault/vaults/shop`,
  name: 'shop',
  type: 'Microsoft.KeyVault/vaults',
  location: 'westeurope',
  properties,
});

/** An app on App Service. */
export const site = (name: string): Json => ({
  id: `${inGroup}/Microsoft.Web/sites/${name}`,
  name,
  type: 'Microsoft.Web/sites',
  kind: 'app,linux',
  location: 'West Europe',
  identity: { type: 'SystemAssigned', principalId: principal, tenantId: '2f6c' },
  properties: {
    state: 'Running',
    outboundIpAddresses: '20.76.2.10,20.76.2.11',
    possibleOutboundIpAddresses: '20.76.2.10,20.76.2.11,20.76.2.12',
    keyVaultReferenceIdentity: 'SystemAssigned',
    virtualNetworkSubnetId: null,
  },
});
