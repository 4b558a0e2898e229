import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, Redis } from 'ioredis';
import { once, within } from './connect.ts';
import { entryOf, type Items, withTtl } from './items.ts';

export type Client = Redis | Cluster;
type Write = { item: string; value: string; send(client: Client): Promise<unknown> };

const monthSeconds = 30 * 86_400;
const pauseMs = 10;
/** Of each kind of key, at the start. */
const usualKeys = 300;

/** A shop that keeps writing, and keeps its own list of the writes that Redis has acknowledged. */
export class App implements AsyncDisposable {
  /** What Redis has to have. */
  readonly acknowledged: Items = new Map();
  /** Writes without a reply. Redis may have them, or not. */
  readonly unanswered = new Set<string>();
  writes = 0;
  lastError = '';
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

  /** Writes the data that the shop has at the start. */
  async fill(): Promise<void> {
    const some = (count: number, write: (id: number) => Write) => Array.from({ length: count }, (_, id) => write(id));
    const writes = [
      ...some(this.#carts, (id) => this.#string(`cart:${id}`)),
      ...this.#kinds().flatMap((write) => some(usualKeys, write)),
    ];
    const client = await this.#connect();
    try {
      for (let at = 0; at < writes.length; at += 2000)
        await Promise.all(writes.slice(at, at + 2000).map(({ send }) => send(client)));
    } finally {
      client.disconnect();
    }
    for (const { item, value } of writes) this.acknowledged.set(item, value);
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
        await within(once.commandTimeout, send(this.#client));
        this.unanswered.delete(`${item} ${value}`);
        this.acknowledged.set(item, value);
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

  /** Half of the writes are carts. A sixth of all keys that it writes are new. */
  #next(): Write {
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
        const send = (client: Client) => client.set(item, value, 'EX', monthSeconds);
        return { item, value: withTtl(value, monthSeconds * 1000), send };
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
        return { item: entryOf('events', value), value, send: (client) => client.xadd('events', '*', 'id', value) };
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
