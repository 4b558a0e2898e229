import { spawn, spawnSync } from 'node:child_process';
import { appendFileSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { eventually, overwrite, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';
import { Site } from '../watch/site.ts';

const [primary, replica] = [7001, 7002];
const password = 'hidden"pass word-4711';
let site: Site;
let project: string;
let passwords: Record<number, string>;
beforeEach(() => {
  site = new Site(new World());
  project = join(site.world.folder, 'shop');
  passwords = {};
});
afterEach(async () => {
  // Not every test knows a password that may stop them.
  const pids = inNetwork(['ss', '-Hltnp']).matchAll(/redis-server",pid=(\d+)/g);
  for (const pid of new Set([...pids].map(([, pid]) => Number(pid)))) process.kill(pid, 'SIGKILL');
  await site.world.end();
});

function inNetwork(words: string[], env: Record<string, string> = {}): string {
  const [program = '', ...rest] = [...site.network.exec, ...words];
  return spawnSync(program, rest, { encoding: 'utf8', env: { ...process.env, ...env } }).stdout.trim();
}

const call = (port: number, ...words: string[]): string =>
  inNetwork(['redis-cli', '-p', String(port), ...words], passwords[port] ? { REDISCLI_AUTH: passwords[port] } : {});

async function start(port: number, lines: string[], ...args: string[]): Promise<void> {
  const folder = join(project, String(port));
  mkdirSync(folder, { recursive: true });
  const usual = [`port ${port}`, `dir ${folder}`, `logfile ${folder}/redis.log`, 'repl-diskless-sync-delay 0'];
  writeFileSync(join(folder, 'redis.conf'), `${[...usual, ...lines].join('\n')}\n`);
  inNetwork(['redis-server', join(folder, 'redis.conf'), '--daemonize', 'yes', ...args]);
  await eventually('it answers', () => call(port, 'PING') === 'PONG');
}

const fill = () => call(primary, 'EVAL', "for id = 1, 500 do redis.call('SET', 'order:' .. id, id) end", '0');

const pidOf = (port: number): number => Number(/process_id:(\d+)/.exec(call(port, 'INFO'))?.[1]);

async function kill(): Promise<void> {
  process.kill(pidOf(primary), 'SIGKILL');
  await eventually('it is gone', () => call(primary, 'PING') === '');
}

function run(user: string | null, ...args: string[]) {
  const login = user === null ? '' : `${user}:${encodeURIComponent(password)}@`;
  const environment = { REDIS_URL: `redis://${login}127.0.0.1:${primary}`, DOCKER_HOST: 'unix:///nonexistent' };
  return runCommand(site.world, args, { environment, folder: project, through: site.network.exec });
}

test.each(['', 'app'])(
  'the log and the password of user "%s" come back, although they were arguments',
  async (user) => {
    passwords[primary] = password;
    await start(primary, [], '--appendonly', 'yes', '--requirepass', password);
    fill();
    await kill();
    expect((await run(user, 'diagnose', '-v')).stdout).not.toContain('--daemonize');
    const done = await run(user, 'run', 'restart-redis', '--yes');
    expect(done).toMatchObject({ status: 0, stdout: expect.stringMatching(/appendonly\s+yes/) });
    expect(call(primary, '--user', user || 'default', 'DBSIZE')).toBe('500');
    if (user) expect(call(primary, 'DBSIZE')).not.toBe('500');
    expect(inNetwork(['redis-cli', '-p', String(primary), 'PING'])).toContain('NOAUTH');
    const files = readdirSync(project, { recursive: true, withFileTypes: true }).filter((each) => each.isFile());
    const texts = files.map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8'));
    expect([done.stdout, done.stderr, ...texts].join()).not.toContain('word-4711');
  },
);

const stranger = (...words: string[]): string => inNetwork(['redis-cli', '-p', String(primary), ...words]);
const asApp = (...words: string[]): string =>
  inNetwork(['redis-cli', '-p', String(primary), '--user', 'app', ...words], { REDISCLI_AUTH: password });
const byFile = () => ['--target', join(project, `${primary}/redis.conf`)];

test.each([
  ['its file', [`user app on ${JSON.stringify(`>${password}`)} ~* +@all -@admin`], []],
  ['an argument', [], ['--user', 'app', 'on', `>${password}`, '~*', '+@read', '+@write']],
])("the default user stays locked, and the app's user from %s can't administer", async (_, lines, args) => {
  passwords[primary] = 'of-the-administrator';
  await start(primary, ['appendonly yes', ...lines], '--requirepass', 'of-the-administrator', ...args);
  fill();
  await kill();
  const done = await run('app', 'run', 'restart-redis', ...byFile(), '--yes');
  expect(done).toMatchObject({ status: 0 });
  expect(stranger('GET', 'order:1')).toContain('NOAUTH');
  expect(asApp('GET', 'order:1')).toBe('1');
  expect(asApp('CONFIG', 'GET', 'requirepass')).toContain('NOPERM');
  expect(stranger('AUTH', password)).toContain('WRONGPASS');
  passwords[primary] = readFileSync(join(project, /\.rediscue\S+password/.exec(done.stdout)?.[0] ?? ''), 'utf8');
  expect(call(primary, 'DBSIZE')).toBe('500');
  expect(await run('app', 'undo', '--yes')).toMatchObject({ status: 0 });
  expect(stranger('PING')).toBe('');
});

test.each([
  ['its file', () => byFile()],
  ['one of them', () => ['--target', `redis://app:${encodeURIComponent(password)}@127.0.0.1:${primary}`]],
])('all apps of the project log in after a start by %s', async (_, target) => {
  const users = { default: 'of-the-queue', app: password, jobs: 'of-the-jobs' };
  passwords[primary] = users.default;
  const named = ['app', 'jobs'] as const;
  const args = named.flatMap((name) => ['--user', name, 'on', `>${users[name]}`, '~*', '+@all']);
  await start(primary, ['appendonly yes'], '--requirepass', users.default, ...args);
  fill();
  await kill();
  const urls = Object.entries(users).map(
    ([name, own]) => `${name.toUpperCase()}_REDIS_URL=redis://${name}:${encodeURIComponent(own)}@localhost:${primary}`,
  );
  expect(await runWith(urls, 'run', 'restart-redis', ...target(), '--yes')).toMatchObject({ status: 0 });
  for (const [name, own] of Object.entries(users))
    expect(stranger('--user', name, '--pass', own, 'GET', 'order:1')).toBe('1');
  expect(stranger('GET', 'order:1')).toContain('NOAUTH');
});

/** Runs a command with these lines in the project's .env. */
function runWith(lines: string[], ...words: string[]) {
  writeFileSync(join(project, '.env'), `${lines.join('\n')}\n`);
  return runCommand(site.world, words, { folder: project, through: site.network.exec });
}

test.each([
  ['its file', ['bind 127.0.0.1'], []],
  ['an argument', [], ['--bind', '127.0.0.1']],
])('a server that %s binds gets no password of its neighbor on the same port', async (_, lines, args) => {
  passwords[primary] = password;
  await start(primary, lines, '--requirepass', password, ...args);
  await runWith([`REDIS_URL=redis://:of-the-neighbor@127.0.0.2:${primary}`], 'keys', ...byFile());
  expect(call(primary, 'INFO', 'errorstats')).not.toContain('WRONGPASS');
  const own = `QUEUE_REDIS_URL=redis://:${encodeURIComponent(password)}@localhost:${primary}`;
  const found = await runWith([`REDIS_URL=redis://:of-the-neighbor@127.0.0.2:${primary}`, own], 'keys', ...byFile());
  expect(found).toMatchObject({ status: 0 });
});

test.each([
  ['its file', () => byFile()],
  ['the project', () => []],
])("an app without a password doesn't open a server that is named by %s", async (_, target) => {
  passwords[primary] = 'of-the-queue';
  await start(primary, ['appendonly yes'], '--requirepass', 'of-the-queue');
  fill();
  await kill();
  const urls = [`REDIS_URL=redis://127.0.0.1:${primary}`, `QUEUE_REDIS_URL=redis://:of-the-queue@127.0.0.1:${primary}`];
  const done = await runWith(urls, 'run', 'restart-redis', ...target(), '--yes');
  expect(done).toMatchObject({ status: 1, stdout: expect.stringMatching(/credentials\s+in\s+REDIS_URL/) });
  expect(stranger('GET', 'order:1')).toContain('NOAUTH');
  expect(call(primary, 'DBSIZE')).toBe('500');
});

test("a typed address gets the project's password, and doesn't show that there was none", async () => {
  passwords[primary] = 'of-the-shop';
  await start(primary, ['appendonly yes', 'protected-mode no'], '--requirepass', 'of-the-shop');
  fill();
  await kill();
  const words = ['run', 'restart-redis', '--target', `127.0.0.1:${primary}`, '--yes'];
  expect(await runWith([], ...words)).toMatchObject({ status: 3, stderr: expect.stringContaining('REDIS_PASSWORD') });
  const urls = [`REDIS_URL=redis://:of-the-shop@localhost:${primary}`];
  expect((await runWith(urls, 'diagnose', `127.0.0.1:${primary}`, '-v')).stdout).not.toContain('--daemonize');
  expect(await runWith(urls, ...words)).toMatchObject({ status: 0 });
  expect([stranger('DBSIZE'), call(primary, 'DBSIZE')]).toEqual([expect.stringContaining('NOAUTH'), '500']);
  expect(await runWith(urls, 'undo', '--yes')).toMatchObject({ status: 0, stdout: expect.stringContaining('Undone') });
  expect(await runWith([`REDIS_URL=redis://localhost:${primary}`], ...words)).toMatchObject({ status: 0 });
});

test('a typed address gets the password that only rediscue.yaml has', async () => {
  passwords[primary] = 'of-the-shop';
  await start(primary, [], '--requirepass', 'of-the-shop');
  await kill();
  writeFileSync(join(project, 'rediscue.yaml'), `targets: { shop: 'redis://:of-the-shop@127.0.0.1:${primary}' }\n`);
  expect(await runWith([], 'run', 'restart-redis', '--target', `127.0.0.1:${primary}`, '--yes')).toMatchObject({
    status: 0,
  });
  expect([stranger('PING'), call(primary, 'PING')]).toEqual([expect.stringContaining('NOAUTH'), 'PONG']);
});

test("a typed address doesn't get the password of an app whose port can't be read", async () => {
  passwords[6379] = 'of-another-project';
  await start(6379, ['requirepass of-another-project']);
  const lines = ['REDIS_HOST=127.0.0.1', 'REDIS_PORT=port-of-the-shop', 'REDIS_PASSWORD=of-the-shop'];
  await runWith(lines, 'run', 'restart-redis', '--target', '127.0.0.1:6379', '--dry-run');
  expect(call(6379, 'ACL', 'LOG')).toBe('');
});

test.each([
  [[], 0, 'OK'],
  [['user reports on nopass ~* +get'], 1, 'WRONGPASS'],
])(
  'beside the lines %j, the user of a second app of an open server gives exit code %i',
  async (lines, status, reply) => {
    await start(primary, lines, '--user', 'jobs', 'on', '>of-jobs', '~*', '+@all');
    await kill();
    const urls = [`REDIS_URL=redis://127.0.0.1:${primary}`, `JOBS_REDIS_URL=redis://jobs:of-jobs@127.0.0.1:${primary}`];
    const done = await runWith(urls, 'run', 'restart-redis', ...byFile(), '--yes');
    expect(done).toMatchObject({ status, stdout: expect.stringMatching(/jobs/i) });
    expect(stranger('AUTH', 'jobs', 'of-jobs')).toContain(reply);
  },
);

test("an app's user is created although the run may not list users", async () => {
  await start(primary, ['user default on nopass ~* +@all -acl']);
  await kill();
  const urls = ['app', 'jobs'].map(
    (name) => `${name.toUpperCase()}_REDIS_URL=redis://${name}:of-${name}@127.0.0.1:${primary}`,
  );
  const done = await runWith(
    urls,
    'run',
    'restart-redis',
    '--target',
    `redis://app:of-app@127.0.0.1:${primary}`,
    '--yes',
  );
  expect(done).toMatchObject({ status: 0 });
  expect(stranger('AUTH', 'jobs', 'of-jobs')).toBe('OK');
});

test('a new password that locks out an app of another project is reported, with a way on', async () => {
  passwords[primary] = 'of-the-stranger';
  await start(primary, ['appendonly yes', 'user app on >of-app ~* +@all'], '--requirepass', 'of-the-stranger');
  fill();
  await kill();
  const loop = `while :; do redis-cli -p ${primary} GET order:1; sleep 2; done`;
  const [program = '', ...words] = [...site.network.exec, 'sh', '-c', loop];
  using _ = spawn(program, words, { env: { ...process.env, REDISCLI_AUTH: 'of-the-stranger' }, stdio: 'ignore' });
  const urls = [`REDIS_URL=redis://app:of-app@127.0.0.1:${primary}`];
  const first = await runWith(urls, 'run', 'restart-redis', '--yes');
  expect(first).toMatchObject({ status: 1, stdout: expect.stringContaining('OTHER_REDIS_URL') });
  expect(await runWith(urls, 'undo', '--yes')).toMatchObject({ status: 0 });
  urls.push(`OTHER_REDIS_URL=redis://:of-the-stranger@127.0.0.1:${primary}`);
  expect(await runWith(urls, 'run', 'restart-redis', '--yes')).toMatchObject({ status: 0 });
  expect(call(primary, 'DBSIZE')).toBe('500');
});

test("a start by its file uses the project's password, and asks if the server would be open to others", async () => {
  passwords[primary] = password;
  await start(primary, ['appendonly yes', 'protected-mode no'], '--requirepass', password);
  fill();
  await kill();
  const words = ['run', 'restart-redis', ...byFile(), '--yes'];
  const unknown = await runCommand(site.world, words, { folder: project, through: site.network.exec });
  expect(unknown).toMatchObject({ status: 3, stderr: expect.stringContaining('REDIS_PASSWORD') });
  expect(await run('', ...words)).toMatchObject({ status: 0 });
  expect(stranger('GET', 'order:1')).toContain('NOAUTH');
  await kill();
  const given = { folder: project, through: site.network.exec, environment: { REDIS_PASSWORD: password } };
  expect(await runCommand(site.world, words, given)).toMatchObject({ status: 0 });
  expect(call(primary, 'DBSIZE')).toBe('500');
  await kill();
  passwords = {};
  expect(await run(null, ...words)).toMatchObject({ status: 0 });
  expect(stranger('GET', 'order:1')).toBe('1');
});

test('no second server is started on the files of one that runs on another port', async () => {
  const folder = join(project, String(primary));
  await start(replica, [], '--dir', project, '--appendonly', 'yes');
  mkdirSync(folder);
  writeFileSync(join(folder, 'redis.conf'), `port ${primary}\ndir ${project}\nappendonly yes\n`);
  const refused = await run(null, 'run', 'restart-redis', ...byFile(), '--yes');
  expect(refused).toMatchObject({ status: 3, stdout: expect.stringMatching(/already\s+uses/) });
  expect(stranger('PING')).toBe('');
  appendFileSync(join(folder, 'redis.conf'), 'appendfilename other.aof\ndbfilename other.rdb\n');
  expect(await run(null, 'run', 'restart-redis', ...byFile(), '--yes')).toMatchObject({ status: 0 });
});

test('a server whose relative data folder is beside its file starts there', async () => {
  const folder = join(project, String(primary));
  mkdirSync(join(folder, 'data'), { recursive: true });
  await start(primary, [`dir ${folder}/data`, 'appendonly yes']);
  fill();
  await kill();
  writeFileSync(join(folder, 'redis.conf'), `port ${primary}\ndir ./data\nappendonly yes\n`);
  expect(await run(null, 'run', 'restart-redis', '--yes')).toMatchObject({ status: 0 });
  expect(call(primary, 'DBSIZE')).toBe('500');
});

test('a stale log does not hide a newer snapshot', async () => {
  await start(primary, [], '--appendonly', 'yes');
  call(primary, 'SET', 'order:1', 'old');
  call(primary, 'CONFIG', 'SET', 'appendonly', 'no');
  fill();
  await sleep(20);
  call(primary, 'SAVE');
  await kill();
  expect(await run(null, 'run', 'restart-redis', '--yes')).toMatchObject({ status: 0 });
  expect(call(primary, 'DBSIZE')).toBe('500');
});

test('a file that now turns on the log does not hide the snapshot', async () => {
  await start(primary, []);
  fill();
  call(primary, 'SAVE');
  await kill();
  appendFileSync(join(project, `${primary}/redis.conf`), 'appendonly yes\n');
  expect(await run(null, 'run', 'restart-redis', '--yes')).toMatchObject({ status: 0 });
  expect(call(primary, 'INFO')).toMatch(/aof_enabled:1.*keys=500,/s);
});

test('a snapshot that ends in zeros is cut before them', async () => {
  await start(primary, []);
  fill();
  call(primary, 'SAVE');
  await kill();
  const file = join(project, `${primary}/dump.rdb`);
  overwrite(file, statSync(file).size - 4096, '\0'.repeat(4096));
  expect(await run(null, 'run', 'repair-snapshot', '--set', 'accept-data-loss=yes', '--yes')).toMatchObject({
    status: 0,
  });
  expect(Number(call(primary, 'DBSIZE'))).toBeGreaterThan(100);
});

async function startPair(...lines: string[]): Promise<void> {
  passwords[replica] = 'only-its-own';
  await start(primary, lines);
  await start(replica, ['requirepass only-its-own'], '--replicaof', '127.0.0.1', String(primary));
  await eventually('it is linked', () => call(replica, 'INFO').includes('master_link_status:up'));
  fill();
  await eventually('it has all keys', () => call(replica, 'DBSIZE') === '500');
}

test.each([
  ['repair-log', 'yes', 'appendonlydir/appendonly.aof.1.incr.aof'],
  ['repair-snapshot', 'no', 'dump.rdb'],
])('%s takes the data of a replica that no target names', async (runbook, appendonly, name) => {
  await startPair(`appendonly ${appendonly}`);
  await eventually('it has saved', () => call(primary, 'SAVE') === 'OK');
  await kill();
  const file = join(project, String(primary), name);
  overwrite(file, statSync(file).size - 4096, '\0'.repeat(4096));
  const damaged = readFileSync(file);
  inNetwork(['redis-server', join(project, `${primary}/redis.conf`)]);
  const { stdout } = await run(null, 'diagnose');
  expect(stdout).toContain(`rediscue run ${runbook}`);
  expect(stdout).toContain(`127.0.0.1:${replica}`);
  expect(stdout).not.toContain('duplicated');
  expect(await run(null, 'run', runbook, '--yes')).toMatchObject({ status: 0 });
  expect(call(primary, 'DBSIZE')).toBe('500');
  expect(await run(null, 'undo', '--yes')).toMatchObject({ status: 0 });
  expect(readFileSync(file)).toEqual(damaged);
});

test('the fix for a script that has written saves the replica before the start', async () => {
  await startPair('save ""', 'lua-time-limit 10');
  const script = "redis.call('SET', 'a', 1) while true do end";
  inNetwork(['timeout', '1', 'redis-cli', '-p', String(primary), 'EVAL', script, '0']);
  expect((await run(null, 'diagnose', '--json')).stdout).toContain(`Its replica 127.0.0.1:${replica} has them`);
  call(primary, 'SHUTDOWN', 'NOSAVE');
  const { stdout } = await run(null, 'run', 'restart-redis', '--yes');
  const file = /backup restore (\S+)/.exec(stdout)?.[1] ?? '';
  await run(null, 'backup', 'restore', file, '--keys', '*', '--to', `redis://127.0.0.1:${primary}`, '--yes');
  expect(call(primary, 'DBSIZE')).toBe('500');
});

test('a replica whose role and password were arguments is found, and nothing replaces its keys', async () => {
  passwords = { [primary]: password, [replica]: password };
  const login = ['--requirepass', password, '--masterauth', password];
  await start(primary, ['save ""'], ...login);
  await start(replica, [], ...login, '--replicaof', '127.0.0.1', String(primary));
  fill();
  await eventually('it has all keys', () => call(replica, 'DBSIZE') === '500');
  await kill();
  expect((await run('', 'diagnose')).stdout).toMatch(/replica\s+on\s+port\s+7002/);
  const stopped = await run('', 'run', 'restart-redis', '--yes');
  expect(stopped).toMatchObject({ status: 3, stdout: expect.stringContaining('Set REDIS_REPLICA_URL') });
  const open = await run('app', 'run', 'restart-redis', '--dry-run');
  expect(open).toMatchObject({ status: 3, stderr: expect.stringContaining('would start without a password') });
  expect(call(replica, 'DBSIZE')).toBe('500');
});

test('after a restart, the usual command finds its log up to date', async () => {
  await start(primary, [], '--appendonly', 'yes', '--timeout', '900');
  await sleep(2500);
  appendFileSync(join(project, `${primary}/redis.conf`), 'appendonly no\n');
  const restarted = await run(null, 'run', 'restart-redis', '--yes');
  expect(restarted).toMatchObject({ status: 0, stdout: expect.stringContaining('`appendonly` stays on') });
  expect(restarted.stdout).toContain('If it is started with `--timeout`, a restart undoes this');
  fill();
  await kill();
  await start(primary, [], '--appendonly', 'yes');
  expect(call(primary, 'DBSIZE')).toBe('500');
});

test("the project's second server isn't offered in the place of a dead one", async () => {
  await start(primary, []);
  await start(replica, []);
  await kill();
  expect((await run(null, 'diagnose', '--json')).stdout).not.toContain('config/wrong-port');
  writeFileSync(join(project, '.env'), `REDIS_URL=redis://127.0.0.1:${primary}\n`);
  const { stdout } = await runCommand(site.world, ['diagnose', '-v'], { folder: project, through: site.network.exec });
  expect(stdout).not.toContain('config/wrong-port');
  expect(stdout).toContain('process/not-running');
});

test('a plan whose time has run out checks again before it starts a primary', async () => {
  await startPair('save ""');
  await kill();
  // Asking it takes longer than the budget.
  const pid = pidOf(replica);
  process.kill(pid, 'SIGSTOP');
  const planning = run(null, 'run', 'restart-redis', '--dry-run', '--budget', '1s');
  await sleep(4000);
  process.kill(pid, 'SIGCONT');
  const { stdout, stderr } = await planning;
  expect(stdout, stderr).toContain(`127.0.0.1:${replica} may lose`);
});

test('a replica is saved before the start of a primary whose log was cut by hand', async () => {
  await startPair('appendonly yes');
  await kill();
  await sleep(4000);
  writeFileSync(join(project, `${primary}/appendonlydir/appendonly.aof.1.incr.aof`), '');
  expect((await run(null, 'run', 'restart-redis', '--yes')).stdout).toContain('Saved first: 500 keys');
});
