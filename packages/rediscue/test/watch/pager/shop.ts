import type { ChildProcess } from 'node:child_process';
import { join } from 'node:path';
import { eventually, type Server, smallDisk, type World } from '../../../../../testbed/index.ts';
import { type Project, Site, type Watch } from '../site.ts';

const sentinelPorts = [26379, 26380, 26381];
/** The app writes ten times a second, so a longer pause is an outage. */
const longestPauseMs = 1_000;

/**
 * A Redis as somebody sets it up by hand: a primary, a replica, three Sentinels and one password. A BullMQ app uses it,
 * and `rediscue watch` watches it. Needs root.
 */
export class Shop {
  readonly site: Site;
  readonly project: Project;
  readonly servers: Server[] = [];
  readonly sentinels: Server[] = [];
  readonly #writes: number[] = [];
  worker: ChildProcess | null = null;
  watch: Watch | null = null;

  private constructor(world: World) {
    this.site = new Site(world);
    const hosts = sentinelPorts.map((port) => `127.0.0.1:${port}`).join(',');
    this.project = this.site.project('shop', {
      '.env': `REDIS_URL=sentinel://:${this.site.password}@${hosts}/mymaster\n`,
    });
  }

  /** `downAfterMs`: how long the Sentinels wait for a server. `isPreferred`: the agent gets the processor first. */
  static async start(world: World, { downAfterMs = 5_000, isPreferred = true } = {}): Promise<Shop> {
    const shop = new Shop(world);
    for (const port of [6379, 6380]) shop.servers.push(await shop.#startServer(port));
    for (const port of sentinelPorts) shop.sentinels.push(await shop.#startSentinel(port, downAfterMs));
    await shop.fill();
    let rest = '';
    shop.#startApp('web', (text) => {
      const lines = (rest + text).split('\n');
      rest = lines.pop() ?? '';
      shop.#writes.push(...lines.map(Number).filter((at) => at > 0));
    });
    shop.startWorker();
    await shop.healthy();
    shop.watch = await shop.project.watch(undefined, isPreferred);
    for (const { port } of shop.servers) await shop.project.probed(port);
    return shop;
  }

  /** The primary and the replica, as the last Sentinel knows them. No fault touches that one. */
  async roles(): Promise<{ primary: Server; replica: Server }> {
    const address = await this.sentinels.at(-1)?.call('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster');
    const [first, second] = this.servers as [Server, Server];
    const isFirst = String(address).endsWith(`,${first.port}`);
    return isFirst ? { primary: first, replica: second } : { primary: second, replica: first };
  }

  /** Writes the shop's 50,000 orders. */
  async fill(): Promise<void> {
    const { primary } = await this.roles();
    const script = "for i = ARGV[1], ARGV[2] - 1 do redis.call('SET', 'order:' .. i, string.rep('x', 100)) end";
    const client = await primary.client();
    for (let from = 0; from < 44_000; from += 1_000)
      await client.call('EVAL', script, '0', `${from}`, `${from + 1_000}`);
    // A loss is resolved at 90 % of the keys. With the rest in one step, the agent has seen all of them by then.
    await client.call('EVAL', script, '0', '44000', '50000');
    client.close();
  }

  startWorker(): void {
    this.worker = this.#startApp('worker', () => undefined);
  }

  /** Waits until the replica follows, all Sentinels see every server, and the app writes. */
  async healthy(): Promise<void> {
    await eventually('the replica follows', async () => {
      const { replica } = await this.roles();
      return String(await replica.call('INFO', 'replication')).includes('master_link_status:up');
    });
    for (const sentinel of this.sentinels)
      await eventually(`the Sentinel on port ${sentinel.port} sees every server`, async () => {
        const replicas = String(await sentinel.call('SENTINEL', 'REPLICAS', 'mymaster'));
        const others = String(await sentinel.call('SENTINEL', 'CKQUORUM', 'mymaster'));
        return /flags,slave,.*master-link-status,ok/.test(replicas) && others.includes('3 usable');
      });
    const now = Date.now();
    await eventually('the app writes', () => (this.#writes.at(-1) ?? 0) > now);
  }

  /** For how long the app could not write since then, in ms. */
  outageSince(since: number): number {
    const times = [since, ...this.#writes.filter((at) => at > since), Date.now()];
    const pauses = times.slice(1).map((at, index) => at - (times[index] ?? at));
    return pauses.filter((ms) => ms > longestPauseMs).reduce((sum, ms) => sum + ms, 0);
  }

  #startServer(port: number): Promise<Server> {
    const dir = join(this.site.world.folder, `disk-${port}`);
    smallDisk(this.site.world, dir, 128 * 1024 ** 2);
    const follows = port === 6379 ? {} : { replicaof: '127.0.0.1 6379' };
    const config = { dir, appendonly: 'yes', maxmemory: '64mb', maxclients: '200', ...follows };
    return this.site.server(port, { config });
  }

  async #startSentinel(port: number, downAfterMs: number): Promise<Server> {
    const { password } = this.site;
    const config = {
      // A Sentinel refuses this line of the site's servers.
      masterauth: [],
      'sentinel monitor': 'mymaster 127.0.0.1 6379 2',
      'sentinel auth-pass': `mymaster ${password}`,
      'sentinel down-after-milliseconds': `mymaster ${downAfterMs}`,
      'sentinel failover-timeout': 'mymaster 10000',
    };
    return this.site.server(port, { sentinel: true, config });
  }

  #startApp(name: string, onOutput: (text: string) => void): ChildProcess {
    const { world, network, password } = this.site;
    const app = [process.execPath, join(import.meta.dirname, 'app.ts'), name, sentinelPorts.join(',')];
    const [command = '', ...args] = [...network.exec, ...app];
    return world.spawn(command, args, { env: { ...process.env, REDIS_PASSWORD: password }, onOutput });
  }
}
