import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { freePort, listen, projectFolder, startServer, World } from '../../../../testbed/index.ts';
import type { Report } from '../../src/diagnose/report/contract.ts';
import { rediscue, runCommand } from '../run.ts';

const vague = 'MaxRetriesPerRequestError: Reached the max retries per request limit (which is 20).';
const noAuth = 'ReplyError: NOAUTH Authentication required.';
const refused = (address: string) =>
  `Error: connect ECONNREFUSED ${address}\n    at node_modules/ioredis/built/Redis.js`;
const healthy = 'redis://:kq83nd02mx@cache.production.invalid:6379';
const placeholder = 'redis://your-redis-host:6379';

/** Nothing runs at the address in `.env`, unless `port` is that of a server. */
async function shop(world: World, staging: string, log: string, port?: number) {
  const local = `127.0.0.1:${port ?? (await freePort())}`;
  const folder = projectFolder(world, {
    '.env': `REDIS_URL=redis://${local}\n`,
    '.env.staging': `REDIS_URL=${staging}\n`,
    '.env.production': `REDIS_URL=${healthy}\n`,
    'given.txt': `${log.replace('LOCAL', local)}\n`,
  });
  const run = (...words: string[]) => runCommand(world, ['diagnose', ...words], { folder });
  const report = async (...words: string[]) =>
    JSON.parse((await run('--log', 'given.txt', '--json', ...words)).stdout) as Report;
  return { folder, local, run, report };
}

test.each([
  ['a placeholder', placeholder, vague, /\.env\.staging:1 is still a placeholder/],
  [
    'a placeholder that kept the app from starting',
    placeholder,
    'CRITICAL startup failed: redis readiness timeout after 60s',
    /\.env\.staging:1 is still a placeholder/,
  ],
  ['an empty password', 'redis://:@cache.staging.invalid', noAuth, /\(\.env\.staging:1\) has none/],
  [
    'TLS to a plain port',
    'rediss://:kq83nd02mx@cache.staging.invalid',
    'redis.exceptions.ConnectionError: [SSL: WRONG_VERSION_NUMBER] wrong version number (_ssl.c:1006)',
    /\(\.env\.staging:1\) uses TLS/,
  ],
])('a log without an address leads to the environment with %s', async (_, staging, log, summary) => {
  await using world = new World();
  const { loggedError, rootCauses } = await (await shop(world, staging, log)).report();
  // Only an error of connecting may also come from the stopped Redis of this machine.
  const here = staging === placeholder ? { isDownHere: true } : {};
  expect(loggedError?.environments).toEqual({ names: ['staging'], by: 'settings', ...here });
  expect(rootCauses.filter(({ severity }) => severity !== 'warning').map((each) => each.summary)).toEqual([
    expect.stringMatching(summary),
  ]);
});

test.each([
  ['its host', 'cache.production.invalid:6379', 'address'],
  ['an IP address that its host may have', '192.0.2.7:6379', 'settings'],
])('a log with %s is from production, whatever is wrong in staging', async (_, address, by) => {
  await using world = new World();
  const { loggedError, targets } = await (await shop(world, placeholder, refused(address))).report();
  expect(loggedError?.environments).toEqual({ names: ['production'], by });
  expect(targets.map(({ name }) => name)).toEqual([expect.stringContaining('cache.production.invalid')]);
});

test.each([
  ['URL', 'REDIS_URL=redis://127.0.0.1:PORT\n'],
  ['host', 'REDIS_HOST=127.0.0.1\nREDIS_PORT=PORT\nREDIS_PASSWORD=kq83nd02mx\n'],
])("--env prefers its file's %s to that of .env.local, if the app's loader is unknown", async (_, text) => {
  await using world = new World();
  const [local, staging] = [await freePort(), await freePort()];
  const folder = projectFolder(world, {
    '.env.local': text.replace('PORT\n', `${local}\n`).replace(/REDIS_PASSWORD.*/, ''),
    '.env.staging': text.replace('PORT\n', `${staging}\n`),
  });
  const checked = async (...words: string[]) => {
    const { stdout, stderr } = await runCommand(world, ['diagnose', '--json', ...words], { folder });
    return (JSON.parse(stdout) as Partial<Report>).targets?.map(({ name }) => name) ?? stdout + stderr;
  };
  expect(await checked('--env', 'staging')).toEqual([expect.stringContaining(`:${staging}`)]);
  expect(await checked()).toEqual([expect.stringContaining(`:${local}`)]);
});

test("a client's default isn't blamed for a log without an address", async () => {
  await using world = new World();
  const folder = projectFolder(world, {
    '.env.staging': 'REDIS_HOST=cache.staging.invalid\n',
    'app.py': 'import os, redis\nclient = redis.Redis(host=os.environ["REDIS_HOST"], port=1)\n',
  });
  const { stdout } = await runCommand(world, ['diagnose', vague, '--json'], { folder });
  const { targets, rootCauses } = JSON.parse(stdout) as Report;
  expect(targets.map(({ name }) => name)).toEqual([expect.stringContaining('cache.staging.invalid')]);
  expect(rootCauses[0]?.remedies[0]?.commands).toEqual(['rediscue diagnose --env staging']);
});

test("a log leads to a template's placeholder, and not to the client's default", async () => {
  await using world = new World();
  const folder = projectFolder(world, {
    '.env.staging.template': 'REDIS_HOST=your-redis-host\n',
    'app.py': 'import os, redis\nclient = redis.Redis(host=os.environ["REDIS_HOST"], port=1)\n',
    'given.txt': 'CRITICAL startup failed: redis readiness timeout after 60s\n',
  });
  const { stdout } = await runCommand(world, ['diagnose', '--log', 'given.txt', '--json'], { folder });
  const { targets, rootCauses } = JSON.parse(stdout) as Report;
  expect(targets).toEqual([]);
  expect(rootCauses).toMatchObject([{ where: [{ file: '.env.staging.template', line: 1 }] }]);
});

test('a program that has started Rediscue, as npx does, is not the app', async () => {
  await using world = new World();
  const folder = projectFolder(world, {
    '.env.staging.template': 'REDIS_HOST=your-redis-host\n',
    'given.txt': 'CRITICAL startup failed: redis readiness timeout after 60s\n',
    'start.cjs': `process.title = 'npm run check';
      require('node:child_process').spawnSync(process.argv[2], process.argv.slice(3), { stdio: 'inherit' });`,
  });
  const through = [process.execPath, 'start.cjs'];
  const { stdout } = await rediscue(world, ['diagnose', '--log', 'given.txt', '--json'], { folder, through });
  expect((JSON.parse(stdout) as Report).rootCauses).toMatchObject([{ where: [{ file: '.env.staging.template' }] }]);
});

test('a log that names the Redis of this machine is about that one', async () => {
  await using world = new World();
  const { report, local } = await shop(world, placeholder, refused('LOCAL'));
  const { loggedError, rootCauses } = await report();
  expect(loggedError).not.toHaveProperty('environments');
  expect(rootCauses[0]?.summary).toContain(local);
});

test('a login that is refused here wins over the files of another environment', async () => {
  await using world = new World();
  const server = await startServer(world);
  await server.call('CONFIG', 'SET', 'requirepass', 'kq83nd02mx');
  const { loggedError, rootCauses } = await (
    await shop(world, 'redis://cache.staging.invalid', noAuth, server.port)
  ).report();
  expect(loggedError?.environments?.by).toBe('unknown');
  expect(rootCauses[0]?.code).toBe('auth/password-missing');
});

test("only --env contacts another environment's server, and printed commands keep it", async () => {
  await using world = new World();
  const server = await startServer(world);
  // The server itself also gets connections from the diagnoses of other tests.
  let connections = 0;
  const { port } = await listen(world, (near) => {
    connections += 1;
    const far = connect(server.port, '127.0.0.1').on('error', () => near.destroy());
    near.pipe(far).pipe(near);
  });
  const { run } = await shop(world, `redis://127.0.0.1:${port}`, noAuth, (await startServer(world)).port);
  expect((await run('--log', 'given.txt')).stdout).toContain('--env staging');
  expect(connections).toBe(0);

  await server.call('CONFIG', 'SET', 'maxmemory', '1');
  const { stdout, status } = await run('--env', 'staging');
  expect(status).toBe(1);
  const commands = stdout.match(/(?<!`)rediscue [a-z].*/g) ?? [];
  expect(commands).toContain('rediscue diagnose --env staging -v');
  expect(commands.filter((line) => !line.includes('--env staging') && !line.includes(`:${port}`))).toEqual([]);
});

test.each([
  ['an app that only reads .env', '.env.production', { 'requirements.txt': 'python-dotenv\nredis\n' }],
  ['another spelling', '.env.prod', {}],
])('--env finds the file of %s', async (_, file, more) => {
  await using world = new World();
  const { port } = await startServer(world);
  const folder = projectFolder(world, {
    '.env': `REDIS_URL=redis://127.0.0.1:${await freePort()}\n`,
    [file]: `REDIS_URL=redis://127.0.0.1:${port}\n`,
    'app.py': 'import os, redis\nclient = redis.from_url(os.environ["REDIS_URL"])\n',
    ...more,
  });
  const { stdout } = await runCommand(world, ['diagnose', '--env', 'production', '--json'], { folder });
  const { status, targets, findings } = JSON.parse(stdout) as Report;
  expect([status, targets.map(({ name }) => name)]).toEqual(['healthy', [`redis://127.0.0.1:${port}`]]);
  expect(findings.map(({ code }) => code).filter((code) => code.startsWith('config/'))).toEqual([]);
});

test('--fix edits the file of the chosen environment', async () => {
  await using world = new World();
  const server = await startServer(world);
  const { run, folder, local } = await shop(world, `rediss://127.0.0.1:${server.port}`, '');
  expect((await run('--env', 'staging')).stdout).toContain('rediscue diagnose --env staging --fix');
  expect((await run('--env', 'staging', '--fix', '--yes')).status).toBe(0);
  expect(readFileSync(join(folder, '.env.staging'), 'utf8')).toBe(`REDIS_URL=redis://127.0.0.1:${server.port}\n`);
  expect(readFileSync(join(folder, '.env'), 'utf8')).toBe(`REDIS_URL=redis://${local}\n`);
});

test.each([
  [['--env', 'stagin'], 'This project has production, staging.'],
  [['--env', 'staging', '--service', 'web'], '--env and a container'],
])('%j is refused', async (words, why) => {
  await using world = new World();
  const { status, stderr } = await (await shop(world, placeholder, '')).run(...words);
  expect([status, stderr.replace(/\s+/g, ' ')]).toEqual([2, expect.stringContaining(why)]);
});

const secret = 'only-for-development';

/** `.env` has a password for its own server. Staging's server has a listener in front that records what it is sent. */
async function twoFiles(world: World, more: Record<string, string> = {}, prefix = 'REDIS') {
  const server = await startServer(world);
  let sent = '';
  const { port } = await listen(world, (socket) => {
    const onward = connect(server.port, '127.0.0.1').on('error', () => socket.destroy());
    socket.on('data', (bytes) => (sent += bytes)).on('error', () => onward.destroy());
    socket.pipe(onward).pipe(socket);
  });
  const folder = projectFolder(world, {
    '.env': `${prefix}_HOST=127.0.0.1\n${prefix}_PORT=${await freePort()}\n${prefix}_PASSWORD=${secret}\n`,
    '.env.staging': `${prefix}_HOST=127.0.0.1\n${prefix}_PORT=${port}\n`,
    ...more,
  });
  const run = async (line: string, shell: Record<string, string> = {}) => {
    const environment = line.includes('--env') ? shell : { ...shell, NODE_ENV: 'staging' };
    const { status, stdout, stderr } = await runCommand(world, line.split(' '), { folder, environment });
    return { status, text: `${stdout}${stderr}`.replace(/\s+/g, ' ') };
  };
  return { server, run, sent: () => sent };
}

/** An app that gives dotenv these paths. */
const loading = (paths: string): Record<string, string> => ({
  'package.json': '{"dependencies":{"dotenv":"16","ioredis":"5"}}',
  'env.js': `const file = '.env.' + process.env.NODE_ENV;\nrequire('dotenv').config({ path: ${paths} });\n`,
});

test.each([
  'diagnose --env staging',
  'backup create',
  'diagnose',
  'verify --env staging --no-write --category foundation',
  'keys',
  'config apply maxmemory-samples=7 --dry-run',
])("`%s` doesn't send the password in .env to the server in .env.staging, and says so", async (line) => {
  await using world = new World();
  const { server, run, sent } = await twoFiles(world, loading('[file]'));
  await server.call('CONFIG', 'SET', 'requirepass', 'kq83nd02mx');
  const { status, text } = await run(line);
  expect(sent()).not.toBe('');
  expect(sent()).not.toContain(secret);
  expect(status).not.toBe(0);
  expect(text).toContain('REDIS_PASSWORD in .env:3 was not sent');
  expect(text).toContain('Set REDIS_PASSWORD in your shell');
});

test("if the app's files are unknown, its login isn't checked, and the shell can give the password", async () => {
  await using world = new World();
  const { server, run, sent } = await twoFiles(world);
  await server.call('CONFIG', 'SET', 'requirepass', 'kq83nd02mx');
  for (const line of ['diagnose --env staging', 'verify --env staging --no-write --category foundation', 'keys']) {
    const { status, text } = await run(line);
    expect([status, text.includes('✖')], text).toEqual([3, false]);
    expect(text).toContain('nothing shows that your app loads both files');
    expect(text).toContain('Set REDIS_PASSWORD in your shell');
    expect((await run(line, { REDIS_PASSWORD: 'kq83nd02mx' })).text).not.toContain('was not sent');
  }
  expect((await run('diagnose --env staging --json')).text).toMatch(/"status": ?"unknown"/);
  expect((await run('diagnose --env staging', { REDIS_PASSWORD: 'kq83nd02mx' })).status).toBe(0);
  expect(sent()).not.toContain(secret);
});

const readsStore =
  "const Redis = require('ioredis');\nnew Redis({ host: process.env.STORE_HOST, port: process.env.STORE_PORT, " +
  'password: process.env.STORE_PASSWORD });';

test.each([
  ['usual names', {}, 'REDIS'],
  ['names that only the code explains', { 'redis.js': readsStore }, 'STORE'],
  ['a stronger file without an address', { '.env.staging.local': 'REDIS_DB=1\n' }, 'REDIS'],
])('a server that needs no password is checked without the one in .env, with %s', async (_, more, prefix) => {
  await using world = new World();
  const { run, sent } = await twoFiles(world, more, prefix);
  const { status, text } = await run('diagnose --env staging');
  expect(status, text).toBe(0);
  expect(sent()).not.toContain(secret);
});

test.each([
  ['dotenv-flow loads both files', { 'package.json': '{"dependencies":{"dotenv-flow":"4","ioredis":"5"}}' }],
  ['dotenv gets both files', loading("['.env.staging', '.env']")],
])('the password is sent if %s', async (_, more) => {
  await using world = new World();
  const { server, run } = await twoFiles(world, more);
  await server.call('CONFIG', 'SET', 'requirepass', secret);
  const { status, text } = await run('keys');
  expect(status, text).toBe(0);
});

const withDotenv = { 'package.json': '{"dependencies":{"dotenv":"16","ioredis":"5"}}' };

test.each([
  ['diagnose', 'staging', {}],
  ['diagnose', 'staging', withDotenv],
  ['diagnose', 'development', withDotenv],
  ['verify --no-write --category foundation', 'staging', withDotenv],
])("%s --env %s checks the server of its file, and not the shell's: %j", async (line, name, more) => {
  await using world = new World();
  const environment = { REDIS_URL: `redis://127.0.0.1:${(await startServer(world)).port}` };
  const address = `127.0.0.1:${await freePort()}`;
  const folder = projectFolder(world, {
    '.env': `REDIS_URL=${environment.REDIS_URL}\n`,
    [`.env.${name}`]: `REDIS_URL=redis://${address}\n`,
    ...more,
  });
  const { stdout, status } = await runCommand(world, [...line.split(' '), '--env', name], { folder, environment });
  expect([status, stdout]).toEqual([1, expect.stringContaining(address)]);
});

test('--env prefers its own file to .env.local, also without an .env', async () => {
  await using world = new World();
  const local = `REDIS_URL=redis://:${secret}@127.0.0.1:${(await startServer(world)).port}\n`;
  const address = `127.0.0.1:${await freePort()}`;
  const folder = projectFolder(world, {
    '.env.local': local,
    '.env.staging': `REDIS_URL=redis://${address}\n`,
    ...withDotenv,
  });
  const { stdout, status } = await runCommand(world, ['diagnose', '--env', 'staging'], { folder });
  expect([status, stdout]).toEqual([1, expect.stringContaining(address)]);
});

test("--env says when it takes the shell's server, and offers no command that it refuses", async () => {
  await using world = new World();
  const environment = { REDIS_URL: `redis://127.0.0.1:${(await startServer(world)).port}` };
  const folder = projectFolder(world, { 'package.json': '{"scripts":{"start":"node app.js"}}' });
  const { stdout } = await runCommand(world, ['diagnose', '--env', 'staging'], { folder, environment });
  expect(stdout.replace(/\s+/g, ' ')).toContain('REDIS_URL is from your shell, because no file here names another');
  expect(stdout).toContain('rediscue diagnose --log app.log --env staging');
  expect(stdout).not.toContain(' -- ');
});
