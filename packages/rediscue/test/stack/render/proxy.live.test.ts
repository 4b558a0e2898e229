import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createConnection } from 'node:net';
import { Redis, type RedisOptions } from 'ioredis';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { can, eventually, World } from '../../../../../testbed/index.ts';
import type { StackSettings } from '../../../src/config/schema/index.ts';
import { BareStack, type Member } from './bare.ts';

const leadsTo = (proxy: Member): number => Number(/^tcp_port:(\d+)/m.exec(proxy.ask('app', 'INFO server'))?.[1]);
const pidOf = (member: Member): number => Number(/^process_id:(\d+)/m.exec(member.ask('admin', 'INFO server'))?.[1]);
const statusOf = async (proxy: Member): Promise<number> =>
  (await fetch(`http://${proxy.variables.REDISCUE_STATUS}/`)).status;

/** One stack, and one event after another. */
describe.skipIf(!can('haproxy')).each([false, true])('the proxy of a rendered stack, TLS %s', (tls) => {
  const settings: StackSettings = { tls, deploy: { memory: '128mb', proxy: true } };
  const world = new World();
  let stack: BareStack;
  let proxy: Member;
  const primary = () => stack.nodes.find(({ port }) => port === leadsTo(proxy)) as Member;
  const settled = async () => {
    for (const member of [...stack.nodes, ...stack.sentinels]) await member.ready();
    await eventually('it takes writes', () => proxy.ask('app', 'SET settled yes') === 'OK');
  };
  /** A client that knows nothing but the proxy. It counts the connections that it loses. */
  const connect = async (options: Pick<RedisOptions, 'port' | 'retryStrategy'> = {}) => {
    const client = new Redis({
      port: proxy.port,
      host: '127.0.0.1',
      username: 'app',
      password: stack.password('app'),
      lazyConnect: true,
      ...(tls && { tls: { ca: readFileSync(stack.path('secrets/ca.crt')) } }),
      ...options,
    });
    const seen = { closed: 0 };
    client.on('error', () => undefined).on('close', () => (seen.closed += 1));
    world.defer(() => client.disconnect());
    await client.connect();
    return { client, seen };
  };

  beforeAll(async () => {
    stack = await (await BareStack.render(world, settings)).start();
    proxy = await stack.proxy();
    await settled();
  });
  afterAll(() => world.end());

  test('its user may only ask the Sentinels, and its password is in no log', () => {
    const [sentinel] = stack.sentinels as [Member];
    expect(sentinel.ask('proxy', 'SENTINEL GET-MASTER-ADDR-BY-NAME primary')).toContain(String(leadsTo(proxy)));
    for (const command of ['SENTINEL FAILOVER primary', 'SENTINEL RESET *', 'INFO', 'PUBLISH __sentinel__:hello a'])
      expect(sentinel.ask('proxy', command)).toMatch(/^NOPERM/);
    expect(primary().ask('proxy', 'PING')).toMatch(/^WRONGPASS/);
    expect(proxy.log).not.toContain(stack.password('proxy'));
  });

  /** Writes from many connections, so that one is idle or new at every step of a hand-over. */
  const keepWriting = async (port: number) => {
    const options = { port, retryStrategy: () => 20, maxRetriesPerRequest: null, enableReadyCheck: false };
    const clients = await Promise.all(Array.from({ length: 20 }, async () => (await connect(options)).client));
    const [acknowledged, errors] = [[] as string[], [] as string[]];
    let number = 0;
    const timer = setInterval(() => {
      number += 1;
      const key = `planned:${port}:${number}`;
      void clients[number % clients.length]?.set(key, '1').then(
        () => acknowledged.push(key),
        (error: Error) => errors.push(error.message),
      );
    }, 10);
    const stop = () => {
      clearInterval(timer);
      for (const client of clients) client.disconnect();
      return { acknowledged: [...acknowledged], errors: [...new Set(errors)] };
    };
    world.defer(() => void stop());
    return { acknowledged, stop };
  };

  test('in a planned restart, no acknowledged write is lost, and no client gets READONLY', async () => {
    const former = primary();
    const bind = former.ask('admin', 'CONFIG GET bind').replace('\n', ' ');
    const proxied = await keepWriting(proxy.port);
    // They stand for the clients of a proxy that is late, by any time.
    const direct = await keepWriting(former.port);
    await eventually('they write', () => direct.acknowledged.length > 0);
    await former.stop();
    const before = proxied.acknowledged.length;
    await eventually('writes go on', () => proxied.acknowledged.length > before + 100);
    const results = [proxied.stop(), direct.stop()];
    expect(results.map(({ errors }) => errors)).toEqual([[], []]);
    expect(leadsTo(proxy)).not.toBe(former.port);
    const acknowledged = results.flatMap((each) => each.acknowledged);
    expect(await (await connect()).client.exists(acknowledged)).toBe(acknowledged.length);
    // On a full disk, it starts with this file.
    const saved = readFileSync(`${former.data}/redis.conf`, 'utf8').split('\n');
    expect(saved).toEqual(expect.arrayContaining([bind, `replicaof 127.0.0.1 ${leadsTo(proxy)}`]));
    await former.start();
    await settled();
  });

  test('a primary whose hand-over fails takes clients again', async () => {
    const former = primary();
    former.ask('admin', 'ACL SETUSER admin -failover');
    const stopped = former.stop();
    await former.says('Not stopping yet: no replica has all writes');
    await eventually('it takes writes', () => former.ask('app', 'SET stayed yes') === 'OK');
    await eventually('it may hand over', () => former.ask('admin', 'ACL SETUSER admin +failover') === 'OK');
    await stopped;
    expect(former.log).toContain('is the primary now');
    await former.start();
    await settled();
  });

  test("a frozen primary's clients are disconnected, and it gets none when it wakes up", async () => {
    const { client, seen } = await connect();
    const former = primary();
    const pid = pidOf(former);
    process.kill(pid, 'SIGSTOP');
    try {
      await eventually('the client is disconnected', () => seen.closed > 0);
      await eventually('it writes again', () => client.set('frozen', 'yes'));
    } finally {
      process.kill(pid, 'SIGCONT');
    }
    const reached = new Set<number>();
    await eventually('the former primary is a replica', () => {
      const isReplica = former.ask('admin', 'ROLE').startsWith('slave');
      reached.add(leadsTo(proxy));
      return isReplica;
    });
    expect(reached).not.toContain(former.port);
    await settled();
  });

  test('what a client sends while the primary is dead does not reach that server when it is back', async () => {
    const former = primary();
    await former.crash();
    const socket = createConnection(proxy.port, '127.0.0.1').on('error', () => undefined);
    const replies: string[] = [];
    socket.on('data', (data) => replies.push(data.toString())).write('PING\r\n');
    world.defer(() => socket.destroy());
    proxy.log = '';
    await proxy.says(`primary/${former.address} is DOWN`);
    await former.start();
    await eventually('the client is disconnected', () => socket.readableEnded || socket.destroyed);
    expect(replies).toEqual([]);
    await settled();
  });

  test('one Sentinel that names another server changes nothing', async () => {
    const { client, seen } = await connect();
    const [odd] = stack.sentinels as [Member];
    const replica = stack.nodes.find((node) => node !== primary()) as Member;
    const saved = readFileSync(`${odd.data}/sentinel.conf`);
    odd.ask('admin', `SENTINEL REMOVE primary\nSENTINEL MONITOR primary 127.0.0.1 ${replica.port} 3`);
    const connections = () => Number(/total_connections_received:(\d+)/.exec(odd.ask('admin', 'INFO stats'))?.[1]);
    const before = connections();
    await eventually('the proxy has asked it often', () => connections() > before + 20, { everyMs: 500 });
    expect([await client.set('odd', '1'), seen.closed]).toEqual(['OK', 0]);
    expect(leadsTo(proxy)).not.toBe(replica.port);
    await odd.stop();
    writeFileSync(`${odd.data}/sentinel.conf`, saved);
    await odd.start();
    await settled();
  });

  test('a blocked worker stays connected while two Sentinels are dead, and not when the last one is', async () => {
    const { client, seen } = await connect();
    const job = client.blpop('jobs', 0);
    const [first, second, last] = stack.sentinels as [Member, Member, Member];
    await eventually('the proxy has heard the last Sentinel', () => reachesReplica(last));
    proxy.log = '';
    await Promise.all([first.crash(), second.crash()]);
    for (const number of [1, 2]) await proxy.says(`backend 'sentinel-${number}' has no server`);
    expect(proxy.ask('app', 'RPUSH jobs one')).toBe('1');
    expect([await job, seen.closed]).toEqual([['jobs', 'one'], 0]);
    await last.crash();
    await eventually('the client is disconnected', () => seen.closed > 0);
    expect(await statusOf(proxy)).toBe(503);
    await proxy.says("backend 'sentinel-3' has no server");
    // One Sentinel is no majority, although a server agrees with it.
    await first.start();
    await proxy.says(`sentinel-1/${first.address}-slow is UP`);
    expect(proxy.ask('app', 'PING')).toBe('');
    await Promise.all([second.start(), last.start()]);
    await settled();
    expect(await statusOf(proxy)).toBe(200);
  });
  const reachesReplica = ({ address }: Member): boolean =>
    !proxy.log
      .split('\n')
      .findLast((line) => line.includes(`reaches-a-replica/${address} is`))
      ?.includes('is DOWN');

  test('its password changes in either order of restarts', async () => {
    const restart = async (members: readonly Member[]) => {
      for (const member of members) {
        await member.stop();
        await member.start();
        await member.ready();
      }
    };
    const old = stack.password('proxy');
    renameSync(stack.path('secrets/proxy'), stack.path('secrets/proxy.previous'));
    await stack.render(settings);
    await restart([proxy]);
    const { client, seen } = await connect();
    await restart(stack.sentinels);
    rmSync(stack.path('secrets/proxy.previous'));
    await stack.render(settings);
    await restart(stack.sentinels);
    expect([await client.set('changed', '1'), seen.closed]).toEqual(['OK', 0]);
    expect(stack.sentinels[0]?.ask('proxy', 'PING', old)).toMatch(/^WRONGPASS/);
    await restart([proxy]);
  });

  test('it finds a primary that the stack no longer lists', async () => {
    const { port, address } = primary();
    await proxy.stop();
    const others = stack.nodes.filter((node) => node.address !== address);
    stack.environment.REDISCUE_NODES = others.map((node) => node.address).join(' ');
    await proxy.start();
    expect(leadsTo(proxy)).toBe(port);
  });
});
