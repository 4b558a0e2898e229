import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { eventually, projectFolder, type Server, startServer, World } from '../../../../testbed/index.ts';
import { Report } from '../../src/diagnose/report/contract.ts';
import { rediscue, runCommand } from '../run.ts';

type Files = Record<string, string>;

let world: World;
let password: string;
/** The app's server, and one that only unused files name. */
let server: Server;
let port: number;
let otherPort: number;
beforeEach(async () => {
  world = new World();
  password = world.secret();
  const options = { config: { requirepass: password }, login: { password } };
  [server, { port: otherPort }] = await Promise.all([startServer(world, options), startServer(world, options)]);
  ({ port } = server);
});
afterEach(() => world.end());

const urlOf = (at: number, secret = password): string => `redis://:${secret}@127.0.0.1:${at}`;
const code = "require('dotenv').config();\nconst Redis = require('ioredis');\nnew Redis(process.env.REDIS_URL);\n";
const program: Files = { 'package.json': '{"dependencies":{"dotenv":"16","ioredis":"5"}}', 'redis.js': code };
const compose = (app: string, redis = ''): string =>
  `services:\n  app:\n    build: .\n    ${app}\n  cache:\n    image: redis:7.4\n${redis}`;
const inCompose = compose('environment: [REDIS_URL=redis://cache:6379]');

const run = (folder: string, ...args: string[]) =>
  // `status` answers differently for a program.
  (args[0] === 'status' ? rediscue : runCommand)(world, args, {
    folder,
    environment: { DOCKER_HOST: 'unix:///nonexistent' },
  });

async function diagnose(folder: string) {
  const { status, stdout } = await run(folder, 'diagnose', '--budget', '60s', '--json');
  const report = Report.parse(JSON.parse(stdout));
  const ports = report.targets.map(({ name }) => Number(/:(\d+)(?:\/\d+)?(?: |$)/.exec(name)?.[1]));
  return { status, ports, causes: report.rootCauses };
}

async function keysOf(folder: string): Promise<string> {
  const { stdout, stderr } = await run(folder, 'keys', '--json');
  return stdout.match(/127\.0\.0\.1:\d+/)?.[0] ?? stderr;
}

/** It only keeps a connection, and exits when its folder is removed. */
async function startApp(folder: string, variables: Files, ...options: string[]): Promise<void> {
  const ready = join(folder, 'ready.txt');
  writeFileSync(
    join(folder, 'main.cjs'),
    `const ready = () => require('fs').writeFileSync(${JSON.stringify(ready)}, '1');\n` +
      `require('net').connect(${port}, '127.0.0.1', ready);\n` +
      "setInterval(() => require('fs').existsSync(__filename) || process.exit(), 100);",
  );
  writeFileSync(ready, '');
  const given = Object.entries(variables).map((pair) => pair.join('='));
  world.spawn('env', ['-i', ...given, 'LANG=C', process.execPath, ...options, 'main.cjs'], { cwd: folder });
  await eventually('it connects', () => readFileSync(ready, 'utf8') !== '');
}

test('while an app runs, unused files change neither the verdict nor the server', async () => {
  const settings = fc.constantFrom<(url: string) => { files: Files; variables: Files }>(
    (url) => ({ files: { '.env': `REDIS_URL=${url}\n` }, variables: {} }),
    (url) => ({ files: {}, variables: { REDIS_URL: url } }),
    (url) => ({ files: { '.env.staging': `REDIS_URL=${url}\n` }, variables: { NODE_ENV: 'staging' } }),
    (url) => ({ files: { '.env.qa': `REDIS_URL=${url}\n` }, variables: {} }),
  );
  const composeFile = fc.record({
    name: fc.constantFrom('compose.yaml', 'docker-compose.yml', 'deploy/compose.yaml'),
    app: fc.constantFrom(
      'env_file: .env',
      'env_file: .env.docker',
      'environment: [REDIS_URL=redis://cache:6379]',
      'environment: [REDIS_URL=redis://localhost:6379]',
      'depends_on: [missing]',
    ),
    redis: fc.constantFrom('', `    ports: ["${port}:6379"]\n`, '    command: --requirepass another-one\n'),
  });
  const envFiles = fc.dictionary(
    fc.constantFrom('.env.docker', '.env.production', '.env.development', 'worker.env'),
    fc.constantFrom(
      `REDIS_URL=${urlOf(otherPort)}\n`,
      'REDIS_URL=redis://cache:6379\n',
      'REDIS_URL=redis://127.0.0.1:1',
    ),
    { noNullPrototype: true },
  );
  const property = fc.property(settings, fc.boolean(), composeFile, envFiles, async (set, isWrong, file, more) => {
    const { files, variables } = set(urlOf(port, isWrong ? 'not-the-password' : password));
    const name = randomUUID();
    const folder = projectFolder(world, { ...program, ...files }, name);
    await startApp(folder, variables);
    const expected = { status: isWrong ? 1 : 0, ports: [port] };
    const before = await diagnose(folder);
    expect(before, before.causes[0]?.summary).toMatchObject(expected);
    projectFolder(world, { ...more, [file.name]: compose(file.app, file.redis) }, name);
    const after = await diagnose(folder);
    expect(after, after.causes[0]?.summary).toMatchObject(expected);
    expect(await keysOf(folder)).toContain(`127.0.0.1:${port}`);
  });
  const numRuns = Number(process.env.SET_UP_RUNS ?? 8);
  await fc.assert(property, { numRuns, seed: 125, endOnFailure: true });
});

test('without a running app, the host is judged, and a fault of Compose is a warning that names it', async () => {
  const files = { '.env': `REDIS_URL=${urlOf(port)}\n`, 'compose.yaml': compose('env_file: .env') };
  const folder = projectFolder(world, { ...program, ...files });
  const { status, ports, causes } = await diagnose(folder);
  expect([status, ports]).toEqual([0, [port]]);
  expect(causes.find(({ code: each }) => each === 'config/localhost-in-container')).toMatchObject({
    severity: 'warning',
    summary: expect.stringMatching(/^With Compose: /),
  });
  expect((await run(folder, 'diagnose', '--budget', '60s')).stdout.replace(/\s+/g, ' ')).toContain(
    'on the host, not with Compose, because none of its containers runs.',
  );
  expect((await run(folder, 'audit')).status).toBe(1);
});

test('a fault in the compose file itself stays an error while nothing runs', async () => {
  const own = compose('environment: [REDIS_URL=redis://localhost:6379]');
  const folder = projectFolder(world, { ...program, '.env': `REDIS_URL=${urlOf(port)}\n`, 'compose.yaml': own });
  const { status, causes } = await diagnose(folder);
  expect([status, causes[0]?.code]).toEqual([1, 'config/localhost-in-container']);
});

test("beside the shell's own server, a compose file that isn't in use only gets a warning", async () => {
  const folder = projectFolder(world, {
    ...program,
    'compose.yaml': compose('env_file: missing.env\n    environment: [REDIS_URL=redis://cache:6379]'),
  });
  const environment = { DOCKER_HOST: 'unix:///nonexistent', REDIS_URL: urlOf(port) };
  const { status, stdout } = await runCommand(world, ['diagnose', '--budget', '60s', '-v'], { folder, environment });
  expect(status, stdout).toBe(0);
  expect(stdout.replace(/\s+/g, ' ')).toMatch(/not with Compose\..* Warnings .*missing\.env/);
});

test('commands that read follow the set-up, and a change still refuses to choose', async () => {
  const folder = projectFolder(world, { ...program, '.env': `REDIS_URL=${urlOf(port)}\n`, 'compose.yaml': inCompose });
  expect(await keysOf(folder)).toBe(`127.0.0.1:${port}`);
  expect((await run(folder, 'status')).stdout).toContain('✔ Redis is working with the settings in .env\n');
  expect((await run(folder, 'backup', 'create')).status).toBe(0);
  const deleted = await run(folder, 'keys', 'delete', 'cache:*', '--yes');
  expect([deleted.status, deleted.stderr]).toEqual([2, expect.stringContaining('cli/several-targets')]);
});

test('a backup follows no set-up to another machine', async () => {
  const files = { '.env': 'REDIS_URL=redis://redis.shop.invalid:6379\n', 'compose.yaml': inCompose };
  const folder = projectFolder(world, { ...program, ...files });
  for (const command of [
    ['backup', 'create'],
    ['keys', 'delete', 'cache:*', '--yes'],
  ])
    expect((await run(folder, ...command)).stderr).toContain('cli/several-targets');
});

test('a command finds the password of a target that only the set-up in use has', async () => {
  const files = { '.env': `REDIS_URL=${urlOf(port)}\n`, '.env.docker': 'REDIS_URL=redis://cache:6379\n' };
  const reads = compose('env_file: [.env, .env.docker]');
  const folder = projectFolder(world, { ...program, ...files, 'compose.yaml': reads });
  const target = ['--target', urlOf(port, '***')];
  expect(await run(folder, 'config', 'apply', 'maxmemory-samples=7', ...target, '--dry-run')).toMatchObject({
    status: 0,
  });
  expect(await run(folder, 'diagnose', urlOf(port, '***'), '--budget', '60s')).toMatchObject({ status: 0 });
});

test('a printed change names the server in use, if it would choose another one', async () => {
  const files = { '.env': `REDIS_URL=${urlOf(otherPort)}\n`, '.env.qa': `REDIS_URL=${urlOf(port)}\n` };
  const folder = projectFolder(world, { ...program, ...files });
  await startApp(folder, {}, '--env-file=.env.qa');
  const client = await server.client();
  await client.call('EVAL', "for n = 1, 3000 do redis.call('SET', 'cache:' .. n, ARGV[1]) end", '0', 'x'.repeat(900));
  await client.call('CONFIG', 'SET', 'maxmemory', '3mb');
  client.close();
  for (const command of [['diagnose', '--budget', '60s', '-v'], ['keys']]) {
    const { stdout } = await run(folder, ...command);
    const changes = stdout.match(/rediscue (?:run|keys expire) .*/g) ?? [];
    expect(changes.length, stdout).toBeGreaterThan(0);
    for (const line of changes) expect(line).toContain(`127.0.0.1:${port}`);
  }
  expect((await run(folder, 'status')).stderr).toContain(`127.0.0.1:${port}`);
});

test.each([
  [['--env-file=.env'], 'port', 'worker.env'],
  [[], 'port', 'worker.env'],
  [[], 'port', '.env.worker'],
  [[], 'port', '.env.production'],
  [['--env-file=.env'], 'password', '.env.worker'],
])("an app that runs with %j doesn't get the wrong %s of another one's %s", async (options, wrong, file) => {
  const files = {
    '.env': `REDIS_URL=${urlOf(port)}\n`,
    [file]: `REDIS_URL=${wrong === 'port' ? urlOf(1) : urlOf(port, world.secret())}\n`,
  };
  const folder = projectFolder(world, { ...program, ...files });
  await startApp(folder, {}, ...options);
  const started = join(folder, 'started.txt');
  writeFileSync(
    join(folder, 'worker.cjs'),
    `require('fs').writeFileSync(${JSON.stringify(started)}, ''); require('net').createServer().listen(0);`,
  );
  world.spawn('env', ['-i', process.execPath, `--env-file=${file}`, 'worker.cjs'], { cwd: folder });
  await eventually('the worker runs', () => existsSync(started));
  const { stdout } = await run(folder, 'diagnose', '--budget', '60s', '--json');
  const { links = [] } = Report.parse(JSON.parse(stdout));
  expect(links.map(({ app, state }) => `${app?.replace(/ \(PID \d+\)$/, '')} ${state}`).toSorted()).toEqual([
    'node main.cjs works',
    'node worker.cjs fails',
  ]);
  expect((await run(folder, 'diagnose', '--budget', '60s')).stdout).toMatch(/^✖ Can't (reach|log in to) Redis with/);
});

test('a test run is not the app', async () => {
  const files = { '.env': 'REDIS_URL=redis://127.0.0.1:1\n', '.env.test': `REDIS_URL=${urlOf(port)}\n` };
  const folder = projectFolder(world, { ...program, ...files });
  await startApp(folder, { NODE_ENV: 'test' }, '--env-file=.env.test');
  expect(await diagnose(folder)).toMatchObject({ status: 1, ports: [1] });
});

test('beside a running app, that of another folder is still checked', async () => {
  const inFolder = (name: string, url: string) =>
    Object.entries({ ...program, '.env': `REDIS_URL=${url}\n` }).map(([file, text]) => [`${name}/${file}`, text]);
  const files = [...inFolder('api', urlOf(port)), ...inFolder('worker', 'redis://127.0.0.1:1')];
  const folder = projectFolder(world, Object.fromEntries(files));
  await startApp(join(folder, 'api'), {});
  expect(await diagnose(folder)).toMatchObject({ status: 1, ports: [port, 1] });
});

test.each([
  ['a default', "process.env.REDIS_URL || 'redis://127.0.0.1:1'", { status: 0 }],
  ['a fixed address', "'redis://127.0.0.1:1'", { status: 1 }],
])('beside a running app, %s in the code of another folder', async (_, address, expected) => {
  const folder = projectFolder(world, {
    ...Object.fromEntries(Object.entries(program).map(([file, text]) => [`api/${file}`, text])),
    '.git/HEAD': 'ref: refs/heads/main\n',
    'tool/package.json': '{"dependencies":{"ioredis":"5"}}',
    'tool/index.js': `const Redis = require('ioredis');\nnew Redis(${address});\n`,
  });
  await startApp(join(folder, 'api'), { REDIS_URL: urlOf(port) });
  expect(await diagnose(folder)).toMatchObject(expected);
});

test("a connection shows that the app's own variable counts, and the file gets a warning", async () => {
  const folder = projectFolder(world, { ...program, '.env': 'REDIS_URL=redis://127.0.0.1:1\n' });
  await startApp(folder, { REDIS_URL: urlOf(port) });
  const { status, ports, causes } = await diagnose(folder);
  expect([status, ports]).toEqual([0, [port]]);
  expect(causes.map((each) => each.code)).toContain('app/running-with-other-settings');
});

test("the password in .env doesn't go to the server of another file", async () => {
  const folder = projectFolder(world, {
    'package.json': program['package.json'] ?? '',
    'redis.js':
      "require('dotenv').config({ path: '.env.' + process.env.NODE_ENV });\nconst { env } = process;\n" +
      "new (require('ioredis'))({ host: env.REDIS_HOST, port: env.REDIS_PORT, password: env.REDIS_PASSWORD });",
    '.env': `REDIS_HOST=127.0.0.1\nREDIS_PORT=${otherPort}\nREDIS_PASSWORD=only-for-development\n`,
    '.env.staging': `REDIS_HOST=127.0.0.1\nREDIS_PORT=${port}\n`,
  });
  await startApp(folder, { NODE_ENV: 'staging' });
  for (const more of [[], ['--env', 'staging']]) {
    const { stdout } = await run(folder, 'diagnose', '--budget', '60s', ...more);
    expect(stdout).toMatch(/REDIS_PASSWORD in \.env:3\s+was not sent/);
  }
  const client = await server.client();
  expect(await client.call('ACL', 'LOG')).toEqual([]);
  client.close();
});

test('a backup follows no set-up into a store of another server', async () => {
  const folder = projectFolder(world, { ...program, '.env': `REDIS_URL=${urlOf(port)}\n`, 'compose.yaml': inCompose });
  expect((await run(folder, 'backup', 'create', urlOf(otherPort))).status).toBe(0);
  expect((await run(folder, 'backup', 'create')).stderr).toContain('cli/several-targets');
});
