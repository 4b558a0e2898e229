import { join } from 'node:path';
import type { Redis } from 'ioredis';
import {
  eventually,
  type Server,
  smallDisk,
  startCluster,
  startReplicated,
  startSentinels,
  type World,
} from '../../../../../testbed/index.ts';
import { host, infoOf, withServer } from '../connect.ts';
import { type Items, itemsOf } from '../items.ts';
import type { DataTrial } from './trial.ts';

const userName = 'operator';
export const password = 'k7p2m9q4-r3t8';
/** Short enough that a long pause of writes causes a failover, and long enough that a busy machine doesn't. */
const downAfterMs = 3000;
const patience = { withinMs: 30_000 };

/** The servers of a trial. The checker uses their default user, and Rediscue a user with the drawn rights. */
export class Group {
  readonly trial: DataTrial;
  /** The first one starts as a primary. */
  readonly servers: readonly Server[];
  readonly sentinels: readonly Server[];
  #ownFailovers = 0;

  constructor(trial: DataTrial, servers: readonly Server[], sentinels: readonly Server[] = []) {
    this.trial = trial;
    this.servers = servers;
    this.sentinels = sentinels;
  }

  static async start(world: World, trial: DataTrial): Promise<Group> {
    const { binary, layout, littleDisk, rights, scene } = trial;
    const config = {
      user: `${userName} on >${password} ${rights.rules.join(' ')}`,
      ...(trial.hasAppendOnlyFile ? { appendonly: 'yes', appendfsync: 'no' } : { save: '3600 1' }),
      ...(littleDisk && { 'repl-diskless-sync': 'no' }),
      ...(trial.hasMinReplicas && { 'min-replicas-to-write': '1' }),
      ...scene.config,
    };
    if (layout === 'cluster') {
      const ofNodes = { ...config, 'cluster-node-timeout': String(downAfterMs) };
      return new Group(trial, (await startCluster(world, { replicas: 1, binary, config: ofNodes })).nodes);
    }
    if (littleDisk) smallDisk(world, join(world.folder, littleDisk, 'data'), 4 * 1024 ** 2);
    const pair = { primary: { binary, config, name: 'primary' }, replica: { binary, config, name: 'replica' } };
    if (layout === 'server' || layout === 'pair') {
      const { primary, replicas } = await startReplicated(world, { ...pair, replicas: layout === 'pair' ? 1 : 0 });
      return new Group(trial, [primary, ...replicas]);
    }
    const { primary, replicas, sentinels } = await startSentinels(world, {
      ...pair,
      sentinel: { binary },
      sentinels: trial.sentinels,
      quorum: Math.ceil(trial.sentinels / 2),
      lines: { 'sentinel down-after-milliseconds': `mymaster ${downAfterMs}` },
    });
    return new Group(trial, [primary, ...replicas], sentinels);
  }

  get first(): Server {
    return this.servers[0] as Server;
  }

  get url(): string {
    return this.#urlWith(`${userName}:${password}@`);
  }

  get adminUrl(): string {
    return this.#urlWith('');
  }

  #urlWith(login: string): string {
    const addresses = (servers: readonly Server[]) => servers.map(({ port }) => `${host}:${port}`).join(',');
    if (this.trial.layout === 'sentinel URL') return `sentinel://${login}${addresses(this.sentinels)}/mymaster`;
    if (this.trial.layout === 'cluster') return `cluster://${login}${addresses(this.servers.slice(0, 3))}`;
    return `redis://${login}${addresses([this.first])}`;
  }

  on<Result>({ port }: Server, work: (redis: Redis) => Promise<Result>): Promise<Result> {
    return withServer(port, { logins: [] }, work);
  }

  send(server: Server, command: string, ...words: string[]): Promise<unknown> {
    return this.on(server, (redis) => redis.call(command, ...words));
  }

  /** Where an app would write now. */
  async primaries(): Promise<Server[]> {
    const [sentinel] = this.sentinels;
    if (sentinel) return [await this.#primaryKnownTo(sentinel)];
    if (this.trial.layout !== 'cluster') return [this.first];
    const slots = (await this.send(this.servers[1] as Server, 'CLUSTER', 'SLOTS')) as [0, 0, [string, number]][];
    return this.servers.filter(({ port }) => slots.some(([, , owner]) => owner[1] === port));
  }

  async #primaryKnownTo(sentinel: Server): Promise<Server> {
    const [, port] = (await this.send(sentinel, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster')) as string[];
    return this.servers.find((server) => server.port === Number(port)) as Server;
  }

  /** All data of the current primaries. */
  read(): Promise<Items> {
    const readAll = async () => {
      const parts = await Promise.all((await this.primaries()).map((server) => this.on(server, itemsOf)));
      return new Map(parts.flatMap((items) => [...items]));
    };
    return eventually('the primaries can be read', readAll, patience);
  }

  /** Sends each command to the primary that takes it. */
  async write(commands: readonly string[][]): Promise<void> {
    for (const primary of await this.primaries()) {
      const replies = await this.on(primary, (redis) => redis.pipeline([...commands]).exec());
      const failure = replies?.find(([error]) => error && !error.message.startsWith('MOVED'))?.[0];
      if (failure) throw failure;
    }
  }

  /** Waits until each replica has all that its primary has now. */
  async awaitReplicas(): Promise<void> {
    const primaries = await this.primaries();
    for (const replica of this.servers.filter((server) => !primaries.includes(server))) {
      let wanted: number | undefined;
      const hasAll = async () => {
        const own = await this.on(replica, infoOf);
        const primary = primaries.find(({ port }) => port === Number(own.master_port));
        if (own.master_link_status !== 'up' || !primary) return false;
        const info = await this.on(primary, infoOf);
        wanted ??= Number(info.master_repl_offset);
        const isOnline = Object.values(info).some((line) => line.includes(`port=${replica.port},state=online`));
        return isOnline && Number(own.slave_repl_offset) >= wanted;
      };
      await eventually(`the replica on port ${replica.port} is in sync`, hasAll, patience);
    }
  }

  /** Promotes the first server's replica. The Sentinels leave the old primary as it is for about ten seconds. */
  async failOver(): Promise<void> {
    await this.awaitReplicas();
    this.#ownFailovers += 1;
    const [sentinel] = this.sentinels;
    if (sentinel) {
      await eventually('the failover starts', () => this.send(sentinel, 'SENTINEL', 'FAILOVER', 'mymaster'), patience);
      for (const each of this.sentinels)
        await eventually('the failover ends', async () => (await this.#primaryKnownTo(each)) !== this.first, patience);
      // Without a replica, the new primary would refuse writes.
      if (this.trial.hasMinReplicas) await this.demoteOldPrimary();
      return;
    }
    await this.send(this.servers[3] as Server, 'CLUSTER', 'FAILOVER');
    await eventually('the failover ends', async () => !(await this.primaries()).includes(this.first), patience);
    await this.awaitReplicas();
  }

  /** Does now what the Sentinels would do some seconds after a failover. */
  async demoteOldPrimary(): Promise<void> {
    const [primary] = await this.primaries();
    if (this.sentinels.length === 0 || primary === undefined || primary === this.first) return;
    await this.send(this.first, 'REPLICAOF', host, String(primary.port));
    if (!this.trial.littleDisk) await this.awaitReplicas();
  }

  /** A clean restart of the first server, which loses nothing. */
  async restart(): Promise<void> {
    const before = this.#countFailovers();
    await this.awaitReplicas();
    // Its real replicas have all. It would wait ten seconds for a command that follows it, and that the checker holds.
    await this.send(this.first, 'CONFIG', 'SET', 'shutdown-timeout', '0');
    await this.first.stop();
    await this.startAgain(this.first);
    await this.awaitReplicas();
    if (this.trial.layout === 'cluster')
      await eventually('the cluster is up', async () =>
        String(await this.send(this.first, 'CLUSTER', 'INFO')).includes('cluster_state:ok'),
      );
    this.#ownFailovers += this.#countFailovers() - before;
  }

  async startAgain(server: Server): Promise<void> {
    await server.start();
    await eventually('it is loaded', async () => (await this.on(server, infoOf)).loading === '0', patience);
  }

  /** The failovers that the checker didn't cause. */
  async countOtherFailovers(): Promise<number> {
    for (const sentinel of this.sentinels) {
      const isCalm = async () => !/_in_progress|o_down/.test(String(await this.send(sentinel, 'SENTINEL', 'MASTERS')));
      await eventually('no failover is under way', isCalm, patience);
    }
    return Math.max(0, this.#countFailovers() - this.#ownFailovers);
  }

  #countFailovers(): number {
    const [sentinel] = this.sentinels;
    const log = sentinel?.log() ?? this.servers.map((server) => server.log()).join('');
    return log.match(/\+switch-master|Failover election won/g)?.length ?? 0;
  }
}
