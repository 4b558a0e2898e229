import { Redis, type RedisOptions } from 'ioredis';
import { afterEach, beforeEach, expect, test } from 'vitest';
import {
  eventually,
  patientSentinels,
  type Server,
  startReplicated,
  startSentinels,
  World,
} from '../../../../testbed/index.ts';
import { secretsOf } from '../../src/stack/files/index.ts';
import { runCommand } from '../run.ts';
import { ManagedStack } from '../stack/managed-stack.ts';

let world: World;
beforeEach(() => {
  world = new World('rediscue-run-');
});
afterEach(() => world.end());

const host = '127.0.0.1';

/** ioredis with its default settings: a writer, a subscriber, and a worker that waits for a job. */
async function startApp(options: Omit<RedisOptions, 'replyMapping'>) {
  const [writer, subscriber, worker] = [new Redis(options), new Redis(options), new Redis(options)];
  const errors: string[] = [];
  let [writes, isOver] = [0, false];
  const write = () =>
    writer.incr('visits').then(
      () => (writes += 1),
      (error: Error) => errors.push(error.message),
    );
  const loop = async () => {
    if (isOver) return;
    await write();
    setTimeout(loop, 20);
  };
  for (const client of [writer, subscriber, worker]) client.on('error', () => undefined);
  world.defer(() => {
    isOver = true;
    for (const client of [writer, subscriber, worker]) client.disconnect();
  });
  await subscriber.subscribe('news');
  worker.blpop('jobs', 0).catch((error: Error) => errors.push(error.message));
  void loop();
  await eventually('the app writes', () => writes > 0);
  const ports = () => [writer, subscriber, worker].map(({ stream }) => stream.remotePort);
  return {
    errors,
    /** Waits until all its connections lead to this port, and a write succeeds. */
    async follows(port: number | undefined): Promise<void> {
      const before = writes;
      await eventually('the app has followed', () => writes > before && ports().every((each) => each === port));
    },
  };
}

async function call(...args: string[]) {
  const { status, stdout, stderr } = await runCommand(world, [...args, '--yes']);
  return { status, text: `${stdout}${stderr}`.replaceAll(/\s+/g, ' ') };
}

async function succeeds(...args: string[]): Promise<void> {
  const { status, text } = await call(...args);
  expect(status, `rediscue ${args.join(' ')}: ${text}`).toBe(0);
}

test('ioredis follows a failover by Sentinel, its undo and a drill, without an error', async () => {
  const { primary, replicas, sentinels } = await startSentinels(world, { lines: patientSentinels });
  const [[replica], [first, , last]] = [replicas as [Server], sentinels as [Server, Server, Server]];
  // The app asks a Sentinel that the target doesn't name, and that learns of the failover later.
  const app = await startApp({ name: 'mymaster', sentinels: [{ host, port: last.port }] });
  const target = ['--target', `sentinel://${host}:${first.port}/mymaster`];
  await succeeds('run', 'promote-replica', ...target);
  await app.follows(replica.port);
  await succeeds('undo', ...target);
  await app.follows(primary.port);
  await eventually('it has copied the primary', async () => String(await replica.call('INFO')).includes('status:up'));
  // The drill asks the Sentinel, which learns of the link only with its next INFO.
  await eventually('the Sentinel has checked the replica', async () =>
    String(await first.call('SENTINEL', 'REPLICAS', 'mymaster')).includes('master-link-status,ok'),
  );
  const { status, text } = await call('drill', 'failover', ...target);
  // Only the logs show who has changed a role.
  expect(status, [text, ...[replica, ...sentinels].map((each) => each.log().slice(-3000))].join('\n')).toBe(0);
  await app.follows(replica.port);
  expect(app.errors).toEqual([]);
});

test('a failover is not done while an app that knows only the old primary gets READONLY', async () => {
  const { primary, replicas } = await startReplicated(world);
  const [replica] = replicas as [Server];
  const app = await startApp({ host, port: primary.port, connectionName: 'web' });
  const target = ['--target', `redis://${host}:${replica.port}`];
  const { status, text } = await call('run', 'promote-replica', ...target);
  expect(status).not.toBe(0);
  expect(text).toMatch(/answers writes with READONLY\. \d clients? \(web.*Point your app to the new primary/);
  await succeeds('undo', ...target);
  await app.follows(primary.port);
});

test('ioredis follows a failover of a stack and its undo, without an error', async () => {
  const stack = await ManagedStack.up(world);
  const { sentinels, primary } = await stack.status();
  const password = (await secretsOf(stack.folder)).app;
  const app = await startApp({
    name: 'primary',
    sentinels: sentinels.map(({ port }) => ({ host, port })),
    username: 'app',
    password,
    sentinelUsername: 'app',
    sentinelPassword: password,
  });
  await succeeds('run', 'promote-replica');
  await app.follows((await stack.status()).primary?.port);
  await succeeds('undo');
  await app.follows(primary?.port);
  expect(app.errors).toEqual([]);
});

test("the undo of a stack's failover is checked with the stack's login", async () => {
  await ManagedStack.up(world);
  await succeeds('failover');
  const { status, text } = await call('undo');
  expect(status).toBe(0);
  expect(text).toContain('Undone');
  expect(text).not.toContain('Not checked');
});

test('a failover waits for a Sentinel that is about to check a former primary again', async () => {
  const { primary, replicas, sentinels } = await startSentinels(world, { lines: patientSentinels });
  const [[replica], [first, , last]] = [replicas as [Server], sentinels as [Server, Server, Server]];
  /** Since the last Sentinel saw the old primary in that role; null if it doesn't list it so. */
  const seenMs = async () => {
    const seen = String(await last.call('SENTINEL', 'REPLICAS', 'mymaster'));
    const isListed = seen.includes(`port,${primary.port},`) && seen.includes('role-reported,master');
    return isListed ? Number(/info-refresh,(\d+)/.exec(seen)?.[1]) : null;
  };
  await eventually('it fails over', () => first.call('SENTINEL', 'FAILOVER', 'mymaster'));
  await eventually('the old primary was seen as one', async () => (await seenMs()) !== null);
  await primary.call('REPLICAOF', host, String(replica.port));
  await eventually('its next check is near', async () => ((await seenMs()) ?? Number.POSITIVE_INFINITY) > 5000);

  await succeeds('run', 'promote-replica', '--target', `sentinel://${host}:${first.port}/mymaster`);
  const timesOf = (server: Server, event: string) =>
    [...server.log().matchAll(new RegExp(`:X (.*) [#*] ${event}`, 'g'))].map(([, time = '']) => Date.parse(time));
  const [switched = Number.NaN] = timesOf(last, '\\+switch-master');
  const [, again = Number.NaN] = timesOf(first, '\\+try-failover');
  expect(again - switched).toBeGreaterThan(9900);
  expect(sentinels.flatMap((each) => timesOf(each, '\\+convert-to-slave'))).toEqual([]);
});
