import { rmSync, statSync } from 'node:fs';
import { expect, test } from 'vitest';
import { eventually, serverBinary, World } from '../../../../../testbed/index.ts';
import { layout } from '../layout.ts';
import { applyLive, differences, prepare, stackOf } from './index.ts';
import { RunningStack } from './running.fixture.ts';

const { signal } = new AbortController();

test('changed settings are listed, applied at once where the server can, and the rest at the next start', async () => {
  await using world = new World();
  const directives = {
    maxmemory: '1024mb',
    'notify-keyspace-events': 'KEA',
    'client-output-buffer-limit': 'slave 512mb 64mb 60',
    save: ['60 1'],
  };
  const running = await RunningStack.prepared(world, { topology: 'standalone', directives });
  const { folder, stack } = running;
  const node = running.node(1);
  const first = await running.start(node);
  await running.ask(node, 'CONFIG', 'REWRITE');
  expect(await prepare(folder, stack), 'changes after the server has written its file').toEqual([]);
  expect(await differences(folder, stack, signal)).toEqual([]);

  const next = await stackOf({ topology: 'standalone', directives: { maxmemory: '2gb', databases: 4 } }, stack);
  const changes = await prepare(folder, next);
  expect(Object.fromEntries(changes.map(({ what, to, how }) => [what, `${to}, ${how}`]))).toEqual({
    maxmemory: '2gb, live',
    databases: '4, restart',
    'notify-keyspace-events': ', live',
    'client-output-buffer-limit': expect.stringMatching(/^normal 0 0 0; (slave|replica) 256mb 64mb 60, live$/),
    save: '900 1; 300 10; 60 10000, live',
  });
  expect((await applyLive(folder, next, signal)).map(({ what, from, to, how }) => [what, from, to, how])).toEqual([
    ['databases', '16', '4', 'restart'],
  ]);

  // The server has just written the old value back. The file that is written before its start has the new one.
  first.kill('SIGKILL');
  await eventually('it has exited', () => first.signalCode);
  expect((await prepare(folder, next)).map(({ what }) => what)).toEqual(['databases']);
  await running.start(node);
  expect(await differences(folder, next, signal)).toEqual([]);
  expect(await prepare(folder, next)).toEqual([]);
});

test('the log of writes is switched on and off on a running server alone, and no data are lost by it', async () => {
  await using world = new World();
  const running = await RunningStack.prepared(world, { topology: 'standalone', directives: { appendonly: false } });
  const { folder, stack } = running;
  const node = running.node(1);
  const restart = async (server: Awaited<ReturnType<RunningStack['start']>>) => {
    server.kill('SIGTERM');
    await eventually('it has exited', () => server.exitCode !== null);
    return running.start(node);
  };
  const first = await running.start(node);
  await running.ask(node, 'SET', 'order', 'kept');
  const withLog = await stackOf({ topology: 'standalone' }, stack);
  expect((await prepare(folder, withLog)).map(({ what, how }) => [what, how])).toEqual([['appendonly', 'live']]);
  const second = await restart(first);
  expect(String(await running.ask(node, 'GET', 'order')), 'its snapshot was read').toBe('kept');
  expect(await applyLive(folder, withLog, signal)).toEqual([]);
  expect(await prepare(folder, withLog)).toEqual([]);
  await eventually(
    'the log is whole',
    async () =>
      (await running.info(node, 'aof_rewrite_in_progress')) === '0' &&
      (await running.info(node, 'aof_rewrite_scheduled')) === '0',
  );
  await restart(second);
  expect(String(await running.ask(node, 'GET', 'order')), 'its log was read').toBe('kept');
});

test('missing settings are written again, and additions of people stay', async () => {
  await using world = new World();
  const running = await RunningStack.prepared(world, { topology: 'standalone' });
  const { folder, stack } = running;
  const node = running.node(1);
  const { home, users } = layout(folder).member(node);
  await running.start(node);
  await running.ask(node, 'ACL', 'SETUSER', 'report', 'on', '>a-password-of-its-own', '~report:*', '+get');
  await running.ask(node, 'ACL', 'SETUSER', 'default', 'on', 'nopass');
  await running.ask(node, 'ACL', 'SAVE');
  expect(await differences(folder, stack, signal)).toMatchObject([{ what: 'user default', how: 'live' }]);
  expect(await applyLive(folder, stack, signal)).toEqual([]);
  expect(String(await running.ask(node, 'ACL', 'LIST'))).toMatch(/user default off.*user report on/);
  expect(await prepare(folder, stack)).toEqual([]);

  rmSync(users);
  expect((await prepare(folder, stack, { dryRun: true })).map(({ what, how }) => [what, how])).toEqual([
    [users, 'new'],
  ]);
  expect(() => statSync(users)).toThrow();
  rmSync(home, { recursive: true });
  expect(await prepare(folder, stack)).toHaveLength(2);
  expect(statSync(layout(folder).member(node).data).mode & 0o777).toBe(0o700);
});

test.each([
  ['a value that it does not take', { maxmemory: 'much' }, 'maxmemory'],
  ['a directive that it does not know', { 'max-memory': '1gb' }, 'max-memory'],
])('the server itself judges %s', async (_, directives, name) => {
  await expect(stackOf({ topology: 'standalone', server: serverBinary, directives }, null)).rejects.toMatchObject({
    code: 'stack/bad-directive',
    message: expect.stringContaining(`the directive ${name}: `),
  });
});
