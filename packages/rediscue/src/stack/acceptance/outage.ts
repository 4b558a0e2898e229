import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { RedisError } from '../../redis/index.ts';
import { layout } from '../layout.ts';
import type { Stack } from '../stack.ts';
import { Disproved } from './disproved.ts';
import { enter, type Session } from './session.ts';

const everyMs = 1;

/**
 * A client that writes all the time. When a write is refused it searches all nodes for the primary. So it measures the
 * outage itself, without the delays of a client library.
 */
export class Writer implements AsyncDisposable {
  /** The longest time between two acknowledged writes. */
  longestMs = 0;
  acknowledged = 0;
  readonly #end = new AbortController();
  readonly #loop: Promise<void>;

  /** It selects the keys of one shard in a cluster. */
  readonly tag: string;

  constructor(stack: Stack, folder: string, password: string, tag: string) {
    this.tag = tag;
    this.#loop = this.#write(
      stack,
      stack.tls ? readFileSync(layout(folder).certificates.authority) : null,
      password,
      tag,
    );
  }

  /** Waits for one more acknowledged write: only that ends an outage. */
  async next(signal: AbortSignal): Promise<void> {
    const before = this.acknowledged;
    while (this.acknowledged === before) await sleep(everyMs, undefined, { signal });
  }

  async #write({ nodes, host }: Stack, authority: Buffer | null, password: string, tag: string): Promise<void> {
    const { signal } = this.#end;
    const key = `rediscue:acceptance:${tag === '' ? '' : `{${tag}}:`}outage:${process.pid}`;
    let session: Session | null = null;
    let last = Number.NaN;
    for (let at = 0; !signal.aborted; ) {
      const node = nodes[at % nodes.length];
      try {
        session ??= await enter({ host, port: node?.port ?? 0 }, authority, 'app', password, signal);
        const reply = await session.ask('SET', key, String(this.acknowledged), 'EX', '60');
        if (reply instanceof RedisError) throw new Disproved(reply.text);
        const now = performance.now();
        if (this.acknowledged > 0) this.longestMs = Math.max(this.longestMs, now - last);
        last = now;
        this.acknowledged += 1;
      } catch (error) {
        session?.close();
        session = null;
        at += 1;
        if (!signal.aborted && !(error instanceof Disproved)) throw error;
      }
      await sleep(everyMs);
    }
    await session?.ask('DEL', key).catch(() => undefined);
    session?.close();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#end.abort();
    await this.#loop;
  }
}
