import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import {
  eventually,
  projectFolder,
  type Server,
  type ServerOptions,
  startServer,
  World,
} from '../../../../../testbed/index.ts';
import { targetAt } from '../../../src/run/engine/crashes.fixture.ts';
import { watchChange } from '../../../src/run/guard/after.ts';
import { onTerminal } from '../../on-terminal.ts';
import { runCommand } from '../../run.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

async function project(options: ServerOptions = {}, yaml = '') {
  const server = await startServer(world, options);
  const login = options.login === undefined ? '' : `:${options.login.password}@`;
  const url = `redis://${login}127.0.0.1:${server.port}`;
  const folder = projectFolder(world, { '.env': `REDIS_URL=${url}\n`, ...(yaml !== '' && { 'rediscue.yaml': yaml }) });
  const environment = { DOCKER_HOST: 'unix:///nonexistent' };
  const run = async (line: string) => {
    const { status, stdout, stderr } = await runCommand(world, line.split(' '), { folder, environment });
    return { status, text: stdout + stderr };
  };
  const watch = (expected = {}) =>
    watchChange({ target: targetAt(url), folder: '', signal: new AbortController().signal }, expected);
  return { server, folder, url, run, watch };
}

/** An app that sends these commands all the time, whatever the answers. */
async function busyApp(server: Server, commands: (round: number) => string[][]): Promise<AsyncDisposable> {
  const client = await server.client();
  let isOver = false;
  const round = async (number: number) => {
    for (const words of commands(number)) await client.refusal(...words);
  };
  await round(0);
  const working = (async () => {
    for (let number = 1; !isOver; number += 1) {
      await round(number);
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
  })();
  return {
    [Symbol.asyncDispose]: async () => {
      isOver = true;
      await working;
      client.close();
    },
  };
}

const fill = (server: Server, prefix = 'order', keys = 10_000) =>
  server.call('DEBUG', 'POPULATE', String(keys), prefix, '1000');
const ends = (status: number, text: RegExp) => ({ status, text: expect.stringMatching(text) });
const writes = () => [['SET', 'cart', '1']];
const cache = (maxmemory: string) => ({ config: { maxmemory, 'maxmemory-policy': 'allkeys-lru' } });

test('a change that makes the writes of an app fail is undone, unless that is asked for', async () => {
  const { server, run } = await project();
  await using _ = await busyApp(server, writes);
  expect(await run('config apply min-replicas-to-write=1 --yes')).toEqual(
    ends(1, /get NOREPLICAS errors now.*undone by itself/s),
  );
  expect(await server.call('SET', 'a', '1')).toBe('OK');
  expect(await run('run stop-writes --yes')).toEqual(ends(0, /Done. Checked: each change/));
  expect(await run('undo --yes')).toEqual(ends(0, /Undone. Checked: each change/));
  expect(await run('config apply min-replicas-to-write=1 --break-clients --yes')).toEqual(ends(0, /Done/));
});

test('undoing a raised limit warns that writes fail again, and fails if they do', async () => {
  const { server, folder, run } = await project();
  await fill(server);
  await server.call('CONFIG', 'SET', 'maxmemory', '4mb');
  expect(await run('run raise-memory-limit --yes')).toEqual(ends(0, /A restart undoes this: maxmemory isn't saved/));
  expect((await onTerminal(world, folder, ['undo'], { keys: 'n\n' })).text).toContain('will refuse writes (OOM)');
  expect(await run('undo --yes')).toEqual(ends(0, /refuses writes now \(OOM\)/));
  await using _ = await busyApp(server, writes);
  expect(await run('run raise-memory-limit --yes')).toEqual(ends(0, /Done. Checked: each change/));
  expect(await run('undo --yes')).toEqual(ends(1, /Undone, but something is wrong now.*get OOM errors now/s));
});

test('old errors, keys that expire, an app that deletes and a cache that evicts fail nothing', async () => {
  const { server, folder, run } = await project(cache('4mb'));
  await fill(server);
  await server.call('ACL', 'SETUSER', 'default', '-lolwut');
  await using _ = await busyApp(server, (round) => [
    ['SET', `page:${round}`, 'x'.repeat(5000)],
    ['SET', `lock:${round}`, '1', 'PX', '10'],
    ['LPUSH', `page:${round}`, 'wrong type'],
    ['DEL', `order:${round}`],
    ['LOLWUT'],
  ]);
  writeFileSync(join(folder, 'more.txt'), `SET big ${'x'.repeat(50_000)}\n`.repeat(10));
  for (const line of ['config apply hz=20', 'undo', 'keys load more.txt', 'keys expire page:* --in 1h'])
    expect(await run(`${line} --yes`), line).toEqual({
      status: 0,
      text: expect.not.stringMatching(/Clients of|evicted/),
    });
});

test('a setting is not undone for a rule that an app runs into only afterwards', async () => {
  const { server, run } = await project();
  await server.call('ACL', 'SETUSER', 'default', '-lolwut');
  const client = await server.client();
  // One denial is only a warning. The next ones make it an error.
  await client.refusal('LOLWUT');
  const applied = run('config apply hz=20 --yes');
  await eventually('it is set', async () => String(await server.call('CONFIG', 'GET', 'hz')) === 'hz,20');
  await using _ = await busyApp(server, () => [['LOLWUT']]);
  expect(await applied).toEqual(ends(0, /Done/));
  expect(String(await server.call('CONFIG', 'GET', 'hz'))).toBe('hz,20');
});

test('a rollback of rights that an app has begun to use fails', async () => {
  const { server, watch } = await project();
  await using _ = await busyApp(server, writes);
  const judge = await watch();
  await server.call('ACL', 'SETUSER', 'default', '-set');
  expect((await judge()).harms).toEqual([{ key: 'run/new-errors', summary: expect.stringContaining('NOPERM') }]);
});

test('keys that a restart loses or evicts are reported, and keys with a TTL are not', async () => {
  const { server, watch } = await project();
  const restarted = async (expected = {}) => {
    const judge = await watch(expected);
    await server.stop('SIGKILL');
    await server.start();
    await eventually('it has loaded its data', async () => /loading:0/.test(String(await server.call('INFO'))));
    return (await judge()).harms.map(({ summary }) => summary);
  };
  await server.call('SET', 'session', '1', 'EX', '1000');
  expect(await restarted()).toEqual([]);
  await server.call('MSET', 'a', '1', 'b', '2');
  expect(await restarted()).toEqual([expect.stringMatching(/had 2 keys without a TTL before, and has 0 keys/)]);
  await fill(server);
  await server.call('SAVE');
  expect(await restarted()).toEqual([]);
  appendFileSync(server.configFile, 'maxmemory 4mb\nmaxmemory-policy allkeys-lru\n');
  expect(await restarted()).toEqual([expect.stringMatching(/has evicted [\d,]+ keys/)]);
});

test('a server that refuses INFO is not checked, and fails nothing', async () => {
  const { server, watch } = await project();
  await server.call('ACL', 'SETUSER', 'default', '-info');
  expect(await (await watch())()).toEqual({ harms: [], notes: [expect.stringMatching(/^Not checked/)] });
});

test('a restart that would load a lower limit or another password is refused', async () => {
  const password = world.secret();
  const { config } = cache('4mb');
  const { server, run } = await project({ config: { ...config, requirepass: password }, login: { password } });
  await server.call('CONFIG', 'SET', 'maxmemory', '100mb');
  await fill(server);
  expect(await run('run restart-redis --yes')).toEqual(ends(3, /would delete keys.*accept-data-loss=yes/s));
  expect(await run('run restart-redis --set accept-data-loss=yes --dry-run')).toEqual(ends(0, /would delete keys/));
  appendFileSync(server.configFile, 'maxmemory-policy noeviction\n');
  expect(await run('run restart-redis --dry-run')).toEqual(ends(0, /will refuse writes/));
  appendFileSync(server.configFile, `requirepass ${world.secret()}\n`);
  expect(await run('run restart-redis --yes')).toEqual(ends(3, /would lock your app out/));
  expect(await server.call('DBSIZE')).toBe(10_000);
});

test('keys are not loaded or brought back if that evicts others', async () => {
  const { server, folder, run } = await project(cache('16mb'));
  await fill(server, 'old');
  expect(await run('keys delete old:* --keep old.resp --yes')).toMatchObject({ status: 0 });
  await fill(server);
  expect(await run('undo --yes')).toEqual(ends(1, /Nothing was undone.*--accept-data-loss/s));
  expect(await run('keys load old.resp --yes')).toEqual(ends(3, /would evict keys.*--accept-data-loss/s));
  expect(await server.call('DBSIZE')).toBe(10_000);
  // The size of this file doesn't show what it needs.
  writeFileSync(join(folder, 'big.txt'), 'SETRANGE big 8000000 x\nSET small 1\n');
  expect(await run('keys load big.txt --yes')).toEqual(ends(1, /has evicted [\d,]+ keys?/));
  expect(await run('keys load old.resp --accept-data-loss --yes')).toMatchObject({ status: 0 });
});

test('a setting that could not be saved is saved when the command is repeated', async () => {
  const { server, run } = await project();
  await server.call('ACL', 'SETUSER', 'default', '-config|rewrite');
  for (const _ of ['first', 'again'])
    expect(await run('config apply hz=20 --yes')).toEqual(ends(1, /A restart undoes this/));
  await server.call('ACL', 'SETUSER', 'default', '+config|rewrite');
  expect(await run('config apply hz=20 --yes')).toEqual(ends(0, /Done. Checked: evictions/));
  expect(readFileSync(server.configFile, 'utf8')).toMatch(/^hz 20$/m);
  for (const setting of ['hz=20', 'timeout=0'])
    expect(await run(`config apply ${setting} --yes`)).toEqual(ends(0, /Nothing to do/));
});

test('old passwords stay while the file has only an old one, and the server cannot save', async () => {
  const [old, password] = [world.secret(), world.secret()];
  const { server, folder, url, run } = await project({ config: { requirepass: old }, login: { password: old } });
  await server.call('ACL', 'SETUSER', 'default', `>${password}`, '-config|rewrite');
  writeFileSync(join(folder, '.env'), `REDIS_URL=${url.replace(old, password)}\n`);
  expect(await run('run remove-old-passwords --yes')).toEqual(ends(1, /can't save the new password/));
  (await server.client({ password: old })).close();
});

test('production is named only where the way back is waived', async () => {
  const { server, url, run } = await project({}, 'targets:\n  shop: { urlEnv: REDIS_URL, environment: production }\n');
  await server.call('MSET', 'a', '1', 'b', '2', 'c', '3');
  for (const line of [
    'backup create',
    'keys delete a --yes',
    'keys expire c --in 1d --yes',
    `backup restore latest --to ${url} --yes`,
  ])
    expect(await run(line), line).toMatchObject({ status: 0 });
  const restore = 'backup restore latest --no-backup --yes --to';
  expect(await run('keys delete b --no-keep --yes')).toEqual(ends(2, /shop is production, and --no-keep/));
  for (const line of [`${restore} ${url}`, `${restore} ${url} --keys b --overwrite`])
    expect(await run(line), line).toEqual(ends(2, /--to shop/));
  expect(await server.call('EXISTS', 'b')).toBe(1);
  for (const line of ['keys delete b shop --no-keep --yes', `${restore} shop`])
    expect(await run(line), line).toMatchObject({ status: 0 });
});

test('a restore that maxmemory is too low for is refused before anything is deleted', async () => {
  const { server, url, run } = await project();
  await fill(server);
  expect(await run('backup create')).toMatchObject({ status: 0 });
  await server.call('FLUSHALL');
  await server.call('SET', 'cart', '1');
  await server.call('CONFIG', 'SET', 'maxmemory', '4mb');
  const restore = `backup restore latest --to ${url} --yes`;
  expect(await run(restore)).toEqual(ends(3, /would fail halfway.*--accept-data-loss/s));
  await server.call('CONFIG', 'SET', 'maxmemory-policy', 'allkeys-lru');
  for (const line of [restore, `${restore} --keys order:*`, 'run restore-backup --yes'])
    expect(await run(line), line).toEqual(ends(3, /would evict keys.*accept-data-loss/s));
  expect(String(await server.call('KEYS', '*'))).toBe('cart');
});

test('restored data survives a crash, or the command says that it does not', async () => {
  const { server, folder, url, run } = await project({ config: { save: '3600 1' } });
  await fill(server, 'order', 100);
  await run('backup create');
  const restore = `backup restore latest --to ${url} --yes --no-backup`;
  expect(await run(restore)).toEqual({ status: 0, text: expect.not.stringContaining('undoes this') });
  await server.stop('SIGKILL');
  await server.start();
  await eventually('it has loaded its data', async () => (await server.call('DBSIZE').catch(() => 0)) === 100);

  writeFileSync(join(folder, 'more.txt'), 'INCR visits\n');
  expect(await run('keys load more.txt --yes')).toEqual(ends(0, /A crash undoes this until the next snapshot.*BGSAVE/));
  await server.call('CONFIG', 'SET', 'save', '');
  expect(await run('keys load more.txt --yes')).toEqual(ends(0, /A restart undoes this: persistence is off/));

  // A folder in its place keeps the server from writing its snapshot.
  await server.call('CONFIG', 'SET', 'save', '3600 1');
  await server.call('CONFIG', 'SET', 'stop-writes-on-bgsave-error', 'no');
  const snapshot = join(String(((await server.call('CONFIG', 'GET', 'dir')) as string[])[1]), 'dump.rdb');
  rmSync(snapshot);
  mkdirSync(snapshot);
  for (const line of [restore, 'keys load more.txt --yes'])
    expect(await run(line), line).toEqual(ends(1, /A restart undoes this: saving fails/));
});

test('a file of commands locks nobody out, unless that is asked for', async () => {
  const { server, folder, run } = await project();
  await server.call('ACL', 'SETUSER', 'shop', 'on', 'nopass', '+get');
  const lines = ['ACL SETUSER shop +set', 'ACL SETUSER new off', 'CONFIG SET hz 20', 'acl deluser shop'];
  writeFileSync(join(folder, 'users.txt'), `${lines.join('\n')}\nCONFIG SET min-replicas-to-write 1\n`);
  expect(await run('keys load users.txt --yes')).toEqual(ends(1, /Ran 3 commands, with 2 errors.*--break-clients/s));
  expect(String(await server.call('ACL', 'USERS'))).toBe('default,new,shop');
  expect(await run('keys load users.txt --yes --break-clients')).toEqual(ends(0, /Ran 5 commands/));
  expect(String(await server.call('ACL', 'USERS'))).toBe('default,new');
});

test('the question before an undo says that it cannot be saved', async () => {
  const { server, folder, run } = await project();
  expect(await run('config apply hz=20 --yes')).toMatchObject({ status: 0 });
  const question = async () => (await onTerminal(world, folder, ['undo'], { keys: 'n\n' })).text;
  expect(await question()).not.toContain("can't save this");
  await server.call('ACL', 'SETUSER', 'default', '-config|rewrite');
  expect(await question()).toContain("can't save this");
});

test('a change of a rendered server is not called saved', async () => {
  const { run } = await project({ config: { 'syslog-ident': 'rediscue-rendered' } });
  expect(await run('config apply hz=20 --yes')).toEqual(ends(1, /stack\.directives/));
});
