import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { parseDocument } from 'yaml';
import { startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

let world: World;
let folder: string;
beforeEach(() => {
  world = new World();
  folder = join(world.folder, 'project');
  mkdirSync(folder);
});
afterEach(() => world.end());

const write = (name: string, text: string): void => writeFileSync(join(folder, name), text);
const git = (...words: string[]) => world.run('git', words, { cwd: folder });

async function output(...args: string[]): Promise<string> {
  const answer = await runCommand(world, args, { folder, environment: { DOCKER_HOST: 'unix:///nonexistent' } });
  expect(answer).toMatchObject({ status: 0 });
  return answer.stdout.replaceAll(/\s+/g, ' ');
}

const warnedOf = async (...args: string[]): Promise<string[]> =>
  (await output(...args)).match(/(?<=Don't commit )\S+/g) ?? [];

async function urlWithPassword(): Promise<string> {
  const password = world.secret();
  const { port } = await startServer(world, { config: { requirepass: password }, login: { password } });
  return `redis://:${password}@127.0.0.1:${port}/0`;
}

test.each(['run rotate-passwords', 'acl rotate --reconnect'])(
  '%s writes no new password into tracked code',
  async (line) => {
    const url = await urlWithPassword();
    write('.env', `REDIS_URL=${url}\n`);
    write('app.py', `import redis\nr = redis.from_url("${url}")\n`);
    write('.gitignore', '.env\napp.py\n');
    git('init', '-q');
    git('add', '--force', 'app.py');
    const environment = { DOCKER_HOST: 'unix:///nonexistent' };
    const { status, stdout, stderr } = await runCommand(world, [...line.split(' '), '--yes'], { folder, environment });
    expect(status).not.toBe(0);
    expect(stdout + stderr).toMatch(/git\s+tracks\s+app\.py/);
    expect(readFileSync(join(folder, 'app.py'), 'utf8')).toContain(url);
  },
);

test('an env file and a redis.conf that git has not got yet are ignored', async () => {
  const { port, configFile } = await startServer(world);
  folder = dirname(configFile);
  write('.env', `REDIS_URL=redis://127.0.0.1:${port}/0\n`);
  git('init', '-q');
  for (const flag of ['--dry-run', '--yes']) expect(await warnedOf('run', 'set-app-password', flag)).toEqual([]);
  expect(git('check-ignore', '.env', basename(configFile))).toBe(`.env\n${basename(configFile)}\n`);
});

test('there is no warning without a repository, and a broken one stops nothing', async () => {
  write('.env', `REDIS_URL=${await urlWithPassword()}\n`);
  expect(await warnedOf('run', 'rotate-passwords', '--dry-run')).toEqual([]);
  write('.git', 'gitdir: gone\n');
  expect(await output('run', 'rotate-passwords', '--yes')).toMatch(/Don't commit \.env .*git couldn't be asked/);
});

const read = (name: string): string => readFileSync(join(folder, name), 'utf8');

test('a tracked redis.conf gets only the hash of a first password', async () => {
  const { port, configFile } = await startServer(world);
  folder = dirname(configFile);
  write('.env', `REDIS_URL=redis://127.0.0.1:${port}/0\n`);
  write('.gitignore', '.env\n');
  git('init', '-q');
  git('add', configFile);
  expect(await warnedOf('run', 'set-app-password', '--yes')).toEqual([]);
  const { password } = new URL(read('.env').slice('REDIS_URL='.length));
  expect(read(basename(configFile))).not.toContain(password);
  expect(read(basename(configFile))).toContain(`#${createHash('sha256').update(password).digest('hex')}`);
});

test('a tracked .env gets no first password, until the printed command has run', async () => {
  const env = `REDIS_URL=redis://127.0.0.1:${(await startServer(world)).port}/0\n`;
  write('.env', env);
  git('init', '-q');
  git('add', '.env');
  const environment = { DOCKER_HOST: 'unix:///nonexistent' };
  const { status, stderr } = await runCommand(world, ['run', 'set-app-password', '--yes'], { folder, environment });
  expect([status, read('.env')]).toEqual([3, env]);
  world.run('sh', ['-c', /git rm .*gitignore/.exec(stderr)?.[0] ?? ''], { cwd: folder });
  expect(await warnedOf('run', 'set-app-password', '--yes')).toEqual([]);
});

test.each([
  'environment:\n      REDIS_URL: URL_',
  'environment: [\n      A=b,\n      REDIS_URL=URL_\n      ]',
  'environment: { REDIS_URL: "URL_" }\ninclude: [infra/db.yaml]',
  'environment: [A=b, REDIS_URL=URL_]',
  'environment: { REDIS_URL: "URL_" }',
])('a compose file refers to a new, ignored .env: %j', async (lines) => {
  const url = `redis://127.0.0.1:${(await startServer(world)).port}`;
  const compose = `services:\n  app:\n    image: shop\n    network_mode: host\n    ${lines.replace('URL_', url)}\n`;
  write('compose.yaml', compose);
  mkdirSync(join(folder, 'infra'));
  write('infra/db.yaml', 'services: { db: { image: postgres } }\n');
  git('init', '-q');
  git('add', '.');
  expect(await output('run', 'set-app-password', '--yes')).toContain('Other checkouts need REDIS_PASSWORD');
  expect(read('compose.yaml')).toMatch(/:\$\{REDIS_PASSWORD:\?\}@/);
  expect(read('.env')).toMatch(/^REDIS_PASSWORD=[0-9a-f]{64}\n$/);
  expect(read('.gitignore')).toBe('/.env\n');
  expect(parseDocument(read('compose.yaml')).errors).toEqual([]);
  write('.gitignore', '/.env\ndist\n');
  await output('undo', '--yes');
  expect([read('compose.yaml'), existsSync(join(folder, '.env'))]).toEqual([compose, false]);
});

test('a rotation moves the password out of a tracked compose file', async () => {
  const url = await urlWithPassword();
  const environment = `environment: { REDIS_URL: "${url}" }`;
  write('compose.yaml', `services:\n  app:\n    image: shop\n    network_mode: host\n    ${environment}\n`);
  git('init', '-q');
  git('add', '.');
  await output('run', 'rotate-passwords', '--yes');
  expect(read('compose.yaml')).toMatch(/:\$\{REDIS_PASSWORD:\?\}@/);
  expect([read('.env'), read('.gitignore')]).toEqual([expect.stringMatching(/=[0-9a-f]{64}\n$/), '/.env\n']);
});
