import type { EventEmitter } from 'node:events';
import { withAutoPipelining } from '../clients/ioredis-pipelining.ts';
import { breakConnection, canBreakConnection } from '../clients/node-redis-reconnect.ts';
import { missingMethods } from '../clients/unsupported.ts';

/** A connection of a BullMQ worker, whichever library is behind it. */
export interface QueueClient {
  readonly isCluster: boolean;
  readonly isReady: boolean;
  /** Also while it waits for the first answers. */
  readonly isConnected: boolean;
  call(name: string, ...words: (string | number)[]): Promise<unknown>;
  /** Sees to it that the client tries again soon, and never gives up. */
  keepConnecting(): void;
  reconnect(): void;
  close(): void;
}

/** BullMQ gives each client these parts of ioredis. */
interface Client {
  readonly status: string;
  connect(): Promise<unknown>;
  disconnect(reconnect?: boolean): void;
}

interface Ioredis extends Client {
  readonly isCluster?: boolean;
  readonly options: { maxRetriesPerRequest?: number | null };
  retryAttempts: number;
  call(name: string, ...words: (string | number)[]): Promise<unknown>;
}

interface WrappedNodeRedis extends Client, Pick<EventEmitter, 'listeners' | 'on'> {
  readonly raw: { readonly isReady: boolean; sendCommand(words: string[]): Promise<unknown> };
}

/** Null for a client of another library. */
export function queueClientOf(client: unknown): QueueClient | null {
  if (missingMethods(client, ['connect', 'disconnect'])) return null;
  if (!missingMethods(client, ['call']) && (client as Ioredis).options) return ofIoredis(client as Ioredis);
  const wrapped = client as WrappedNodeRedis;
  if (typeof wrapped.raw?.isReady !== 'boolean') return null;
  // BullMQ's wrapper repeats each error of node-redis. Once its worker is closed, that would end the process.
  if (!wrapped.listeners('error').includes(ignore)) wrapped.on('error', ignore);
  return ofNodeRedis(wrapped);
}

const ignore = (): undefined => undefined;

/** Attempts come at least this often: BullMQ waits longer after each, up to 20 s. */
const maxAttempts = 3;

function connectIfEnded(client: Client): void {
  // Nothing else would reconnect it.
  if (client.status === 'end') client.connect().catch(() => undefined);
}

const ofIoredis = (client: Ioredis): QueueClient => ({
  isCluster: client.isCluster === true,
  get isReady() {
    return client.status === 'ready';
  },
  get isConnected() {
    return ['connect', 'ready'].includes(client.status);
  },
  call: (name, ...words) => withAutoPipelining(client, false, () => client.call(name, ...words)),
  keepConnecting() {
    // After 20 attempts BullMQ would give up a command, which ends its loop or the process.
    client.options.maxRetriesPerRequest = null;
    client.retryAttempts = Math.min(client.retryAttempts, maxAttempts);
    connectIfEnded(client);
  },
  reconnect: () => client.disconnect(true),
  close: () => client.disconnect(),
});

const ofNodeRedis = (client: WrappedNodeRedis): QueueClient => ({
  isCluster: false,
  get isReady() {
    return client.raw.isReady;
  },
  get isConnected() {
    return client.raw.isReady;
  },
  call: (name, ...words) => client.raw.sendCommand([name, ...words.map(String)]),
  keepConnecting: () => connectIfEnded(client),
  reconnect() {
    if (canBreakConnection(client.raw)) breakConnection(client.raw, new Error('The connection was replaced.'));
    else client.disconnect(true);
  },
  close: () => client.disconnect(),
});
