import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { projectFolder, startProxy, startServer, World } from '../../../../testbed/index.ts';
import { rediscue, runCommand } from '../run.ts';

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
  return { server, proxy, folder, run, count, restore, interrupted };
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

test.each(['+ping', '-eval'])(
  'writes between the safety backup and the replacement are kept (ACL %s)',
  async (rule) => {
    const keys = 3000;
    const { server, run, count, restore } = await emptied(keys);
    // The app counts up every third cart, creates the next, and deletes the last. It leaves restored carts alone.
    await count("i % 3 ~= 1 and redis.call('set', k, 0)");
    const write = `for _, i in ipairs({3, ARGV[1] % ${keys} + 1}) do
    local k = 'cart:' .. i
    if redis.call('get', k) ~= 'saved' then
      if i % 3 == 2 then redis.call('del', k) else redis.call('incr', k) end
    end
    if redis.call('get', k) ~= 'saved' then redis.call('hset', 'last', k, redis.call('get', k) or 'gone') end
  end`;
    await count("redis.call('hset', 'last', k, redis.call('get', k) or 'gone')");
    await server.call('ACL', 'SETUSER', 'app', 'on', '>secret', '~*', '+@all');
    const app = await server.client();
    await app.call('AUTH', 'app', 'secret');
    await server.call('ACL', 'SETUSER', 'default', rule);
    let isRestored = false;
    const restored = restore('--overwrite').finally(() => {
      isRestored = true;
    });
    for (let turn = 0; !isRestored; turn++) await Promise.all([app.call('EVAL', write, '0', `${turn * 7}`), sleep(2)]);
    app.close();
    expect(await restored).toEqual(ends(0, 'Keys that changed after that backup are in .rediscue/runs/'));
    await server.call('ACL', 'SETUSER', 'default', '+eval');
    expect(await count("redis.call('get', k) == 'saved'")).toBe(keys);
    expect(await run('undo', '--yes')).toEqual(asItWas);
    // Without scripts, a write can come between two commands of a pipeline, which the hottest key may show.
    const differs = "(redis.call('get', k) or 'gone') ~= redis.call('hget', 'last', k)";
    expect(await count(rule === '-eval' ? `i ~= 3 and ${differs}` : differs)).toBe(0);
  },
);

test("a key whose replacement was never confirmed gets the app's last value, and the undo says so", async () => {
  const { run, count, interrupted } = await emptied(3);
  await count("redis.call('set', k, 'old')");
  await interrupted('--overwrite');
  // After this write, nothing shows whether the replacement had arrived.
  expect(await count("redis.call('get', k) == 'saved' and redis.call('set', k, 'last')")).toBe(1);
  const resumed = await run('run', 'resume', '--yes');
  const undone = await run('undo', '--yes');
  expect([await count("redis.call('get', k) == 'last'"), await count("redis.call('get', k) == 'old'")]).toEqual([1, 2]);
  expect(resumed).toEqual(ends(0, 'writes-to-unconfirmed-keys.resp'));
  expect(undone).toEqual(ends(1, 'The older data is in backup redis_incident_'));
  expect(undone.text).not.toContain('restored as they were');
});

test('such a key gets its old value if the restored one has expired', async () => {
  const { run, count, interrupted } = await emptied(3);
  await count("redis.call('set', k, 'old')");
  await interrupted('--overwrite');
  expect(await count("redis.call('get', k) == 'saved' and redis.call('pexpireat', k, 1)")).toBe(1);
  await run('run', 'resume', '--yes');
  expect(await run('undo', '--yes')).toEqual(ends(1, 'Check 1 key that changed during the interruption'));
  expect(await count("redis.call('get', k) == 'old'")).toBe(3);
});

test('an overwriting restore names its copies, also when it is cut off', async () => {
  const { server, proxy, folder, count, restore } = await emptied(3);
  await count("redis.call('set', k, 'old')");
  expect.soft(await restore('--overwrite', '--dry-run')).toEqual(ends(0, 'in an unencrypted file'));
  proxy.loseAnswerTo(/RESTORE\r\n\$\d+\r\ncart:\d/, () => setTimeout(proxy.cut, 200));
  expect(await restore('--overwrite')).toEqual(ends(3, 'The old data is in backup redis_incident_'));
  await count("redis.call('get', k) == 'old' and redis.call('set', k, 'late')");
  const first =
    String(await server.call('MGET', 'cart:1', 'cart:2', 'cart:3'))
      .split(',')
      .indexOf('saved') + 1;
  const during = async (pid: number) =>
    proxy.loseAnswerTo(new RegExp(`RESTORE\r\n.*\r\ncart:[^${first}]`), () => process.kill(pid, 'SIGINT'));
  const { status, stdout, stderr } = await rediscue(world, ['run', 'resume', '--yes'], { folder, during });
  expect({ status, text: stdout + stderr }).toEqual(ends(130, 'late-writes.resp'));
});

test('the runbook advises its own way to name a store', async () => {
  const { folder, run } = await emptied(1);
  mkdirSync(join(folder, 'empty'));
  for (const store of ['missing', 'empty'])
    expect((await run('run', 'restore-backup', '--set', `store=${store}`)).text).toContain('add --set store=');
});

test("after a continued restore, the undo goes back before the app's writes to restored keys", async () => {
  const { server, proxy, run, count, restore } = await emptied(300, [['COPY', 'cart:1', 'cart:other', 'DB', '3']]);
  await count("redis.call('set', k, 'old')");
  proxy.loseAnswerTo(/RESTORE\r\n\$\d+\r\ncart:other/, () => setTimeout(proxy.cut, 200));
  expect((await restore('--overwrite')).status).not.toBe(0);
  expect(await server.call('APPEND', 'cart:1', '!')).toBe('saved!'.length);
  await server.call('DEL', 'cart:2');
  expect(await run('run', 'resume', '--yes')).toEqual(ends(0, 'writes-to-restored-keys.resp'));
  proxy.loseAnswerTo(/UNLINK\r\n\$\d+\r\ncart:other/i, () => setTimeout(proxy.cut, 200));
  expect((await run('undo', '--yes')).status).not.toBe(0);
  expect(await run('undo', '--yes')).toEqual(ends(0, 'The data from before an earlier attempt is in backup'));
  expect(await count("redis.call('get', k) == 'old'")).toBe(300);
});

test('a restore that was killed after its last write shows its result when it is continued', async () => {
  const { folder, run, restore } = await emptied(3);
  await restore();
  const journal = join(folder, '.rediscue/runs/restore-backup-1/journal.jsonl');
  writeFileSync(journal, readFileSync(journal, 'utf8').replace(/("event":"done"[^\n]*\n).*/s, '$1'));
  expect(await run('run', 'resume', '--yes')).toEqual(ends(0, '3 keys restored'));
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

test.each(['+ping', '-restore', '-memory'])(
  'an overwriting restore replaces keys that it cannot compare (ACL %s)',
  async (rule) => {
    const { server, run, restore } = await emptied(3, [...allTypes, ['COPY', 'cart:2', 'cart:2', 'DB', '3']]);
    for (const words of allTypes) await server.call(...words);
    await server.call('HSET', 'cart:hash', 'item-0', 'new');
    await server.call('SETRANGE', 'cart:1', '2000000', 'x');
    await server.call('ACL', 'SETUSER', 'default', rule);
    const before = await server.call('DEBUG', 'DIGEST');
    const restored = await restore('--overwrite');
    expect(restored).toEqual(ends(0, 'Restored 10 keys'));
    // Its recording shows that no app wrote.
    expect(restored.text).not.toMatch(/Keys that changed|couldn't|what your app wrote/);
    expect(String(await server.call('INFO', 'keyspace'))).toMatch(/db0:keys=9,.*db3:keys=1,/s);
    expect(await run('undo', '--yes')).toEqual(asItWas);
    expect(await server.call('DEBUG', 'DIGEST')).toEqual(before);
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
