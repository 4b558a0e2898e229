import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  type Client,
  can,
  detectSoon,
  eventually,
  linkUp,
  patientSentinels,
  type Server,
  smallDisk,
  startCluster,
  startReplicated,
  startSentinels,
  startServer,
  World,
} from '../../../../testbed/index.ts';
import { minutes } from '../../src/diagnose/judge/causes/alerts/index.ts';
import { Group } from './group.ts';

const world = new World('rediscue-rules-');
afterAll(() => world.end());
const many = ({ connection }: Client, command: string[], count: number) => {
  const commands: string[][] = Array(count).fill(command);
  return connection.pipeline(commands, { timeoutMs: 30_000 });
};

describe('one server', () => {
  let server: Server;
  let client: Client;
  const others: Client[] = [];
  beforeAll(async () => {
    server = await startServer(world);
    client = await server.client();
  });

  const set = (...settings: string[]) => client.call('CONFIG', 'SET', ...settings);
  const connect = async (count: number) => {
    for (let index = 0; index < count; index += 1) others.push(await server.client());
  };
  /** Sets the limit so that this share of it is used. */
  const fill = async (share: number, policy = 'noeviction') => {
    await client.call('DEBUG', 'POPULATE', '1000', 'order', '10000');
    const used = Number(await client.info('used_memory'));
    await set('maxmemory', String(Math.round(used / share)), 'maxmemory-policy', policy);
  };

  interface Fault {
    rule: string;
    /** Once, and before each round of probes. */
    arrange?: () => Promise<unknown>;
    each?: () => Promise<unknown>;
    minutes: number;
    rounds?: number;
  }
  let probes = 0;
  const faults: Fault[] = [
    { rule: 'memory-near-limit', arrange: () => fill(0.9), minutes: 10 },
    { rule: 'memory-full', arrange: () => fill(1.1), minutes: 1 },
    {
      rule: 'writes-refused',
      // No key has an expiry: nothing can be evicted.
      arrange: () => fill(1.1, 'volatile-lru'),
      each: () => many(client, ['SET', 'more', 'x'], 3),
      minutes: 1,
    },
    {
      rule: 'writes-need-replicas',
      arrange: () => set('min-replicas-to-write', '1'),
      each: () => many(client, ['SET', 'more', 'x'], 3),
      minutes: 1,
    },
    {
      rule: 'memory-full-soon',
      arrange: () => fill(0.6),
      each: () => client.call('RPUSH', 'log', 'x'.repeat(5000)),
      minutes: 8 * 60,
      rounds: 500,
    },
    {
      rule: 'evictions',
      arrange: () => set('maxmemory', '10mb', 'maxmemory-policy', 'allkeys-lru'),
      each: async () => {
        const script = 'for i=1,12000 do redis.call("SET", math.random(), ARGV[1]) end';
        await client.call('EVAL', script, '0', 'x'.repeat(1000));
        await many(client, ['GET', 'missing'], 1000);
      },
      minutes: 15,
    },
    { rule: 'hit-rate-low', each: () => many(client, ['GET', 'missing'], 1000), minutes: 25, rounds: 30 },
    {
      rule: 'clients-near-limit',
      arrange: async () => {
        await set('maxclients', '20');
        await connect(17);
      },
      minutes: 10,
    },
    {
      rule: 'connections-refused',
      arrange: () => set('maxclients', '3'),
      each: async () => {
        await connect(1);
        await many(others.at(-1) as Client, ['PING'], 1).catch(() => undefined);
      },
      minutes: 1,
    },
    {
      rule: 'errors',
      arrange: () => client.call('SET', 'name', 'Ada'),
      each: () => many(client, ['INCR', 'name'], 2000),
      minutes: 15,
    },
    { rule: 'logins-refused', each: () => client.refusal('AUTH', 'nobody', 'wrong'), minutes: 5 },
    {
      rule: 'commands-refused',
      arrange: async () => {
        await client.call('ACL', 'SETUSER', 'reader', 'on', 'nopass', '+auth');
        await connect(1);
        await others.at(-1)?.call('AUTH', 'reader', 'any');
      },
      each: async () => others.at(-1)?.refusal('GET', 'secret'),
      minutes: 5,
    },
    {
      rule: 'slow',
      each: async () => {
        // The next PING waits for it.
        void client.quietly('DEBUG', 'SLEEP', '0.06');
      },
      minutes: 12,
      rounds: 30,
    },
    {
      rule: 'stalls',
      each: async () => {
        probes += 1;
        if (probes % 3 === 0) void client.quietly('DEBUG', 'SLEEP', '0.4');
      },
      minutes: 3,
      rounds: 30,
    },
    {
      rule: 'slow-now-and-then',
      each: async () => {
        void client.quietly('DEBUG', 'SLEEP', '0.02');
      },
      minutes: 45,
      rounds: 45,
    },
    {
      rule: 'server-restarts',
      each: async () => {
        await server.stop();
        await server.start();
        client = await server.client();
      },
      minutes: 1,
      rounds: 4,
    },
    {
      rule: 'snapshot-failed',
      arrange: async () => {
        rmSync(join(server.folder, 'data'), { recursive: true });
        await client.call('BGSAVE');
        await eventually('it failed', async () => (await client.info('rdb_last_bgsave_status')) === 'err');
      },
      minutes: 2,
    },
    {
      rule: 'log-not-rewritten',
      arrange: async () => {
        await client.quietly('BGREWRITEAOF');
        await eventually('it failed', async () => (await client.info('aof_last_bgrewrite_status')) === 'err');
      },
      minutes: 10,
    },
    { rule: 'unavailable', arrange: () => server.stop('SIGKILL'), minutes: 1 },
  ];

  test('is healthy', async () => {
    expect(await new Group(world, [server]).rest(minutes(60))).toEqual([]);
  });

  test.each(faults)('$rule', async ({ rule, arrange, each, minutes: length, rounds }) => {
    for (const other of others.splice(0)) other.close();
    await set('maxmemory', '0', 'maxmemory-policy', 'noeviction', 'maxclients', '10000', 'min-replicas-to-write', '0');
    await client.quietly('FLUSHALL');
    const group = new Group(world, [server]);
    await group.pass(minutes(1), 3);
    await arrange?.();
    expect(await group.pass(minutes(length), rounds, each)).toContain(rule);
  });
});

describe('several servers', () => {
  test.concurrent('a primary and its replica', async () => {
    const { primary, replicas } = await startReplicated(world);
    const [replica] = replicas as [Server];
    expect(await new Group(world, [primary, replica]).rest(minutes(30))).toEqual([]);

    const copied = new Group(world, [primary, replica]);
    await copied.pass(minutes(1));
    for (let count = 0; count < 5; count += 1) {
      await primary.call('DEBUG', 'CHANGE-REPL-ID');
      await primary.call('CLIENT', 'KILL', 'TYPE', 'replica');
      const copies = async () => String(await primary.call('INFO', 'stats'));
      await eventually('it copies everything', async () => (await copies()).includes(`sync_full:${count + 2}`));
      await linkUp(replica);
    }
    expect(await copied.pass(minutes(1))).toContain('copies-repeat');

    replica.freeze();
    await eventually('it is late', async () => /lag=1[1-9]/.test(String(await primary.call('INFO', 'replication'))));
    expect(await new Group(world, [primary]).pass(minutes(1))).toContain('replica-late');
    replica.thaw();

    const parted = new Group(world, [primary, replica]);
    await parted.pass(minutes(1));
    await replica.call('REPLICAOF', '127.0.0.1', '1');
    expect(await parted.rest(minutes(2))).toEqual(['no-replica', 'replica-link-down']);
    await replica.stop('SIGKILL');
    expect(await parted.pass(minutes(1))).toContain('server-down');
  });

  test.concurrent('a server that loads for long', async () => {
    const slow = { 'key-load-delay': '3000', 'loading-process-events-interval-bytes': '1024' };
    const server = await startServer(world, { config: slow });
    await server.call('DEBUG', 'POPULATE', '3000', 'order', '100');
    const client = await server.client();
    void client.quietly('DEBUG', 'RELOAD');
    await eventually('it loads', async () => String(await server.call('INFO', 'persistence')).includes('\nloading:1'));
    expect(await new Group(world, [server]).pass(minutes(6), 10)).toContain('loading');
  });

  test.skipIf(!can('mounts'))('a server that cannot write to its log', { concurrent: true }, async () => {
    const disk = join(world.folder, 'disk');
    smallDisk(world, disk, 2 * 1024 * 1024);
    const server = await startServer(world, { config: { dir: disk, appendonly: 'yes' } });
    const client = await server.client();
    await eventually('the disk is full', () => client.refusal('SET', 'order', 'x'.repeat(100_000)));
    expect(await new Group(world, [server]).pass(minutes(1))).toContain('log-not-written');
  });

  test.concurrent('a cluster', async () => {
    const { nodes } = await startCluster(world);
    expect(await new Group(world, nodes).rest(minutes(4))).toEqual([]);
    expect(await new Group(world, nodes).rest(minutes(10))).toEqual(['shard-without-replica']);
    await nodes[0]?.call('CLUSTER', 'DELSLOTS', '1');
    const state = async () => String(await nodes[0]?.call('CLUSTER', 'INFO'));
    await eventually('it is broken', async () => (await state()).includes('state:fail'));
    expect(await new Group(world, nodes).pass(minutes(1))).toContain('cluster-broken');
  });

  test.concurrent('Sentinels', async () => {
    const { primary, replicas, sentinels } = await startSentinels(world, { lines: patientSentinels });
    const all = [primary, ...replicas];
    expect(await new Group(world, all, { sentinels }).rest(minutes(30))).toEqual([]);
    const [first, ...others] = sentinels as [Server, Server, Server];
    await Promise.all([...replicas, ...others].map((each) => each.stop('SIGKILL')));
    await detectSoon(first);
    const says = async (text: string) => String(await first.call('INFO', 'sentinel')).includes(text);
    await eventually('it is alone', async () => /NOQUORUM/.test((await refusal(first)) ?? ''));
    // It notices each server at a time of its own.
    await eventually('it misses the replica', async () =>
      String(await first.call('SENTINEL', 'REPLICAS', 'mymaster')).includes('s_down'),
    );
    const alone = await new Group(world, [primary], { sentinels: [first] }).rest(minutes(2));
    expect(alone).toEqual(['no-replica', 'sentinel-no-candidate', 'sentinel-no-quorum']);
    await primary.stop('SIGKILL');
    await eventually('it misses the primary', () => says('status=sdown'));
    expect(await new Group(world, [], { sentinels: [first] }).rest(minutes(2))).toContain('sentinel-sees-primary-down');
    first.freeze();
    await sleep(3000);
    first.thaw();
    await eventually('it stood still', () => says('sentinel_tilt:1'));
    expect(await new Group(world, [], { sentinels: [first] }).rest(minutes(2))).toContain('sentinel-tilt');
  });
});

async function refusal(sentinel: Server): Promise<string | null> {
  const client = await sentinel.client();
  const text = await client.refusal('SENTINEL', 'CKQUORUM', 'mymaster');
  client.close();
  return text;
}
