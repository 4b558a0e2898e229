import { appendFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { eventually, projectFolder, World } from '../../../../testbed/index.ts';
import { LogEntry, StatusDocument } from '../../src/stack/contract.ts';
import { onTerminal } from '../on-terminal.ts';
import { type Run, type RunOptions, rediscue, runCommand } from '../run.ts';
import { ManagedStack } from './managed-stack.ts';

const world = new World();
let stack: ManagedStack;
beforeAll(async () => {
  stack = await ManagedStack.up(world, ['--topology', 'standalone', '--tls']);
});
afterAll(async () => {
  await stack.run('down');
  await world.end();
});

const call = (args: readonly string[], options: RunOptions = {}) => rediscue(world, args, options);

/** Leaves a view as a person does, once it has shown this text. */
async function leaveAfter(args: readonly string[], text: string, act: () => void): Promise<Run> {
  let shown = '';
  return call(args, {
    onStdout: (more) => {
      shown += more;
    },
    during: async (pid) => {
      await eventually('it shows something', () => shown !== '');
      act();
      await eventually(`it shows ${text}`, () => shown.includes(text));
      process.kill(pid, 'SIGINT');
    },
  });
}

test('cli runs a command as the app or as the administrator, and fails if Redis refuses it', async () => {
  expect(await call(['cli', 'SET', 'cart:7', '--json'])).toMatchObject({ status: 0, stdout: 'OK\n' });
  expect(await call(['cli', '--scan', '--pattern', 'cart:*'])).toMatchObject({ status: 0, stdout: 'cart:7\n' });
  expect(await call(['cli'], { input: 'GET cart:7\n' })).toMatchObject({ status: 0, stdout: '--json\n' });
  expect(await call(['cli', 'CONFIG', 'GET', 'tls-port'])).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('NOPERM'),
  });
  expect(await call(['cli', '--admin', 'CONFIG', 'GET', 'tls-port'])).toMatchObject({
    status: 0,
    stdout: `tls-port\n${stack.port}\n`,
  });
});

test("cli sends the stack's password nowhere else, and shows it to nobody", async () => {
  for (const words of [
    ['-n', '2', '-p', '1', 'PING'],
    ['-u', 'redis://h'],
    ['--raw', '--user', 'x', 'PING'],
  ])
    expect(await runCommand(world, ['cli', ...words])).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('stack/other-server'),
    });
  expect((await call(['cli', 'ECHO', '-p'])).stdout).toBe('-p\n');
  const { password } = stack.login('app');
  const waiting = call(['cli', 'BLPOP', 'a-list-to-wait-for', '0']);
  const seen = await eventually('redis-cli runs', () =>
    readdirSync('/proc')
      .filter((name) => /^\d+$/.test(name))
      .map(argumentsOf)
      .find((text) => /^\S*(redis|valkey)-cli\0.*a-list-to-wait-for/.test(text)),
  );
  expect(seen).not.toContain(password);
  await call(['cli', 'LPUSH', 'a-list-to-wait-for', 'done']);
  expect((await waiting).stdout).toBe('a-list-to-wait-for\ndone\n');
});

function argumentsOf(pid: string): string {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8');
  } catch {
    return '';
  }
}

test('logs has the lines of all servers and the events of the stack, and follows them', async () => {
  const { password } = stack.login('admin');
  appendFileSync(join(stack.folder, 'node-1/server.log'), `>>> 'masterauth ${password}'\n`);
  const { stdout, status } = await runCommand(world, ['logs', '--tail', 'all', '--json']);
  const entries = stdout
    .trim()
    .split('\n')
    .map((line) => LogEntry.strict().parse(JSON.parse(line)));
  expect(status).toBe(0);
  expect(new Set(entries.map(({ name }) => name))).toEqual(new Set(['node-1', 'supervisor']));
  expect(entries.map(({ at }) => at)).toEqual(entries.map(({ at }) => at).toSorted());
  expect(stdout).toContain("masterauth ***'");
  const { nodes } = await stack.status();
  const followed = await leaveAfter(['logs', '-f', '-n', '1'], 'supervisor  node-1 is back', () =>
    process.kill(nodes[0]?.pid as number, 'SIGKILL'),
  );
  expect(followed).toMatchObject({ status: 0, stderr: '' });
  expect((await runCommand(world, ['logs', '--tail', '2', 'supervisor'])).stdout.split('\n')).toHaveLength(3);
  expect(await runCommand(world, ['logs', 'nod-1'])).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('Did you mean node-1?'),
  });
});

test('status --watch shows each change, and the load as JSON', async () => {
  await eventually('it is healthy again', async () => (await stack.status()).status === 'healthy');
  const { nodes } = await stack.status();
  const watched = await leaveAfter(['status', '--watch'], 'node-1 is back', () =>
    process.kill(nodes[0]?.pid as number, 'SIGKILL'),
  );
  expect(watched).toMatchObject({ status: 0, stderr: '', stdout: expect.stringMatching(/^[\d:]{8} {2}\S/) });
  const { stdout, status } = await leaveAfter(['status', '--watch', '--json'], '"opsPerSecond":0', () => undefined);
  expect(status).toBe(0);
  for (const line of stdout.trim().split('\n')) StatusDocument.strict().parse(JSON.parse(line));
});

test('status --watch keeps showing that writes are refused', async () => {
  const needReplicas = (count: string) => call(['cli', '--admin', 'CONFIG', 'SET', 'min-replicas-to-write', count]);
  await needReplicas('1');
  // The second document is the first with a rate.
  const { stdout } = await leaveAfter(['status', '--watch', '--json'], '"opsPerSecond":0', () => undefined);
  await needReplicas('0');
  const documents = stdout
    .trim()
    .split('\n')
    .map((line) => StatusDocument.strict().parse(JSON.parse(line)));
  expect(new Set(documents.map(({ status }) => status))).toEqual(new Set(['degraded']));
});

test('on a terminal, status --watch gives back the screen and the cursor', async () => {
  const { status, text } = await onTerminal(
    world,
    world.folder,
    ['status', '--watch'],
    { keys: '\x03' },
    'Ctrl-C closes this view',
  );
  expect(status).toBe(0);
  expect(text).toMatch(/^\x1b\[\?1049h.*\x1b\[\?25h\x1b\[\?1049l\s*$/s);
});

test('connect --project prints paths that work from the current folder', async () => {
  const folder = projectFolder(world, {}, 'elsewhere');
  const { stdout } = await call(['connect', '--project', '..', '--json'], { folder });
  expect(readFileSync(resolve(folder, JSON.parse(stdout).environment), 'utf8')).toContain('REDIS_URL');
});

test("with a stopped stack, cli names the project's other Redis, and not the stack", async () => {
  await stack.run('down');
  const refusal = async (url: string) => {
    writeFileSync(join(world.folder, '.env'), `REDIS_URL=${url}\n`);
    const { status, stderr } = await call(['cli', 'DBSIZE']);
    expect([status, stderr]).toEqual([3, expect.stringContaining('Start it: rediscue up')]);
    return stderr;
  };
  expect(await refusal('redis://127.0.0.1:1')).toContain('rediscue cli --target redis://127.0.0.1:1 DBSIZE');
  expect(await refusal(`rediss://localhost:${stack.port}`)).not.toContain('--target');
});
