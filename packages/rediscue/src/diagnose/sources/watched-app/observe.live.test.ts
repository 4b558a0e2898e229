import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { eventually, freePort, startServer, World } from '../../../../../../testbed/index.ts';
import { processTable, tableFromPs } from '../../../common/os/process-table.ts';
import { appFolder, lines, observed } from './observe.fixture.ts';

const client = (port: number) => `const redis = new (require('ioredis'))(${port}, '127.0.0.1');`;
const stays = 'setInterval(() => {}, 1000);';
const isRunning = async (pid: number) => (await processTable())?.some((row) => row.pid === pid);
/** Presses Ctrl-C when the app has printed a text. */
function abortAt(text: string) {
  const stop = new AbortController();
  return { signal: stop.signal, onOutput: (_: string, shown: string) => void (shown.includes(text) && stop.abort()) };
}

describe('when the app is stopped', () => {
  test('after it has worked, with time to finish; what it does then does not count', async () => {
    await using world = new World();
    const [server, port] = [await startServer(world), await freePort()];
    const app = lines(
      `${client(server.port)} redis.ping();`,
      `process.on('SIGTERM', () => new (require('ioredis'))(${port}, '127.0.0.1').on('error', (error) => {`,
      "  console.log('Redis:', error.message); process.exit(7); }));",
    );
    const { fact, steps, output } = await observed(appFolder(world, { 'app.js': app }));
    expect(fact.run).toMatchObject({ endedBy: 'verdict', status: 7, wasKilled: false });
    expect(fact.connections).toMatchObject([{ result: 'replied', stillOpen: 1 }]);
    expect([steps[0], output, fact.said.events]).toEqual(['stopping', expect.stringContaining('ECONNREFUSED'), []]);
  });

  test('after a failure that does not heal, without a question', async () => {
    await using world = new World();
    const folder = appFolder(world, { 'app.js': `${client(await freePort())} redis.on('error', () => {});` });
    const { fact } = await observed(folder, { mayStop: () => Promise.reject(new Error('asked')) });
    expect(fact.run).toMatchObject({ endedBy: 'verdict', signal: 'SIGTERM' });
    expect(fact.connections[0]).toMatchObject({ result: 'refused', isHealed: false });
  });

  test('a failure that heals is none', async () => {
    await using world = new World();
    const port = await freePort();
    const folder = appFolder(world, {
      'app.js': `${client(port)} redis.on('error', () => console.log('no')).ping().then(() => process.exit());`,
    });
    let started: Promise<unknown> | undefined;
    const onOutput = () => {
      started ??= startServer(world, { port });
    };
    const { fact } = await observed(folder, { onOutput, times: { settleMs: 30_000 } });
    await started;
    expect(fact.connections).toMatchObject([{ result: 'refused', isHealed: true }, { result: 'replied' }]);
  });

  test('at the limit, if it never uses Redis; SIGKILL follows if it stays', async () => {
    await using world = new World();
    const folder = appFolder(world, { 'app.js': `process.on('SIGTERM', () => {}); console.log('ready'); ${stays}` });
    const ready = abortAt('ready');
    const asked: string[] = [];
    const patient = await observed(folder, {
      times: { limitMs: 100, graceMs: 100 },
      mayStop: async (why) => asked.push(why) > 0,
    });
    expect([patient.fact.run.endedBy, asked]).toEqual(['time', ['time']]);
    const { fact, steps } = await observed(folder, { ...ready, keep: true, times: { graceMs: 2100 } });
    expect(fact.run).toMatchObject({ endedBy: 'user', signal: 'SIGKILL', wasKilled: true });
    expect(steps).toEqual(['stopping', 'waiting', 'killing']);
    const hurried = await observed(folder, {
      ...abortAt('ready'),
      killSignal: AbortSignal.abort(),
      times: { graceMs: 1e6 },
    });
    expect(hurried.steps).toEqual(['stopping', 'killing']);
  });

  test('not if the user says no, and its output waits for the answer', async () => {
    await using world = new World();
    const server = await startServer(world);
    const app = `${client(server.port)} redis.blpop('go', 0).then(() => { console.log('migrated'); return redis.set('done', 1); }).then(() => redis.blpop('end', 0)).then(() => process.exit());`;
    const order: string[] = [];
    const { fact, steps } = await observed(appFolder(world, { 'app.js': app }), {
      onOutput: (_, text) => void order.push(text),
      mayStop: async (why) => {
        await server.call('RPUSH', 'go', '1');
        await eventually('the app has printed', async () => (await server.call('EXISTS', 'done')) === 1);
        order.push(why);
        await server.call('RPUSH', 'end', '1');
        return false;
      },
    });
    expect([fact.run.endedBy, fact.run.status, steps, order]).toEqual(['exit', 0, [], ['works', 'migrated\n']]);
  });

  test('a question ends when the app exits', async () => {
    await using world = new World();
    const server = await startServer(world);
    const folder = appFolder(world, {
      'app.js': `${client(server.port)} redis.blpop('go', 0).then(() => process.exit());`,
    });
    const { fact } = await observed(folder, {
      mayStop: async (_, signal) => {
        await server.call('RPUSH', 'go', '1');
        if (!signal.aborted) await once(signal, 'abort');
        throw signal.reason;
      },
    });
    expect(fact.run.endedBy).toBe('exit');
  });

  test('without a hook, an error in its output decides; it can write to /dev/stderr', async () => {
    await using world = new World();
    const script = 'echo "redis: dial tcp 127.0.0.1:6391: connect: connection refused" >/dev/stderr; exec sleep 600';
    const { fact } = await observed(appFolder(world, {}), { command: ['sh', '-c', script] });
    expect(fact.run.endedBy).toBe('verdict');
    expect(fact.said.events).toMatchObject([{ kind: 'refused', isRedis: true, address: '127.0.0.1:6391' }]);
  });

  test('an app that its first process leaves behind is still watched', async () => {
    await using world = new World();
    const { port } = await startServer(world);
    const folder = appFolder(world, { 'app.js': `${client(port)} console.log(process.pid); redis.ping();` });
    const { fact, output } = await observed(folder, { command: ['sh', '-c', 'node app.js &'] });
    expect([fact.run.endedBy, fact.connections[0]?.result]).toEqual(['verdict', 'replied']);
    expect(await isRunning(Number(output))).toBe(false);
  });
});

test.each([
  ['no-such-program', 'there is no such program'],
  ['./app.js', 'it is not executable'],
])("%s can't be started", async (program, why) => {
  await using world = new World();
  const folder = appFolder(world, { 'app.js': '' });
  await expect(observed(folder, { command: [program] })).rejects.toThrow(`can't start ${program}: ${why}`);
});

test('a password that only the hook saw is masked, and is in no file', async () => {
  await using world = new World();
  const password = world.secret('two words ');
  const { port } = await startServer(world);
  const app = lines(
    `const redis = new (require('ioredis'))(${port}, '127.0.0.1', { password: process.env.P });`,
    "redis.ping().then(() => { const { P, REDISCUE_OBSERVE_SOCKET: socket } = process.env, fs = require('fs');",
    "  const folder = require('path').dirname(socket);",
    "  const files = fs.readdirSync(folder).filter((name) => fs.lstatSync(folder + '/' + name).isFile())",
    "    .filter((name) => fs.readFileSync(folder + '/' + name).includes(P));",
    "  console.log('files', files.length, (fs.statSync(folder).mode & 0o777).toString(8));",
    "  process.stdout.write('Redis error: ECONNRESET with ' + P.slice(0, 12));",
    '  setTimeout(() => { console.log(P.slice(12)); process.exit(); }, 400); });',
  );
  const { fact, output } = await observed(appFolder(world, { 'app.js': app }), {
    environment: { P: password },
    keep: true,
  });
  expect(output).toContain('files 0 700\nRedis error: ECONNRESET with ***\n');
  expect(JSON.stringify(fact)).not.toContain(password.slice(-8));
});

describe('no process is left behind', () => {
  /** One child stays in the group, one makes its own and ignores SIGTERM, and one also loses its parent. */
  const files = {
    'app.js': lines(
      "const { spawn } = require('child_process');",
      "const start = (file, detached) => spawn(process.execPath, [file], { detached, stdio: 'ignore' });",
      "start('child.js', false); start('stubborn.js', true); start('daemon.js', true); require('./child.js');",
      "require('fs').writeFileSync('socket', process.env.REDISCUE_OBSERVE_SOCKET);",
      "setInterval(() => require('fs').readdirSync('.').filter((name) => /^pid-/.test(name)).length > 3 && console.log('all'), 50);",
    ),
    'child.js': `require('fs').writeFileSync('pid-' + process.pid, ''); ${stays}`,
    'stubborn.js': "process.on('SIGTERM', () => {}); require('./child.js');",
    'daemon.js':
      "require('child_process').spawn(process.execPath, ['child.js'], { detached: true, stdio: 'ignore' }).unref();",
    'watcher.mjs': lines(
      `import { observeApp } from ${JSON.stringify(join(import.meta.dirname, 'observe.ts'))};`,
      "const stop = new AbortController(); process.on('SIGINT', () => stop.abort());",
      "const request = { command: [process.execPath, 'app.js'], cwd: '.', project: '.', environment: process.env };",
      'await observeApp({ ...request, keep: true, onOutput: console.log, signal: stop.signal, times: { graceMs: 200 } });',
    ),
  };
  const hideProc = ['unshare', '--mount', 'sh', '-c', 'mount -t tmpfs none /proc && exec "$@"', 'sh'];
  const canHideProc = spawnSync('unshare', [...hideProc.slice(1), 'true']).status === 0;

  test.concurrent.for([
    { signal: 'SIGINT', hasProc: true },
    { signal: 'SIGKILL', hasProc: true },
    { signal: 'SIGINT', hasProc: false },
    { signal: 'SIGKILL', hasProc: false },
  ] as const)('after $signal (with /proc: $hasProc)', async ({ signal, hasProc }, { skip, expect }) => {
    skip(!hasProc && !canHideProc, 'hiding /proc needs root on Linux');
    await using world = new World();
    const folder = appFolder(world, files);
    const [program = '', ...words] = [...(hasProc ? [] : hideProc), process.execPath, 'watcher.mjs'];
    let output = '';
    const watcher = world.spawn(program, words, {
      cwd: folder,
      onOutput: (text) => {
        output += text;
      },
    });
    const pids = () => readdirSync(folder).flatMap((name) => (name.startsWith('pid-') ? [Number(name.slice(4))] : []));
    // Without /proc and `ps`, only its hook shows a process. A busy watcher may print before it has read the hooks: it
    // accepts one of them in each turn of its loop, and prints at most once in each.
    await eventually('the watcher has heard of all four processes', () => output.split('stdout all').length > 8);
    expect(pids()).toHaveLength(4);
    const exit = once(watcher, 'exit');
    watcher.kill(signal);
    expect(await exit).toEqual(signal === 'SIGINT' ? [0, null] : [null, 'SIGKILL']);
    const left = async () => (await Promise.all(pids().map(isRunning))).filter(Boolean).length;
    if (signal === 'SIGINT') expect(await left()).toBe(0);
    const socket = readFileSync(join(folder, 'socket'), 'utf8');
    await eventually('all is gone', async () => {
      const running = (await processTable())?.filter(({ pid }) => pids().includes(pid));
      if (running?.length !== 0) throw new Error(`of ${pids()}, these still run: ${JSON.stringify(running)}`);
      return !existsSync(dirname(socket));
    });
  });
});

test('the app gets standard input only if asked', async () => {
  await using world = new World();
  const folder = appFolder(world, {});
  const watcher = (input: string) =>
    lines(
      `import { observeApp } from ${JSON.stringify(join(import.meta.dirname, 'observe.ts'))};`,
      `await observeApp({ command: ['sh', '-c', 'node -p "fs.readFileSync(0).length"'], cwd: '.', project: '.', input: '${input}',`,
      '  environment: process.env, onOutput: (_, text) => process.stdout.write(text) });',
    );
  const outputs = ['inherit', 'none'].map((input) => {
    writeFileSync(join(folder, 'watcher.mjs'), watcher(input));
    return spawnSync(process.execPath, ['watcher.mjs'], { cwd: folder, input: 'abc', encoding: 'utf8' }).stdout;
  });
  expect(outputs).toEqual(['3\n', '0\n']);
});

test('ps lists this process as /proc does', async ({ skip }) => {
  const own = async (table: typeof processTable) => (await table())?.find(({ pid }) => pid === process.pid);
  skip((await tableFromPs()) === null && spawnSync('ps').error !== undefined, 'ps is not installed');
  expect(await own(tableFromPs)).toEqual({
    ...(await own(processTable)),
    isBusy: expect.any(Boolean),
    cpuMs: undefined,
    parent: process.ppid,
  });
});
