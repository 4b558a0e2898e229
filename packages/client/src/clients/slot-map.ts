import { isSame, type ServerAddress } from './adapter.ts';
import { adapterOf, type RedisClient } from './index.ts';
import { type IoredisClient, refreshSlots } from './ioredis-around.ts';
import { addressFrom, type NodeRedisOptions } from './node-redis-options.ts';

/** What a cluster client knows about its nodes. A node is named `host:port`. */
export interface SlotMap {
  readonly readsFromReplicas: boolean;
  primaries(): string[];
  ownerOf(slot: number): string | undefined;
  /** Where the client connects to. */
  addressOf(node: string): ServerAddress;
  clientOf(node: string): Promise<RedisClient | undefined>;
  /** Makes the client load a new map. `source` has just answered, and the `failing` nodes may never do so. */
  refresh(source: ServerAddress | undefined, failing: ReadonlySet<string>): void;
}

/** Undefined for a client that is no cluster client. */
export function slotMapOf(client: RedisClient): SlotMap | undefined {
  if (!('slots' in client)) return undefined;
  return 'isOpen' in client ? ofNodeRedis(client as NodeRedisCluster) : ofIoredis(client as IoredisCluster);
}

function parseAddress(node: string): ServerAddress {
  const colon = node.lastIndexOf(':');
  return { host: node.slice(0, colon), port: Number(node.slice(colon + 1)) };
}

interface IoredisCluster extends IoredisClient {
  slots: (string[] | undefined)[];
  options?: { scaleReads?: unknown };
  nodes(): (IoredisClient & { options: ServerAddress })[];
}

const ofIoredis = (client: IoredisCluster): SlotMap => ({
  readsFromReplicas: (client.options?.scaleReads ?? 'master') !== 'master',
  // `nodes` lacks those whose connection has closed.
  primaries: () => [...new Set(client.slots.map((nodes) => nodes?.[0]))].filter((node) => node !== undefined),
  ownerOf: (slot) => client.slots[slot]?.[0],
  addressOf: parseAddress,
  clientOf: async (node) => client.nodes().find(({ options }) => `${options.host}:${options.port}` === node),
  // It has its own timeout for each node that it asks.
  refresh: () => refreshSlots(client),
});

type NodeRedisCluster = RedisClient & {
  slots: ({ master: { address: string } } | undefined)[];
  masters: { address: string }[];
  nodeByAddress: Map<string, object>;
  nodeClient(node: object): Promise<RedisClient>;
  _options?: { rootNodes: NodeRedisOptions[]; useReplicas?: boolean };
  _slots?: { rediscover?(first: { options: object }, excluded: ReadonlySet<string>): Promise<void> };
};

/** node-redis loads one map at a time, and would wait for ever for a node that goes silent meanwhile. */
const socketTimeout = 5000;

const ofNodeRedis = (client: NodeRedisCluster): SlotMap => ({
  readsFromReplicas: client._options?.useReplicas === true,
  primaries: () => client.masters.map(({ address }) => address),
  ownerOf: (slot) => client.slots[slot]?.master.address,
  addressOf: (node) => adapterOf(client).settings.mapped(parseAddress(node)),
  clientOf: async (name) => {
    const node = client.nodeByAddress.get(name);
    return node && client.nodeClient(node);
  },
  refresh: (source, failing) => {
    if (!source) return;
    const root = client._options?.rootNodes.find((one) => isSame(addressFrom(one), source));
    const options = { ...root, socket: { ...(root ? root.socket : source), socketTimeout } };
    client._slots?.rediscover?.({ options }, failing).catch(() => undefined);
  },
});
