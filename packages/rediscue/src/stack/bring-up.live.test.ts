import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { eventually, World } from '../../../../testbed/index.ts';
import type { StackSettings } from '../config/schema/index.ts';
import { accept } from './acceptance/index.ts';
import { askFailover } from './ask-failover.ts';
import { takeDown } from './await.ts';
import { bringUp } from './bring-up.ts';
import { differences, prepare, secretsOf, stackOf } from './files/index.ts';
import { RunningStack } from './files/running.fixture.ts';
import { layout } from './layout.ts';
import { findSupervision } from './processes/find.ts';
import { proxyLeadsTo } from './proxy/leads-to.ts';
import type { Member, Stack } from './stack.ts';
import { stackTarget } from './stack-target.ts';
import { readStatus } from './status.ts';

const { signal } = new AbortController();
const timeoutMs = 60_000;

/** Applies the current settings. */
async function changed(folder: string, existing: Stack, settings: StackSettings): Promise<Stack> {
  const stack = await stackOf(settings, existing);
  expect(await bringUp(folder, stack, { signal, timeoutMs, mayDiffer: false })).toMatchObject({ isUp: true });
  return stack;
}

test('a stack that grows gets its new node, also where nothing else is changed by it', async () => {
  await using world = new World();
  const directives = { maxmemory: '100mb', 'min-replicas-to-write': 0, 'io-threads': 1 };
  const { folder, stack } = await RunningStack.prepared(world, { replicas: 1, sentinels: 0, directives });
  await changed(folder, stack, { directives });
  const grown = await changed(folder, stack, { directives, replicas: 2 });
  // An `up` that was killed had written the files, but informed no server.
  await prepare(folder, await stackOf({ directives, replicas: 3 }, grown));
  await changed(folder, grown, { directives, replicas: 3 });
  await eventually('the new node takes over', async () => (await askFailover(folder, 'node-3', signal)).isDone);
  await eventually(
    'the proxy follows',
    async () => (await proxyLeadsTo(folder, grown, signal)) === grown.nodes[2]?.port,
  );
});

test('a stack without Sentinels is reached by its proxy, and its first Sentinels get their usual ports', async () => {
  await using world = new World();
  const running = await RunningStack.prepared(world, { sentinels: 0 });
  const { folder, stack } = running;
  expect((await stackTarget(folder, world))?.fact).toMatchObject({
    kind: 'server',
    addresses: [{ port: stack.proxy?.port }],
  });
  const { sentinels } = await stackOf({ sentinels: 3 }, stack);
  expect(sentinels[0]?.port).toBeGreaterThanOrEqual(running.node(1).port + 20_000);
});

test('an endless script shows in the status, and can be killed through the proxy', async () => {
  await using world = new World();
  const directives = { 'lua-time-limit': 10 };
  const running = await RunningStack.prepared(world, { topology: 'standalone', directives });
  const { folder } = running;
  const stack = await changed(folder, running.stack, { directives });
  const script = running.ask(running.node(1), 'EVAL', 'while true do end', '0').catch(String);
  await eventually('it is busy', async () => (await readStatus(folder, stack, signal)).status === 'down');
  const client = await running.client(stack.proxy as Member);
  world.defer(() => client.close());
  await client.call('SCRIPT', 'KILL');
  expect(String(await script)).toContain('killed');
});

const searchModule = '/usr/lib/redis/modules/redisearch.so';

test.skipIf(!existsSync(searchModule) || !existsSync('/usr/bin/redis-server'))(
  'a new module is loaded, and its data passes the checks',
  async () => {
    await using world = new World();
    const running = await RunningStack.prepared(world, { topology: 'standalone', server: '/usr/bin/redis-server' });
    const { folder, secrets } = running;
    const loadmodule = join(world.folder, 'search.so');
    writeFileSync(loadmodule, readFileSync(searchModule), { mode: 0o700 });
    const stack = await stackOf({ directives: { loadmodule } }, await changed(folder, running.stack, {}));
    const { status } = await bringUp(folder, stack, { signal, timeoutMs, mayDiffer: true });
    await running.ask(running.node(1), 'FT.CREATE', 'index', 'SCHEMA', 'title', 'TEXT');
    await running.ask(
      running.node(1),
      'EVAL',
      "redis.call('SELECT', 3) for i = 1, 100 do redis.call('SET', i, i) end",
      '0',
    );
    const results = await accept({ stack, folder, status, secrets, signal });
    expect(results.find(({ id }) => id === 'persistence')?.said).toMatch(/has all 10\d keys/);
  },
);

test('a stopped stack becomes a cache, and keeps its log of writes again when it is none any more', async () => {
  await using world = new World();
  const { folder, stack } = await RunningStack.prepared(world, { topology: 'standalone' });
  let now = await changed(folder, stack, {});
  for (const cache of [true, false]) {
    expect(await takeDown(folder, now, { signal })).toEqual([]);
    now = await changed(folder, now, { cache });
    expect(await differences(folder, now, signal)).toEqual([]);
  }
});

test('a stack whose passwords are lost can be stopped, and brought up with new ones', async () => {
  await using world = new World();
  const running = await RunningStack.prepared(world, { topology: 'standalone' });
  const { folder, stack, secrets } = running;
  await changed(folder, stack, {});
  rmSync(layout(folder).secrets);
  await changed(folder, stack, {});
  expect((await secretsOf(folder)).app).not.toBe(secrets.app);
  rmSync(layout(folder).secrets);
  for (const { pid } of findSupervision(folder)) process.kill(pid, 'SIGKILL');
  expect(await takeDown(folder, stack, { signal: AbortSignal.timeout(timeoutMs) })).toEqual([]);
});

test('a stack does not start where another server uses its port', async () => {
  await using world = new World();
  const running = await RunningStack.prepared(world, { topology: 'standalone' });
  const { port } = running.node(1);
  const stranger = createServer().listen(port, running.stack.host);
  world.defer(() => stranger.close());
  await new Promise((resolve) => stranger.once('listening', resolve));
  await expect(bringUp(running.folder, running.stack, { signal, timeoutMs, mayDiffer: false })).rejects.toMatchObject({
    code: 'stack/port-taken',
    message: expect.stringContaining(`port ${port} is taken`),
  });
});
