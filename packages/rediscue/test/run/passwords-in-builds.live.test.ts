import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { startReplicated, startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

const Dockerfile = 'FROM node:26\nCOPY . .\nCMD ["node", "app.js"]\n';
const compose = 'services:\n  web:\n    build: .\n    network_mode: host\n    env_file: .env\n';
const withDotenv = {
  'package.json': '{ "dependencies": { "dotenv": "17.0.0", "ioredis": "5.0.0" } }\n',
  'app.js': "require('dotenv').config();\nnew (require('ioredis'))(process.env.REDIS_URL);\n",
};

/** The project is in `app` below the folder of the server's redis.conf. */
async function setPassword(world: World, files: Record<string, string>, app = '.') {
  const { port, configFile } = await startServer(world);
  const top = dirname(configFile);
  const folder = join(top, app);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, '.env'), `REDIS_URL=redis://127.0.0.1:${port}/0\nSHOP_KEY=abc\n`);
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(top, name)), { recursive: true });
    writeFileSync(join(top, name), text);
  }
  world.run('git', ['init', '-q'], { cwd: top });
  const run = (...args: string[]) =>
    runCommand(world, args, { folder, environment: { DOCKER_HOST: 'unix:///nonexistent' } });
  const { status, stdout } = await run('run', 'set-app-password', '--yes');
  const ignoreFile = join(top, '.dockerignore');
  const rules = existsSync(ignoreFile) ? readFileSync(ignoreFile, 'utf8').split('\n') : [];
  return { status, text: stdout.replaceAll(/\s+/g, ' '), rules, conf: basename(configFile), run };
}

test('a first password is kept out of a build that copies everything', async () => {
  await using world = new World();
  const { status, text, rules, conf, run } = await setPassword(world, { Dockerfile });
  expect([status, rules]).toEqual([0, expect.arrayContaining(['.env', conf])]);
  for (const file of ['.env', conf]) expect(text).toContain(`Added ${file} to .dockerignore`);
  expect((await run('audit', '--json')).stdout).not.toContain('copies .env');
});

test('a build from a folder above the project counts', async () => {
  await using world = new World();
  expect(await setPassword(world, { Dockerfile }, 'api')).toMatchObject({
    status: 0,
    rules: expect.arrayContaining(['api/.env']),
  });
});

test.each([
  ['has no code', {}],
  ['a script builds that way', { 'deploy/health.js': '', Makefile: 'all:\n\tdocker build -f deploy/Dockerfile .\n' }],
])('a Dockerfile in a folder that %s is built from the top', async (_, files) => {
  await using world = new World();
  const { status, rules } = await setPassword(world, { 'deploy/Dockerfile': Dockerfile, 'app.js': '', ...files });
  expect([status, rules]).toEqual([0, expect.arrayContaining(['.env'])]);
});

test('an app that loads .env can do without it if compose passes it', async () => {
  await using world = new World();
  const { rules } = await setPassword(world, { Dockerfile, ...withDotenv, 'compose.yaml': compose });
  expect(rules).toContain('.env');
});

test.each([
  ['names it', { Dockerfile: 'FROM node:26\nCOPY app.js .env ./\n' }],
  ['matches it', { Dockerfile: 'FROM node:26\nCOPY .env* ./\n' }],
  ['has an app that loads it', { Dockerfile, ...withDotenv }],
  [
    'starts with --env-file',
    { Dockerfile, 'compose.yaml': compose, 'package.json': '{ "scripts": { "start": "node --env-file=.env ." } }' },
  ],
  ['fails without it', { Dockerfile, 'compose.yaml': compose, 'app.js': 'process.loadEnvFile();\n' }],
  ['loads it by a library that no manifest names', { Dockerfile, 'app.py': 'load_dotenv()\n' }],
  [
    'loads it while it is built',
    { Dockerfile: `${Dockerfile}RUN npm run build\n`, 'compose.yaml': compose, ...withDotenv },
  ],
  ['is built from the folder above', { 'deploy/Dockerfile': Dockerfile, ...withDotenv }],
])('an image that %s keeps .env, and the run and the audit fail', async (_, files) => {
  await using world = new World();
  const { status, text, rules, run } = await setPassword(world, files);
  expect([status, rules.includes('.env')]).toEqual([1, false]);
  expect(text).toContain('Dockerfile copies .env, which now has the password');
  expect(await run('audit')).toMatchObject({ status: 1, stdout: expect.stringContaining('copies .env') });
});

test('a password that a failover saves is kept out of builds and git', async () => {
  await using world = new World();
  const { primary, replicas } = await startReplicated(world);
  for (const each of [...replicas, primary])
    await each.call('CONFIG', 'SET', 'masterauth', 'in-memory', 'requirepass', 'in-memory');
  const { folder } = world;
  writeFileSync(join(folder, 'Dockerfile'), Dockerfile);
  world.run('git', ['init', '-q']);
  const environment = { DOCKER_HOST: 'unix:///nonexistent', REDIS_URL: `redis://:in-memory@127.0.0.1:${primary.port}` };
  const { stdout, stderr } = await runCommand(world, ['run', 'promote-replica', '--yes'], { folder, environment });
  expect(readFileSync(primary.configFile, 'utf8'), stdout + stderr).toContain('masterauth "in-memory"');
  const file = relative(folder, primary.configFile);
  expect(readFileSync(join(folder, '.dockerignore'), 'utf8').split('\n')).toContain(file);
  expect(world.run('git', ['check-ignore', file])).toContain(file);
});

test.each([
  ['a first password', '', 1],
  ['another password', 'masterauth earlier\n', 0],
])('a failover that saves %s in a file that an image needs says so', async (_, line, expected) => {
  await using world = new World();
  const { primary, replicas } = await startReplicated(world);
  for (const each of [...replicas, primary]) {
    appendFileSync(each.configFile, `\n${line}`);
    await each.call('CONFIG', 'SET', 'masterauth', 'in-memory', 'requirepass', 'in-memory');
  }
  const { folder } = world;
  const file = relative(folder, primary.configFile);
  writeFileSync(join(folder, 'Dockerfile'), `FROM redis:8\nCOPY ${file} /etc/\n`);
  const environment = { DOCKER_HOST: 'unix:///nonexistent', REDIS_URL: `redis://:in-memory@127.0.0.1:${primary.port}` };
  const { status, stdout } = await runCommand(world, ['run', 'promote-replica', '--yes'], { folder, environment });
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain(`Dockerfile copies ${file}`);
  expect(status, stdout).toBe(expected);
  expect(readFileSync(primary.configFile, 'utf8')).toMatch(/^replicaof /m);
});
