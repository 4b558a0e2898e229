import type { Server, World } from '../../../../testbed/index.ts';
import { alertRules } from '../../src/diagnose/judge/causes/alerts/index.ts';
import { probeOf, targetAt } from '../../src/watch/probes/probe.fixture.ts';
import type { ServerProbe } from '../../src/watch/probes/server-probe.ts';
import { Series } from '../../src/watch/series/series.ts';
import { Watch } from '../../src/watch/series/simulated.fixture.ts';

const rules = Object.values(alertRules).flat();
/** A machine that runs other tests too is slow now and then. */
const isNoise = (rule: string) => alertRules.latency?.some(({ id }) => id === rule);

interface Options {
  sentinels?: readonly Server[];
  /** How long a probe waits, in ms. */
  limitMs?: number;
}

/** Servers whose answers are real, and whose clock runs as fast as they are asked. */
export class Group {
  readonly #watch = new Watch(new Series(), rules);
  readonly #servers: readonly { server: Server; isSentinel: boolean }[];
  readonly #probes: readonly ServerProbe[];
  #at = Date.now();

  constructor(world: World, servers: readonly Server[], { sentinels = [], limitMs = 5000 }: Options = {}) {
    this.#servers = [...servers, ...sentinels].map((server) => ({ server, isSentinel: sentinels.includes(server) }));
    this.#probes = this.#servers.map(({ server, isSentinel }) => {
      const { login } = server.options;
      const url = `rediss://127.0.0.1:${server.port}?ssl_ca_certs=${login?.tls?.ca}`;
      const secured = login?.tls === undefined ? {} : { target: targetAt(url) };
      return probeOf(world, server, { isSentinel, limitMs, renewMs: 60_000, ...secured });
    });
  }

  /** Asks all of them so often in so many seconds, and returns the rules that fire at the end. */
  async pass(seconds: number, rounds = 20, between: () => Promise<unknown> = async () => undefined): Promise<string[]> {
    let firing: string[] = [];
    for (let round = 0; round < rounds; round += 1) {
      await between();
      this.#at += (seconds * 1000) / rounds;
      for (const [index, { server, isSentinel }] of this.#servers.entries()) {
        const kind = isSentinel ? 'sentinel' : 'server';
        const subject = { kind, group: 'shop', host: 'one', instance: `127.0.0.1:${server.port}` } as const;
        const result = await this.#probes[index]?.probe();
        this.#watch.series.record(subject, this.#at, result?.samples ?? []);
      }
      const alerts = this.#watch.judge(this.#at);
      firing = alerts.filter(({ state }) => state === 'firing').map(({ rule }) => rule);
    }
    return [...new Set(firing)].toSorted();
  }

  /** What fires on servers that nobody disturbs. */
  async rest(seconds: number): Promise<string[]> {
    return (await this.pass(seconds, seconds / 30)).filter((rule) => !isNoise(rule));
  }
}
