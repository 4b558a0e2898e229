import { adapterOf, type RedisClient } from '../clients/index.ts';
import { keyPrefixOf } from './key-prefix.ts';
import { literally } from './names.ts';
import { type Connection, clientOf, connectionOf, type Redis } from './redis.ts';
import { isDenial } from './refusals.ts';

const stepSize = 500;

/** Finds and deletes in one step, so that names with any bytes are deleted. In a cluster, only one by one. */
const deleteStep = `
local step = redis.call('SCAN', ARGV[1], 'MATCH', ARGV[2], 'COUNT', ARGV[3])
for _, key in ipairs(step[2]) do redis.call('UNLINK', key) end
return {step[1], #step[2]}`;

/** Deletes all keys whose names begin like this, in small steps. Returns how many there were. */
export async function deleteAll(redis: Redis, prefix: string): Promise<number> {
  const pattern = `${literally(withClientPrefix(redis, prefix))}*`;
  let deleted = 0;
  for (const connection of await connectNodes(redis, prefix)) {
    let cursor = '0';
    do {
      const [next, count] = (await connection.script(deleteStep, [], [cursor, pattern, stepSize])) as [Buffer, number];
      deleted += Number(count);
      cursor = String(next);
    } while (cursor !== '0');
  }
  return deleted;
}

/** The names of all keys that begin like this, without that beginning. One may come twice, as SCAN warns. */
export async function* scan(redis: Redis, prefix: string): AsyncGenerator<Buffer> {
  const start = withClientPrefix(redis, prefix);
  for await (const key of scanPattern(redis, `${literally(start)}*`, prefix))
    yield key.subarray(Buffer.byteLength(start));
}

/** Whole names, whatever the client's `keyPrefix`. `anyKey` is a name that this user probably may ask for. */
export async function* scanPattern(redis: Redis, pattern: string, anyKey: string): AsyncGenerator<Buffer> {
  for (const connection of await connectNodes(redis, anyKey)) {
    let cursor = '0';
    do {
      const step = await connection.send(['SCAN', cursor, 'MATCH', pattern, 'COUNT', String(stepSize)]);
      const [next, keys] = step as [Buffer, Buffer[]];
      yield* keys;
      cursor = String(next);
    } while (cursor !== '0');
  }
}

/** No client puts its prefix before patterns, and replies still have it. */
const withClientPrefix = (redis: Redis, prefix: string): string => keyPrefixOf(clientOf(redis)).text + prefix;

interface ClusterClient {
  /** ioredis. */
  nodes?(role: 'master'): RedisClient[];
  /** node-redis. */
  masters?: readonly unknown[];
  nodeClient?(node: unknown): Promise<RedisClient>;
}

/** SCAN only sees the keys of one node. */
async function connectNodes(redis: Redis, anyKey: string): Promise<Connection[]> {
  const client = clientOf(redis);
  const connection = connectionOf(client).optional();
  // A cluster client knows its nodes once it is connected.
  await connection.send(['EXISTS', anyKey]).catch((error) => {
    if (!isDenial(error)) throw error;
  });
  const cluster = client as ClusterClient;
  const nodes =
    cluster.nodes?.('master') ??
    (await Promise.all(cluster.masters?.map((node) => cluster.nodeClient?.(node) as Promise<RedisClient>) ?? [client]));
  return nodes.map((node) => {
    // A cluster client connects to a node when it is needed.
    if (node !== client) adapterOf(node).connect();
    return connectionOf(node, { asBytes: true });
  });
}
