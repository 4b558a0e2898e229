import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

const run = (line: string) => runCommand(world, [...line.split(' '), '--yes']);
const declare = (targets: object) => writeFileSync(join(world.folder, 'rediscue.yaml'), JSON.stringify({ targets }));
const options = { timeout: 180_000 };

test('a rollback that is repeated after a failure means the same change', options, async () => {
  const server = await startServer(world);
  declare({ cache: `redis://127.0.0.1:${server.port}` });
  for (const setting of ['hz=20', 'tcp-keepalive=20']) await run(`config apply ${setting}`);
  await server.call('ACL', 'SETUSER', 'default', '-config');
  const failed = await run('undo');
  expect(failed.stdout + failed.stderr).not.toContain('is 20 now');
  await server.call('ACL', 'SETUSER', 'default', '+@all');
  await server.call('CONFIG', 'SET', 'tcp-keepalive', '30');
  expect((await run('undo')).stdout).toContain('the change before it: rediscue undo config-1');
  expect((await runCommand(world, ['history'])).stdout).toMatch(/config-2 .* undo incomplete/);
  await server.call('CONFIG', 'SET', 'tcp-keepalive', '20');
  expect(JSON.parse((await run('undo --json')).stdout)).toMatchObject({ id: 'config-2', why: null });
  declare({ cache: `unix://${join(world.folder, 'other.sock')}` });
  expect((await run('undo')).stderr).toContain('run/other-target');
});

test('a run that was killed before its first change can be ended without doing it', options, async () => {
  const server = await startServer(world);
  declare({ cache: `redis://127.0.0.1:${server.port}` });
  await run('run stop-writes');
  const journal = join(world.folder, '.rediscue/runs/stop-writes-1/journal.jsonl');
  writeFileSync(journal, readFileSync(journal, 'utf8').replace(/\n.*/s, '\n'));
  expect(await run('undo stop-writes-1')).toMatchObject({ status: 0 });
});

test('two sockets are two servers, and localhost is 127.0.0.1', options, async () => {
  const [a = '', b = ''] = ['a.sock', 'b.sock'].map((name) => join(world.folder, name));
  const { port } = await startServer(world, { config: { unixsocket: a } });
  await startServer(world, { config: { unixsocket: b } });
  declare({ a: `unix://${a}`, b: `unix://${b}` });
  expect((await run('config apply hz=20')).stderr).toContain('cli/several-targets');
  declare({ shop: { url: `redis://127.0.0.1:${port}`, environment: 'production' } });
  expect((await run(`config apply hz=20 --target redis://localhost:${port}`)).stderr).toContain('run/production');
});

test('the list of runbooks takes the name of a target that hides its password', options, async () => {
  const server = await startServer(world, { config: { maxmemory: '1' } });
  const password = world.secret();
  await server.call('CONFIG', 'SET', 'requirepass', password);
  declare({ cache: `redis://:${password}@127.0.0.1:${server.port}` });
  expect((await run(`run --target redis://:***@127.0.0.1:${server.port}`)).stdout).toContain('OOM');
});

test('a restore that was killed leaves no copy of the data once it is continued', options, async () => {
  const server = await startServer(world);
  await server.call('SET', 'order', 'paid');
  const url = `redis://127.0.0.1:${server.port}`;
  await runCommand(world, ['backup', 'create', url]);
  await run(`backup restore latest --keys order --to ${url}`);
  const folder = join(world.folder, '.rediscue/runs/restore-backup-1');
  const journal = join(folder, 'journal.jsonl');
  writeFileSync(journal, readFileSync(journal, 'utf8').replace(/.*\n$/, ''));
  mkdirSync(join(folder, 'point-in-time'));
  expect(await run('run resume')).toMatchObject({ status: 0 });
  expect(existsSync(join(folder, 'point-in-time'))).toBe(false);
});
