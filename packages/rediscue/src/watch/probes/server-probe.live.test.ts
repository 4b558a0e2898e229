import { once } from 'node:events';
import type { Socket } from 'node:net';
import { expect, test } from 'vitest';
import {
  Authority,
  detectSoon,
  eventually,
  freePort,
  listen,
  patientSentinels,
  type Server,
  startReplicated,
  startSentinels,
  startServer,
  strangers,
  tlsOnly,
  World,
} from '../../../../../testbed/index.ts';
import { endpointAt } from '../../redis/target/index.ts';
import { probeOf, targetAt } from './probe.fixture.ts';
import { type ProbeResult, ServerProbe } from './server-probe.ts';

const valueIn = ({ samples }: ProbeResult, name: string) => samples.find((sample) => sample.name === name)?.value;

/** Nothing else has to wait for it in a test. */
const patient = { limitMs: 10_000 };

test('a primary and its replica say what they are', async () => {
  await using world = new World();
  const { primary, replicas } = await startReplicated(world);
  const [replica] = replicas as [Server];
  const ofPrimary = await probeOf(world, primary, patient).probe();
  const ofReplica = await probeOf(world, replica, patient).probe();
  expect(ofPrimary).toMatchObject({ isUp: true, failure: null, role: 'primary', primary: null });
  expect(ofPrimary.replicas).toMatchObject([{ host: '127.0.0.1', port: replica.port }]);
  expect(ofReplica).toMatchObject({ isUp: true, role: 'replica', primary: { host: '127.0.0.1', port: primary.port } });
  expect(ofReplica.replicationId).toBe(ofPrimary.replicationId);
  expect(ofReplica.runId).not.toBe(ofPrimary.runId);
  expect(ofPrimary.latencyMs).toBeGreaterThan(0);
  expect(valueIn(ofPrimary, 'redis_up')).toBe(1);
});

test('the start time stays the same until the server starts again, and that is no failure', async () => {
  await using world = new World();
  const server = await startServer(world);
  let now = 1_700_000_000_000;
  const probe = probeOf(world, server, { ...patient, now: () => now });
  const first = await probe.probe();
  now += 1_499;
  expect((await probe.probe()).startedAt).toBe(first.startedAt);
  await server.stop('SIGKILL');
  // It is asked while nothing listens, and started meanwhile.
  const asked = probe.probe();
  await server.start();
  const after = await asked;
  expect(after).toMatchObject({ isUp: true, failure: null });
  expect(after.runId).not.toBe(first.runId);
  expect(after.startedAt).not.toBe(first.startedAt);
});

test('a server that crashes, hangs or comes back', async () => {
  await using world = new World();
  const server = await startServer(world);
  const probe = probeOf(world, server, { limitMs: 500 });
  await eventually('it is up', async () => (await probe.probe()).isUp);
  server.freeze();
  const frozen = await probe.probe();
  expect(frozen).toMatchObject({ isUp: false, latencyMs: null, failure: { reason: 'no-answer' }, role: 'primary' });
  expect(valueIn(frozen, 'redis_up')).toBe(0);
  expect(valueIn(frozen, 'redis_memory_used_bytes')).toBeUndefined();
  server.thaw();
  await eventually('it is up again', async () => (await probe.probe()).isUp);
  await server.stop('SIGKILL');
  await eventually('nothing listens', async () => (await probe.probe()).failure?.reason === 'refused');
  await server.start();
  await eventually('it is back', async () => (await probe.probe()).isUp);
});

test('a server that accepts no new clients is down, and the old connection shows why', async () => {
  await using world = new World();
  const password = world.secret();
  const server = await startServer(world, { config: { requirepass: password }, login: { password } });
  const probe = probeOf(world, server, { ...patient, renewMs: 0 }, `:${password}@`);
  expect((await probe.probe()).isUp).toBe(true);
  const client = await server.client();
  await client.call('CONFIG', 'SET', 'maxclients', '2');
  const result = await probe.probe();
  expect(result).toMatchObject({ isUp: false, failure: { reason: 'too-many-clients' } });
  expect(valueIn(result, 'redis_max_clients')).toBe(2);
  client.close();
  await eventually('there is room again', async () => (await probe.probe()).isUp);
});

test('states in which a server answers and takes no commands', async () => {
  await using world = new World();
  const server = await startServer(world, { config: { 'busy-reply-threshold': '1', save: '3600 1' } });
  const probe = probeOf(world, server, patient);
  const client = await server.client();
  const script = client.quietly('EVAL', 'while true do end', '0');
  await eventually('it is busy', async () => (await probe.probe()).failure?.reason === 'busy');
  await server.call('SCRIPT', 'KILL');
  await script;
  expect((await probe.probe()).isUp).toBe(true);
  client.close();
});

test('an account with few rights causes at most two refusals, and its questions are not put again', async () => {
  await using world = new World();
  const password = world.secret();
  const user = `watcher on >${password} +ping +info +slowlog +client|setname`;
  const server = await startServer(world, { config: { user } });
  const probe = probeOf(world, server, { ...patient, renewMs: 0 }, `watcher:${password}@`);
  for (let turn = 0; turn < 5; turn += 1) expect((await probe.probe()).isUp).toBe(true);
  expect(valueIn(await probe.probe(), 'redis_slowlog_length')).toBe(0);
  const log = (await server.call('ACL', 'LOG')) as unknown[];
  expect(log).toHaveLength(2);
  expect(JSON.stringify(await probe.probe())).not.toContain(password);
});

test('without the right to ping or to name itself, INFO shows that it is up', async () => {
  await using world = new World();
  const password = world.secret();
  const server = await startServer(world, { config: { user: `watcher on >${password} +info` } });
  const probe = probeOf(world, server, { ...patient, renewMs: 0 }, `watcher:${password}@`);
  await probe.probe();
  const before = ((await server.call('ACL', 'LOG')) as unknown[]).length;
  expect(await probe.probe()).toMatchObject({ isUp: true, latencyMs: null, role: 'primary' });
  expect((await server.call('ACL', 'LOG')) as unknown[]).toHaveLength(before);
});

test('a server that hangs is not up, though the account may ask it nothing', async () => {
  await using world = new World();
  const password = world.secret();
  const server = await startServer(world, { config: { user: `watcher on >${password}` } });
  const probe = probeOf(world, server, { limitMs: 500, renewMs: 1e9 }, `watcher:${password}@`);
  await eventually('it is up', async () => (await probe.probe()).isUp);
  expect(await probe.probe()).toMatchObject({ isUp: true, role: null });
  server.freeze();
  expect(await probe.probe()).toMatchObject({ isUp: false, failure: { reason: 'no-answer' } });
  server.thaw();
});

test('a probe that is closed while it connects leaves no connection open', async () => {
  await using world = new World();
  const named = Promise.withResolvers<Socket>();
  const server = await listen(world, (socket) => socket.once('data', () => named.resolve(socket)));
  const probe = probeOf(world, server, patient);
  const result = probe.probe();
  const socket = await named.promise;
  const closed = once(socket, 'close');
  probe.close();
  socket.on('data', () => socket.write('+OK\r\n'));
  socket.write('+OK\r\n');
  await closed;
  expect(await result).toMatchObject({ isUp: false });
});

test('a Sentinel says what it monitors', async () => {
  await using world = new World();
  const { primary, sentinels, target } = await startSentinels(world, { sentinels: 2, lines: patientSentinels });
  const [one, other] = sentinels as [Server, Server];
  const endpoint = endpointAt('127.0.0.1', one.port);
  const probe = new ServerProbe({ endpoint, target: targetAt(target()), ...patient });
  world.defer(() => probe.close());
  const result = await probe.probe();
  expect(result).toMatchObject({ isUp: true, role: 'sentinel' });
  expect(result.monitored).toMatchObject([{ name: 'mymaster', address: `127.0.0.1:${primary.port}`, status: 'ok' }]);
  expect(valueIn(result, 'redis_sentinel_master_ckquorum_status')).toBe(1);
  await other.stop();
  await detectSoon(one);
  await eventually('the quorum is lost', async () => {
    const lost = new ServerProbe({ endpoint, target: targetAt(target()), ...patient });
    const seen = await lost.probe();
    lost.close();
    return valueIn(seen, 'redis_sentinel_master_ckquorum_status') === 0;
  });
});

test('a certificate that expires is a failure for whoever checks it', async () => {
  await using world = new World();
  const authority = new Authority(world);
  const port = await freePort();
  const start = (toDays: number) =>
    startServer(world, {
      port,
      tls: true,
      config: tlsOnly(port, authority, authority.issue(`day${toDays}`, { fromDays: -10, toDays })),
      login: { tls: { ca: authority.certificate } },
    });
  const valid = await start(1);
  const probeWith = (query: string, more = {}) => {
    const target = targetAt(`rediss://127.0.0.1:${port}?${query}`);
    const probe = new ServerProbe({ endpoint: endpointAt('127.0.0.1', port), target, ...patient, ...more });
    world.defer(() => probe.close());
    return probe;
  };
  const trusting = `ssl_ca_certs=${authority.certificate}`;
  let now = Date.now();
  const probe = probeWith(trusting, { renewMs: 1e9, now: () => now });
  const first = await probe.probe();
  expect(first).toMatchObject({ isUp: true, failure: null });
  const until = valueIn(first, 'probe_ssl_earliest_cert_expiry') ?? 0;
  expect(until).toBeGreaterThan(Date.now() / 1000);
  now = until * 1000 + 1;
  expect(await probe.probe()).toMatchObject({ isUp: false, failure: { reason: 'certificate-expired' } });
  expect(await probeWith('').probe()).toMatchObject({ failure: { reason: 'certificate-untrusted' } });
  await valid.stop();
  await start(-1);
  expect(await probeWith(trusting).probe()).toMatchObject({ failure: { reason: 'certificate-expired' } });
  expect(await probeWith('ssl_cert_reqs=none').probe()).toMatchObject({ isUp: true });
});

test('other programs are no Redis, and never hold up a probe', async () => {
  await using world = new World();
  const reasons: Record<string, string | undefined> = {};
  for (const [name, treat] of Object.entries(strangers)) {
    const probe = probeOf(world, await listen(world, treat), { limitMs: 300 });
    const result = await probe.probe();
    reasons[name] = result.failure?.reason;
    expect(valueIn(result, 'redis_up')).toBe(0);
  }
  expect(reasons).toEqual({
    silent: 'no-answer',
    closing: 'connection-closed',
    postgresql: 'connection-closed',
    mysql: 'not-redis',
    ssh: 'not-redis',
    tarpit: 'no-answer',
    endless: 'not-redis',
  });
});

test('a server is neither down nor slow because the agent itself has too much to do', async () => {
  await using world = new World();
  const server = await startServer(world);
  const busy = setInterval(() => {
    const until = performance.now() + 90;
    while (performance.now() < until);
  }, 1);
  world.defer(() => clearInterval(busy));
  // Each of its questions waits for some of that work.
  const { isUp, failure, latencyMs } = await probeOf(world, server, { limitMs: 300 }).probe();
  expect({ isUp, failure, isSlow: Number(latencyMs) > 60 }).toEqual({ isUp: true, failure: null, isSlow: false });
});

test('a dead server is down, also while the agent itself has too much to do', async () => {
  await using world = new World();
  const server = await startServer(world);
  const probe = probeOf(world, server, { limitMs: 1000 });
  await eventually('it is up', async () => (await probe.probe()).isUp);
  await server.stop('SIGKILL');
  let turns = 0;
  const busy = setInterval(() => {
    // The time for a restart is over long before. Giving up keeps a failure short.
    if (++turns > 150) probe.close();
    const until = performance.now() + 90;
    while (performance.now() < until);
  }, 1);
  world.defer(() => clearInterval(busy));
  expect((await probe.probe()).failure?.reason).toBe('refused');
  expect(turns).toBeLessThanOrEqual(150);
});

test('a slow server is slow, also while the agent itself has much to do', async () => {
  await using world = new World();
  const server = await startServer(world);
  const client = await server.client();
  const probe = probeOf(world, server, { limitMs: 5_000 });
  await probe.probe();
  const busy = setInterval(() => {
    const until = performance.now() + 30;
    while (performance.now() < until);
  }, 10);
  world.defer(() => clearInterval(busy));
  await client.call('CLIENT', 'PAUSE', '600', 'ALL');
  expect(Number((await probe.probe()).latencyMs)).toBeGreaterThan(400);
});
