import { setTimeout as sleep } from 'node:timers/promises';
import { RedisError, text } from '../../packages/rediscue/src/redis/index.ts';
import { type Address, Link, type Login } from './link.ts';

/** A time in which a node took every write. Wall clock in ms. Both ends are proven. */
export interface Reign {
  port: number;
  from: number;
  to: number;
}

const now = () => performance.timeOrigin + performance.now();

/** Checks all nodes repeatedly for who takes writes, by writing. */
export class Watcher {
  readonly reigns: Reign[] = [];
  /** When a node first said that it is the primary, whether it took writes or not. */
  readonly promotions: { port: number; at: number }[] = [];
  readonly #links: readonly Link[];
  readonly #everyMs: number;
  readonly #watching: Promise<unknown>;
  #isOver = false;

  /** `from` is our own address. With one that the firewall lets through, it sees both sides of a cut network. */
  constructor(
    nodes: readonly Address[],
    { login, from, everyMs = 10 }: { login?: Login; from?: string; everyMs?: number } = {},
  ) {
    this.#links = nodes.map((node) => new Link(node, login, from));
    this.#everyMs = everyMs;
    this.#watching = Promise.all(this.#links.map((link) => this.#watch(link)));
  }

  async end(): Promise<void> {
    this.#isOver = true;
    await this.#watching;
    for (const link of this.#links) link.close();
  }

  /** The nodes that took the last write. */
  leaders(): number[] {
    return [...this.#current.keys()];
  }

  /** Times in which two nodes took writes, the longest first. */
  doubles(since = 0): { ports: [number, number]; from: number; ms: number }[] {
    return this.reigns
      .flatMap((one, index) => this.reigns.slice(index + 1).map((other) => ({ one, other })))
      .filter(({ one, other }) => one.port !== other.port)
      .map(({ one, other }) => {
        const from = Math.max(one.from, other.from);
        return { ports: [one.port, other.port] as [number, number], from, ms: Math.min(one.to, other.to) - from };
      })
      .filter(({ from, ms }) => ms > 0 && from + ms > since)
      .toSorted((a, b) => b.ms - a.ms);
  }

  readonly #current = new Map<number, Reign>();

  async #watch(link: Link): Promise<void> {
    const { port } = link.address;
    let led = false;
    while (!this.#isOver) {
      const asked = now();
      const [role, written] =
        (await link.ask([['ROLE'], ['SET', `watched:${port}`, String(Math.round(asked)), 'PX', '60000']], 500)) ?? [];
      const leads = Array.isArray(role) && text(role[0]) === 'master';
      if (leads && !led) this.promotions.push({ port, at: now() });
      led = leads;
      const reign = this.#current.get(port);
      if (written === undefined || written instanceof RedisError) this.#current.delete(port);
      else if (reign === undefined) {
        const begun = { port, from: now(), to: asked };
        this.reigns.push(begun);
        this.#current.set(port, begun);
      } else reign.to = asked;
      await sleep(this.#everyMs);
    }
  }
}
