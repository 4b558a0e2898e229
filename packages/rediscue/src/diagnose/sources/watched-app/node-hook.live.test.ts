import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import {
  Authority,
  freePort,
  listen,
  nodeOf,
  npmPackage,
  startCluster,
  startSentinels,
  startServer,
  tlsOnly,
  World,
} from '../../../../../../testbed/index.ts';
import type { CallSite, ObservedFact } from '../../../facts/apps/observed.ts';
import { appFolder, lines, observed } from './observe.fixture.ts';

const at = (site: CallSite | null | undefined): string | undefined =>
  site?.frames.map(({ file, line }) => `${file}:${line}`)[0];
const refusalsOf = ({ connections }: ObservedFact) => connections.flatMap(({ refusals }) => refusals);
const faultsOf = (fact: ObservedFact) => [
  ...refusalsOf(fact).filter(({ isFault, isHealed }) => isFault && !isHealed),
  ...fact.connections.filter(({ result, isHealed }) => !/replied|connect/.test(result) && !isHealed),
  ...fact.clients.filter(({ usedAfterClose }) => usedAfterClose !== null),
];
/** For apps that exit by themselves. */
const keep = true;

describe('clients', () => {
  const nodeRedis = (resp: number) =>
    `await require('@redis/client').createClient({ url: process.env.URL, RESP: ${resp} }).connect()`;
  test.each([
    ['node-redis with RESP2', '@redis/client', () => nodeRedis(2)],
    ['node-redis with RESP3', '@redis/client', () => nodeRedis(3)],
    ['node-redis 4', '@redis/client', () => nodeRedis(2).replace('@redis/client', npmPackage('redis', '4.7.1'))],
    ['ioredis', 'ioredis', () => "new (require('ioredis'))(process.env.URL)"],
    [
      'iovalkey',
      'iovalkey',
      () => `new (require(${JSON.stringify(npmPackage('iovalkey', '0.3.3'))}))(process.env.URL)`,
    ],
  ])('%s: the login, good replies, and the line of a refused command among others', async (_, library, make) => {
    await using world = new World();
    const server = await startServer(world);
    const password = world.secret();
    await server.call('ACL', 'SETUSER', 'shop', 'on', `>${password}`, '~mine:*', '+@all');
    const folder = appFolder(world, {
      'app.js': lines(
        '(async () => {',
        `  const redis = ${make()};`,
        "  const first = redis.set('mine:1', 'private-value'.repeat(50000));",
        "  const second = redis.get('private-key').catch(() => {});",
        "  await Promise.all([first, second, redis.get('mine:1'), redis.get('mine:2')]);",
        '  await redis.quit();',
        '})();',
      ),
    });
    const environment = { URL: `redis://shop:${password}@127.0.0.1:${server.port}/2` };
    const { fact, passwords } = await observed(folder, { environment, keep });
    expect(fact.run).toMatchObject({ seenBy: ['output', 'node'], endedBy: 'exit', status: 0 });
    expect(fact.clients).toMatchObject([{ library, count: 1, closed: 1, usedAfterClose: null }]);
    expect([at(fact.clients[0]?.madeAt), at(fact.clients[0]?.closedAt)]).toEqual(['app.js:2', 'app.js:6']);
    expect(fact.connections).toMatchObject([
      { client: 1, host: '127.0.0.1', port: server.port, result: 'replied', login: { user: 'shop' }, database: 2 },
    ]);
    expect(fact.connections[0]?.goodReplies).toBeGreaterThanOrEqual(4);
    const faults = refusalsOf(fact).filter(({ isFault }) => isFault);
    expect(faults).toMatchObject([{ command: 'GET', prefix: 'NOPERM', isHealed: false }]);
    expect(at(faults[0]?.calledAt)).toBe('app.js:4');
    expect(passwords.get(1)).toBe(password);
    expect(JSON.stringify(fact)).not.toMatch(new RegExp(`private|${password}`));
  });

  test.each([2, 3])('messages of pub/sub are no replies (RESP%i)', async (resp) => {
    await using world = new World();
    const server = await startServer(world);
    await server.call('ACL', 'SETUSER', 'default', 'resetchannels', '&a', '&b');
    const folder = appFolder(world, {
      'app.js': lines(
        '(async () => {',
        `  const reader = ${nodeRedis(resp)};`,
        '  const writer = await reader.duplicate().connect();',
        '  let got; const message = new Promise((resolve) => { got = resolve; });',
        "  await reader.subscribe(['a', 'b'], got);",
        "  await writer.publish('a', '-ERR'); await message;",
        "  await reader.pSubscribe('x*', got).catch(() => {});",
        '  process.exit();',
        '})();',
      ),
    });
    const { fact } = await observed(folder, { environment: { URL: `redis://127.0.0.1:${server.port}` }, keep });
    expect(fact.connections.map(({ goodReplies }) => goodReplies)).toEqual([1, 1]);
    expect(faultsOf(fact)).toMatchObject([{ command: 'PSUBSCRIBE', error: 'reply/noperm-channel' }]);
  });

  test('BullMQ: the worker that connects in vain has its own line', async () => {
    await using world = new World();
    const [server, port] = [await startServer(world), await freePort()];
    const folder = appFolder(world, {
      'app.js': lines(
        "const { Queue, Worker } = require('bullmq');",
        `const queue = new Queue('mail', { connection: { host: '127.0.0.1', port: ${server.port} } });`,
        "queue.add('welcome', {}).then(() =>",
        `  new Worker('mail', async () => {}, { connection: { host: '127.0.0.1', port: ${port} } })`,
        "    .on('error', () => process.exit()));",
      ),
    });
    const { fact } = await observed(folder, { keep });
    const lineOf = (id: number | null) => at(fact.clients.find((client) => client.id === id)?.madeAt);
    const results = fact.connections.filter(({ result }) => result !== 'connecting');
    expect(new Set(results.map(({ client, result }) => `${lineOf(client)} ${result}`))).toEqual(
      new Set(['app.js:2 replied', 'app.js:4 refused']),
    );
    expect(fact.clients[0]).toMatchObject({ library: 'ioredis', madeAt: { through: 'bullmq' } });
  });

  test.each([
    ['node-redis', nodeRedis(3), 'await redis.close()'],
    ['ioredis', "new (require('ioredis'))(process.env.URL)", 'await redis.quit()'],
  ])('%s: a client that is used after it was closed, just before a crash', async (_, make, close) => {
    await using world = new World();
    const server = await startServer(world);
    const app = lines(
      `(async () => { const redis = ${make};`,
      `await redis.ping(); ${close};`,
      "await redis.get('a'); })();",
    );
    const environment = { URL: `redis://127.0.0.1:${server.port}` };
    const { fact } = await observed(appFolder(world, { 'app.js': app }), { environment, keep });
    const [client] = fact.clients;
    expect([at(client?.closedAt), at(client?.usedAfterClose?.calledAt)]).toEqual(['app.js:2', 'app.js:3']);
    expect(fact.run.status).toBe(1);
  });

  test('a client that is closed while it connects is not used after that', async () => {
    await using world = new World();
    const { port } = await startServer(world);
    const app = `const redis = new (require('ioredis'))(${port}, '127.0.0.1'); redis.set('a', 1); redis.quit();`;
    const { fact } = await observed(appFolder(world, { 'app.js': app }), { keep });
    expect(fact.connections).toMatchObject([{ result: 'replied' }]);
    expect(faultsOf(fact)).toEqual([]);
  });

  test("other connections don't count, even from a client's handler", async () => {
    await using world = new World();
    const [server, port] = [await startServer(world), await freePort()];
    const app = lines(
      `const redis = new (require('ioredis'))(${server.port}, '127.0.0.1');`,
      `redis.on('ready', () => require('net').connect(${port}, '127.0.0.1').on('error', () => process.exit()));`,
    );
    const { fact } = await observed(appFolder(world, { 'app.js': app }), { keep });
    expect(fact.connections).toMatchObject([{ port: server.port, stillOpen: 1 }]);
  });

  test('redirects: followed by the client of a cluster, a fault for a plain one', async () => {
    await using world = new World();
    const { nodes } = await startCluster(world);
    const [port, gone] = [nodes[0]?.port, await freePort()];
    const all = "for (const key of 'abcdef') await redis.get(key).catch(() => {});";
    const app = (make: string) =>
      `(async () => { const Redis = require('ioredis'); const redis = ${make};\n${all} process.exit(); })();`;
    const folder = appFolder(world, {
      'cluster.js': app(
        `new Redis.Cluster([{ host: '127.0.0.1', port: ${gone} }, { host: '127.0.0.1', port: ${port} }])`,
      ),
      'node-redis.js': app(
        `await require('@redis/client').createCluster({ rootNodes: [{ url: 'redis://127.0.0.1:${port}' }] }).connect()`,
      ),
      'app.js': app(`new Redis(${port}, '127.0.0.1')`),
    });
    for (const file of ['cluster.js', 'node-redis.js']) {
      const { fact } = await observed(folder, { command: [process.execPath, file], keep });
      expect(faultsOf(fact), file).toEqual([]);
      expect(fact.clients, file).toMatchObject([{ count: 1 }]);
      expect(new Set(fact.connections.filter(({ goodReplies }) => goodReplies > 0).map(({ port }) => port)).size).toBe(
        3,
      );
    }
    const { fact } = await observed(folder, { keep });
    expect(faultsOf(fact)).toMatchObject([{ prefix: 'MOVED', redirect: expect.stringMatching(/^127\.0\.0\.1:\d+$/) }]);
  });

  test('Sentinel: one that is away is no fault, a wrong name is', async () => {
    await using world = new World();
    const { primary, sentinels } = await startSentinels(world, { sentinels: 1, replicas: 1 });
    const list = JSON.stringify([await freePort(), sentinels[0]?.port].map((port) => ({ host: '127.0.0.1', port })));
    const app = lines(
      `const redis = new (require('ioredis'))({ sentinels: ${list}, name: process.env.NAME, sentinelRetryStrategy: null });`,
      "redis.on('error', () => {}).get('a').finally(() => process.exit());",
    );
    const folder = appFolder(world, { 'app.js': app });
    const { fact } = await observed(folder, { environment: { NAME: 'mymaster' }, keep });
    expect(faultsOf(fact)).toEqual([]);
    expect(fact.clients).toMatchObject([{ count: 1 }]);
    expect(fact.connections).toContainEqual(
      expect.objectContaining({ port: primary.port, client: 1, isSentinel: false }),
    );
    expect(fact.connections).toContainEqual(expect.objectContaining({ port: sentinels[0]?.port, isSentinel: true }));
    const wrong = await observed(folder, { environment: { NAME: 'other' }, keep });
    expect(faultsOf(wrong.fact)).toContainEqual(expect.objectContaining({ error: 'reply/no-such-master' }));
  });
});

describe('connections', () => {
  const once = (options: string) =>
    lines(
      `const redis = new (require('ioredis'))({ host: '127.0.0.1', retryStrategy: null, ${options} });`,
      "redis.on('error', () => {}).get('a').catch(() => {}).then(() => process.exit());",
    );
  async function connectionOf(folder: string, app: string) {
    writeFileSync(join(folder, 'app.js'), app);
    const { fact } = await observed(folder, { keep });
    expect(fact.connections).toHaveLength(1);
    return fact.connections[0];
  }

  test('TLS: inside it, a certificate that is not trusted, and TLS on one side only', async () => {
    await using world = new World();
    const [authority, port] = [new Authority(world), await freePort()];
    const config = tlsOnly(port, authority, authority.issue('localhost'));
    const server = await startServer(world, { port, tls: true, config, ready: false });
    await server.logs('Ready to accept');
    const plain = await startServer(world);
    const folder = appFolder(world, {});
    const ca = JSON.stringify(readFileSync(authority.certificate, 'utf8'));
    const trusting = `{ ca: ${ca}, servername: 'localhost' }`;
    expect(await connectionOf(folder, once(`port: ${port}, tls: ${trusting}`))).toMatchObject({
      tls: true,
      result: 'replied',
    });
    expect(await connectionOf(folder, once(`port: ${port}, tls: {}`))).toMatchObject({
      result: 'tls-failed',
      errorCode: expect.stringMatching(/CERT|SIGNATURE/),
    });
    expect(await connectionOf(folder, once(`port: ${port}`))).toMatchObject({
      tls: false,
      result: expect.stringMatching(/dropped|not-redis/),
    });
    expect(await connectionOf(folder, once(`port: ${plain.port}, tls: {}, connectTimeout: 700`))).toMatchObject({
      tls: true,
      result: 'tls-failed',
    });
    const upgrade = lines(
      `const socket = require('net').connect(${port}, '127.0.0.1', () => {`,
      `  const inner = require('tls').connect({ socket, ...${trusting} }, () => inner.write('*1\\r\\n$4\\r\\nPING\\r\\n'));`,
      "  inner.on('data', () => process.exit());",
      '});',
    );
    expect(await connectionOf(folder, upgrade)).toMatchObject({ tls: true, goodReplies: 1, client: null });
  });

  test('socket files, a web server, and a port that is no number', async () => {
    await using world = new World();
    const path = join(world.folder, 'r.sock');
    await startServer(world, { config: { unixsocket: path } });
    const web = await listen(world, (socket) =>
      socket.once('data', () => socket.write('HTTP/1.1 400 Bad Request\r\n')),
    );
    const folder = appFolder(world, {});
    expect(await connectionOf(folder, once(`path: '${path}'`))).toMatchObject({ path, host: null, result: 'replied' });
    expect(await connectionOf(folder, once(`path: '${path}x'`))).toMatchObject({ result: 'no-socket' });
    expect(await connectionOf(folder, once(`port: ${web.port}`))).toMatchObject({
      result: 'not-redis',
      answeredWith: 'http',
    });
    expect(await connectionOf(folder, once('port: NaN'))).toMatchObject({
      port: null,
      errorCode: 'ERR_SOCKET_BAD_PORT',
    });
  });

  test('a URL that is given as a host is masked', async () => {
    await using world = new World();
    const password = world.secret();
    const app = lines(
      "const lookup = (name, _, done) => done(Object.assign(new Error(), { code: 'ENOTFOUND', syscall: 'getaddrinfo' }));",
      `require('net').connect({ host: 'redis://:${password}@cache', port: 6379, lookup }).on('error', () => {});`,
    );
    const { fact, hosts } = await observed(appFolder(world, { 'app.js': app }), { keep });
    expect(fact.connections).toMatchObject([{ host: 'redis://***@cache', result: 'name-not-found' }]);
    expect(hosts.get(1)).toContain(password);
  });
});

describe.each([
  ['this Node.js', () => process.execPath],
  ['Node.js 20', () => nodeOf('20.20.2')],
  ['Node.js 18', () => nodeOf('18.20.8')],
])('on %s', (_, node) => {
  test('ES modules: a variable is read before it is set, in a thread of a child process', async () => {
    await using world = new World();
    const { port } = await startServer(world);
    const folder = appFolder(world, {
      'app.js': "require('child_process').fork('child.js');",
      'child.js': "new (require('worker_threads').Worker)('./main.mjs');",
      'main.mjs': lines(
        "import { readFileSync } from 'node:fs';",
        "import { redis } from './lib/cache.mjs';",
        "process.env.CACHE_PORT = readFileSync('.env', 'utf8');",
        'await redis.ping(process.env.CACHE_PORT); process.exit();',
      ),
      'lib/cache.mjs': lines(
        "import Redis from 'ioredis';",
        `export const redis = new Redis(process.env.CACHE_PORT ?? ${port}, '127.0.0.1');`,
      ),
      '.env': 'private-value',
    });
    const { fact } = await observed(folder, { command: [node(), 'app.js'], keep });
    const uses = fact.variables.filter(({ name }) => name === 'CACHE_PORT');
    expect(uses.map(({ action, wasSet, at: site }) => [action, wasSet, at(site)])).toEqual([
      ['read', false, 'lib/cache.mjs:2'],
      ['set', false, 'main.mjs:3'],
      ['read', true, 'main.mjs:4'],
    ]);
    expect(at(fact.clients[0]?.madeAt)).toBe('lib/cache.mjs:2');
    expect(fact.connections).toMatchObject([{ client: 1, result: 'replied' }]);
    expect(fact.files).toContain('.env');
    expect(JSON.stringify(fact)).not.toContain('private');
  });

  test('process.env works as it does without the hook', async () => {
    await using world = new World();
    const app = lines(
      "const { Worker } = require('worker_threads'), { execSync } = require('child_process');",
      "process.env.A = 1; process.env.GONE = 'x'; delete process.env.GONE; process.env.TZ = 'Asia/Tokyo';",
      'const child = Object.create(process.env); child.B = 2;',
      "console.log(process.env.A, 'GONE' in process.env, process.env.B, new Date(0).getHours(), { ...process.env }.A);",
      'console.log(structuredClone(process.env).A, structuredClone([{ env: process.env }])[0].env.A);',
      'console.log(String(execSync(\'echo "$A$GONE"\')));',
      "console.log(require('fs').readFileSync.name, require('util').inspect(process.env).includes(\"A: '1'\"));",
      'try { structuredClone(() => {}); } catch (error) { console.log(error.name); }',
      "const thread = 'console.log(process.env.A, require(`worker_threads`).workerData.env.A)';",
      'new Worker(thread, { eval: true, env: process.env, workerData: { env: process.env } });',
    );
    const folder = appFolder(world, { 'app.js': app });
    const { fact, output } = await observed(folder, { command: [node(), 'app.js'], keep });
    const without = await observed(folder, { command: ['env', '-u', 'NODE_OPTIONS', node(), 'app.js'], keep });
    expect([fact.run.seenBy, without.fact.run.seenBy]).toEqual([
      expect.arrayContaining(['node']),
      expect.not.arrayContaining(['node']),
    ]);
    expect(output).toBe(without.output);
    expect(fact.run.status).toBe(0);
    expect(fact.variables.filter(({ name }) => name === '*' || name === 'HOME').map(({ name }) => name)).toEqual(['*']);
  });
});

describe('the hook', () => {
  test("keeps the user's NODE_OPTIONS, --env-file and process.loadEnvFile", async () => {
    await using world = new World();
    const folder = appFolder(world, {
      'own.js': "process.env.OWN = 'c';",
      'a.env': 'A=a',
      'b.env': 'B=b',
      'app.js': lines(
        '',
        "process.loadEnvFile('b.env');",
        'console.log(process.env.A + process.env.B + process.env.OWN);',
      ),
    });
    const { fact, output } = await observed(folder, {
      command: [process.execPath, '--env-file=a.env', 'app.js'],
      environment: { NODE_OPTIONS: '--require ./own.js' },
    });
    expect(output).toBe('abc\n');
    expect(fact.files).toEqual(expect.arrayContaining(['a.env', 'b.env']));
    const sets = fact.variables.filter(({ action }) => action === 'set');
    expect(sets.map(({ name, at: site }) => [name, at(site)])).toEqual([
      ['OWN', 'own.js:1'],
      ['B', 'app.js:2'],
    ]);
  });

  test('follows source maps', async () => {
    await using world = new World();
    const map = { version: 3, sources: ['../src/app.ts'], names: [], mappings: 'AAIA' };
    const folder = appFolder(world, {
      'dist/app.js': lines('process.env.REDIS_URL;', '//# sourceMappingURL=app.js.map'),
      'dist/app.js.map': JSON.stringify(map),
    });
    const { fact } = await observed(folder, { command: [process.execPath, '--enable-source-maps', 'dist/app.js'] });
    expect(at(fact.variables.find(({ name }) => name === 'REDIS_URL')?.at)).toBe('src/app.ts:5');
  });

  test('npm alone is not the app, and what it starts is', async () => {
    await using world = new World();
    const scripts = { start: 'node app.js', other: 'echo other' };
    const folder = appFolder(world, { 'package.json': JSON.stringify({ scripts }), 'app.js': '' });
    const environment = { npm_config_update_notifier: 'false' };
    const seenBy = async (script: string) =>
      (await observed(folder, { command: ['npm', 'run', script], environment })).fact.run.seenBy;
    expect(await seenBy('start')).toContain('node');
    expect(await seenBy('other')).not.toContain('node');
  });

  test('stays in a script that sets NODE_OPTIONS, and stays out of one that may not read it', async () => {
    await using world = new World();
    const scripts = {
      start: 'npm run --silent inner',
      inner: 'NODE_OPTIONS=--no-deprecation node app.js --permission admin',
      strict: 'node --permission -p 42',
    };
    const app =
      "console.log(process.noDeprecation, process.env.PATH.includes(process.env.REDISCUE_OBSERVE_SOCKET.replace('events', 'node')));";
    const folder = appFolder(world, { 'package.json': JSON.stringify({ scripts }), 'app.js': app });
    // The folder of this project's packages has a `node` of its own.
    rmSync(join(folder, 'node_modules'));
    const environment = { npm_config_update_notifier: 'false' };
    const run = (script: string) => observed(folder, { command: ['npm', 'run', '--silent', script], environment });
    const { fact, output } = await run('start');
    expect([output, fact.run.seenBy]).toEqual(['true false\n', expect.arrayContaining(['node'])]);
    expect((await run('strict')).output).toBe('42\n');
  });

  test('does no harm if Rediscue is not there or goes away, also in a folder with a space', async () => {
    await using world = new World();
    const { port } = await startServer(world);
    const folder = appFolder(world, {
      'app.js': `const redis = new (require('ioredis'))(${port}, '127.0.0.1'); redis.ping().then(console.log).then(() => redis.quit());`,
      'closes.js': lines(
        "const server = require('net').createServer((socket) => socket.destroy()).listen(process.env.REDISCUE_OBSERVE_SOCKET);",
        "const env = { ...process.env, NODE_OPTIONS: '--require ./hooks/node.cjs' };",
        "require('child_process').spawn(process.execPath, ['app.js'], { env, stdio: 'inherit' }).on('exit', process.exit);",
      ),
    });
    cpSync(join(import.meta.dirname, 'hooks'), join(folder, 'hooks'), { recursive: true });
    const socket = `REDISCUE_OBSERVE_SOCKET=${join(world.folder, 'other')}`;
    for (const rest of [
      ['NODE_OPTIONS=--require ./hooks/node.cjs', 'node', 'app.js'],
      ['NODE_OPTIONS=', 'node', 'closes.js'],
    ]) {
      const { fact, output } = await observed(folder, { command: ['env', socket, ...rest], keep });
      expect([output, fact.run.status]).toEqual(['PONG\n', 0]);
    }
  });
});
