import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { projectFolder, startProxy, startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

/** An empty server, and a backup of its carts. */
async function emptied(keys: number, commands: string[][] = []) {
  const server = await startServer(world);
  const proxy = await startProxy(world, server.port);
  const url = `redis://127.0.0.1:${proxy.port}`;
  const folder = projectFolder(world, { '.env': `REDIS_URL=${url}\n` });
  const run = async (...words: string[]) => {
    const { status, stdout, stderr } = await runCommand(world, words, { folder });
    return { status, text: `${stdout}${stderr}`.replaceAll(/\s+/g, ' ') };
  };
  /** For how many carts `k` this Lua condition is true. */
  const count = async (condition: string) => {
    const script = `local n = 0 for i = 1, ${keys} do local k = 'cart:' .. i if ${condition} then n = n + 1 end end return n`;
    return Number(await server.call('EVAL', script, '0'));
  };
  await count("redis.call('set', k, 'saved')");
  for (const words of commands) await server.call(...words);
  const store = ['--store', join(folder, 'store')];
  expect(await run('backup', 'create', ...store)).toEqual(ends(0, ''));
  await server.call('FLUSHALL');
  const restore = (...more: string[]) =>
    run('backup', 'restore', 'latest', '--keys', 'cart:*', '--to', url, '--yes', ...store, ...more);
  /** The first batch is sent, and its answer never comes. */
  const interrupted = async (...more: string[]) => {
    proxy.loseAnswerTo(/RESTORE\r\n\$\d+\r\ncart:\d/, () => setTimeout(proxy.cut, 200));
    expect((await restore(...more)).status).not.toBe(0);
  };
  return { server, folder, run, count, restore, interrupted };
}

const ends = (status: number, text: string) => ({ status, text: expect.stringContaining(text) });
const asItWas = ends(0, 'Undone. Checked: ');
const many = 100_000;

test('keys that the app creates after an interrupted restore stay', async () => {
  const { server, run, count, interrupted } = await emptied(many);
  await interrupted();
  const made = await count("redis.call('setnx', k, 'new') == 1");
  expect(made).toBeGreaterThan(0);
  expect(made).toBeLessThan(many);
  await run('undo', '--yes');
  expect([await count("redis.call('get', k) == 'new'"), await server.call('DBSIZE')]).toEqual([made, made]);
});

test('so do its writes to keys that an interrupted restore had not overwritten yet', async () => {
  const { run, count, interrupted } = await emptied(many);
  await count("redis.call('set', k, 'old')");
  await interrupted('--overwrite');
  const made = await count("redis.call('get', k) == 'old' and redis.call('set', k, 'new')");
  expect(made).toBeGreaterThan(0);
  await run('undo', '--yes');
  expect(await count("redis.call('get', k) == 'new'")).toBe(made);
  expect(await count("redis.call('get', k) == 'old'")).toBe(many - made);
});

const members = Array.from({ length: 1200 }, (_, index) => `item-${index}`);
const allTypes = [
  ['HSET', 'cart:hash', ...members],
  ['SADD', 'cart:set', ...members],
  ['RPUSH', 'cart:list', ...members],
  ['ZADD', 'cart:zset', '1.5', 'a', '2', 'b'],
  ['XADD', 'cart:stream', '*', 'a', '1'],
  ['SET', 'cart:number', '7', 'EX', '3600'],
];

test.each([['+ping'], ['-eval'], ['-dump', '-restore']])(
  'only a key that the app has changed stays (ACL %s)',
  async (...rules) => {
    const { server, run, restore } = await emptied(3, allTypes);
    await server.call('ACL', 'SETUSER', 'default', ...rules);
    expect(await restore()).toEqual(ends(0, ''));
    expect(await run('undo', '--yes')).toEqual(asItWas);
    expect(await server.call('DBSIZE')).toBe(0);
    await restore();
    await server.call('HSET', 'cart:hash', 'item-0', 'new');
    expect(await run('undo', '--yes')).toEqual(ends(1, '1 key changed since, and stays as it is: cart:hash'));
    expect(String(await server.call('KEYS', '*'))).toBe('cart:hash');
  },
);

test.each([true, false])('a run of 0.2.0 is undone without a loss (its backup is there: %s)', async (hasBackup) => {
  const { server, folder, run, restore } = await emptied(3);
  await restore();
  const runs = join(folder, '.rediscue/runs');
  const own = join(runs, readdirSync(runs).find((name) => name.endsWith('-1')) ?? '');
  const list = join(own, 'restored-keys.jsonl');
  writeFileSync(list, readFileSync(list, 'utf8').replaceAll(/,false,.*/g, ',false]'));
  rmSync(join(own, 'restored-writes.log'));
  if (!hasBackup) rmSync(join(folder, 'store'), { recursive: true });
  await server.call('SET', 'cart:1', 'new');
  expect(await run('undo', '--yes')).toEqual(ends(1, hasBackup ? '1 key changed since' : '--accept-data-loss'));
  expect([await server.call('DBSIZE'), String(await server.call('GET', 'cart:1'))]).toEqual([hasBackup ? 1 : 3, 'new']);
  if (hasBackup) return;
  expect(await run('undo', '--yes', '--accept-data-loss')).toEqual(ends(0, '3 keys deleted'));
});
