import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import {
  type Client,
  eventually,
  patientReplicas,
  startCluster,
  startServer,
  World,
} from '../../../../testbed/index.ts';
import { RedisError } from '../../src/redis/index.ts';
import { Emergency } from './emergency.ts';

let world: World;
let emergency: Emergency;
beforeEach(() => {
  world = new World();
  emergency = new Emergency(world);
});
afterEach(() => world.end());

/** A server that the project uses, and a way to connect its apps. */
async function start() {
  const server = await startServer(world);
  writeFileSync(join(world.folder, 'project/.env'), `REDIS_URL=redis://127.0.0.1:${server.port}/0\n`);
  const app = async (name: string, user?: string): Promise<Client> => {
    const client = await server.client();
    if (user !== undefined) await client.call('AUTH', user, 'secret');
    await client.call('CLIENT', 'SETNAME', name);
    return client;
  };
  return { app, admin: await app('shop') };
}

const send = (client: Client, ...words: (string | Buffer)[]) => client.connection.call(words, { timeoutMs: 30_000 });
const set = (...values: string[]) => values.flatMap((value) => ['--set', value]);

test('a command is denied to one app, and allowed again', async () => {
  const { app, admin } = await start();
  await admin.call('ACL', 'SETUSER', 'relay', 'on', '>secret', '~*', '+@all');
  const relay = await app('turn-relay-7', 'relay');
  await emergency.run('deny-command', ...set('command=KEYS', 'client=turn-relay-*'));
  expect(await send(relay, 'KEYS', '*')).toMatchObject({ code: 'NOPERM' });
  expect(await send(relay, 'GET', 'a')).toBeNull();
  expect(await send(admin, 'KEYS', '*')).toEqual([]);
  await emergency.run('undo');
  expect(await send(relay, 'KEYS', '*')).toEqual([]);
});

test('a shared user has to be named, and the undo is never locked out', async () => {
  const { app, admin } = await start();
  await app('turn-relay');
  const refusal = async (...values: string[]) =>
    (await emergency.refusal('deny-command', ...set(...values))).replace(/\s+/g, ' ');
  expect(await refusal('command=KEYS', 'client=turn-relay')).toMatch(/shares the user default with shop.*user=default/);
  expect(await refusal('command=acl', 'user=default')).toMatch(/needs ACL to undo/);
  expect(await refusal('command=KEYZ', 'user=default')).toMatch(/Did you mean KEYS/);
  expect(await send(admin, 'KEYS', '*')).toEqual([]);
});

test('the leaked connections of numbered workers are closed, and those of other apps stay', async () => {
  const { app, admin } = await start();
  const leaked = [await app('importer-1'), await app('importer-2')];
  await emergency.run('kill-clients', 'name:importer-*');
  await eventually('they are closed', () => leaked.every(({ connection }) => connection.lost !== null));
  expect(await send(admin, 'GET', 'a')).toBeNull();
});

test('the script cache is flushed, and the plan says that this is final', async () => {
  const { admin } = await start();
  const sha = String(await admin.call('SCRIPT', 'LOAD', 'return 1'));
  const { steps } = await emergency.run('flush-scripts');
  expect(steps).toMatchObject([{ undo: null }]);
  expect(await send(admin, 'SCRIPT', 'EXISTS', sha)).toEqual([0]);
});

test('one replica of each cluster primary may fail over again, until the run is undone', async () => {
  const { nodes, target } = await startCluster(world, { replicas: 1, config: patientReplicas });
  const allowed = async () => {
    const settings = await Promise.all(nodes.map((node) => node.call('CONFIG', 'GET', 'cluster-replica-no-failover')));
    return settings.filter((setting) => String(setting).endsWith(',no')).length;
  };
  const { outcome, remaining, cured } = await emergency.run('allow-failover', '--target', target);
  expect({ outcome, remaining }).toEqual({ outcome: 'done', remaining: [] });
  expect(cured).toEqual(Array(3).fill('cluster/failover-disabled'));
  expect(await allowed()).toBe(3);
  expect(await emergency.refusal('allow-failover', '--target', target)).toMatch(/has no running primary/);
  await emergency.run('undo', '--target', target);
  expect(await allowed()).toBe(0);
});

test('a stream loses only what every group has acknowledged, and gets it back while it is in use', async () => {
  const { app, admin } = await start();
  const value = Buffer.from([0, 10, 255, 34]);
  const adds = Array.from({ length: 1500 }, (_, at) => ['XADD', 'orders', `${at + 1}-0`, 'job', value]);
  await admin.connection.pipeline(adds, { timeoutMs: 30_000 });
  await admin.call('PEXPIRE', 'orders', '9000000');
  expect(await emergency.refusal('trim-stream', 'orders')).toMatch(/no consumer group/);
  for (const group of ['billing', 'mail']) await admin.call('XGROUP', 'CREATE', 'orders', group, '0');
  const read = (group: string, count: number) =>
    admin.call('XREADGROUP', 'GROUP', group, 'worker', 'COUNT', String(count), 'STREAMS', 'orders', '>');
  const ids = (count: number) => Array.from({ length: count }, (_, at) => `${at + 1}-0`);
  await read('billing', 1500);
  await admin.call('XACK', 'orders', 'billing', ...ids(1500));
  await read('mail', 1300);
  await admin.call('XACK', 'orders', 'mail', ...ids(1300).filter((id) => id !== '1201-0'));
  const before = await send(admin, 'XRANGE', 'orders', '-', '+');

  await emergency.run('trim-stream', 'orders');
  expect(await admin.call('XLEN', 'orders')).toBe(300);

  await admin.call('XADD', 'orders', '2000-0', 'job', 'new');
  await read('billing', 1);
  const groups = await send(admin, 'XINFO', 'GROUPS', 'orders');
  const worker = await app('billing');
  const next = worker.connection.call(
    ['XREADGROUP', 'GROUP', 'billing', 'worker', 'BLOCK', '0', 'STREAMS', 'orders', '>'],
    {
      timeoutMs: 300_000,
    },
  );
  await emergency.run('undo');
  expect(await send(admin, 'XRANGE', 'orders', '-', '1500-0')).toEqual(before);
  expect(await send(admin, 'XINFO', 'GROUPS', 'orders')).toEqual(groups);
  expect(String(await send(admin, 'XPENDING', 'orders', 'mail', '-', '+', '9'))).toMatch(/^1201-0,worker,\d+,1$/);
  expect([await admin.call('XLEN', 'orders'), await admin.call('DBSIZE')]).toEqual([1501, 1]);
  expect(await admin.call('PTTL', 'orders')).toBeGreaterThan(3_600_000);
  // The worker that waited all the time gets the next job.
  await admin.call('XADD', 'orders', '2001-0', 'job', 'next');
  expect(await next).not.toBeInstanceOf(RedisError);
  expect(String(await next)).toContain('2001-0');
});
