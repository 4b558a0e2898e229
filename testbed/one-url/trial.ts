// Four apps with one URL each, on a rendered stack with the proxy, through one fault after another.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { eventually } from '../eventually.ts';
import { type App, startApps, type Write } from './apps.ts';
import { cutOff, freeze, kill, type Repair } from './faults.ts';

/** A running stack, as its user reaches it. */
export interface Site {
  /** `HOST:PORT` of the proxy, and of each Sentinel. */
  proxy: string;
  sentinels: readonly string[];
  password(user: string): string;
  /** The file of the stack's authority. Null without TLS. */
  authority: string | null;
  report(text: string): void;
}

const patiently = { withinMs: 180_000, everyMs: 250 };
/** The proxy has closed its connections to a former primary by then. */
const closedMs = 2000;

export class Trial {
  readonly #site: Site;
  #apps: App[] = [];

  constructor(site: Site) {
    this.#site = site;
  }

  /** Default: the proxy's URL with the present password of `app`. */
  async startApps(url?: string): Promise<void> {
    const { proxy, password, authority } = this.#site;
    this.stopApps();
    await this.settled();
    this.#apps = startApps(url ?? `${authority ? 'rediss' : 'redis'}://app:${password('app')}@${proxy}`, authority);
    await this.#writing();
  }

  stopApps(): void {
    for (const app of this.#apps) app.stop();
  }

  /** The faults that every runner has. */
  async faults(): Promise<void> {
    await this.failover('kill -9', kill);
    await this.failover('A frozen primary', freeze);
    await this.failover('A partition', cutOff);
    await this.unnoticed('A dead Sentinel', () => kill(this.#site.sentinels[0] as string));
  }

  /** After the Sentinels' switch, all apps write again, and the former primary gets nothing when it is back. */
  async failover(title: string, fault: (primary: string) => Repair): Promise<void> {
    const former = await this.primary();
    const repair = fault(former);
    await eventually('the Sentinels switch', async () => (await this.primary()) !== former, {
      ...patiently,
      everyMs: 20,
    });
    const switched = performance.now();
    await sleep(closedMs);
    await this.#writing();
    repair();
    await this.settled();
    await this.#writing();
    assert.notEqual(await this.primary(), former);
    const times: string[] = [];
    for (const app of this.#apps) {
      const since = app.writes.filter(({ at }) => at > switched);
      const lost = await this.lost(since);
      assert.deepEqual(
        lost.filter(({ at }) => at > switched + closedMs),
        [],
        `${app.name} wrote to the former primary`,
      );
      const first = since.find((write) => !lost.includes(write)) as Write;
      times.push(
        `${app.name} ${Math.round(first.at - switched)} ms${lost.length > 0 ? ` (${lost.length} lost since)` : ''}`,
      );
    }
    this.#site.report(`${title}: writing again after the switch: ${times.join(', ')}.`);
  }

  /** No app notices it. */
  async unnoticed(title: string, fault: () => Repair): Promise<void> {
    const errors = await this.losesNothing(title, async () => {
      const repair = fault();
      await sleep(8000);
      repair();
    });
    assert.deepEqual(errors, []);
  }

  /** No acknowledged write is lost, and no app gets READONLY. Returns the errors that the apps got. */
  async losesNothing(title: string, change: () => Promise<unknown>): Promise<string[]> {
    await this.#writing();
    const began = performance.now();
    await change();
    await this.settled();
    await this.#writing();
    const [gaps, errors] = [[] as string[], [] as string[]];
    for (const app of this.#apps) {
      const writes = app.writes.filter(({ at }) => at > began);
      assert.deepEqual(await this.lost(writes), [], `${app.name} has lost writes`);
      const gap = writes.reduce((most, { at }, index) => Math.max(most, at - (writes[index - 1]?.at ?? began)), 0);
      const kinds = app.errors.filter(({ at }) => at > began).map(({ kind }) => kind);
      assert.doesNotMatch(kinds.join(), /readonly/i, `${app.name} has written to a replica`);
      gaps.push(
        `${app.name} ${Math.round(gap)} ms${kinds.length > 0 ? ` (${kinds.length} × ${[...new Set(kinds)]})` : ''}`,
      );
      errors.push(...kinds);
    }
    this.#site.report(`${title}: nothing lost. Longest pause: ${gaps.join(', ')}.`);
    return errors;
  }

  /** The server that most Sentinels name. Throws when there is none. */
  async primary(): Promise<string> {
    const { sentinels } = this.#site;
    const named = await Promise.all(
      sentinels.map((each) =>
        this.#ask(each, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'primary').then(
          (reply) => (reply as string[]).join(':'),
          () => null,
        ),
      ),
    );
    const primary = named.find((one) => one !== null && named.filter((each) => each === one).length * 2 > named.length);
    assert.ok(primary, `the Sentinels name ${named.join(', ')}`);
    return primary;
  }

  /** Waits until every Sentinel sees two working replicas and two other Sentinels, and the proxy leads somewhere. */
  async settled(): Promise<void> {
    const isWhole = async (sentinel: string) => {
      const replicas = (await this.#ask(sentinel, 'SENTINEL', 'REPLICAS', 'primary')) as unknown[];
      const working = replicas.filter((each) =>
        /"flags"[,:]"slave".*"master-link-status"[,:]"ok"/.test(JSON.stringify(each)),
      );
      const usable = await this.#ask(sentinel, 'SENTINEL', 'CKQUORUM', 'primary');
      const info = await this.#ask(sentinel, 'INFO', 'sentinel');
      return working.length === 2 && String(usable).startsWith('OK 3') && String(info).includes('sentinel_tilt:0');
    };
    for (const sentinel of this.#site.sentinels)
      await eventually(`${sentinel} sees the whole stack`, () => isWhole(sentinel), { ...patiently, everyMs: 1000 });
    const hasReplicas = async () =>
      String(await this.#ask(this.#site.proxy, 'INFO', 'replication')).match(/state=online/g)?.length === 2;
    await eventually('the proxy leads to a primary with its replicas', hasReplicas, patiently);
  }

  async #writing(): Promise<void> {
    const now = performance.now();
    for (const { name, writes } of this.#apps)
      await eventually(`${name} writes`, () => (writes.at(-10)?.at ?? 0) > now, patiently);
  }

  /** The writes that the primary doesn't have. */
  async lost(writes: readonly Write[]): Promise<Write[]> {
    const script =
      'local found = {} for i, key in ipairs(KEYS) do found[i] = redis.call("EXISTS", key) end return found';
    const keys = writes.map(({ key }) => key);
    const found = (await this.#ask(await this.primary(), 'EVAL', script, String(keys.length), ...keys)) as number[];
    return writes.filter((_, index) => found[index] !== 1);
  }

  async #ask(address: string, command: string, ...args: string[]): Promise<unknown> {
    const { authority, password } = this.#site;
    const client = new Redis(`redis://admin:${password('admin')}@${address}`, {
      ...(authority !== null && { tls: { ca: readFileSync(authority) } }),
      lazyConnect: true,
      enableReadyCheck: false,
      disableClientInfo: true,
      retryStrategy: null,
      connectTimeout: 2000,
      commandTimeout: 5000,
    }).on('error', () => undefined);
    try {
      await client.connect();
      return await client.call(command, args);
    } finally {
      client.disconnect();
    }
  }
}
