import type { EventEmitter } from 'node:events';
import type { ClientAdapter } from './adapter.ts';
import { adapterOf, type RedisClient } from './index.ts';
import { SentinelSubscriber, unnoticed } from './sentinel-subscriber.ts';
import { missingMethods, reportUnsupported } from './unsupported.ts';

/** A connection that has subscriptions. */
export interface Subscriber {
  ping(): Promise<unknown>;
  /** Only for a connection that the client keeps for subscriptions, about which its breaker knows nothing. */
  reconnect?(): void;
}

interface NodeRedis {
  isWatching?: boolean;
  isPubSubActive?: boolean;
  select?(database: number): Promise<unknown>;
  pubSubNode?: { client?: NodeRedis };
  masters?: { pubSub?: { client?: NodeRedis } }[];
  _getQueue?(): { flushAll?(error: Error): void };
}

interface Ioredis {
  condition?: { subscriber?: unknown };
  subscriber?: { getInstance?(): Ioredis | null; onSubscriberEnd?: unknown };
  flushQueue?(error: Error): void;
}

/** The state of a client's current connection. Redis forgets all of it when the connection breaks. */
export class ClientConnection {
  readonly #client: EventEmitter & NodeRedis & Ioredis;
  readonly #adapter: ClientAdapter;
  readonly #ofSentinel: SentinelSubscriber | undefined;

  constructor(client: RedisClient) {
    this.#client = client as unknown as EventEmitter;
    this.#adapter = adapterOf(client);
    this.#ofSentinel = 'getSentinelNode' in client ? new SentinelSubscriber(client) : undefined;
    if ('socketEpoch' in client && missingMethods(this.#client._getQueue?.(), ['flushAll']))
      reportUnsupported(
        client,
        "a node-redis whose queue it can't empty",
        'a transaction may be sent without its WATCH',
      );
  }

  onReady(listener: () => void): void {
    // Cluster clients of node-redis have only `connect`.
    for (const event of ['ready', 'connect']) this.#client.on(event, listener);
  }

  /** For a group of servers: whenever any of its connections is lost. It may be called again for the same loss. */
  onLoss(listener: () => void): void {
    const isIoredis = this.#adapter.library === 'ioredis';
    for (const event of isIoredis ? ['close', '-node'] : ['reconnecting', 'terminated', 'end', 'client-error'])
      this.#client.on(event, listener);
  }

  /** ioredis changes its database also without a connection, and in pipelines. */
  onSelect(listener: (database: string) => void): void {
    this.#client.on('select', (database) => listener(String(database)));
  }

  /** Whether the client knows of a WATCH, and so fails the next transaction by itself if that was lost. */
  get guardsWatch(): boolean {
    return this.#client.isWatching === true;
  }

  /** node-redis restores the database only if it was chosen with this method. Undefined for other clients. */
  select(database: number): Promise<unknown> | undefined {
    return 'socketEpoch' in this.#client ? this.#client.select?.(database).then(() => 'OK') : undefined;
  }

  /** Fails the commands that the client has not written yet, and would write to its next connection. */
  dropUnsent(): void {
    const error = new Error('Connection is closed.');
    this.#client._getQueue?.().flushAll?.(error);
    this.#client.flushQueue?.(error);
  }

  get subscribers(): Subscriber[] {
    const client = this.#client;
    if (this.#ofSentinel?.isSubscribed) return [this.#ofSentinel];
    if (isSubscribed(client)) return [{ ping: () => this.#adapter.send(['PING']) }];
    const ofIoredis = client.subscriber?.getInstance?.();
    // The first versions of ioredis 5 don't replace a subscriber that has closed.
    if (isSubscribed(ofIoredis) && !client.subscriber?.onSubscriberEnd) {
      reportUnsupported(client, 'subscriptions with this cluster client', unnoticed);
      return [];
    }
    const ofCluster = [
      ofIoredis,
      client.pubSubNode?.client,
      ...(client.masters ?? []).map(({ pubSub }) => pubSub?.client),
    ];
    return ofCluster
      .filter(isSubscribed)
      .map((one) => adapterOf(one as RedisClient))
      .filter((adapter) => adapter.isReady)
      .map((adapter) => ({ ping: () => adapter.send(['PING']), reconnect: () => adapter.reconnect() }));
  }
}

const isSubscribed = (client: NodeRedis | Ioredis | null | undefined): boolean =>
  Boolean((client as NodeRedis | null)?.isPubSubActive ?? (client as Ioredis | null)?.condition?.subscriber);
