import { missingMethods, reportUnsupported } from './unsupported.ts';

/**
 * The parts that this file uses of a Sentinel client of node-redis. The first versions lack the methods with an
 * underscore.
 */
interface Sentinel {
  _self?: Sentinel;
  unsubscribe(channel: string): Promise<unknown>;
  _extractPubSubListeners?(): unknown;
  _adoptPubSubListeners?(listeners: unknown): Promise<unknown>;
}

export const unnoticed = 'a connection that dies silently is not noticed';

type Method = (channels?: string | string[], listener?: unknown, ...rest: unknown[]) => void;

/** A Sentinel client of node-redis hides the connection of its subscriptions, and whether it has any. */
export class SentinelSubscriber {
  /** For channels, patterns and shard channels: the listeners of each name. */
  readonly #kinds: Map<string, Set<unknown>>[] = [];
  readonly #client: Sentinel;
  #ping: Promise<unknown> = Promise.resolve();
  readonly #original: object;

  constructor(client: object) {
    this.#original = client;
    this.#client = (client as Sentinel)._self ?? (client as Sentinel);
    this.#follow('subscribe', 'unsubscribe');
    this.#follow('pSubscribe', 'pUnsubscribe');
    this.#follow('sSubscribe', 'sUnsubscribe');
  }

  #follow(subscribe: string, unsubscribe: string): void {
    const listeners = new Map<string, Set<unknown>>();
    this.#kinds.push(listeners);
    this.#before(subscribe, (channels = [], listener) => {
      if (missingMethods(this.#client, ['_extractPubSubListeners', '_adoptPubSubListeners']))
        return reportUnsupported(this.#original, 'subscriptions with this Sentinel client', unnoticed);
      for (const name of [channels].flat()) listeners.set(name, (listeners.get(name) ?? new Set()).add(listener));
    });
    this.#before(unsubscribe, (channels = [...listeners.keys()], listener) => {
      for (const name of [channels].flat()) {
        listeners.get(name)?.delete(listener);
        if (!listener || listeners.get(name)?.size === 0) listeners.delete(name);
      }
    });
  }

  #before(name: string, note: Method): void {
    const methods = this.#client as unknown as Record<string, Method>;
    const method = methods[name];
    if (!method) return;
    methods[name] = methods[name.toUpperCase()] = function (this: unknown, ...args) {
      note(...args);
      return method.apply(this, args);
    };
  }

  get isSubscribed(): boolean {
    return this.#kinds.some(({ size }) => size > 0);
  }

  /** PING can't be sent there. This command changes nothing, and also gets an answer. */
  readonly ping = (): Promise<unknown> => {
    this.#ping = this.#client.unsubscribe('rediscue:heartbeat');
    return this.#ping;
  };

  readonly reconnect = (): void => {
    const listeners = this.#client._extractPubSubListeners?.();
    const adopt = () => this.#client._adoptPubSubListeners?.(listeners);
    // The unanswered command ends now, and would close a connection that is opened before that.
    this.#ping.then(adopt, adopt).catch(() => undefined);
  };
}
