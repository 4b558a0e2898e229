import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import {
  eventually,
  projectFolder,
  type Server,
  startReplicated,
  startSentinels,
  startServer,
  World,
} from '../../../../../testbed/index.ts';
import { parseTarget } from '../../../src/redis/target/index.ts';
import { NotCopied, saveFirst } from '../../../src/run/guard/save-first.ts';
import type { Journal } from '../../../src/run/journal/journal.ts';
import type { Entry } from '../../../src/run/journal/records.ts';
import { replaceContainer } from '../../../src/run/operations/containers/replace-container.ts';
import { exchange } from '../../../src/run/operations/replication/fail-over.ts';
import { openTools } from '../../../src/run/servers/tools.ts';
import { WritePause } from '../../../src/run/servers/write-pause.ts';
import { runCommand } from '../../run.ts';

/** The guard of a step that removes a server. */
function guardOf(world: World, { port }: Server, acceptsDataLoss = false) {
  const server = `127.0.0.1:${port}`;
  const folder = projectFolder(world, {});
  const target = parseTarget(`redis://${server}`, { kind: 'argument', name: null, place: null });
  const { signal } = new AbortController();
  const progress = () => undefined;
  const tools = openTools({ project: folder, folder, environment: {}, signal, target, progress, acceptsDataLoss });
  const written: Entry[] = [];
  const journal = { record: { id: 'run-1', named: null }, write: (entry: Entry) => written.push(entry) };
  const step = replaceContainer({
    engine: 'docker',
    id: 'abc',
    name: 'cache',
    server,
    how: 'as before',
    publish: [],
    isOpened: false,
    volume: null,
    canLogIn: true,
    compose: null,
    loadsLog: null,
  });
  return {
    tools,
    written,
    at: () => tools.server(server),
    save: () => saveFirst(journal as unknown as Journal, step, 'undo', tools),
    file: join(folder, `before-undo-127-0-0-1-${port}.rdb`),
    [Symbol.asyncDispose]: tools[Symbol.asyncDispose],
  };
}

/** Counts up until the server stops. */
async function startCounting(server: Server) {
  const client = await server.client();
  const counter = { acknowledged: Number(await client.call('INCR', 'orders')) };
  const count = async () => {
    for (;;) counter.acknowledged = Number(await client.quietly('INCR', 'orders'));
  };
  return Object.assign(counter, { ended: count().catch(() => client.close()) });
}

async function ordersIn(world: World, file: string): Promise<number> {
  const other = await startServer(world);
  const words = ['backup', 'restore', file, '--keys', '*', '--to', `redis://127.0.0.1:${other.port}`, '--yes'];
  expect(await runCommand(world, words, { folder: projectFolder(world, {}) })).toMatchObject({ status: 0 });
  return Number(String(await other.call('GET', 'orders')));
}

const quick = { 'repl-diskless-sync-delay': '0', save: '""' };

test('the copy has every write until the server stops, and the stop waits for nobody', async () => {
  await using world = new World();
  const server = await startServer(world, { config: { ...quick, 'shutdown-timeout': '600' } });
  const counter = await startCounting(server);
  await using guard = guardOf(world, server);
  await using copies = await guard.save();
  const atCopy = counter.acknowledged;
  await eventually('the app still writes', () => counter.acknowledged > atCopy + 100);
  const ifKilled = join(world.folder, 'if-killed.rdb');
  await copies.around(async () => {
    copyFileSync(guard.file, ifKilled);
    await server.call('SHUTDOWN', 'NOSAVE').catch(() => undefined);
    await counter.ended;
  });
  expect(guard.written).toMatchObject([{ event: 'copied' }]);
  expect(await ordersIn(world, guard.file)).toBe(counter.acknowledged);
  expect(await ordersIn(world, ifKilled)).toBeGreaterThan(atCopy + 100);
});

test('a slow copy and a slow step cause no failover', async () => {
  await using world = new World();
  const { primary, sentinels } = await startSentinels(world, {
    primary: { config: quick },
    lines: { 'sentinel down-after-milliseconds': 'mymaster 3000' },
  });
  await primary.call('CONFIG', 'SET', 'repl-diskless-sync-delay', '7');
  const counter = await startCounting(primary);
  await using guard = guardOf(world, primary);
  await using copies = await guard.save();
  await copies.around(async () => {
    const atStep = counter.acknowledged;
    await sleep(7000);
    expect(counter.acknowledged).toBeGreaterThan(atStep + 100);
  });
  for (const sentinel of sentinels)
    expect(String(await sentinel.call('SENTINEL', 'MASTER', 'mymaster'))).toContain('config-epoch,0,');
  expect(await ordersIn(world, guard.file)).toBeGreaterThan(100);
});

test('without replication, a busy primary is copied again in a pause', async () => {
  await using world = new World();
  const server = await startServer(world, { config: quick });
  await server.call('ACL', 'SETUSER', 'default', '-psync', '-sync');
  const counter = await startCounting(server);
  await using guard = guardOf(world, server);
  await using copies = await guard.save();
  await copies.around(() => server.stop('SIGKILL'));
  await counter.ended;
  expect(await ordersIn(world, guard.file)).toBe(counter.acknowledged);
});

test('without replication, a busy primary with Sentinels needs the waiver', async () => {
  await using world = new World();
  const { primary } = await startSentinels(world, { lines: { 'sentinel down-after-milliseconds': 'mymaster 30000' } });
  await primary.call('ACL', 'SETUSER', 'default', '-psync', '-sync');
  await startCounting(primary);
  await using guard = guardOf(world, primary);
  await expect((await guard.save()).around(async () => undefined)).rejects.toThrow(NotCopied);
  await using waived = guardOf(world, primary, true);
  await (await waived.save()).around(async () => undefined);
  expect(waived.written).toMatchObject([{ event: 'copied' }, { event: 'lost' }]);
});

test('a pause lasts while it is renewed, and ends soon after its connection', async () => {
  await using world = new World();
  const server = await startServer(world);
  const counter = await startCounting(server);
  await using guard = guardOf(world, server);
  const at = await guard.at();
  await using pause = await WritePause.begin(at, guard.tools, 600_000);
  const paused = Number(String(await at.call('GET', 'orders')));
  await sleep(4000);
  expect(Number(String(await at.call('GET', 'orders'))) === paused || !pause?.hasHeld).toBe(true);
  at.connection.close();
  await eventually('the app writes again', () => counter.acknowledged > paused, { withinMs: 8000 });
});

test('no pause of a failover that waits for its replica would outlast a kill by more than 3 s', async () => {
  await using world = new World();
  const { primary, replicas } = await startReplicated(world, { replicas: 1 });
  const counter = await startCounting(primary);
  const [from, to] = [primary, replicas[0] as Server].map(({ port }) => `127.0.0.1:${port}`) as [string, string];
  await using guard = guardOf(world, primary);
  const at = await guard.at();
  const asked: string[][] = [];
  const call = at.connection.call.bind(at.connection);
  at.connection.call = (words, options) => {
    asked.push(words.map(String));
    return call(words, options);
  };
  // It applies no writes meanwhile, so it never catches up.
  await replicas[0]?.call('CLIENT', 'PAUSE', '60000', 'WRITE');
  await expect(exchange(from, to, guard.tools)).rejects.toThrow("didn't receive all writes");
  const pauses = asked.flatMap((words) => /(?:PAUSE|TIMEOUT) (\d+)/.exec(words.join(' '))?.[1] ?? []);
  expect(pauses.length).toBeGreaterThan(3);
  expect(Math.max(...pauses.map(Number))).toBe(3000);
  const paused = counter.acknowledged;
  await eventually('the app writes again', () => counter.acknowledged > paused);
});
