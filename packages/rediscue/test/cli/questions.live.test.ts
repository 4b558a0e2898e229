import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { projectFolder, startServer, World } from '../../../../testbed/index.ts';
import { onTerminal, type Reaction } from '../on-terminal.ts';
import { runCommand } from '../run.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

const ctrlC: Reaction = { keys: '\x03' };
const cancelled = { status: 130, text: expect.stringMatching(/\[y\/N\].*\nCancelled\. Nothing was changed\.\n$/s) };

describe('a question of --fix', () => {
  const compose =
    'services:\n  web:\n    image: node:22\n    environment:\n      REDIS_URL: redis://localhost:6379\n  cache:\n' +
    '    image: redis:7.2\n';
  const project = () => projectFolder(world, { 'compose.yaml': compose });

  test.each<[string, Reaction]>([
    ['Ctrl-C', ctrlC],
    ['Ctrl-D', { keys: '\x04' }],
    ['Ctrl-C behind an answer', { keys: 'y\x03' }],
    ['SIGTERM', { signal: 'SIGTERM' }],
  ])('is cancelled by %s', async (_, reaction) => {
    const folder = project();
    expect(await onTerminal(world, folder, ['audit', '--fix'], reaction)).toEqual(cancelled);
    expect(readFileSync(join(folder, 'compose.yaml'), 'utf8')).toBe(compose);
  });

  test('is answered, and can be undone', async () => {
    const folder = project();
    expect((await onTerminal(world, folder, ['audit', '--fix'], { keys: 'y\r' })).status).toBe(0);
    expect(readFileSync(join(folder, 'compose.yaml'), 'utf8')).toContain('redis://cache:6379');
    expect((await runCommand(world, ['undo', '--yes'], { folder })).stdout).toContain('Undone. Checked: each change');
    expect(readFileSync(join(folder, 'compose.yaml'), 'utf8')).toBe(compose);
  });
});

test('Ctrl-C at the question of any command changes nothing', async () => {
  const server = await startServer(world);
  const client = await server.client();
  await client.call('SET', 'cache:1', 'kept');
  const url = `redis://127.0.0.1:${server.port}`;
  const folder = world.folder;
  const store = join(folder, 'backups');
  mkdirSync(store);
  writeFileSync(join(folder, 'commands.txt'), 'SET cache:1 changed\n');
  // Only what a proven one follows may go.
  for (const args of [
    ['create', url],
    ['create', url],
    ['verify', 'latest'],
  ])
    expect(await runCommand(world, ['backup', ...args, '--store', store])).toMatchObject({ status: 0 });
  const questions = [
    ['keys', 'delete', 'cache:*', url],
    ['keys', 'expire', 'cache:*', url, '--in', '1s'],
    ['keys', 'load', 'commands.txt', url],
    ['acl', 'apply', 'shop', 'on', '+get', '--target', url, '--observe', '0s'],
    ['backup', 'restore', 'latest', '--store', store, '--to', url],
    [
      'backup',
      'prune',
      '--store',
      store,
      '--days',
      '0',
      '--least',
      '1',
      '--daily',
      '0',
      '--weekly',
      '0',
      '--monthly',
      '0',
      '--yearly',
      '0',
    ],
  ];
  for (const args of questions)
    expect({ args, ...(await onTerminal(world, folder, args, ctrlC)) }).toEqual({ args, ...cancelled });
  expect([String(await client.call('GET', 'cache:1')), await client.call('TTL', 'cache:1')]).toEqual(['kept', -1]);
});
