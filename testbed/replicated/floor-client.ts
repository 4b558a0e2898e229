import { setTimeout as sleep } from 'node:timers/promises';
import { RedisError, type Reply, text } from '../../packages/rediscue/src/redis/index.ts';
import { type Address, Link, type Login } from './link.ts';

/** When the primary is silent for this long, the client asks the other nodes. */
const patienceMs = 15;
const pollEveryMs = 5;
const rolePatienceMs = 250;

/**
 * Measures the shortest outage that any client can have. It knows all nodes, and asks all of them for the primary as
 * soon as that is silent, gone or refuses a write.
 */
export class FloorClient {
  readonly #links: readonly Link[];
  #leader: Link | null = null;
  /**
   * Former primaries. Their claim to be the primary is outdated until they have replicated from another node. They are
   * only used again when there is no other primary.
   */
  readonly #left = new Set<Link>();

  constructor(nodes: readonly Address[], login?: Login) {
    this.#links = nodes.map((node) => new Link(node, login));
  }

  /** Whether the write was acknowledged, by this many replicas too. An unacknowledged write may still exist. */
  async write(key: string, value: string, replicas = 0): Promise<boolean> {
    const leader = this.#leader ?? (await this.#seek());
    if (leader === null) return false;
    this.#leader = leader;
    const replies = await this.#whileItLeads(
      leader,
      leader.ask([['SET', key, value], ...(replicas > 0 ? [['WAIT', String(replicas), '1000']] : [])], 10_000),
    );
    if (replies === null || replies[0] instanceof RedisError) {
      this.#left.add(leader);
      this.#leader = null;
      return false;
    }
    return replicas === 0 || Number(replies[1]) >= replicas;
  }

  close(): void {
    for (const link of this.#links) link.close();
  }

  /** The answer, or null as soon as the silent primary was replaced. */
  async #whileItLeads(leader: Link, answer: Promise<Reply[] | null>): Promise<Reply[] | null> {
    let isAnswered = false;
    const answered = answer.finally(() => {
      isAnswered = true;
    });
    const replaced = new Promise<null>((resolve) => {
      const timer = setTimeout(async () => {
        while (!isAnswered) {
          const other = await this.#firstThatLeads(
            this.#links.filter((link) => link !== leader && !this.#left.has(link)),
          );
          if (other !== null && !isAnswered) {
            // Its late answer would be taken for that of the next command.
            leader.close();
            resolve(null);
            return;
          }
          await sleep(pollEveryMs);
        }
      }, patienceMs);
      void answered.then(() => clearTimeout(timer));
    });
    return Promise.race([answered, replaced]);
  }

  async #seek(): Promise<Link | null> {
    const found =
      (await this.#firstThatLeads(this.#links.filter((link) => !this.#left.has(link)))) ??
      (await this.#firstThatLeads([...this.#left]));
    if (found === null) await sleep(pollEveryMs);
    return found;
  }

  #firstThatLeads(links: readonly Link[]): Promise<Link | null> {
    return new Promise((resolve, reject) => {
      const asked = links.map(async (link) => {
        const [reply] = (await link.ask([['ROLE']], rolePatienceMs)) ?? [];
        const role = Array.isArray(reply) ? text(reply[0]) : undefined;
        if (role === 'master') resolve(link);
        if (role === 'slave') this.#left.delete(link);
      });
      Promise.all(asked).then(() => resolve(null), reject);
    });
  }
}
