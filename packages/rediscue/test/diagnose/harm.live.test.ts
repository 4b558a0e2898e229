import { execSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import {
  eventually,
  type Server,
  serverBinaries,
  startReplicated,
  startServer,
  World,
} from '../../../../testbed/index.ts';
import type { Report } from '../../src/diagnose/report/contract.ts';
import type { TopDocument } from '../../src/diagnose/top.ts';
import { runCommand } from '../run.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

/** On a busy machine, any command may seem slow. */
const quiet = { 'slowlog-log-slower-than': '60000000' };
const urlOf = ({ port }: Server, login = ''): string => `redis://${login}127.0.0.1:${port}`;

async function json<Document = Report>(...argv: string[]): Promise<Document> {
  return JSON.parse((await runCommand(world, [...argv, '--json'])).stdout) as Document;
}
const harmOf = async (url: string) =>
  ((await json('diagnose', url, '--budget', '30s')).harm ?? []).filter(({ kind }) => kind !== 'stall');

async function send(server: Server, times: number, ...command: string[]): Promise<void> {
  const client = await server.client();
  await client.call('CLIENT', 'SETNAME', 'shop');
  for (let count = 0; count < times; count++) await client.quietly(...command);
}

describe.each(serverBinaries)('%s', (binary) => {
  const start = (config: Record<string, string> = {}) =>
    startServer(world, { binary, config: { ...quiet, ...config } });

  test('each command shows refusals that are over, and exits with 0', async () => {
    const server = await start({ maxmemory: '1' });
    await send(server, 62, 'LPUSH', 'jobs', 'x');
    await server.call('CONFIG', 'SET', 'maxmemory', '100mb');
    await server.call('CONFIG', 'REWRITE');
    const url = urlOf(server);
    for (const argv of [
      ['diagnose', url],
      ['status', '--target', url],
      ['top', url, '--window', '500ms'],
      ['incidents', '--target', url],
    ]) {
      const { status, stdout } = await runCommand(world, argv);
      expect(stdout.replace(/\s+/g, ' ')).toMatch(/refused 62 commands with OOM .*LPUSH.* hit shop/);
      expect(status).toBe(0);
    }
  });

  test('top puts a refused command first, and names the same cause as diagnose', async () => {
    const server = await start({ maxmemory: '1' });
    const client = await server.client();
    const traffic = setInterval(() => {
      for (const command of ['GET', 'GET', 'GET', 'INCR']) void client.call(command, 'visits').catch(() => undefined);
    }, 10);
    world.defer(() => clearInterval(traffic));
    const { lines, findings } = await json<TopDocument>('top', urlOf(server));
    expect(lines[0]).toMatchObject({ command: 'INCR', errors: lines[0]?.calls });
    expect(lines.find(({ command }) => command === 'GET')).not.toHaveProperty('errors');
    expect(findings[0]?.code).toBe('memory/full-noeviction');
    expect(await harmOf(urlOf(server))).toMatchObject([{ isOngoing: true, explainedBy: 'memory/full-noeviction' }]);
  });

  test("our own refused probes aren't harm", async () => {
    const server = await start({ 'min-replicas-to-write': '1' });
    await server.call('ACL', 'SETUSER', 'app', 'on', '>long-enough-7Qz', '~app:*', '+get', '+set', '+info', '+ping');
    const limited = urlOf(server, 'app:long-enough-7Qz@');
    for (let count = 0; count < 6; count++) await Promise.all([urlOf(server), limited].map(harmOf));
    await server.call('CONFIG', 'SET', 'min-replicas-to-write', '0');
    expect(await harmOf(urlOf(server))).toEqual([]);
    expect(await harmOf(limited)).toEqual([]);
  });

  test("earlier checks change neither the count nor the commands of an app's refusals", async () => {
    const [tested, read] = await Promise.all([start({ maxmemory: '1' }), start({ maxmemory: '1' })]);
    await send(tested, 20, 'LPUSH', 'jobs', 'x');
    await send(read, 20, 'SET', 'page', 'x');
    for (let count = 0; count < 2; count++) {
      expect(await harmOf(urlOf(tested))).toMatchObject([{ count: 20, commands: ['LPUSH'] }]);
      expect((await json('incidents', '--target', urlOf(read))).harm?.[0]).toMatchObject({
        count: 20,
        commands: ['SET'],
      });
    }
  });

  test('errors that clients expect stay quiet, and hide no others', async () => {
    const server = await start();
    await send(server, 50, 'EVALSHA', 'f'.repeat(40), '0');
    await send(server, 50, 'XGROUP', 'CREATE', 'events', 'workers', '$', 'MKSTREAM');
    for (let count = 0; count < 30; count++) await send(server, 1, 'CLIENT', 'MAINT_NOTIFICATIONS', 'on');
    expect(await harmOf(urlOf(server))).toEqual([]);
    await send(server, 40, 'LPUSH', 'events', 'x');
    expect(await harmOf(urlOf(server))).toMatchObject([{ reason: 'WRONGTYPE', count: 40, commands: ['LPUSH'] }]);
  });

  test('a restart without its append-only file is a loss', async () => {
    const server = await start({ appendonly: 'yes', save: '""' });
    await server.call('SET', 'order:1', 'x');
    const [, folder] = (await server.call('CONFIG', 'GET', 'dir')) as string[];
    await server.stop('SIGTERM');
    for (const name of ['appendonlydir', 'appendonly.aof'])
      rmSync(join(String(folder), name), { recursive: true, force: true });
    await server.start();
    expect((await harmOf(urlOf(server)))[0]?.summary).toContain('came back empty');
  });

  test.each([
    // Neither error needs a key, because the server may evict any.
    ['BRPOP jobs -1', /working, but some commands fail.*It holds queues/],
    ['XREADGROUP GROUP g w STREAMS runs >', /needs attention.*probably evicted a stream.*MAXLEN/],
  ])('evictions are shown if workers fail at %s', async (command, said) => {
    const server = await start({ maxmemory: '8mb', 'maxmemory-policy': 'allkeys-lru' });
    const client = await server.client();
    for (let key = 0; key < 2000; key++) await client.call('SET', `page:${key}`, 'x'.repeat(5000), 'EX', '3600');
    expect(await harmOf(urlOf(server))).toEqual([]);
    const read = () => client.call(...command.split(' ')).catch(() => undefined);
    // The diagnosis may read INFO before the first interval is over.
    await read();
    const worker = setInterval(() => void read(), 10);
    world.defer(() => clearInterval(worker));
    const { stdout } = await runCommand(world, ['diagnose', urlOf(server), '--window', '2s', '--budget', '30s']);
    expect(stdout.replace(/\s+/g, ' ')).toMatch(said);
  });

  test('after FLUSHDB, the printed command keeps the snapshot that still has the keys', async () => {
    const server = await start();
    await server.call('DEBUG', 'POPULATE', '3000');
    await server.call('SAVE');
    await send(server, 1, 'FLUSHDB');
    const [line] = await harmOf(urlOf(server));
    expect(line?.summary).toMatch(/FLUSHDB emptied .* sent by shop .* still has 3,000 keys/);
    const command = line?.next.command ?? '';
    execSync(command);
    await server.call('SAVE');
    expect(readFileSync(command.split(' ').at(-1) ?? '', 'latin1')).toContain('key:2999');
    expect((await harmOf(urlOf(server)))[0]?.summary).not.toContain('still');
  });
});

test('a new group is quiet; then it shows an empty restart, and a failover', async () => {
  const { primary, replicas } = await startReplicated(world, { primary: { config: { save: '""', appendonly: 'no' } } });
  const [replica = primary] = replicas;
  expect(await harmOf(urlOf(primary))).toEqual([]);
  // Uptimes are in whole seconds.
  await sleep(4000);
  await primary.stop('SIGKILL');
  await primary.start();
  await eventually('the replica has copied the empty primary', async () =>
    (await harmOf(urlOf(primary)))[0]?.summary.includes(`came back empty, and 127.0.0.1:${replica.port}`),
  );
  await replica.call('REPLICAOF', 'NO', 'ONE');
  expect(await harmOf(urlOf(replica))).toMatchObject([{ kind: 'failover' }]);
});

test('of two servers, incidents names the right one, and what it could not read', async () => {
  const other = await startServer(world, { config: quiet });
  const full = await startServer(world, { config: { ...quiet, maxmemory: '1' } });
  await full.call('ACL', 'SETUSER', 'app', 'on', '>long-enough-7Qz', '~*', '+@all', '-slowlog');
  await send(full, 20, 'LPUSH', 'jobs', 'x');
  await full.call('CONFIG', 'SET', 'maxmemory', '100mb');
  await full.call('SET', 'page:1', 'x');
  writeFileSync(
    join(world.folder, '.env'),
    `REDIS_URL=${urlOf(other)}\nCACHE_REDIS_URL=${urlOf(full, 'app:long-enough-7Qz@')}\n`,
  );
  await other.stop('SIGKILL');
  const { stdout } = await runCommand(world, ['incidents']);
  expect(stdout).toContain(`Not checked: 127.0.0.1:${other.port} (it didn't answer INFO).`);
  expect(stdout).toContain(`Not checked: stalls of 127.0.0.1:${full.port} (its slow log couldn't be read).`);
  const [, target = ''] = /rediscue keys '(.*)'/.exec(stdout) ?? [];
  expect((await runCommand(world, ['keys', target])).stdout).toContain('page:');
});
