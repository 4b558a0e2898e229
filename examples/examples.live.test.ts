import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Report } from '../packages/rediscue/src/diagnose/report/contract.ts';
import type { Explanation } from '../packages/rediscue/src/diagnose/sources/error-text/contract.ts';
import { rediscue, runCommand } from '../packages/rediscue/test/run.ts';
import { can, type Engine, eventually, startServer } from '../testbed/index.ts';
import { copied, type Example, withEngine, withServer } from './example.ts';

/** The first root cause with its chain, and the other findings at error or above. */
const seen = ({ status, rootCauses }: Report) => ({
  status,
  first: rootCauses[0]?.code,
  chain: rootCauses[0]?.chain.map(({ code }) => code),
  serious: rootCauses.filter(({ severity }) => severity === 'critical' || severity === 'error').length,
});

/** The causes that `explain` names for a text alone. */
async function explained({ world }: Example, text: string): Promise<string[]> {
  const { stdout } = await runCommand(world, ['explain', '--json', '--', text]);
  return (JSON.parse(stdout) as Explanation).errors[0]?.codes ?? [];
}

/** The diagnosis of the example's files and servers, together with this log. */
async function withLog(example: Example, text: string, where: Partial<Engine['seen']> = {}) {
  const log = join(example.world.folder, 'given.log');
  writeFileSync(log, text);
  return seen((await example.rediscue('diagnose', { ...where, options: ['--log', log] })).report);
}

const logOf = ({ folder }: Example): string => readFileSync(join(folder, 'app.log'), 'utf8');

const sound = { status: 'healthy', serious: 0 };

test('mestocker: payments fail, since the server has lost its password', async () => {
  const { example, server } = await withServer('mestocker');
  await using _ = example;
  const pay = (key: string) =>
    example.status('/payments', { method: 'POST', body: JSON.stringify({ key, amount: 12 }) });
  await example.script('repair.mjs');
  await example.start('set -a; . ./.env; exec python3 -m app.main', () => example.status('/health'));
  expect(await pay('a')).toBe(201);
  expect(seen((await example.rediscue('diagnose')).report)).toMatchObject(sound);

  await example.script('break.mjs');
  expect(await pay('b')).toBe(500);
  expect(await explained(example, logOf(example))).toEqual(['auth/server-has-no-password']);
  const { report } = await example.rediscue('diagnose', { options: ['--log', 'app.log'] });
  expect(seen(report)).toMatchObject({
    status: 'down',
    first: 'auth/server-has-no-password',
    chain: ['app/endpoint-failing', 'auth/server-has-no-password'],
    serious: 1,
  });
  expect(report.rootCauses[0]?.remedies[0]?.runbook).toBe('set-app-password');
  expect(report.rootCauses[0]?.summary).toContain(`127.0.0.1:${server.port}`);

  await example.script('repair.mjs');
  expect(await pay('b')).toBe(201);
  expect(seen((await example.rediscue('diagnose')).report)).toMatchObject(sound);
});

test('mestocker with two clients: the fix for the one on the host keeps the other one working', async () => {
  await using example = copied('mestocker-compose');
  const { port } = await startServer(example.world, {});
  const change = (file: string, from: string, to: string) => {
    const path = join(example.folder, file);
    writeFileSync(path, readFileSync(path, 'utf8').replace(from, to));
  };
  change('compose.yml', '127.0.0.1:6379', `127.0.0.1:${port}`);
  change('app/config.py', 'localhost:6379', `localhost:${port}`);
  const watched = async (): Promise<Report> => {
    const words = ['diagnose', '--json', '--budget', '60s', '--', 'python3', '-m', 'app.main'];
    return JSON.parse((await rediscue(example.world, words, { folder: example.folder })).stdout);
  };
  const [cause] = (await watched()).rootCauses;
  expect(cause?.summary).toContain('would lock out backend');
  expect(cause?.remedies[0]?.title).toContain('Remove the password from app/config.py:3');

  change('app/config.py', ':dev-redis-password@', '');
  expect(seen(await watched())).toMatchObject(sound);
});

test.skipIf(!can('pythonClients') && !process.env.CI)(
  'mestocker with four URLs: one fix leads from its log to working payments, in the same databases',
  async () => {
    await using example = copied('mestocker-compose');
    const { world, folder } = example;
    const { port } = await startServer(world, { config: { appendonly: 'yes' } });
    const read = (file: string) => readFileSync(join(folder, file), 'utf8');
    const write = (file: string, text: string) => writeFileSync(join(folder, file), text);
    const urls = { REDIS_URL: '', REDIS_CACHE_URL: '/0', REDIS_SESSION_URL: '/1', REDIS_QUEUE_URL: '/2' };
    const config = (login: string) =>
      Object.entries(urls).reduce(
        (text, [name, database]) =>
          `${text}${name} = os.getenv("${name}", "redis://${login}localhost:${port}${database}")\n`,
        'import os\n\n',
      );
    write('compose.yml', read('compose.yml').replace('127.0.0.1:6379', `127.0.0.1:${port}`));
    write('app/config.py', config(':dev-redis-password@'));
    const writes = Object.keys(urls).map((name) => `redis.from_url(config.${name}).set("${name}", 1, ex=60)\n`);
    write('app/main.py', `import redis\nfrom app import config\n${writes.join('')}`);
    const pay = () => promisify(execFile)('/usr/bin/python3', ['-B', '-m', 'app.main'], { cwd: folder });
    write(
      'app.log',
      await pay().then(
        () => '',
        ({ stderr }) => stderr,
      ),
    );

    const { report } = await example.rediscue('diagnose', { options: ['--log', 'app.log'] });
    expect(seen(report)).toMatchObject({ first: 'auth/server-has-no-password', serious: 2 });
    expect(report.rootCauses[0]?.where.map(({ line }) => line).toSorted()).toEqual([3, 4, 5, 6]);
    const planned = await runCommand(world, ['run', 'set-app-password', '--dry-run'], { folder });
    expect(planned.stderr).not.toContain('Redis servers');

    const fixed = await runCommand(world, ['diagnose', '--log', 'app.log', '--budget', '60s', '--fix', '--yes'], {
      folder,
    });
    expect(fixed.stdout + fixed.stderr + JSON.stringify(report)).not.toContain('dev-redis-password');
    expect(fixed.stdout).toContain('All 4 Redis targets are working');
    expect(read('app/config.py')).toBe(config(''));
    expect(read('compose.yml')).toContain('- REDIS_SESSION_URL=redis://redis:6379/1');
    expect(read('compose.yml')).toContain('- REDIS_QUEUE_URL=redis://redis:6379/2');
    await pay();
    const { stdout } = await promisify(execFile)('redis-cli', ['-p', String(port), 'info', 'keyspace']);
    expect(stdout.match(/db\d:keys=\d/g)).toEqual(['db0:keys=2', 'db1:keys=1', 'db2:keys=1']);
  },
);

test("netra: the start-up in staging dies, since the host is the template's placeholder", async () => {
  const { example, server } = await withServer('netra');
  await using _ = example;
  const start = 'exec node --env-file=.env.staging src/main.js';
  const staging = { env: { APP_ENV: 'staging' }, options: ['--log', 'app.log'] };
  await example.script('break.mjs');
  await example.start(`REDIS_READY_WITHIN_MS=500 ${start}`, () => example.status('/'));
  expect(await explained(example, logOf(example))).toContain('config/placeholder-value');
  const { report } = await example.rediscue('diagnose', staging);
  expect(seen(report)).toMatchObject({ status: 'down', first: 'config/placeholder-value', serious: 1 });
  expect(seen(report).chain).toEqual(expect.arrayContaining(['app/readiness-timeout', 'config/placeholder-value']));
  expect(report.rootCauses[0]).toMatchObject({
    summary: expect.stringContaining('your-redis-instance-ip'),
    where: [{ file: '.env.staging', line: 1 }],
  });

  await example.script('repair.mjs');
  await example.start(start, () => example.status('/'));
  expect(await welcome(`ws://127.0.0.1:${example.env.PORT}/`)).toBe('welcome');
  expect(seen((await example.rediscue('diagnose', staging)).report)).toMatchObject(sound);

  server.freeze();
  await eventually(
    'new sockets are closed, and say when to come back',
    async () => (await welcome(`ws://127.0.0.1:${example.env.PORT}/`)) === 1013,
  );
  server.thaw();
});

test.skipIf(!can('chromium') && !process.env.CI)('netra: verification finds that users share a room', async () => {
  const { example } = await withServer('netra');
  await using _ = example;
  await example.script('repair.mjs');
  const { world, folder } = example;
  const start = async () => {
    const child = world.spawn(process.execPath, ['--env-file=.env.staging', 'src/main.js'], {
      cwd: folder,
      env: example.env,
    });
    await eventually('netra answers', () => example.status('/'));
    return child;
  };
  const verify = async () => {
    const run = await runCommand(world, ['verify', '--env=staging', '--category=end-to-end', '--json'], { folder });
    for (const secret of world.secrets) expect(run.stdout).not.toContain(secret);
    const { checks } = JSON.parse(run.stdout) as { checks: { name: string; status: string; summary: string }[] };
    return checks.map(({ name, status, summary }) => `${name} ${status}: ${summary}`);
  };
  const app = await start();
  expect(await verify()).toEqual([
    expect.stringContaining('readiness passed'),
    expect.stringContaining('browser passed: anna logged in, and did 3 steps'),
    "users passed: anna and ben don't receive what the other writes.",
  ]);

  const main = join(folder, 'src/main.js');
  const own = "(await login.userOf(request)) ?? 'lobby'";
  expect(readFileSync(main, 'utf8')).toContain(own);
  writeFileSync(main, readFileSync(main, 'utf8').replace(own, "'lobby'"));
  app.kill();
  await eventually('it has ended', () => app.signalCode);
  await start();
  expect((await verify()).at(-1)).toMatch(/^users failed: The user \w+ can read what \w+ wrote/);
});

/** The first message of a web socket, or the code with which it is closed. */
function welcome(url: string): Promise<unknown> {
  const socket = new WebSocket(url);
  return new Promise((resolve) => {
    socket.onmessage = ({ data }) => {
      resolve(data);
      socket.close();
    };
    socket.onclose = ({ code }) => resolve(code);
  });
}

test.each([
  ['netra', 'stays up', '/messages'],
  ['castmatch', 'starts again meanwhile', '/hamlet'],
] as const)('%s: the history is complete after Redis was away, and the app %s', async (name, how, path) => {
  const { example, server } = await withServer(name, { appendonly: 'yes' });
  await using _ = example;
  const environment = { ...example.env, REDIS_HOST: '127.0.0.1' };
  const start = async () => {
    const child = example.world.spawn(process.execPath, ['src/main.js'], { cwd: example.folder, env: environment });
    await eventually(`${name} answers`, () => example.status(path));
    return child;
  };
  const history = async () =>
    (await (await fetch(`http://127.0.0.1:${example.env.PORT}${path}`)).json()) as Record<string, unknown>;
  const said: string[] = [];
  const say = async (message: string) => {
    expect(await example.status(path, { method: 'POST', body: message })).toBeLessThan(300);
    said.push(message);
  };

  const app = await start();
  await say('before');
  await server.stop();
  for (let index = 0; index < 9; index += 1) await say(`meanwhile ${index}`);
  expect(await history()).toEqual({ messages: said, isComplete: false });
  if (how === 'starts again meanwhile') {
    app.kill('SIGKILL');
    await eventually('it has ended', () => app.signalCode);
    await start();
    await say('after the restart');
  }
  await server.start();
  await eventually('Redis has everything', async () => (await history()).isComplete);
  await say('after');
  expect(await history()).toEqual({ messages: said, isComplete: true });
});

test.each([
  ['memory', 'memory/full-noeviction', 503],
  ['frozen', 'process/unresponsive', 503],
  ['snapshot', 'persistence/snapshot-corrupt', 503],
] as const)('ai-force, the emergency %s: %s', async (emergency, code, status) => {
  const { example, server } = await withServer('ai-force', { maxmemory: '8mb' });
  await using _ = example;
  await example.script('repair.mjs');
  await example.start('exec node --env-file=.env src/main.js', () => example.status('/health'));
  expect(seen((await example.rediscue('diagnose')).report)).toMatchObject(sound);

  await example.script('break.mjs', emergency);
  if (emergency === 'snapshot') {
    server.options.ready = false;
    await (await server.start()).ended();
    server.options.ready = true;
  }
  const health = await fetch(`http://127.0.0.1:${example.env.PORT}/health`);
  expect(health.status).toBe(status);
  // The app only knows that the server is gone. Why it doesn't start is in the server's log.
  const text = emergency === 'snapshot' ? server.log() : await health.text();
  expect(await explained(example, text)).toContain(code);
  const { report } = await example.rediscue('diagnose');
  expect(seen(report)).toMatchObject({ status: 'down', first: code, serious: 1 });
  expect(seen(report).chain).toEqual(expect.arrayContaining(['app/endpoint-failing', code]));
  expect(await withLog(example, text)).toMatchObject({ status: 'down', first: code, serious: 1 });

  await example.script('repair.mjs', emergency);
  if (emergency === 'snapshot') await server.start();
  await eventually('it is well again', async () => (await example.status('/health')) === 200);
  expect(seen((await example.rediscue('diagnose')).report)).toMatchObject(sound);
});

test('beautifyai: the files of the platform show what is wrong with it', async () => {
  await using example = copied('beautifyai');
  const { defects } = (await import(new URL('beautifyai/defects.mjs', import.meta.url).href)) as {
    defects: { code: string; file: string }[];
  };
  const summaryOf = ({ findings }: Report) =>
    findings.map(({ code, where }) => `${code} in ${where[0]?.file}`).toSorted();
  await example.script('repair.mjs');
  expect(summaryOf((await example.rediscue('audit')).report)).toEqual([]);

  await example.script('break.mjs');
  const { report } = await example.rediscue('audit');
  expect(summaryOf(report)).toEqual(defects.map(({ code, file }) => `${code} in ${file}`).toSorted());
  expect(report.rootCauses[0]?.code).toBe('container/reference-undeclared');

  // The program changes what it knows exactly. The rest is for a person.
  expect((await example.rediscue('audit', { options: ['--fix', '--yes'] })).report.findings.length).toBeLessThan(
    defects.length,
  );
  await example.script('repair.mjs');
  expect(summaryOf((await example.rediscue('audit')).report)).toEqual([]);
});

// Skipped when the machine cannot run containers, except under CI.
describe.skipIf(!can('containers') && !process.env.CI)('castmatch', () => {
  let example: Example;
  let engine: Engine;
  // Each test repairs what it breaks.
  beforeAll(async () => {
    ({ example, engine } = await withEngine('castmatch', 'castmatch-redis'));
    await example.start('exec node --env-file=.env src/main.js', async () => true, engine.exec);
    await appAnswers();
  });
  afterAll(() => example.world.end());

  /** The app's port is only open on the engine's machine. */
  const appAnswers = () => {
    const check = `fetch('http://127.0.0.1:${example.env.PORT}/health').then(({ ok }) => process.exit(ok ? 0 : 1))`;
    const words = [...engine.exec.slice(1), process.execPath, '-e', check];
    return eventually('castmatch answers', () => promisify(execFile)('nsenter', words), { everyMs: 1000 });
  };

  /** What the app's health check says once it has noticed the fault. */
  const appError = () => {
    const ask = `fetch('http://127.0.0.1:${example.env.PORT}/health').then((answer) => answer.text()).then(console.log)`;
    const words = [...engine.exec.slice(1), process.execPath, '-e', ask];
    return eventually(
      'castmatch names the fault',
      async () => {
        const { stdout } = await promisify(execFile)('nsenter', words);
        return /network\//.test(stdout) ? stdout : Promise.reject(new Error(stdout));
      },
      { everyMs: 1000 },
    );
  };

  test.each([
    ['incident', 'network/port-not-published', 'down'],
    ['exited', 'container/exited', 'down'],
    ['unpublished', 'network/port-not-published', 'down'],
    ['duplicate', 'container/duplicate', 'healthy'],
  ] as const)('the container of the conversations is %s: %s', async (fault, code, status) => {
    expect(seen((await example.rediscue('diagnose', engine.seen)).report)).toMatchObject(sound);

    await example.script('break.mjs', fault);
    const { report } = await example.rediscue('diagnose', engine.seen);
    expect(seen(report)).toMatchObject({ status, first: code });
    expect(report.rootCauses[0]?.summary).toContain('castmatch-redis');
    if (status === 'down') {
      const text = await appError();
      expect(await explained(example, text)).toContain('network/nothing-listening');
      expect(await withLog(example, text, engine.seen)).toMatchObject({ status, first: code });
    }

    await example.script('repair.mjs', fault);
    await engine.answers('castmatch-redis');
    const { report: after } = await example.rediscue('diagnose', engine.seen);
    expect(seen(after)).toMatchObject(sound);
    expect(after.findings.map((finding) => finding.code)).not.toContain(code);
  });
});
