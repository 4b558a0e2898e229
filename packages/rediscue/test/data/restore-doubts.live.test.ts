import { readdirSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

const options = { timeout: 180_000 };

/** Expects a refusal, and returns the words of each command that it offers. */
async function candidatesOf(world: World, args: string[]): Promise<string[][]> {
  const { status, stderr } = await runCommand(world, args);
  expect(status, stderr).toBe(2);
  return [...stderr.matchAll(/^ +rediscue (.*)$/gm)].map(([, line = '']) => line.split(' '));
}

it("doesn't guess between an empty backup and the one before it, or between servers", options, async () => {
  await using world = new World();
  const [shop, other] = [await startServer(world), await startServer(world)];
  const url = `redis://127.0.0.1:${shop.port}`;
  const backup = (...args: string[]) => ['backup', ...args, '--store', 'store'];
  await shop.call('SET', 'cart', '1');
  await runCommand(world, backup('create', url));
  await shop.call('FLUSHALL');
  await runCommand(world, backup('create', url));
  const [fuller = [], ...rest] = await candidatesOf(world, backup('restore', 'latest', '--to', url, '--yes'));
  expect(rest).toHaveLength(1);
  expect((await runCommand(world, backup('verify', 'latest'))).status).toBe(0);
  expect((await runCommand(world, fuller)).status).toBe(0);
  expect(String(await shop.call('GET', 'cart'))).toBe('1');

  await runCommand(world, backup('create', `redis://127.0.0.1:${other.port}`));
  const ofServers = await candidatesOf(world, backup('restore', 'latest', '--dir', 'data', '--yes'));
  expect(ofServers).toHaveLength(3);
  expect((await runCommand(world, ofServers[1] ?? [])).status).toBe(0);
});

it('asks about a folder only if its snapshot has other data than its append-only file', options, async () => {
  await using world = new World();
  const [from, to] = [await startServer(world, { config: { appendonly: 'yes' } }), await startServer(world)];
  const data = join(from.folder, 'data');
  const restore = ['backup', 'restore', data, '--to', `redis://127.0.0.1:${to.port}`, '--yes'];
  const saveLater = async () => {
    await from.call('SAVE');
    for (const name of readdirSync(data, { recursive: true, encoding: 'utf8' }))
      if (name.includes('.aof')) utimesSync(join(data, name), 1000, 1000);
  };
  await from.call('SET', 'stock', 'old', 'EX', '9000');
  await from.call('XADD', 'jobs', '*', 'a', '1');
  await from.call('XGROUP', 'CREATE', 'jobs', 'workers', '0');
  await from.call('XREADGROUP', 'GROUP', 'workers', 'one', 'STREAMS', 'jobs', '>');
  await saveLater();
  expect((await runCommand(world, restore)).status).toBe(0);

  await from.call('CONFIG', 'SET', 'appendonly', 'no');
  await from.call('SET', 'stock', 'new');
  await saveLater();
  const found: string[] = [];
  for (const command of await candidatesOf(world, restore)) {
    await runCommand(world, command);
    found.push(String(await to.call('GET', 'stock')));
  }
  expect(found).toEqual(['new', 'old']);
});
