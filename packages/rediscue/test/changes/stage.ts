import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { delimiter, dirname, isAbsolute, join } from 'node:path';
import { Cluster, Redis } from 'ioredis';
import {
  eventually,
  patientSentinels,
  projectFolder,
  type Server,
  type ServerOptions,
  startCluster,
  startReplicated,
  startSentinels,
  type World,
} from '../../../../testbed/index.ts';
import type { Client } from './app.ts';
import { type Access, host, infoOf, once, within, withServer } from './connect.ts';
import { type Machine, restartContainers, startContainer } from './container.ts';
import { Evictions } from './evictions.ts';
import { install } from './past/install.ts';
import { ManagedServer } from './runners/installed.ts';
import { hostOf, type StageOptions, type Started, type Topology } from './stage-options.ts';

/** Real servers, and the folder of a project that uses them. */
export class Stage {
  readonly evictions: Evictions = new Evictions(() =>
    this.servers.map((each) => this.on(each, infoOf).catch(() => null)),
  );
  readonly world: World;
  readonly topology: Topology;
  /** Those with data. The first one is a primary at the start. */
  servers: readonly Server[];
  readonly first: Server;
  readonly sentinels: readonly Server[];
  readonly folder: string;
  /** Null: Rediscue runs on this machine. */
  readonly machine: Machine | null;
  readonly environment: Readonly<Record<string, string>>;
  /** Settings that a person has changed without saving them. */
  readonly setByHand = new Set<string>();
  /** The scene has left a server with files that it can't load. */
  isDamaged = false;
  /** A snapshot that a person has put into the data folder, and has no other copy of. */
  copiedIn: Buffer | null = null;
  readonly options: StageOptions;
  readonly started: Started;
  readonly configCommand: string;
  /** How long it may take until Redis works. Without Sentinels or a cluster, nobody waits for a vote. */
  readonly patienceMs: number;
  readonly #tls: Pick<Access, 'tls'>;
  /** The user of each password that the project has had. */
  readonly #users = new Map<string, string>();

  private constructor(world: World, options: StageOptions, started: Started) {
    const { servers, sentinels, url, adminUrl, caFile, machine } = started;
    const { topology, files, hasServerFiles } = options;
    const variables = options.setup?.isUrlTyped ? '' : `REDIS_URL=${url}\n`;
    this.options = options;
    this.started = started;
    this.configCommand = options.setup?.configCommand ?? 'CONFIG';
    this.patienceMs = options.setup ? 6000 : 60_000;
    this.#tls = caFile === undefined ? {} : { tls: { ca: readFileSync(caFile) } };
    this.world = world;
    this.topology = topology;
    this.servers = servers;
    this.first = servers[0] as Server;
    this.sentinels = sentinels;
    this.folder = projectFolder(world, { '.env': variables, ...files }, hasServerFiles ? '.' : 'project');
    this.machine = machine ?? null;
    this.environment = machine?.environment ?? {
      // No container engine of this machine belongs to the check.
      ...(hostOf(options.runner) !== 'docker' && { DOCKER_HOST: 'unix:///nonexistent' }),
      // A backup is verified by a server of its own version.
      PATH: [...(isAbsolute(options.binary) ? [dirname(options.binary)] : []), process.env.PATH].join(delimiter),
      ...(caFile && { REDIS_TLS_CA_FILE: caFile }),
      ...(adminUrl && options.setup?.hasAdminUrl && { REDIS_ADMIN_URL: adminUrl }),
    };
    // A user without a password accepts any.
    this.#users.set(options.password ?? 'any', 'default');
    this.#access();
  }

  static async start(world: World, options: StageOptions): Promise<Stage> {
    if (options.setup === undefined) return new Stage(world, options, await startServers(world, options));
    const stage = new Stage(world, options, await install(world, options, options.setup));
    for (const server of stage.servers) await stage.startAgain(server);
    return stage;
  }

  /** As the project has it now. */
  get url(): string {
    return /^REDIS_URL=(.*)$/m.exec(readFileSync(join(this.folder, '.env'), 'utf8'))?.[1] ?? this.started.url;
  }

  get #user(): string {
    return /\/\/(\w+):[^@/]*@/.exec(this.url)?.[1] ?? 'default';
  }

  get password(): string | null {
    const written = /:([^:@/]+)@/.exec(this.url)?.[1];
    return written === undefined ? null : decodeURIComponent(written);
  }

  /** Puts the project's URL, that of a pair's replica, and the first and last server into a command. */
  filledIn(line: string): string {
    return line
      .replace('FIRST', `${host}:${this.first.port}`)
      .replace('LAST', `${host}:${this.servers.at(-1)?.port}`)
      .replace(/\bREPLICA\b/, this.url.replace(/\d+$/, String(this.servers.at(-1)?.port)))
      .replace(/\bURL\b/, this.url);
  }

  /** The default user goes first, because the app's may not see everything. Of its passwords, the newest does. */
  #access(): Access {
    if (this.password !== null) this.#users.set(this.password, this.#user);
    // If the app has its own user, only a run's folder has the new password of the default user.
    const runs = join(this.folder, '.rediscue/runs');
    for (const run of this.#user !== 'default' && existsSync(runs) ? readdirSync(runs) : []) {
      for (const file of ['password-default', 'default-password'].map((name) => join(runs, run, name)))
        if (existsSync(file)) this.#users.set(readFileSync(file, 'utf8').trim() || 'any', 'default');
    }
    const logins = [...this.#users].map(([password, user]) => [user, password] as const).toReversed();
    return { ...this.#tls, logins: logins.toSorted(([a], [b]) => Number(b === 'default') - Number(a === 'default')) };
  }

  /** It stays down. */
  forget(server: Server): void {
    this.servers = this.servers.filter((each) => each !== server);
  }

  on<Result>({ port }: Server, work: (redis: Redis) => Promise<Result>): Promise<Result> {
    return withServer(port, this.#access(), work);
  }

  /** Sends a command to each of these servers. */
  async send(servers: readonly Server[], command: string, ...words: string[]): Promise<unknown[]> {
    const name = command === 'CONFIG' ? this.configCommand : command;
    return await Promise.all(servers.map((server) => this.on(server, (redis) => redis.call(name, ...words))));
  }

  /** Sends a command as the app would. */
  async sendAsApp(command: string, ...words: string[]): Promise<unknown> {
    const client = await this.connectApp();
    try {
      return await client.call(command, ...words);
    } finally {
      client.disconnect();
    }
  }

  /** CONFIG SET on all servers, without CONFIG REWRITE. */
  async configureByHand(name: string, value: string): Promise<void> {
    this.setByHand.add(name);
    await this.send(this.servers, 'CONFIG', 'SET', name, value);
  }

  /** The servers that the app writes to. */
  async primaries(): Promise<Server[]> {
    const [sentinel] = this.sentinels;
    if (sentinel !== undefined) {
      const [, port] = (await withServer(sentinel.port, { logins: [] }, (redis) =>
        redis.call('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster'),
      )) as string[];
      return this.servers.filter((server) => server.port === Number(port));
    }
    const roleOf = async (server: Server) => (await this.on(server, infoOf).catch(() => null))?.role;
    const roles = await Promise.all(this.servers.map(roleOf));
    return this.servers.filter((_, index) => roles[index] === 'master');
  }

  async untilLinked(): Promise<void> {
    const isOver = async () => {
      const all = await Promise.all(this.servers.map((server) => this.on(server, infoOf)));
      // They follow each other.
      const isOurs = (port?: string) => this.servers.some((server) => server.port === Number(port));
      const isHopeless = this.sentinels.length === 0 && all.every(({ master_port: port }) => isOurs(port));
      return isHopeless || all.every((info) => info.master_link_status !== 'down');
    };
    await eventually('all replicas have a link', isOver, { withinMs: this.patienceMs });
  }

  /** A replica reports its link as up a moment before its primary begins to send it writes. */
  async untilCopied(): Promise<void> {
    for (const primary of await this.primaries())
      await eventually('the replicas have all writes', async () => {
        const info = await this.on(primary, infoOf);
        const replicas = Object.entries(info).filter(([name]) => /^slave\d+$/.test(name));
        return replicas.every(([, state]) => state.includes(`,offset=${info.master_repl_offset},`));
      });
  }

  /** A connection as the app makes it: with ioredis, and the password of the project. */
  async connectApp(): Promise<Client> {
    const { password } = this;
    const login = { ...(password !== null && { password }), ...(this.#user !== 'default' && { username: this.#user }) };
    const options = { ...once, ...this.#tls, ...login, connectionName: 'shop' };
    const addresses = (servers: readonly Server[]) => servers.map(({ port }) => ({ host, port }));
    const clients: Record<Topology, () => Promise<Client> | Client> = {
      server: () => new Redis({ ...options, host, port: Number(new URL(this.url).port) }),
      container: () => new Redis({ ...options, host, port: this.first.port }),
      pair: async () => new Redis({ ...options, host, port: ((await this.primaries())[0] ?? this.first).port }),
      sentinel: () =>
        new Redis({
          ...options,
          sentinels: addresses(this.sentinels),
          name: 'mymaster',
          sentinelRetryStrategy: () => null,
        }),
      cluster: () =>
        new Cluster(addresses(this.servers), {
          lazyConnect: true,
          clusterRetryStrategy: null,
          // A command whose connection was lost isn't sent again.
          retryDelayOnFailover: 0,
          slotsRefreshTimeout: 10_000,
          redisOptions: options,
        }),
    };
    const client = await clients[this.topology]();
    client.on('error', () => undefined);
    try {
      await within(5000, client.connect());
      // It would connect to that node again with the password that it has.
      client.on('-node', () => client.disconnect());
      return client;
    } catch (error) {
      client.disconnect();
      throw error;
    }
  }

  /** Stops a server, whoever has started it. After SIGTERM it saves as it is configured to. */
  async stop(server: Server, signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    const { process_id: pid } = await this.on(server, async (redis) => {
      // A write is acknowledged before it is in the file, if the disk is busy.
      await eventually('all writes are in the file', async () => !Number((await infoOf(redis)).aof_buffer_length));
      return infoOf(redis);
    });
    if (server instanceof ManagedServer && server.pid !== 0) {
      // Its runner sends the signal only once.
      await eventually('no log is being written', async () => {
        const info = await this.on(server, infoOf);
        return info.aof_rewrite_in_progress === '0' && info.aof_rewrite_scheduled === '0';
      });
      return await server.stop(signal);
    }
    // The ID that a server has in a container is that of another process here.
    if (pid === '1') throw new Error(`the server on port ${server.port} runs in another container`);
    await eventually(
      `the server on port ${server.port} stops`,
      async () => {
        if (!(await isListening(server))) return true;
        // Redis ignores the signal while it writes its first append-only file.
        process.kill(Number(pid), signal);
        return false;
      },
      { everyMs: 100 },
    );
  }

  /** Stops all servers, as a reboot does, and starts each by its original command. */
  async restart(signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    if (this.machine !== null) return await restartContainers(this.machine, signal);
    const primaries = await this.primaries();
    const replicas = this.servers.filter((server) => !primaries.includes(server));
    for (const sentinel of this.sentinels) await sentinel.stop();
    // In this order, no replica takes over.
    for (const group of [replicas, primaries]) await Promise.all(group.map((server) => this.stop(server, signal)));
    for (const server of [...primaries, ...replicas, ...this.sentinels]) await this.startAgain(server);
  }

  async startAgain(server: Server): Promise<void> {
    await server.start(false);
    const isOver = async () => server.child?.exitCode || (await isListening(server));
    await eventually('it listens or exits', isOver, { withinMs: this.patienceMs }).catch(() => undefined);
    if (await isListening(server)) return;
    const why = (server.output || server.log()).slice(-300).replaceAll(/\s+/g, ' ');
    throw new Error(`the server on port ${server.port} doesn't start by its original command: ${why}`);
  }

  /** Starts a server with damaged data, so that its log says why it exits. */
  async failToStart(server: Server): Promise<void> {
    this.isDamaged = true;
    const logged = server.log().length;
    await (await server.start(false)).ended();
    // A daemon outlives its command.
    const hasExited = async () => server.log().includes('initialized', logged) && !(await isListening(server));
    await eventually('the server exits', hasExited, { withinMs: this.patienceMs });
  }
}

export function isListening({ port }: Server): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, host, () => {
      socket.destroy();
      resolve(true);
    }).on('error', () => resolve(false));
  });
}

async function startServers(world: World, options: StageOptions): Promise<Started> {
  const { topology, binary, config, password } = options;
  if (topology === 'container') {
    const { server, url, machine } = await startContainer(world, options.container);
    return { servers: [server], sentinels: [], url, machine };
  }
  const each: ServerOptions = {
    binary,
    config: { ...(password !== null && { requirepass: password, masterauth: password }), ...config },
    ...(password !== null && { login: { password } }),
  };
  const urlOf = (scheme: string, servers: readonly Server[]) =>
    `${scheme}://${password === null ? '' : `:${password}@`}${servers.map(({ port }) => `${host}:${port}`).join(',')}`;
  if (topology === 'cluster') {
    // On a busy machine, a node may stand still for seconds.
    const patient = { ...each.config, 'cluster-node-timeout': '20000' };
    const { nodes } = await startCluster(world, { ...each, config: patient, replicas: 1 });
    return { servers: nodes, sentinels: [], url: urlOf('cluster', nodes) };
  }
  if (topology === 'sentinel') {
    const lines = { ...patientSentinels, ...(password !== null && { 'sentinel auth-pass': `mymaster ${password}` }) };
    const group = await startSentinels(world, {
      replicas: 2,
      primary: each,
      replica: each,
      sentinel: { binary },
      lines,
    });
    const { primary, replicas, sentinels } = group;
    return { servers: [primary, ...replicas], sentinels, url: `${urlOf('sentinel', sentinels)}/mymaster` };
  }
  const count = topology === 'pair' ? 1 : 0;
  const { primary, replicas } = await startReplicated(world, { replicas: count, primary: each, replica: each });
  return { servers: [primary, ...replicas], sentinels: [], url: urlOf('redis', [primary]) };
}
