import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { eventually, projectFolder, runFolders, startServer, World } from '../../../../testbed/index.ts';
import { program, rediscue, runCommand } from '../run.ts';

const keys = 60_000;
let world: World;
let server: Awaited<ReturnType<typeof startServer>>;
let url: string;
let folder: string;
let elsewhere: string;
let restore: string[];

const call = (words: string[], from = folder) => runCommand(world, words, { folder: from });
const isEmptied = async () => Number(await server.call('EXISTS', 'marker')) === 0;
const countKeys = async () => Number(await server.call('DBSIZE'));

beforeEach(async () => {
  world = new World();
  server = await startServer(world, { config: { 'repl-diskless-sync-delay': '0' } });
  url = `redis://127.0.0.1:${server.port}`;
  folder = projectFolder(world, { '.env': `REDIS_URL=${url}\n` });
  elsewhere = join(world.folder, 'elsewhere');
  mkdirSync(elsewhere);
  restore = ['backup', 'restore', 'latest', '--store', join(folder, 'redis-backups'), '--to', url];
  await server.call('EVAL', `for n = 1, ${keys} do redis.call('SET', 'order:' .. n, n) end`, '0');
  expect(await call(['backup', 'create'])).toMatchObject({ status: 0 });
  await server.call('SET', 'marker', '1');
});
afterEach(() => world.end());

/** Calls `work` when a restore has emptied the server. */
const duringRestore = (work: (pid: number) => unknown) =>
  rediscue(world, [...restore, '--yes'], {
    folder,
    during: async (pid) => {
      await eventually('the restore has emptied the server', isEmptied, { withinMs: 120_000 });
      await work(pid);
    },
  });

async function unfinishedIn(
  from: string,
): Promise<{ severity: string; remedies: { commands: string[] }[] } | undefined> {
  const { rootCauses } = JSON.parse((await call(['diagnose', url, '--json', '--budget', '60s'], from)).stdout);
  return rootCauses.find(({ code }: { code: string }) => code === 'process/unfinished-run');
}

test.runIf(process.platform === 'linux').each([
  ['after --yes', ' --yes', '0'],
  ['after an answer', '', '0'],
  ['at the question', '', '130'],
])('a restore whose terminal closes %s loses nothing', async (_, option, status) => {
  // The inner shell stays to record the exit code.
  const line = `sh -c 'trap : HUP; ${[...program, ...restore].join(' ')}${option}; echo $? >code; mv code status'; :`;
  const terminal = spawn('script', ['--quiet', '--command', line, '/dev/null'], {
    cwd: folder,
    env: { PATH: process.env.PATH, HOME: world.folder, TERM: 'xterm', SHELL: '/bin/sh', ...runFolders },
  });
  world.defer(() => terminal.kill('SIGKILL'));
  let screen = '';
  terminal.stdout.on('data', (chunk: Buffer) => {
    screen += chunk;
  });
  if (option === '') await eventually('it asks', () => screen.includes('[y/N]'), { withinMs: 120_000 });
  if (status === '0') {
    terminal.stdin.write('y\n');
    await eventually('the restore has emptied the server', isEmptied, { withinMs: 120_000 });
  }
  terminal.kill('SIGKILL');
  await eventually('it has exited', () => existsSync(join(folder, 'status')), { withinMs: 120_000 });
  expect(readFileSync(join(folder, 'status'), 'utf8').trim()).toBe(status);
  expect(await countKeys()).toBe(status === '0' ? keys : keys + 1);
  expect(await unfinishedIn(folder)).toBeUndefined();
});

test.each(['SIGKILL', 'SIGINT'])('after %s, diagnose names the restore, and its fix loses no write', async (signal) => {
  await duringRestore((pid) => process.kill(pid, signal));
  await server.call('SET', 'later', 'paid');
  expect(await unfinishedIn(folder)).toMatchObject({ severity: 'error' });
  const [command = ''] = (await unfinishedIn(elsewhere))?.remedies[0]?.commands ?? [];
  expect(command).toContain('rediscue run resume restore-backup-1');

  const resumed = await call([...command.split(' ').slice(1), '--yes'], elsewhere);
  expect(resumed).toMatchObject({ status: 0 });
  expect(await countKeys()).toBe(keys);
  expect(await unfinishedIn(folder)).toBeUndefined();
  const [, id = ''] = /interrupted\s+is\s+in\s+backup\s+(\w+)/.exec(resumed.stdout) ?? [];
  await call(['backup', 'restore', id, '--keys', 'later', '--to', url, '--yes']);
  expect(String(await server.call('GET', 'later'))).toBe('paid');
});

test.each(['lists', 'hides'])(
  'a second restore is refused while the first lives: Redis %s its clients',
  async (how) => {
    if (how === 'hides') await server.call('ACL', 'SETUSER', 'default', '-client');
    // With another home folder, only the server can know.
    const second = () =>
      runCommand(world, [...restore, '--yes'], {
        folder: elsewhere,
        environment: how === 'lists' ? { HOME: elsewhere } : {},
      });
    await duringRestore(async (pid) => {
      process.kill(pid, 'SIGSTOP');
      expect(await second()).toMatchObject({ status: 3, stderr: expect.stringContaining('run/restoring') });
      expect((await call(['run', 'resume', '--yes'])).stderr).toContain('run/restoring');
      expect(await unfinishedIn(folder)).toMatchObject({ severity: 'warning' });
      process.kill(pid, 'SIGKILL');
    });
    expect(await call([...restore, '--yes'])).toMatchObject({ status: 0 });
    expect(await countKeys()).toBe(keys);
    expect(await unfinishedIn(folder)).toBeUndefined();
  },
);
