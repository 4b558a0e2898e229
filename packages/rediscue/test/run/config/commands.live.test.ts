import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { eventually, type Server, startServer, World } from '../../../../../testbed/index.ts';
import { callInGroup, rediscue, runCommand } from '../../run.ts';

let world: World;
let server: Server;
let folder: string;
const environment = { DOCKER_HOST: 'unix:///nonexistent' };

/** A password that looks like a word: nothing but its place says that it is secret. */
const password = 'cactus';
beforeEach(async () => {
  world = new World();
  server = await startServer(world, {
    config: { maxmemory: '50mb', hz: '1000', requirepass: password },
    login: { password },
  });
  folder = project(`REDIS_URL=${url()}\n`);
});
afterEach(() => world.end());

const url = (login = `:${password}@`) => `redis://${login}127.0.0.1:${server.port}/0`;
/** As reports show it. */
const reported = () => url(':***@');

function project(variables: string): string {
  const path = join(world.folder, 'project');
  mkdirSync(path, { recursive: true });
  writeFileSync(join(path, '.env'), variables);
  return path;
}

const run = (...args: string[]) => runCommand(world, args, { folder, environment });
const limit = async () => Number(((await server.call('CONFIG', 'GET', 'maxmemory')) as unknown[])[1]) / 1024 ** 2;

/** The words that bash makes of a printed command. */
function pasted(stdout: string, label: string): string[] {
  const [, command = ''] = new RegExp(`${label} +rediscue (.*)`).exec(stdout) ?? [];
  const words = execFileSync('bash', ['-c', `printf '%s\\0' ${command}`], { encoding: 'utf8' });
  return words.split('\0').slice(0, -1);
}

test('a Redis can be named as a report shows it, without its password', async () => {
  const target = ['--target', reported()];
  const applied = await run('config', 'apply', 'maxmemory=70mb', ...target, '--yes');
  expect(applied, applied.stderr).toMatchObject({ status: 0 });
  expect(await limit()).toBe(70);
  expect(await run('undo', ...target, '--yes')).toMatchObject({ status: 0 });
  expect(await limit()).toBe(50);

  await run('run', 'raise-memory-limit', '80mb', ...target, '--confirm-within', '1s', '--yes');
  await eventually('its guard undoes it', async () => (await limit()) === 50);
});

test('printed commands do what they say when they are pasted', async () => {
  const plan = await run('config', 'plan', 'save=900 1 300 10', '--target', reported());
  expect(await run(...pasted(plan.stdout, 'Do it:'), '--yes')).toMatchObject({ status: 0 });
  expect(String(((await server.call('CONFIG', 'GET', 'save')) as unknown[])[1])).toBe('900 1 300 10');

  // Of two targets, the command has to name one.
  const other = await startServer(world);
  project(`REDIS_URL=${url()}\nCACHE_REDIS_URL=redis://127.0.0.1:${other.port}/0\n`);
  await server.call('CONFIG', 'SET', 'maxmemory', '60mb', 'save', '');
  const found = await run('config', 'drift');
  expect(found.status).toBe(1);
  const applied = await run(...pasted(found.stdout, 'Take what the file says:'), '--yes');
  expect(applied, applied.stderr).toMatchObject({ status: 0 });
  expect(await limit()).toBe(50);
  expect((await run('config', 'drift')).status).toBe(0);
});

test('no command shows the password of the URL that somebody typed', async () => {
  await server.call('CONFIG', 'SET', 'maxmemory', '60mb');
  for (const words of [
    ['config', 'drift'],
    ['config', 'plan', 'hz=20'],
  ]) {
    const { stdout, stderr } = await run(...words, '--target', url());
    expect(stdout).toContain(`--target redis://127.0.0.1:${server.port}/0`);
    expect(stdout + stderr).not.toContain(password);
  }
});

test('drift finds any setting, and never says that all is equal where it compared none', async () => {
  await server.call('CONFIG', 'SET', 'slowlog-max-len', '500');
  await server.call('CONFIG', 'REWRITE');
  await server.call('CONFIG', 'SET', 'slowlog-max-len', '600');
  expect(await run('config', 'drift')).toMatchObject({
    status: 1,
    stdout: expect.stringMatching(/slowlog.* 600 .* 500/),
  });

  const bare = await startServer(world, { config: { save: [], 'repl-diskless-sync-delay': [] } });
  project(`REDIS_URL=redis://127.0.0.1:${bare.port}/0\n`);
  expect(await run('config', 'drift')).toMatchObject({
    status: 3,
    stdout: expect.stringContaining('Nothing could be'),
  });
  expect(JSON.parse((await run('config', 'drift', '--json')).stdout)).toMatchObject({ isDrifting: null, compared: 0 });
});

test('a file that can no longer be restored keeps no server from being set back', async () => {
  const own = dirname(server.configFile);
  writeFileSync(join(own, '.env'), `REDIS_URL=${url()}\n`);
  const inFolder = (...args: string[]) =>
    runCommand(world, [...callInGroup('config', args), '--yes'], { folder: own, environment });
  expect(await inFolder('apply', 'maxmemory=70mb')).toMatchObject({ status: 0 });
  rmSync(join(own, '.rediscue/old-files'), { recursive: true });
  expect(await inFolder('undo')).toMatchObject({ status: 1, stdout: expect.stringContaining('was not restored') });
  expect(await limit()).toBe(50);
});

test('Ctrl-C undoes a change, also while Redis is checked after it', async () => {
  const { status } = await rediscue(world, ['config', 'apply', 'maxmemory=90mb', '--yes', '--json'], {
    folder,
    environment,
    during: async (pid) => {
      await eventually('it is changed', async () => (await limit()) === 90);
      process.kill(pid, 'SIGINT');
    },
  });
  expect(status).toBe(130);
  expect(await limit()).toBe(50);
});

test('apply leaves no line that overrides a later requirepass, and diagnose names one', async () => {
  const said = async (...args: string[]) => (await run(...args)).stdout.replace(/\s+/g, ' ');
  expect(await said('config', 'apply', 'maxmemory=70mb', '--yes')).not.toContain('nopass');
  server = await startServer(world);
  project(`REDIS_URL=${url('')}\n`);
  expect(await said('config', 'apply', 'maxmemory=70mb', '--yes')).not.toContain('nopass');
  expect(readFileSync(server.configFile, 'utf8')).toMatch(/^maxmemory 70mb$/m);
  expect(readFileSync(server.configFile, 'utf8')).not.toContain('user default');
  await server.call('CONFIG', 'REWRITE');
  appendFileSync(server.configFile, `requirepass ${password}\n`);
  project(`REDIS_URL=${url()}\n`);
  expect(await said('diagnose')).toMatch(/`user default on nopass` in \S+:\d+ overrides `requirepass`/);
});
