import {
  type AroundCommand,
  type ClientAdapter,
  type ConnectionSettings,
  unknownSettings,
  type Words,
} from './adapter.ts';
import { batchOf, transaction, wrapMulti } from './batches.ts';
import { installChecked } from './checked-hook.ts';
import { accessFrom, addressFrom, type NodeRedisOptions } from './node-redis-options.ts';
import { breakConnection, canBreakConnection } from './node-redis-reconnect.ts';
import { missingMethods, reportUnsupported } from './unsupported.ts';

/** The parts that this package uses of the clients that `createClient`, `createSentinel` and `createCluster` return. */
export interface NodeRedisClient {
  readonly isOpen: boolean;
  /** A cluster client has it since 6.2. */
  readonly isReady?: boolean;
  // biome-ignore lint/suspicious/noExplicitAny: a client with modules or other reply types fits as well.
  sendCommand(...words: any[]): Promise<any>;
  connect(): Promise<unknown>;
  on(event: 'error', listener: (error: Error) => void): unknown;
}

/** node-redis names a type of reply by its first byte. */
const bytesOptions = { typeMapping: { ['$'.charCodeAt(0)]: Buffer } };

export const replyOptions = (asBytes: boolean): object | undefined => (asBytes ? bytesOptions : undefined);

export class NodeRedisAdapter implements ClientAdapter {
  readonly library = 'node-redis';
  readonly resends = 0;
  protected readonly client: NodeRedisClient;

  constructor(client: NodeRedisClient) {
    this.client = client;
  }

  get settings(): ConnectionSettings {
    const { options } = this.client as unknown as { options?: NodeRedisOptions };
    if (!options) return unknownSettings('server');
    const access = accessFrom(options);
    return {
      ...access,
      kind: 'server',
      servers: [addressFrom(options)],
      database: options.database ?? 0,
      entry: () => access,
      mapped: (address) => address,
    };
  }

  /** `createClient` and its siblings return an object that inherits from the client, which does the work. */
  protected get inner(): NodeRedisClient {
    return (this.client as NodeRedisClient & { _self?: NodeRedisClient })._self ?? this.client;
  }

  get isReady(): boolean {
    return this.client.isReady ?? this.client.isOpen;
  }

  get isOpen(): boolean {
    return this.client.isOpen;
  }

  connect(): void {
    if (!this.client.isOpen) this.client.connect().catch(() => undefined);
  }

  reconnect(): void {
    if (this.#checkReconnect()) breakConnection(this.client, new Error('The server is no longer the primary.'));
  }

  #checkReconnect(): boolean {
    if (canBreakConnection(this.client)) return true;
    reportUnsupported(
      this.client,
      "a node-redis whose connection it can't replace",
      'the client may stay on the old primary after a failover',
    );
    return false;
  }

  send(words: Words, asBytes = false): Promise<unknown> {
    return this.client.sendCommand(words, replyOptions(asBytes));
  }

  around(run: AroundCommand): void {
    installChecked(this.client, run, (checked) => this.install(checked));
  }

  protected install(run: AroundCommand): void {
    const inner = this.inner as unknown as Record<string, (...words: unknown[]) => Promise<unknown>>;
    this.#checkReconnect();
    const missing = missingMethods(inner, ['_executeMulti', '_executePipeline']);
    if (missing)
      reportUnsupported(this.client, `a node-redis without ${missing}`, '`protect` misses transactions or pipelines');
    wrapMulti(inner);
    // Transactions and pipelines are one command here.
    for (const [name, words] of [
      ['sendCommand'],
      ['_executeMulti', transaction],
      ['_executePipeline', batchOf()],
    ] as const) {
      const send = inner[name];
      if (!send) continue;
      // Fixed parameters: a rest parameter would allocate an array for every command.
      inner[name] = function (first, second, third, fourth) {
        return run(words ?? (first as Words), () => send.call(this, first, second, third, fourth));
      };
    }
  }

  onError(listener: (error: Error) => void): void {
    this.client.on('error', listener);
  }
}
