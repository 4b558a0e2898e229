import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import {
  eventually,
  patientSentinels,
  projectFolder,
  type Server,
  startProxy,
  startReplicated,
  startSentinels,
  startServer,
  World,
} from '../../../../testbed/index.ts';
import { rediscue, runCommand } from '../run.ts';
import { startWithModule } from './with-modules.ts';

let world: World;
let folder: string;
beforeEach(() => {
  world = new World();
  folder = projectFolder(world, {});
});
afterEach(() => world.end());

async function run(...words: string[]): Promise<{ status: number; text: string }> {
  const { status, stdout, stderr } = await runCommand(world, words, { folder });
  return { status, text: `${stdout}${stderr}`.replaceAll(/\s+/g, ' ') };
}
const ends = (status: number, text: string) => ({ status, text: expect.stringContaining(text) });
const urlOf = ({ port }: { port: number }, login = '') => `redis://${login}127.0.0.1:${port}`;
const fill = (server: Server, keys: number, options = '') =>
  server.call('EVAL', `for i = 1, ${keys} do redis.call('set', 'cart:' .. i, 'saved'${options}) end`, '0');
const restoreTo = (url: string, ...more: string[]) => ['backup', 'restore', 'latest', '--to', url, '--yes', ...more];

/** Appends 1, 2, 3 … to one list, until the result is called. That returns how many were acknowledged. */
async function keepWriting(server: Server, key = 'log'): Promise<() => Promise<number>> {
  const client = await server.client();
  let [count, isOver] = [0, false];
  const writing = (async () => {
    for (; !isOver; count += 1) await client.call('RPUSH', key, String(count + 1));
  })();
  await eventually('it writes', async () => count > 0);
  return async () => {
    isOver = true;
    await writing;
    return count;
  };
}

const logOf = async (server: Server, key = 'log'): Promise<number[]> =>
  ((await server.call('LRANGE', key, '0', '-1')) as Buffer[]).map(Number);
const upTo = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1);

async function logIn(id: string, key = 'log'): Promise<number[]> {
  const other = await startServer(world);
  expect(await run('backup', 'restore', id, '--to', urlOf(other), '--yes')).toEqual(ends(0, 'Restored'));
  return logOf(other, key);
}

/** Runs a command, and holds it as soon as `isHalfway`. `meanwhile` gets its process, which then goes on. */
function holdHalfway(words: string[], isHalfway: () => Promise<boolean>, meanwhile: (pid: number) => Promise<unknown>) {
  const during = async (pid: number) => {
    // Without a pause, the questions would take the processor from the command.
    for (; !(await isHalfway()); await sleep(5)) process.kill(pid, 0);
    process.kill(pid, 'SIGSTOP');
    await meanwhile(pid);
    process.kill(pid, 'SIGCONT');
  };
  return rediscue(world, words, { folder, during });
}

async function hasKeysBetween(server: Server, low: number, high: number): Promise<() => Promise<boolean>> {
  const client = await server.client();
  return async () => {
    const keys = Number(await client.call('DBSIZE'));
    return keys > low && keys < high;
  };
}

describe('while an app writes', () => {
  test('a restore and its undo lose no acknowledged write', async () => {
    const { primary } = await startReplicated(world);
    await fill(primary, 1000);
    await run('backup', 'create', urlOf(primary));
    const stop = await keepWriting(primary);
    const restored = await run(...restoreTo(urlOf(primary)));
    const undone = await run('undo', '--yes');
    const count = await stop();
    expect([restored.status, undone.status]).toEqual([0, 0]);
    const between = await logIn(/this replaced is in backup (\w+)/.exec(undone.text)?.[1] ?? '');
    const [file = ''] = /\S+\.resp/.exec(undone.text) ?? [];
    const other = await startServer(world);
    if (file !== '') await run('keys', 'load', file, urlOf(other), '--yes');
    const found = [...(await logOf(primary)), ...between, ...(await logOf(other))];
    expect(found.toSorted((a, b) => a - b)).toEqual(upTo(count));
  });

  test('nor does a restore that is killed right after it has emptied the server', async () => {
    const server = await startServer(world);
    await fill(server, 50_000);
    await run('backup', 'create', urlOf(server));
    const stop = await keepWriting(server);
    const kill = async (pid: number) => process.kill(pid, 'SIGKILL');
    await holdHalfway(restoreTo(urlOf(server)), await hasKeysBetween(server, -1, 40_000), kill);
    const count = await stop();
    const after = await logOf(server);
    expect(await run('undo', '--yes')).toEqual(ends(0, 'has its old 50,001 keys again'));
    expect([...(await logOf(server)), ...after]).toEqual(upTo(count));
  });

  test.each(['+restore', '-restore'])("a value that it writes before the backup's is saved (%s)", async (rule) => {
    const [server, other] = [await startServer(world), await startServer(world)];
    await fill(server, 100_000);
    await run('backup', 'create', urlOf(server));
    await server.call('ACL', 'SETUSER', 'default', rule);
    const script = "local n = 0 for i = 1, 100000, 50 do n = n + redis.call('setnx', 'cart:' .. i, 'new') end return n";
    let written = 0;
    const write = async () => {
      written = Number(await server.call('EVAL', script, '0'));
    };
    const { stdout } = await holdHalfway(restoreTo(urlOf(server)), await hasKeysBetween(server, 0, 80_000), write);
    expect(written).toBeGreaterThan(0);
    expect(stdout).toContain('All data matches');
    await run('keys', 'load', /\S+\.resp/.exec(stdout)?.[0] ?? '', urlOf(other), '--yes');
    expect(await other.call('DBSIZE')).toBe(written);
  });

  test("if that can't be read, it is in one more backup", async () => {
    const server = await startServer(world);
    await fill(server, 100_000);
    await run('backup', 'create', urlOf(server));
    await server.call('ACL', 'SETUSER', 'ops', 'on', 'nopass', '~*', '+@all', '-dump');
    const script = "local n = 0 for i = 1, 100000, 50 do n = n + redis.call('setnx', 'cart:' .. i, 'new') end return n";
    const write = () => server.call('EVAL', script, '0');
    const restore = restoreTo(urlOf(server, 'ops:x@'));
    const { status, stdout } = await holdHalfway(restore, await hasKeysBetween(server, 0, 80_000), write);
    expect([status, stdout]).toEqual([0, expect.stringContaining('All data matches')]);
    const other = await startServer(world);
    await run('backup', 'restore', /are\s+in\s+backup\s+(\w+)/.exec(stdout)?.[1] ?? '', '--to', urlOf(other), '--yes');
    const count =
      "local n = 0 for i = 1, 100000, 50 do if redis.call('get', 'cart:' .. i) == 'new' then n = n + 1 end end return n";
    expect(await other.call('EVAL', count, '0')).toBeGreaterThan(0);
  });

  test("what it writes to a key that can't be compared is in a backup after --overwrite", async () => {
    const server = await startServer(world);
    await server.call('RPUSH', 'log', '-1');
    await run('backup', 'create', urlOf(server));
    await server.call('DEL', 'log');
    await server.call('ACL', 'SETUSER', 'ops', 'on', 'nopass', '~*', '+@all', '-dump');
    const stop = await keepWriting(server);
    const { text } = await run(...restoreTo(urlOf(server, 'ops:x@'), '--keys', 'log', '--overwrite'));
    const count = await stop();
    const found = [...(await logIn(/Backup (\w+) has the old data/.exec(text)?.[1] ?? '')), ...(await logOf(server))];
    expect([...new Set(found)].filter((each) => each > 0)).toEqual(upTo(count));
  });

  test('a server without replication is only emptied if that loss is accepted', async () => {
    const server = await startServer(world);
    await fill(server, 10);
    await server.call('ACL', 'SETUSER', 'default', '-psync', '-replconf');
    await run('backup', 'create', urlOf(server));
    const stop = await keepWriting(server);
    expect(await run(...restoreTo(urlOf(server)))).toEqual(ends(3, 'backup/writes-unsaved'));
    expect((await logOf(server))[0]).toBe(1);
    expect(await run(...restoreTo(urlOf(server), '--accept-data-loss'))).toEqual(ends(0, 'lacks the last writes'));
    await stop();
    expect(await run(...restoreTo(urlOf(server)))).toEqual(ends(0, 'All data matches'));
  });

  test('one that counts no commands either is compared with its copy', async () => {
    const { server, url } = await startWithModule(world, ([, word]) =>
      word === 'commandstats' ? ['INFO', 'cpu'] : null,
    );
    await fill(server, 10);
    await run('backup', 'create', url);
    const stop = await keepWriting(server);
    expect(await run(...restoreTo(url))).toEqual(ends(3, 'programs write to it'));
    await stop();
    expect(await run(...restoreTo(url))).toEqual(ends(0, 'All data matches'));
  });

  test("and --overwrite leaves a key there that it can't save", async () => {
    const server = await startServer(world);
    await server.call('RPUSH', 'log', '-1');
    await run('backup', 'create', urlOf(server));
    await server.call('DEL', 'log');
    await server.call('ACL', 'SETUSER', 'default', '-psync', '-replconf', '-memory');
    const stop = await keepWriting(server);
    expect(await run(...restoreTo(urlOf(server), '--keys', 'log', '--overwrite'))).toEqual(ends(1, '1 key stayed'));
    const count = await stop();
    expect(await logOf(server)).toEqual(upTo(count));
  });
});

describe('a failover in the middle', () => {
  async function startGroup(keys: number) {
    const group = await startSentinels(world, { sentinels: 1, quorum: 1, lines: patientSentinels });
    const [replica, sentinel] = [group.replicas[0], group.sentinels[0]] as [Server, Server];
    await fill(group.primary, keys);
    await eventually('the replica has the keys', async () => (await replica.call('DBSIZE')) === keys);
    const failOver = async () => {
      await eventually(
        'a failover begins',
        async () => String(await sentinel.call('SENTINEL', 'FAILOVER', 'mymaster')) === 'OK',
      );
      const address = () => sentinel.call('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster');
      await eventually('the replica is promoted', async () => String(await address()).endsWith(`,${replica.port}`));
    };
    return { ...group, replica, failOver };
  }

  test('stops a deletion, which goes on at the new primary', async () => {
    const { primary, replica, failOver, target } = await startGroup(30_000);
    const words = ['keys', 'delete', 'cart:*', target(), '--yes'];
    const { status, stderr } = await holdHalfway(words, await hasKeysBetween(primary, 5000, 29_000), failOver);
    expect([status, stderr]).toEqual([3, expect.stringContaining(`:${replica.port} became the primary`)]);
    expect((await run('run', 'resume', '--yes')).status).toBe(0);
    expect(await replica.call('DBSIZE')).toBe(0);
  });

  test("stops a restore to the primary's own address, whose undo follows", async () => {
    const { primary, replica, failOver } = await startGroup(60_000);
    await run('backup', 'create', urlOf(primary));
    await primary.call('SET', 'new', '1');
    const { status, stderr } = await holdHalfway(
      restoreTo(urlOf(primary)),
      await hasKeysBetween(primary, 0, 50_000),
      failOver,
    );
    expect([status, stderr]).toEqual([3, expect.stringContaining(`:${replica.port} became the primary`)]);
    expect(await run('undo', '--yes')).toEqual(ends(0, 'Undone'));
    expect(await replica.call('DBSIZE')).toBe(60_001);
  });

  test('that came just before is noticed, too', async () => {
    const { primary, failOver } = await startGroup(10);
    await failOver();
    const { status } = await run('keys', 'delete', 'cart:*', urlOf(primary), '--yes');
    expect([status === 0, await primary.call('DBSIZE')]).toEqual([false, 10]);
  });
});

describe('a backup', () => {
  test.each([
    ['evicts', { maxmemory: '2mb', 'maxmemory-policy': 'allkeys-lru', 'replica-ignore-maxmemory': 'no' }],
    ['was flushed', { 'replica-read-only': 'no' }],
  ])("doesn't come from a replica that %s", async (_, config) => {
    const { primary, replicas } = await startReplicated(world, { replica: { config } });
    await fill(primary, 30_000);
    const client = await primary.client();
    await eventually('the replica has got them', async () => {
      await client.call('SET', 'cart:1', 'saved');
      return (await client.call('WAIT', '1', '1000')) === 1;
    });
    if ('replica-read-only' in config) {
      await replicas[0]?.call('FLUSHALL');
      await replicas[0]?.call('CONFIG', 'SET', 'replica-read-only', 'yes');
    }
    expect(await run('backup', 'create', urlOf(primary))).toEqual(ends(0, '30,000 keys from primary'));
  });

  test("of a narrow user doesn't overwrite the only snapshot", async () => {
    const config = { 'repl-diskless-sync': 'no', appendonly: 'yes' };
    const server = await startServer(world, { config });
    const grant = (...rules: string[]) => server.call('ACL', 'SETUSER', 'backup', ...rules);
    const create = () => run('backup', 'create', urlOf(server, 'backup:x@'));
    await grant('on', 'nopass', '+ping', '+replconf', '+psync');
    expect(await create()).toEqual(ends(3, 'ACL SETUSER backup +info'));
    await grant('+info');
    await server.call('SAVE');
    expect(await create()).toEqual(ends(3, 'backup/server-empty'));
    await server.call('SET', 'a', '1');
    expect(await create()).toEqual(ends(0, '1 key'));
  });

  test.each([
    ['on the server', ['--store', 'other'], '+@all'],
    ['in the store', [], '+ping +info +replconf +psync'],
  ])('sees a running restore %s, and no killed one', async (_, store, rights) => {
    const server = await startServer(world);
    await fill(server, 60_000);
    await server.call('ACL', 'SETUSER', 'backup', 'on', 'nopass', ...rights.split(' '));
    await run('backup', 'create', urlOf(server));
    const create = async () =>
      JSON.parse((await run('backup', 'create', urlOf(server, 'backup:x@'), ...store, '--json')).text);
    await holdHalfway(restoreTo(urlOf(server)), await hasKeysBetween(server, 0, 50_000), async (pid) => {
      expect(await create()).toMatchObject({ id: expect.stringContaining('incident'), isDuringRestore: true });
      process.kill(pid, 'SIGKILL');
    });
    expect(await create()).not.toHaveProperty('isDuringRestore');
    if (store.length === 0)
      expect(readdirSync(join(folder, 'redis-backups')).filter((name) => name.startsWith('restoring'))).toEqual([]);
  });
});

describe('for a user without INFO', () => {
  const rights = 'on nopass ~* +ping +replconf +psync +dbsize +scan +select +flushall +restore +function +exists';
  async function startSmall(): Promise<{ server: Server; url: string }> {
    const source = await startServer(world);
    await fill(source, 30_000, ", 'ex', 540");
    await run('backup', 'create', urlOf(source));
    const server = await startServer(world, { config: { maxmemory: '2mb', 'maxmemory-policy': 'volatile-lru' } });
    await server.call('ACL', 'SETUSER', 'mover', ...rights.split(' '));
    return { server, url: urlOf(server, 'mover:x@') };
  }

  test('evicted keys fail a restore', async () => {
    const { url } = await startSmall();
    expect(await run(...restoreTo(url))).toEqual(ends(3, 'but the backup has 30,000'));
  });

  test("some keys don't evict those of the server", async () => {
    const { server, url } = await startSmall();
    await server.call('SET', 'own', '1', 'EX', '600');
    expect(await run(...restoreTo(url, '--keys', '*'))).toEqual(ends(3, 'ACL SETUSER mover +info'));
    expect(await server.call('DBSIZE')).toBe(1);
  });
});

test('the undo of a restore that was cut off before it deleted anything leaves the server alone', async () => {
  const server = await startServer(world);
  const proxy = await startProxy(world, server.port);
  await fill(server, 10);
  await run('backup', 'create', urlOf(proxy));
  proxy.loseAnswerTo(/PAUSE/, proxy.cut);
  expect((await run(...restoreTo(urlOf(proxy)))).status).toBe(3);
  await server.call('SET', 'new', '1');
  await run('undo', '--yes');
  expect(await server.call('DBSIZE')).toBe(11);
});

test.each([
  ['restore', '-restore -multi', (url: string) => restoreTo(url)],
  ['type', '-type', (url: string) => ['keys', 'delete', 'cart:*', url, '--yes']],
  ['restore', '-restore', (url: string) => ['keys', 'delete', 'cart:*', url, '--yes']],
  ['restore', '-restore', (url: string) => ['run', 'delete-keys', '--target', url, '--set', 'pattern=cart:*', '--yes']],
])('a user without +%s changes nothing, and gets the command that adds it', async (right, rules, words) => {
  const server = await startServer(world);
  await fill(server, 10);
  await run('backup', 'create', urlOf(server));
  await server.call('ACL', 'SETUSER', 'ops', 'on', 'nopass', '~*', '+@all', ...rules.split(' '));
  expect(await run(...words(urlOf(server, 'ops:x@')))).toEqual(ends(3, `ACL SETUSER ops +${right}`));
  expect(await server.call('DBSIZE')).toBe(10);
});
