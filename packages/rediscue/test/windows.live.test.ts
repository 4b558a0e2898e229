import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { startServer, World } from '../../../testbed/index.ts';
import { program, rediscue } from './run.ts';

// An imitation on Linux: only the name of the platform is that of Windows, and no program is on the PATH.
const as = (platform: string) => [
  '--import',
  `data:text/javascript,Object.defineProperty(process,'platform',{value:'${platform}'})`,
];

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

const [node = '', ...built] = program;
const run = (...args: string[]) =>
  rediscue(world, args, { program: [node, ...as('win32'), ...built], environment: { PATH: world.folder } });

it.each(['up', 'status', 'exec -- node', 'cli', 'logs', 'connect', 'failover', 'down', 'watch unit'])(
  '`%s` says in one sentence that it needs WSL',
  async (line) => {
    const stderr = expect.stringMatching(/^rediscue: error: on Windows, `rediscue [^\n]+` needs WSL [^\n]+\n$/);
    expect(await run(...line.split(' '))).toMatchObject({ status: 2, stdout: '', stderr });
  },
);

it('talks to a server and reads files', async () => {
  const [server, empty] = [await startServer(world), await startServer(world)];
  const client = await server.client();
  await client.call('DEBUG', 'POPULATE', '20');
  const url = `redis://127.0.0.1:${server.port}`;
  const store = ['--store', 'store'];
  for (const args of [
    ['up', '--help'],
    ['diagnose', url],
    ['audit'],
    ['keys', url],
    ['backup', 'create', url, ...store],
    ['backup', 'list', ...store],
    ['backup', 'restore', 'latest', '--to', `redis://127.0.0.1:${empty.port}`, '--yes', ...store],
  ])
    expect(await run(...args), args.join(' ')).toMatchObject({ status: 0 });
  // Both verify a backup in a server of their own.
  for (const args of [
    ['verify', 'latest'],
    ['restore', 'latest', '--to', url, '--yes'],
  ])
    expect(await run('backup', ...args, ...store)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('needs WSL'),
    });
  expect(await client.call('DBSIZE')).toBe(20);
});

it('the test kit says that it needs WSL', () => {
  const testkit = join(import.meta.dirname, '../../client/src/testkit/index.ts');
  const script = `await (await import(${JSON.stringify(testkit)})).testRedis()`;
  const { stderr } = spawnSync(process.execPath, [...as('win32'), '--input-type=module', '-e', script]);
  expect(String(stderr)).toMatch(/^Error: On Windows, the test kit needs WSL/m);
});

it.each([
  ['win32', 'needs WSL'],
  ['darwin', 'brew install redis'],
])('`npm start` without a server on %s says "%s"', (platform, text) => {
  const setup = join(import.meta.dirname, '../../../scripts/setup/packages.mjs');
  const script = `(await import(${JSON.stringify(setup)})).installServer()`;
  const { status, stderr } = spawnSync(process.execPath, [...as(platform), '--input-type=module', '-e', script], {
    env: { PATH: world.folder },
    encoding: 'utf8',
  });
  expect(status).toBe(1);
  expect(stderr).toMatch(new RegExp(`^Error: [^]*${text}`, 'm'));
});
