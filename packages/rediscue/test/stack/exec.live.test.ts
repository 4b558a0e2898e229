import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { eventually, World } from '../../../../testbed/index.ts';
import { accept } from '../../src/stack/acceptance/index.ts';
import { secretsOf } from '../../src/stack/files/index.ts';
import { layout } from '../../src/stack/layout.ts';
import type { Stack } from '../../src/stack/stack.ts';
import { readState } from '../../src/stack/state-file.ts';
import { readStatus } from '../../src/stack/status.ts';
import { Apps } from '../../src/verify/drills/apps/index.ts';
import { appsOfStack } from '../../src/verify/drills/apps/of-stack.ts';
import { onTerminal } from '../on-terminal.ts';
import { type RunOptions, rediscue, runCommand } from '../run.ts';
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

const exec = (words: readonly string[], options: RunOptions = {}) => rediscue(world, ['exec', ...words], options);
/** Where only the exit code of the program matters, and what Rediscue itself says. */
const attempt = (...words: string[]) => runCommand(world, ['exec', ...words]);

test('a program finds Redis by the variables that it knows, and no other server', async () => {
  const environment = {
    REDIS_URL: 'redis://elsewhere',
    REDIS_SENTINELS: 'elsewhere:26379',
    REDIS_READ_URL: 'redis://elsewhere',
    REDIS_DB: '3',
    OWN: 'kept',
  };
  const { stdout } = await exec(['--', 'env'], { environment });
  const values = Object.fromEntries(stdout.split('\n').map((line) => line.split(/=(.*)/, 2)));
  const { password = '' } = stack.login('app');
  const authority = join(stack.folder, 'tls/ca.crt');
  expect(values).toMatchObject({
    REDIS_URL: `rediss://app:${password}@127.0.0.1:${values.REDIS_PORT}`,
    REDIS_HOST: '127.0.0.1',
    REDIS_USERNAME: 'app',
    REDIS_PASSWORD: password,
    REDIS_TLS_CA_FILE: authority,
    NODE_EXTRA_CA_CERTS: authority,
    REDIS_DB: '3',
    OWN: 'kept',
  });
  expect(stdout).not.toContain('elsewhere');
  const app = `
    import { createClient } from ${JSON.stringify(import.meta.resolve('@redis/client'))};
    const redis = createClient({ url: process.env.REDIS_URL });
    await redis.connect();
    console.log(await redis.set('from', 'the app'));
    await redis.close();`;
  writeFileSync(join(world.folder, 'app.mjs'), app);
  expect(await exec(['--', process.execPath, 'app.mjs'])).toMatchObject({ status: 0, stdout: 'OK\n', stderr: '' });
});

test('input, output, arguments and the exit code are those of the program', async () => {
  const script = 'cat; echo "$@"; echo wrong >&2; exit 42';
  expect(await exec(['--', 'sh', '-c', script, 'sh', '--json', '--help', '--', 'a b'], { input: 'in ' })).toMatchObject(
    {
      status: 42,
      stdout: 'in --json --help -- a b\n',
      stderr: 'wrong\n',
    },
  );
  expect(await exec(['echo', '--quiet', 'without dashes'])).toMatchObject({
    status: 0,
    stdout: '--quiet without dashes\n',
  });
});

test.each(['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGUSR2'] as const)(
  '%s reaches the program, which decides',
  async (name) => {
    let seen = '';
    const script = `trap "echo got it; exit 5" ${name.slice(3)}; echo ready; while :; do sleep 0.05; done`;
    const run = await exec(['--', 'sh', '-c', script], {
      onStdout: (text) => {
        seen += text;
      },
      during: async (pid) => {
        await eventually('it runs', () => seen.includes('ready'));
        process.kill(pid, name);
      },
    });
    expect(run).toMatchObject({ status: 5, stdout: 'ready\ngot it\n', stderr: '' });
  },
);

test('Ctrl-C reaches the program once', async () => {
  // The key is typed at the first question.
  const script =
    'trap "n=x$n" INT; echo "[y/N]"; until [ "$n" ]; do sleep 0.05; done; sleep 0.3; echo "got $n"; exit 6';
  const screen = await onTerminal(world, world.folder, ['exec', '--', 'sh', '-c', script], { keys: '\x03' });
  expect(screen).toEqual({ status: 6, text: expect.stringMatching(/got x\n$/) });
});

test.each([
  [[], 2, 'exec needs PROGRAM'],
  [['--'], 2, 'exec needs PROGRAM'],
  [['--', 'no-such-program'], 127, 'there is no program no-such-program'],
  [['--', 'npm start'], 127, 'rediscue exec -- npm start'],
  [['--', '/'], 126, "can't run /"],
  [['--dir', 'elsewhere', '--', 'true'], 2, 'Start one with `rediscue up`'],
])('a wrong call is explained: exec %j', async (words, status, says) => {
  expect(await attempt(...words)).toMatchObject({ status, stdout: '', stderr: expect.stringContaining(says) });
});

test('a stack of an earlier release gets the address at its next `up`, and no server restarts', async () => {
  const file = join(stack.folder, 'stack.json');
  const { proxy, ...earlier } = JSON.parse(readFileSync(file, 'utf8'));
  const before = await stack.status();
  writeFileSync(file, JSON.stringify(earlier, null, 2));
  process.kill(before.supervisor as number, 'SIGKILL');
  process.kill(before.proxy?.pid as number, 'SIGKILL');
  await eventually(
    'its supervisor runs',
    async () => ![null, before.supervisor].includes((await stack.status()).supervisor),
  );
  expect(await attempt('--', 'true')).toMatchObject({
    status: 3,
    stderr: expect.stringContaining('rediscue up --detach'),
  });
  await stack.run('up');
  expect(await stack.status()).toMatchObject({ status: 'healthy', nodes: before.nodes, proxy: { port: proxy.port } });
  expect((await attempt('--', 'true')).status).toBe(0);
});

test('other commands still mean the stack, and not what its app may do', async () => {
  const environment = parseEnv(readFileSync(join(stack.folder, 'connect.env'), 'utf8')) as Record<string, string>;
  const { status, stdout } = await runCommand(world, ['backup', 'create', '--store', 'backups', '--json'], {
    environment,
  });
  expect({ status, keys: JSON.parse(stdout).keys }).toEqual({ status: 0, keys: 1 });
});

test("another program at the proxy's port gets no password", async () => {
  const { proxy, supervisor } = await stack.status();
  process.kill(supervisor as number, 'SIGSTOP');
  process.kill(proxy?.pid as number, 'SIGKILL');
  let received = '';
  const stranger = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.on('data', (chunk) => {
      received += String(chunk);
    });
  });
  await eventually('the port is free', async () => {
    stranger.listen(proxy?.port, '127.0.0.1');
    return once(stranger, 'listening');
  });
  expect(await attempt('--', 'true')).toMatchObject({ status: 3, stderr: expect.stringContaining('rediscue status') });
  await runCommand(world, ['diagnose']);
  const { signal } = new AbortController();
  const folder = stack.folder;
  const about = { stack: readState<Stack>(layout(folder).stack) as Stack, folder, signal };
  const secrets = await secretsOf(folder);
  using apps = new Apps(appsOfStack({ ...about, password: secrets.app, tag: '' }));
  await apps.start(signal);
  expect(await accept({ ...about, secrets, status: await readStatus(folder, about.stack, signal) })).toContainEqual(
    expect.objectContaining({ id: 'proxy', outcome: 'failed' }),
  );
  expect(received).toBe('');
  stranger.close();
  process.kill(supervisor as number, 'SIGCONT');
  await eventually('it works again', async () => (await attempt('--', 'true')).status === 0);
});

test('a stopped stack is named as the reason', async () => {
  await stack.run('down');
  expect(await attempt('--', 'true')).toMatchObject({
    status: 3,
    stderr: expect.stringContaining('Start it: rediscue up'),
  });
  await stack.run('up');
});
