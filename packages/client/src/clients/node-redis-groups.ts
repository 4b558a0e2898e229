import {
  type AroundCommand,
  type ConnectionSettings,
  isSame,
  isScript,
  type ServerAddress,
  unknownSettings,
  type Words,
} from './adapter.ts';
import { wrapMulti } from './batches.ts';
import { NodeRedisAdapter, type NodeRedisClient, replyOptions } from './node-redis.ts';
import { accessFrom, addressFrom, type NodeRedisOptions } from './node-redis-options.ts';
import { runAroundSentinel, wordsOf } from './node-redis-sentinel.ts';
import { slotOf } from './slot.ts';

type AddressMap = Record<string, ServerAddress> | ((address: string) => ServerAddress | undefined);

const mapping =
  (map?: AddressMap) =>
  (address: ServerAddress): ServerAddress => {
    const name = `${address.host}:${address.port}`;
    return (typeof map === 'function' ? map(name) : map?.[name]) ?? address;
  };

const retryMs = 1000;

/** Sentinel and cluster clients give up when no server answers for a while, whatever their reconnect strategy says. */
abstract class GroupAdapter extends NodeRedisAdapter {
  #isRetrying = false;

  override get isOpen(): boolean {
    return this.#isRetrying || super.isOpen;
  }

  override connect(): void {
    if (this.isOpen) return;
    this.client.connect().catch((error: Error) => {
      // The application has closed it.
      if (/closed/i.test(error.message)) return;
      this.#isRetrying = true;
      setTimeout(() => {
        this.#isRetrying = false;
        this.connect();
      }, retryMs).unref();
    });
  }
}

interface SentinelOptions {
  name: string;
  sentinelRootNodes: ServerAddress[];
  nodeClientOptions?: NodeRedisOptions;
  sentinelClientOptions?: NodeRedisOptions;
  nodeAddressMap?: AddressMap;
}

export class NodeRedisSentinelAdapter extends GroupAdapter {
  override get settings(): ConnectionSettings {
    const all = this.#options;
    if (!all?.sentinelRootNodes) return unknownSettings('sentinel');
    const { name, sentinelRootNodes, nodeClientOptions = {}, ...options } = all;
    return {
      ...accessFrom(nodeClientOptions),
      kind: 'sentinel',
      servers: sentinelRootNodes,
      primaryName: name,
      database: nodeClientOptions.database ?? 0,
      entry: () => accessFrom(options.sentinelClientOptions ?? {}),
      mapped: mapping(options.nodeAddressMap),
    };
  }

  /** They are private. But `duplicate` passes them to the constructor that it finds. */
  get #options(): SentinelOptions | undefined {
    let options: SentinelOptions | undefined;
    function Duplicate(given: SentinelOptions) {
      options = given;
    }
    const original = this.client as NodeRedisClient & { duplicate(): unknown };
    try {
      original.duplicate.call(Object.create(Object.create(original, { constructor: { value: Duplicate } })));
    } catch {
      // The caller reports that the settings are unknown.
    }
    return options;
  }

  override reconnect(): void {
    // It does so by itself after each READONLY.
  }

  override send(words: Words, asBytes = false): Promise<unknown> {
    return this.client.sendCommand(false, words, replyOptions(asBytes));
  }

  protected override install(run: AroundCommand): void {
    runAroundSentinel(this.inner, run);
  }
}

interface ClusterOptions {
  rootNodes: NodeRedisOptions[];
  defaults?: NodeRedisOptions;
  nodeAddressMap?: AddressMap;
}

interface ClusterNode {
  client?: NodeRedisClient;
}

export class NodeRedisClusterAdapter extends GroupAdapter {
  #hasConnected = false;

  override get settings(): ConnectionSettings {
    const options = (this.inner as unknown as { _options?: ClusterOptions })._options;
    if (!options?.rootNodes) return unknownSettings('cluster');
    const { rootNodes, defaults = {}, nodeAddressMap } = options;
    return {
      ...accessFrom(defaults),
      kind: 'cluster',
      servers: rootNodes.map(addressFrom),
      database: 0,
      entry: (server) => {
        const root = rootNodes.find((one) => isSame(addressFrom(one), server));
        return accessFrom({ ...defaults, ...root, socket: { ...defaults.socket, ...root?.socket } });
      },
      mapped: mapping(nodeAddressMap),
    };
  }

  override get isReady(): boolean {
    const { isReady, isOpen, masters = [] } = this.client as NodeRedisClient & { masters?: ClusterNode[] };
    if (isReady !== undefined) return isReady;
    // The same before 6.2: it has found its nodes and connected to them. One that fails later doesn't change that.
    this.#hasConnected =
      isOpen &&
      (this.#hasConnected || (masters.length > 0 && masters.every(({ client }) => client?.isReady !== false)));
    return this.#hasConnected;
  }

  override reconnect(): void {
    // The breaker of each shard replaces the connection to its node.
  }

  override send(words: Words, asBytes = false): Promise<unknown> {
    // Scripts and functions have their keys after their number.
    const key = words[isScript(words) ? 3 : 1];
    return this.client.sendCommand(key, false, words, replyOptions(asBytes));
  }

  protected override install(run: AroundCommand): void {
    wrapMulti(this.inner, run);
    type Execute = (parser: { redisArgs: Words; firstKey?: unknown }, ...rest: unknown[]) => Promise<unknown>;
    type Work = (client: unknown) => unknown;
    type ExecuteOnNode = (key: unknown, isReadonly: boolean, options: unknown, work: Work) => Promise<unknown>;
    const inner = this.inner as unknown as { _executeWithPolicies?: Execute; _execute?: ExecuteOnNode };
    const { _executeWithPolicies: execute, _execute: executeOnNode } = inner;
    if (execute)
      inner._executeWithPolicies = function (parser, ...rest) {
        return run(parser.redisArgs, () => execute.call(this, parser, ...rest), slotOf(parser.firstKey));
      };
    // Before 6.2, each command goes to one node.
    else if (executeOnNode)
      inner._execute = function (key, isReadonly, options, work) {
        return run(wordsOf(work), () => executeOnNode.call(this, key, isReadonly, options, work), slotOf(key));
      };
  }
}
