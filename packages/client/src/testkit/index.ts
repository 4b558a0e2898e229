import { setTimeout as sleep } from 'node:timers/promises';
import { type Config, findServer, ServerProcess } from './process.ts';

export interface TestRedisOptions {
  /** Lines of redis.conf: `{ maxmemory: '10mb', requirepass: 'secret' }`. */
  config?: Config;
  /** Replicas of the primary. `failover()` starts one if there is none. */
  replicas?: number;
  /** Sentinels that watch the primary under the name `mymaster`. */
  sentinels?: number;
  /** Default: the first redis-server or valkey-server on PATH. */
  program?: string;
}

/**
 * Starts a real Redis or Valkey for one test or test file. It is gone when the test process exits, even if that is
 * killed.
 *
 *     await using redis = await testRedis();
 */
export async function testRedis(options: TestRedisOptions = {}): Promise<TestRedis> {
  const redis = new TestRedis(options);
  try {
    await redis.start();
  } catch (error) {
    await redis.close();
    throw error;
  }
  return redis;
}

const primaryName = 'mymaster';

class TestRedis implements AsyncDisposable {
  readonly #program: string;
  readonly #options: TestRedisOptions;
  /** The primary first. */
  #servers: ServerProcess[] = [];
  #sentinels: ServerProcess[] = [];

  constructor(options: TestRedisOptions) {
    if (process.platform === 'win32')
      throw new Error('On Windows, the test kit needs WSL (Windows Subsystem for Linux).');
    this.#options = options;
    this.#program = options.program ?? findServer();
  }

  async start(): Promise<void> {
    const { replicas = 0, sentinels = 0 } = this.#options;
    this.#servers.push(await this.#server());
    for (let index = 0; index < Math.max(replicas, Math.min(sentinels, 1)); index += 1) await this.#addReplica();
    for (let index = 0; index < sentinels; index += 1) {
      const quorum = Math.floor(sentinels / 2) + 1;
      const config = {
        'sentinel monitor': `${primaryName} 127.0.0.1 ${this.port} ${quorum}`,
        'sentinel down-after-milliseconds': `${primaryName} 1000`,
        'sentinel failover-timeout': `${primaryName} 5000`,
        ...(this.#password && { 'sentinel auth-pass': `${primaryName} ${this.#password}` }),
      };
      this.#sentinels.push(await ServerProcess.start(this.#program, config, 'sentinel'));
    }
    const known = new RegExp(`status=ok,.*slaves=${this.#servers.length - 1},sentinels=${sentinels}$`);
    for (const sentinel of this.#sentinels) await sentinel.until('master0', known);
  }

  get #primary(): ServerProcess {
    const [primary] = this.#servers;
    if (!primary) throw new Error('The test server is closed.');
    return primary;
  }

  /** The port of the primary. */
  get port(): number {
    return this.#primary.port;
  }

  /** Leads to the primary. After a failover, this is another server. */
  get url(): string {
    return `redis://${this.#password ? `:${encodeURIComponent(this.#password)}@` : ''}127.0.0.1:${this.port}`;
  }

  get #password(): string {
    return String(this.#options.config?.requirepass ?? '');
  }

  /** For ioredis: `new Redis(redis.sentinel)`. */
  get sentinel(): { name: string; sentinels: { host: string; port: number }[]; password?: string } {
    const sentinels = this.#sentinels.map(({ port }) => ({ host: '127.0.0.1', port }));
    return { name: primaryName, sentinels, ...(this.#password && { password: this.#password }) };
  }

  /** The server keeps its connections, but no longer answers. */
  freeze(): void {
    this.#primary.signal('SIGSTOP');
  }

  thaw(): void {
    this.#primary.signal('SIGCONT');
  }

  /** Closes all connections of clients. With `refuse`, the server refuses new ones until `accept()`. */
  async cut({ refuse = false }: { refuse?: boolean } = {}): Promise<void> {
    const { control } = this.#primary;
    if (refuse) await control.call('CONFIG', 'SET', 'port', 0);
    for (const type of ['normal', 'pubsub']) await control.call('CLIENT', 'KILL', 'TYPE', type);
  }

  async accept(): Promise<void> {
    await this.#primary.control.call('CONFIG', 'SET', 'port', this.port);
  }

  /** The memory is full: writes fail with OOM until `flush()`. Reads still work. */
  async fill(): Promise<void> {
    await this.#primary.control.call('CONFIG', 'SET', 'maxmemory-policy', 'noeviction');
    await this.#primary.control.call('CONFIG', 'SET', 'maxmemory', 1);
  }

  /** Deletes all keys, and makes room after `fill()`. */
  async flush(): Promise<void> {
    const { 'maxmemory-policy': policy = 'noeviction', maxmemory = 0 } = this.#options.config ?? {};
    await this.#primary.control.call('CONFIG', 'SET', 'maxmemory', maxmemory);
    await this.#primary.control.call('CONFIG', 'SET', 'maxmemory-policy', policy);
    await this.#primary.control.call('FLUSHALL');
  }

  /**
   * A replica becomes the primary, and the old primary its replica. Clients that stay there get READONLY; with
   * Sentinels, they are disconnected and find the new one.
   */
  async failover(): Promise<void> {
    if (this.#servers.length === 1) await this.#addReplica();
    const old = this.#primary;
    const next = await this.#promoted(old);
    for (const server of this.#servers.filter((each) => each !== next))
      await server.control.call('REPLICAOF', '127.0.0.1', next.port);
    this.#servers = [next, ...this.#servers.filter((each) => each !== next)];
    // A Sentinel does the same, but only after ten seconds.
    if (this.#sentinels.length > 0) await old.control.call('CLIENT', 'KILL', 'TYPE', 'normal');
    await old.until('master_link_status', 'up');
  }

  /** Makes a replica the primary. */
  async #promoted(old: ServerProcess): Promise<ServerProcess> {
    const [sentinel] = this.#sentinels;
    if (sentinel) {
      await failOver(sentinel);
      await sentinel.until('master0', new RegExp(`address=(?!127.0.0.1:${old.port},)`));
    } else await this.#servers[1]?.control.call('REPLICAOF', 'NO', 'ONE');
    for (const server of this.#servers) if (server !== old && (await server.info('role')) === 'master') return server;
    throw new Error('No replica became the primary.');
  }

  async close(): Promise<void> {
    const all = [...this.#sentinels, ...this.#servers];
    this.#sentinels = [];
    this.#servers = [];
    await Promise.all(all.map((server) => server.stop()));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  #server(more: Config = {}): Promise<ServerProcess> {
    const login = this.#password ? { masterauth: this.#password } : {};
    const config = { save: '""', 'repl-diskless-sync-delay': 0, ...login, ...this.#options.config, ...more };
    return ServerProcess.start(this.#program, config);
  }

  async #addReplica(): Promise<void> {
    const replica = await this.#server({ replicaof: `127.0.0.1 ${this.port}` });
    this.#servers.push(replica);
    await replica.until('master_link_status', 'up');
  }
}

/** A Sentinel that has just started needs a moment until it trusts a replica. */
async function failOver(sentinel: ServerProcess): Promise<void> {
  const since = performance.now();
  for (;;) {
    try {
      await sentinel.control.call('SENTINEL', 'FAILOVER', primaryName);
      return;
    } catch (error) {
      if (!String(error).includes('NOGOODSLAVE') || performance.now() - since > 30_000) throw error;
      await sleep(50);
    }
  }
}

export type { TestRedis };
