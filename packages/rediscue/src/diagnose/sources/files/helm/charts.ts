import type { FilePlace } from '../../../../facts/index.ts';
import type { Values } from './values.ts';

/** Publishers of Redis and Valkey charts. They share names of values, but some mean different things. */
export type Publisher = 'bitnami' | 'cloudpirates' | 'valkey';

/** A chart's values in one form for all publishers. Null means the chart's default. */
export interface ChartRelease {
  publisher: Publisher;
  topology: 'standalone' | 'replicated' | 'cluster';
  /** All servers. */
  servers: number;
  /** Only for a cluster. */
  replicasOfEach: number;
  sentinels: number;
  quorum: number | null;
  /** `bitnami/redis:7.2`; null where the chart's own counts. */
  image: string | null;
  memoryLimit: string | null;
  storage: string | null;
  tls: boolean;
  /** Lines of redis.conf. */
  configuration: string;
  monitoring: boolean;
  hasServiceMonitor: boolean;
  places: { topology: FilePlace | null; image: FilePlace | null; sentinel: FilePlace | null };
}

const imageOf = (values: Values): string | null => {
  const [registry, repository, tag] = ['registry', 'repository', 'tag'].map((part) => values.text(`image.${part}`));
  if (repository === null || repository === undefined) return null;
  const host = registry === null || registry === 'docker.io' ? '' : `${registry}/`;
  return `${host}${repository}${tag === null ? '' : `:${tag?.replace(/@.*$/, '')}`}`;
};

const largest = (sizes: readonly (string | null)[], bytes: (size: string) => number): string | null =>
  sizes.reduce((most, size) => (size === null || (most !== null && bytes(most) >= bytes(size)) ? most : size), null);

const sizeInBytes = (size: string): number =>
  Number.parseFloat(size) * ({ k: 1e3, m: 1e6, g: 1e9, t: 1e12 }[/[a-z]/i.exec(size)?.[0].toLowerCase() ?? ''] ?? 1);

const shared = (values: Values) => ({
  image: imageOf(values),
  tls: values.flag('tls.enabled') ?? false,
  monitoring: values.flag('metrics.enabled') ?? false,
  hasServiceMonitor: values.flag('metrics.serviceMonitor.enabled') ?? false,
});

function bitnami(values: Values): ChartRelease {
  if (values.has('cluster.nodes') || values.has('cluster.replicas')) return bitnamiCluster(values);
  const isReplicated = values.text('architecture') !== 'standalone';
  const hasSentinel = isReplicated && values.flag('sentinel.enabled') === true;
  const count = values.number('replica.replicaCount') ?? 3;
  // With Sentinel the count is that of all servers, else the primary comes on top.
  const servers = isReplicated ? count + (hasSentinel ? 0 : 1) : 1;
  return {
    publisher: 'bitnami',
    ...shared(values),
    topology: isReplicated ? 'replicated' : 'standalone',
    servers,
    replicasOfEach: 0,
    sentinels: hasSentinel ? servers : 0,
    quorum: hasSentinel ? values.number('sentinel.quorum') : null,
    memoryLimit: largest(
      ['master', 'primary', 'replica'].map((role) => values.text(`${role}.resources.limits.memory`)),
      sizeInBytes,
    ),
    storage: largest(
      ['master', 'primary', 'replica'].map((role) => values.text(`${role}.persistence.size`)),
      sizeInBytes,
    ),
    configuration: values.text('commonConfiguration') ?? '',
    places: {
      topology: values.place('architecture', 'replica.replicaCount'),
      image: values.place('image.repository'),
      sentinel: values.place('sentinel.enabled'),
    },
  };
}

function bitnamiCluster(values: Values): ChartRelease {
  return {
    publisher: 'bitnami',
    ...shared(values),
    topology: 'cluster',
    servers: values.number('cluster.nodes') ?? 6,
    replicasOfEach: values.number('cluster.replicas') ?? 1,
    sentinels: 0,
    quorum: null,
    memoryLimit: values.text('redis.resources.limits.memory', 'valkey.resources.limits.memory'),
    storage: values.text('persistence.size'),
    configuration: values.text('redis.configmap', 'valkey.configmap') ?? '',
    places: {
      topology: values.place('cluster.nodes', 'cluster.replicas'),
      image: values.place('image.repository'),
      sentinel: null,
    },
  };
}

const cloudpiratesTopologies = new Map<string, ChartRelease['topology']>([
  ['replication', 'replicated'],
  ['cluster', 'cluster'],
]);

function cloudpirates(values: Values): ChartRelease {
  const architecture = values.text('architecture') ?? 'standalone';
  const servers = architecture === 'standalone' ? 1 : (values.number('replicaCount') ?? 3);
  const hasSentinel = architecture === 'replication' && values.flag('sentinel.enabled') === true;
  return {
    publisher: 'cloudpirates',
    ...shared(values),
    topology: cloudpiratesTopologies.get(architecture) ?? 'standalone',
    servers,
    replicasOfEach: values.number('clusterReplicaCount') ?? 0,
    sentinels: hasSentinel ? servers : 0,
    quorum: hasSentinel ? values.number('sentinel.quorum') : null,
    memoryLimit: values.text('resources.limits.memory'),
    storage: values.text('persistence.size'),
    configuration: values.text('config.content') ?? '',
    places: {
      topology: values.place('architecture'),
      image: values.place('image.repository'),
      sentinel: values.place('sentinel.enabled'),
    },
  };
}

function valkey(values: Values): ChartRelease {
  const isReplicated = values.flag('replica.enabled') === true;
  const hasSentinel = isReplicated && values.flag('replica.sentinel.enabled') === true;
  const atLeast = values.number('replica.minReplicasToWrite');
  return {
    publisher: 'valkey',
    ...shared(values),
    topology: isReplicated ? 'replicated' : 'standalone',
    servers: isReplicated ? 1 + (values.number('replica.replicas') ?? 2) : 1,
    replicasOfEach: 0,
    sentinels: hasSentinel ? (values.number('replica.sentinel.replicas') ?? 3) : 0,
    quorum: hasSentinel ? values.number('replica.sentinel.quorum') : null,
    memoryLimit: values.text('resources.limits.memory'),
    storage: values.text('replica.persistence.size', 'dataStorage.requestedSize'),
    configuration: [
      values.text('valkeyConfig') ?? '',
      ...(atLeast === null ? [] : [`min-replicas-to-write ${atLeast}`]),
    ].join('\n'),
    places: {
      topology: values.place('replica.enabled'),
      image: values.place('image.repository'),
      sentinel: values.place('replica.sentinel.enabled'),
    },
  };
}

const readers: Readonly<Record<Publisher, (values: Values) => ChartRelease>> = { bitnami, cloudpirates, valkey };

export const releaseOf = (publisher: Publisher, values: Values): ChartRelease => readers[publisher](values);

/** Values that only one of the charts has. */
const marks: Readonly<Record<Publisher, readonly string[]>> = {
  bitnami: [
    'master',
    'primary',
    'replica.replicaCount',
    'replica.persistence.path',
    'commonConfiguration',
    'sentinel.masterSet',
    'sentinel.primarySet',
    'cluster.nodes',
    'auth.usePasswordFiles',
  ],
  cloudpirates: ['replicaCount', 'config.content', 'sentinel.masterName', 'clusterReplicaCount'],
  valkey: [
    'valkeyConfig',
    'dataStorage',
    'replica.enabled',
    'replica.sentinel',
    'auth.aclUsers',
    'auth.usersExistingSecret',
  ],
};

/** Whose chart these values are for, by what they set; null where that could be any. */
export function publisherOf(values: Values): Publisher | null {
  const repository = values.text('image.repository') ?? '';
  if (/(^|\/)bitnami(legacy|secure)?\//.test(repository)) return 'bitnami';
  const fits = (Object.keys(marks) as Publisher[]).filter((publisher) =>
    marks[publisher].some((path) => values.has(path)),
  );
  return fits.length === 1 ? (fits[0] ?? null) : null;
}
