import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { host, once } from '../connect.ts';
import type { Items } from '../items.ts';
import type { Group } from './group.ts';
import { cartCount } from './set-up.ts';

/** The app. It adds orders and changes carts, each key once, so a key's history is never in doubt. */
export class Writer implements AsyncDisposable {
  readonly acknowledged: Items = new Map();
  /** Also the writes without an answer, which may or may not have happened. */
  readonly sent: Items = new Map();
  lastError = '';
  readonly #group: Group;
  readonly #connections = new Map<number, Redis>();
  #port: number | undefined;
  #loop: Promise<void> | null = null;
  #isPaused = true;
  #count = 0;

  constructor(group: Group) {
    this.#group = group;
  }

  /** Does nothing in a trial without an app. */
  start(): void {
    if (!this.#group.trial.hasApp || !this.#isPaused) return;
    this.#isPaused = false;
    this.#port = undefined;
    this.#loop = (async () => {
      for (; !this.#isPaused; await sleep(5)) await this.#writeNext();
    })();
  }

  async pause(): Promise<void> {
    this.#isPaused = true;
    await this.#loop;
  }

  /** After the checker itself has deleted the data. */
  forget(): void {
    this.acknowledged.clear();
    this.sent.clear();
  }

  /** Whether each primary takes a write in time. It leaves no key. */
  async canWrite(withinMs: number): Promise<boolean> {
    const until = performance.now() + withinMs;
    do {
      try {
        for (const { port } of await this.#group.primaries()) await this.#probe(port);
        return performance.now() < until;
      } catch (error) {
        this.#recover(error);
      }
      await sleep(50);
    } while (performance.now() < until);
    return false;
  }

  async #probe(port: number): Promise<void> {
    const redis = await this.#connect(port);
    // In a cluster, these belong to different shards.
    for (const key of ['{a}none', '{b}none', '{c}none'])
      await redis.set(key, '', 'XX').catch((error: Error) => {
        if (!error.message.startsWith('MOVED')) throw error;
      });
  }

  async #writeNext(): Promise<void> {
    const count = this.#count++;
    const isCart = count % 4 === 0 && count / 4 < cartCount;
    const [key, value] = [isCart ? `cart:${((count / 4) * 7) % cartCount}` : `order:${count}`, `app${count}`];
    this.sent.set(key, value);
    // MSET, so that the server's counters tell these writes from Rediscue's.
    const sendTo = async (port: number) => await (await this.#connect(port)).mset(key, value);
    try {
      this.#port ??= (await this.#group.primaries())[0]?.port ?? 0;
      await sendTo(this.#port).catch((error: Error) => {
        const port = /^MOVED .*:(\d+)/.exec(error.message)?.[1];
        if (port === undefined) throw error;
        return sendTo(Number(port));
      });
      this.acknowledged.set(key, value);
    } catch (error) {
      this.#recover(error);
      await sleep(50);
    }
  }

  #recover(error: unknown): void {
    this.lastError = String(error);
    this.#port = undefined;
  }

  async #connect(port: number): Promise<Redis> {
    const known = this.#connections.get(port);
    if (known?.status === 'ready') return known;
    const redis = new Redis({ ...once, host, port, disableClientInfo: true }).on('error', () => undefined);
    await redis.connect();
    this.#connections.set(port, redis);
    return redis;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.pause();
    for (const redis of this.#connections.values()) redis.disconnect();
  }
}
