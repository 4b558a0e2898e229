// `first-release/make.sh` made these samples with the first release.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  can,
  eventually,
  freePortBlock,
  namespace,
  type Server,
  startServer,
  World,
} from '../../../../testbed/index.ts';
import { findServerProgram } from '../../src/stack/files/server-program.ts';
import { rediscue, runCommand } from '../run.ts';

const samples = join(import.meta.dirname, 'first-release');
const keysToOpen = ['--identity', join(samples, 'key.txt'), '--passphrase-file', join(samples, 'passphrase.txt')];

/** The sample's files, in the world's folder. */
const unpack = (world: World, sample: string) =>
  world.run('tar', ['-xzf', join(samples, `${sample}.tar.gz`), '--no-same-owner']);

/** Runs a command that must succeed, and returns its document. */
async function succeed(world: World, ...words: string[]) {
  const { status, stdout, stderr } = await runCommand(world, [...words, '--json']);
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  return JSON.parse(stdout);
}

const digestOf = (server: Server) => server.call('DEBUG', 'DIGEST');

/** A server with the keys that were saved. */
async function original(world: World): Promise<Server> {
  const server = await startServer(world);
  world.run('redis-cli', ['-e', '-p', String(server.port)], { input: readFileSync(join(samples, 'keys.txt'), 'utf8') });
  return server;
}

test('backups open whole, encrypted or not', async () => {
  await using world = new World();
  unpack(world, 'backups');
  const [source, target] = await Promise.all([original(world), startServer(world)]);
  const { backups } = await succeed(world, 'backup', 'list', '--store', 'backups');
  expect(backups).toMatchObject([
    { encryption: 'age', keys: 12, verifiedAt: null },
    { encryption: 'age', keys: 12, verifiedAt: null },
    { encryption: null, keys: 12, verifiedAt: expect.any(String) },
  ]);
  const restore = ['--to', `redis://127.0.0.1:${target.port}`, '--no-backup', '--yes'];
  for (const { id } of backups) {
    await target.call('FLUSHALL');
    await succeed(world, 'backup', 'restore', id, '--store', 'backups', ...keysToOpen, ...restore);
    expect(await digestOf(target)).toBe(await digestOf(source));
  }
  unpack(world, 'cluster-backups');
  await succeed(world, 'backup', 'verify', 'latest', '--store', 'cluster-backups');
});

test.runIf(can('namespaces'))('an archive continues, and goes back to any time', async () => {
  await using world = new World();
  unpack(world, 'archives');
  // The archive knows its server by address. Here, the port is free.
  const through = namespace(world).exec;
  const port = 31_400;
  const path = join(world.folder, 'redis.sock');
  const config = { dir: world.folder, unixsocket: path };
  const source = await startServer(world, { port, through, config, login: { path } });
  const url = `redis://127.0.0.1:${port}`;
  let events = '';
  const run = await rediscue(world, ['archive', url, '--store', 'archive', '--every', '100ms', '--json'], {
    through,
    onStdout: (text) => {
      events += text;
    },
    during: async (pid) => {
      await eventually('it follows', () => events.includes('following'));
      await source.call('SET', 'later', '1');
      expect(await source.call('WAIT', '1', '25000')).toBe(1);
      process.kill(pid, 'SIGINT');
    },
  });
  expect(run).toMatchObject({ status: 0, stderr: '' });
  expect(JSON.parse(run.stdout.split('\n')[0] as string)).toMatchObject({ event: 'following', isContinued: true });

  const [expected, target] = await Promise.all([original(world), startServer(world)]);
  await expected.call('MSET', 'order:1', 'lamp', 'order:2', 'chair');
  const restore = async (...words: string[]) => {
    await succeed(
      ...([world, 'backup', 'restore', '--to', `redis://127.0.0.1:${target.port}`] as const),
      ...['--no-backup', '--yes', ...words],
    );
    return digestOf(target);
  };
  const before = ['--before-command', 'FLUSHALL'];
  // The archive ends after a FLUSHALL, so `latest` would be a question.
  const base = readdirSync(join(world.folder, 'archive')).find((name) => name.startsWith('redis_')) ?? '';
  expect(await restore(base, '--store', 'archive', '--at', 'latest')).toBe(await digestOf(source));
  expect(await restore('latest', '--store', 'archive', ...before)).toBe(await digestOf(expected));
  expect(await restore('latest', '--store', 'archive-encrypted', ...keysToOpen, ...before)).toBe(
    await digestOf(expected),
  );
});

test.each([
  ['standalone', 1],
  ['replicated', 3],
  ['cluster', 6],
])('a stack starts with its data: %s', async (name, nodes) => {
  await using world = new World();
  unpack(world, name);
  await moveStack(world, join(world.folder, name));
  // The only change, which needs no consent.
  const limit = { what: 'user app', to: 'no PUBLISH on __sentinel__:hello' };
  expect(await succeed(world, 'up', '--dir', name, '--detach')).toMatchObject({ changes: Array(nodes).fill(limit) });
  expect(await succeed(world, 'up', '--dir', name, '--detach')).toMatchObject({ changes: [] });
  const status = await succeed(world, 'status', '--dir', name);
  expect(status).toMatchObject({ status: 'healthy', nodes: Array(nodes).fill({ pid: expect.any(Number) }) });
  const numbers = Array.from({ length: 20 }, (_, index) => index + 1);
  const questions = numbers.map((number) => `GET key:${number}\n`).join('');
  const answers = world.run(join(name, 'cli'), ['-c'], { input: questions }).replace(/^-> Redirected.*\n/gm, '');
  expect(answers).toBe(`${numbers.join('\n')}\n`);
  await succeed(world, 'down', '--dir', name);
  expect((await runCommand(world, ['status', '--dir', name])).stdout).toContain('Redis is stopped');
});

/** As if it had always been in this folder, and on ports that are free now. */
async function moveStack(world: World, folder: string): Promise<void> {
  const port = await freePortBlock();
  const { path: program } = await findServerProgram(process.env.RUN_SERVERS?.split(':')[0] ?? 'redis-server');
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile() || !/(\.(conf|json|env)|^cli)$/.test(entry.name)) continue;
    const file = join(entry.parentPath, entry.name);
    const text = readFileSync(file, 'utf8')
      .replaceAll('/tmp/shop', world.folder)
      .replaceAll('/usr/bin/redis-server', program)
      .replace(/\b[345]14(\d\d)\b/g, (found) => String(Number(found) - 31_400 + port));
    writeFileSync(file, text);
  }
}
