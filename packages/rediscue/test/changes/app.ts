import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, Redis } from 'ioredis';
import { once, within } from './connect.ts';
import { entryOf, type Items, withTtl } from './items.ts';

export type Client = Redis | Cluster;
/** A value of null deletes the item. */
type Write = { item: string; value: string | null; send(client: Client): Promise<unknown> };

const monthMinutes = 30 * 24 * 60;
const pauseMs = 10;
/** Of each kind of key, at the start. */
const usualKeys = 120;

/** A shop that keeps writing and deleting, and keeps its own list of the writes that Redis has acknowledged. */
export class App implements AsyncDisposable {
  /** What Redis has to have. */
  readonly acknowledged: Items = new Map();
  /** Writes without a reply. Redis may have them, or not. */
  readonly unanswered = new Set<string>();
  /** The keys that it has deleted. It never writes them again. */
  readonly deleted = new Set<string>();
  writes = 0;
  lastError = '';
  /** It may be unable to write: Rediscue hasn't claimed to fix that, or the user has accepted it. */
  mayBeRefused = false;
  readonly #connect: () => Promise<Client>;
  readonly #random: (below: number) => number;
  readonly #carts: number;
  #client: Client | null = null;
  #working: Promise<void> | null = null;
  #isPaused = true;
  #version = 0;

  constructor(connect: () => Promise<Client>, random: (below: number) => number, carts = usualKeys) {
    this.#connect = connect;
    this.#random = random;
    this.#carts = carts;
  }

  /** Writes the data that the shop has at the start. The checker reads it into `acknowledged`. */
  async fill(): Promise<void> {
    const some = (count: number, write: (id: number) => Write) => Array.from({ length: count }, (_, id) => write(id));
    const writes = [
      ...some(this.#carts, (id) => this.#string(`cart:${id}`)),
      ...some(usualKeys, (id) => this.#string(`coupon:${id}`)),
      ...this.#kinds().flatMap((write) => some(usualKeys, write)),
    ];
    const client = await this.#connect();
    try {
      await client.set('terms', 'Long text. '.repeat(500));
      await client.xgroup('CREATE', 'mails', 'senders', '$', 'MKSTREAM');
      await client.xadd('mails', '*', 'to', 'ada');
      await client.xreadgroup('GROUP', 'senders', 'sender-1', 'STREAMS', 'mails', '>');
      for (let at = 0; at < writes.length; at += 2000)
        await Promise.all(writes.slice(at, at + 2000).map(({ send }) => send(client)));
    } finally {
      client.disconnect();
    }
  }

  start(): void {
    this.#isPaused = false;
    this.#working ??= this.#work();
  }

  /** Waits for the write that is on its way, and disconnects. */
  async pause(): Promise<void> {
    this.#isPaused = true;
    await this.#working;
    this.#working = null;
    this.#disconnect();
  }

  /** Whether `count` more writes are acknowledged in time. */
  async writesMore(count: number, withinMs: number): Promise<boolean> {
    const [goal, until] = [this.writes + count, performance.now() + withinMs];
    this.start();
    while (this.writes < goal && performance.now() < until) await sleep(10);
    return this.writes >= goal;
  }

  async #work(): Promise<void> {
    while (!this.#isPaused) {
      try {
        this.#client ??= await this.#connect();
        const { item, value, send } = this.#next();
        this.unanswered.add(`${item} ${value}`);
        const reply = await within(once.commandTimeout, send(this.#client));
        this.unanswered.delete(`${item} ${value}`);
        if (value !== null) this.acknowledged.set(item, value);
        // A key that was already missing stays lost.
        else if (reply === 1) {
          this.acknowledged.delete(item);
          this.deleted.add(item);
        }
        this.writes += 1;
        await sleep(pauseMs);
      } catch (error) {
        // As after a restart of the app: it reads its URL again.
        this.lastError = String(error);
        this.#disconnect();
        await sleep(100);
      }
    }
  }

  /** A tenth of the writes delete, and half of the rest are carts. A sixth of all keys that it writes are new. */
  #next(): Write {
    if (this.#random(10) === 0) {
      const item = `coupon:${this.#random(usualKeys)}`;
      return { item, value: null, send: (client) => client.del(item) };
    }
    const id = (count: number) => this.#random(Math.ceil(count * 1.2));
    const kinds = this.#kinds();
    const write = kinds[this.#random(2 * kinds.length)];
    return write === undefined ? this.#string(`cart:${id(this.#carts)}`) : write(id(usualKeys));
  }

  #kinds(): ((id: number) => Write)[] {
    return [
      (id) => this.#string(`order:${id}`),
      (id) => this.#string(`cache:${id}`),
      (id) => {
        const [item, value] = [`session:${id}`, this.#value()];
        const endMs = (Math.floor(Date.now() / 60_000) + monthMinutes + id) * 60_000;
        const send = (client: Client) => client.set(item, value, 'PXAT', endMs);
        return { item, value: withTtl(value, endMs - Date.now()), send };
      },
      (id) => {
        const [key, value] = [`user:${id}`, this.#value()];
        return { item: entryOf(key, 'name'), value, send: (client) => client.hset(key, 'name', value) };
      },
      () => {
        const value = this.#value();
        return { item: entryOf('jobs', value), value, send: (client) => client.rpush('jobs', value) };
      },
      () => {
        const value = this.#value();
        const id = `${Date.now()}-${this.#version}`;
        return {
          item: entryOf('events', id),
          value: `id ${value}`,
          send: (client) => client.xadd('events', id, 'id', value),
        };
      },
      () => {
        const value = this.#value();
        return { item: entryOf('tags', value), value, send: (client) => client.sadd('tags', value) };
      },
      (id) => {
        const [member, value] = [`player-${id}`, this.#value().slice(1)];
        return { item: entryOf('scores', member), value, send: (client) => client.zadd('scores', value, member) };
      },
    ];
  }

  #string(item: string): Write {
    const value = this.#value();
    return { item, value, send: (client) => client.set(item, value) };
  }

  /** No two writes have the same. */
  #value(): string {
    this.#version += 1;
    return `v${this.#version}`;
  }

  #disconnect(): void {
    this.#client?.disconnect();
    this.#client = null;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isPaused = true;
    this.#disconnect();
    await this.pause();
  }
}
