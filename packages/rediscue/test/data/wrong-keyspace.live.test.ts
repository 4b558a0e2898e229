import { connect, createServer, type Socket } from 'node:net';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { freePort, startServer, World } from '../../../../testbed/index.ts';
import { commandsIn } from '../../../../testbed/managed/front.ts';
import { encodeCommand, findUsedDatabases, RespDecoder } from '../../src/redis/index.ts';
import { runCommand } from '../run.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

/** Replaces a command on its way to a real server. */
type Imitation = (name: string, words: string[]) => string[] | undefined;

const script = (code: string, ...values: string[]) => ['EVAL', code, '0', ...values];
const editedInfo = (sections: string[], find: string, replace: string) =>
  script(`return (string.gsub(redis.call('INFO', unpack(ARGV)), '${find}', '${replace}'))`, ...sections);

const withoutSection: Imitation = (name, words) =>
  name === 'INFO' ? editedInfo(words, '# Keyspace.*', '') : undefined;
/** Kvrocks 2.14 counts nothing until it is asked to, and has only one database, whichever is selected. */
const uncounted: Imitation = (name, words) =>
  ({
    INFO: editedInfo(words, 'keys=%d+,expires=%d+', 'keys=0,expires=0'),
    DBSIZE: script('return 0'),
    SELECT: ['SELECT', '0'],
  })[name];
const refusing =
  (...names: string[]): Imitation =>
  (name, words) =>
    names.includes(name) ? script("return redis.error_reply('NOPERM no')") : withoutSection(name, words);

/** A server without replication, as at managed services, behind an imitation. */
async function start(imitate: Imitation, ...renamed: string[]) {
  const hidden = ['PSYNC', 'SYNC', ...renamed].map((name) => `${name} ""`);
  const server = await startServer(world, { config: { 'rename-command': hidden, databases: '40' } });
  const sockets = new Set<Socket>();
  const front = createServer((near) => {
    const far = connect(server.port, '127.0.0.1');
    const decoder = new RespDecoder();
    for (const socket of [near, far]) sockets.add(socket.setNoDelay().on('error', () => near.destroy()));
    far.pipe(near);
    near.on('close', () => far.destroy());
    near.on('data', (chunk: Buffer) => {
      for (const command of commandsIn(chunk, decoder)) {
        const [name = '', ...words] = command.map(String);
        far.write(encodeCommand(imitate(name.toUpperCase(), words) ?? command));
      }
    });
  });
  const port = await freePort();
  await new Promise<void>((resolve) => front.listen(port, '127.0.0.1', resolve));
  world.defer(() => {
    for (const socket of sockets) socket.destroy();
    return new Promise((resolve) => front.close(resolve));
  });
  return { url: `redis://127.0.0.1:${port}`, client: await server.client() };
}

const backup = (...args: string[]) => runCommand(world, ['backup', ...args, '--store', 'store']);
const keysIn = async (...args: string[]): Promise<number> =>
  JSON.parse((await runCommand(world, ['keys', ...args, '--json'])).stdout).keys;

async function backUpOneKey(): Promise<void> {
  const old = await startServer(world);
  await (await old.client()).call('SET', 'order:1', 'old');
  expect(await backup('create', `redis://127.0.0.1:${old.port}`)).toMatchObject({ status: 0 });
}

describe.each([
  ['no keyspace section', withoutSection],
  ['a keyspace section and a DBSIZE that count nothing', uncounted],
])('a server with %s', (_, imitation) => {
  it('is counted and backed up whole', async () => {
    const { url, client } = await start(imitation);
    await client.call('DEBUG', 'POPULATE', '300', 'order');
    expect(await keysIn(url, '--fast')).toBe(300);
    expect(await backup('create', url)).toMatchObject({ status: 0 });
    expect(await keysIn('latest', '--store', 'store')).toBe(300);
  });

  it.each([[[]], [['--keys', 'order:*', '--overwrite']]])('is saved before a restore %j', async (options) => {
    const { url, client } = await start(imitation);
    await client.call('DEBUG', 'POPULATE', '300', 'order');
    await backUpOneKey();
    const restored = await backup('restore', 'latest', '--to', url, '--yes', '--json', ...options);
    expect(restored).toMatchObject({ status: 0 });
    expect(await keysIn(JSON.parse(restored.stdout).keptAs, '--store', 'store')).toBe(300);
  });

  it('is called empty if it is', async () => {
    const { url } = await start(imitation);
    await backUpOneKey();
    expect((await backup('restore', 'latest', '--to', url, '--dry-run')).stdout).toContain('is empty');
  });
});

it('finds, saves and clears keys of other databases, also without FLUSHALL', async () => {
  const { url, client } = await start(withoutSection, 'FLUSHALL');
  await client.call('SELECT', '33');
  await client.call('DEBUG', 'POPULATE', '7');
  await backUpOneKey();
  const restored = await backup('restore', 'latest', '--to', url, '--yes', '--json');
  expect(JSON.parse(restored.stdout)).toMatchObject({ keys: 1, replacedKeys: 7, keptAs: expect.any(String) });
  expect(await client.call('DBSIZE')).toBe(0);
});

it("changes nothing on a server that doesn't say whether it has keys", async () => {
  const { url, client } = await start(refusing('DBSIZE', 'SCAN'));
  await client.call('DEBUG', 'POPULATE', '5');
  await backUpOneKey();
  expect(await backup('create', url)).toMatchObject({ status: 3 });
  expect(await runCommand(world, ['keys', url])).toMatchObject({ status: 3 });
  expect(await backup('restore', 'latest', '--to', url, '--yes')).toMatchObject({ status: 3 });
  expect(await client.call('DBSIZE')).toBe(5);
});

it('makes no backup if SCAN hides the keys that DBSIZE counts', async () => {
  const { url, client } = await start((name) => (name === 'SCAN' ? script("return {'0', {}}") : undefined));
  await client.call('DEBUG', 'POPULATE', '5');
  expect(await backup('create', url)).toMatchObject({ status: 3, stderr: expect.stringContaining('0 of the 5 keys') });
});

it('leaves the connection in its database, and never takes a refusal for an empty server', async () => {
  const client = await (await startServer(world)).client();
  const find = () => findUsedDatabases((commands) => client.connection.pipeline(commands), 3);
  await client.call('SELECT', '3');
  expect(await find()).toEqual([]);
  expect(String(await client.call('INFO', 'errorstats'))).not.toContain('errorstat_ERR');
  await client.call('SET', 'a', '1', 'EX', '1000');
  expect(await find()).toEqual([{ database: 3, keys: 1, expires: 1 }]);
  expect(await client.call('DBSIZE')).toBe(1);
  await client.call('ACL', 'SETUSER', 'default', '-select', '-scan', '-dbsize');
  expect(await find()).toEqual([{ database: 3, keys: 1, expires: 1 }]);
  await client.call('DEL', 'a');
  expect(await find()).toBeNull();
});
