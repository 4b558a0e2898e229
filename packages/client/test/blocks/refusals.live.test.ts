import { mkdirSync, mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { eventually, freePort, type Server, startServer, World } from '../../../../testbed/index.ts';
import { adapterOf } from '../../src/clients/index.ts';
import {
  createCache,
  createHistory,
  createLocks,
  createSessions,
  createState,
  health,
  protect,
  type RedisClient,
  RedisUnavailable,
  stateOf,
  tenant,
} from '../../src/index.ts';
import { openers } from './clients.ts';

const world = new World();
afterAll(() => world.end());
const warnings: string[] = [];
const { emitWarning } = process;
beforeAll(() => {
  process.emitWarning = (text) => void warnings.push(String(text));
});
afterAll(() => {
  process.emitWarning = emitWarning;
});

interface Refusal {
  code: string;
  begin(server: Server): Promise<unknown>;
  end(server: Server): Promise<unknown>;
}

const setting = (code: string, name: string, refusing: string): Refusal => ({
  code,
  begin: (server) => server.call('CONFIG', 'SET', name, refusing),
  end: (server) => server.call('CONFIG', 'SET', name, '0'),
});

const rights = (...rules: string[]): Refusal => ({
  code: 'auth/command-denied',
  begin: (server) => server.call('ACL', 'SETUSER', 'app', ...rules),
  end: (server) => server.call('ACL', 'SETUSER', 'app', 'resetkeys', '~*', '+@all'),
});

const refusals = {
  OOM: setting('memory/full-noeviction', 'maxmemory', '1'),
  NOREPLICAS: setting('replication/not-enough-replicas', 'min-replicas-to-write', '1'),
  READONLY: {
    code: 'replication/write-to-replica',
    begin: async (server) => server.call('REPLICAOF', '127.0.0.1', String(await freePort())),
    end: (server) => server.call('REPLICAOF', 'NO', 'ONE'),
  },
  MISCONF: {
    code: 'persistence/writes-blocked',
    async begin(server) {
      // A snapshot can't replace a folder.
      const [, folder] = Object.values((await server.call('CONFIG', 'GET', 'dir')) as object);
      mkdirSync(join(String(folder), 'dump.rdb'));
      await server.call('CONFIG', 'SET', 'save', '3600 1');
      await server.call('BGSAVE');
      await eventually('saving has failed', async () => /bgsave_status:err/.test(String(await server.call('INFO'))));
    },
    end: (server) => server.call('CONFIG', 'SET', 'save', ''),
  },
  'NOPERM for keys': rights('resetkeys', '~app:*'),
  'NOPERM for writes': rights('-@write'),
} satisfies Record<string, Refusal>;

const fails = 'fails';
/** What each call gives while the refusal lasts. */
const whileWritesAreRefused = {
  'cache.get, stored': 'stored',
  'cache.get, missing': 'loaded',
  'cache.delete': fails,
  'sessions.get': 'stored',
  'sessions.set': fails,
  'sessions.update': fails,
  'sessions.touch': undefined,
  'sessions.destroy': fails,
  'sessions.get, destroyed': null,
  'history.append': fails,
  'history.append, with a journal': 'journal',
  'history.read': { messages: ['stored'], isComplete: true },
  'state.get': { value: 'stored', isCurrent: true },
  'state.update': fails,
  'locks.run': fails,
  'locks.run, without Redis': fails,
  'locks.run, taken': 'LockTakenError',
  'lock.release': false,
  'tenant.deleteAll': fails,
};
const whileDenied = { 'sessions.touch': fails, 'history.append, with a journal': fails };
const expected: Record<keyof typeof refusals, Record<string, unknown>> = {
  OOM: {
    ...whileWritesAreRefused,
    'cache.delete': undefined,
    'sessions.destroy': undefined,
    'lock.release': true,
    'tenant.deleteAll': 1,
  },
  NOREPLICAS: whileWritesAreRefused,
  READONLY: whileWritesAreRefused,
  MISCONF: whileWritesAreRefused,
  'NOPERM for writes': { ...whileWritesAreRefused, ...whileDenied },
  'NOPERM for keys': {
    ...whileWritesAreRefused,
    ...whileDenied,
    'cache.get, stored': 'loaded',
    'sessions.get': fails,
    'history.read': { messages: [], isComplete: false },
    'state.get': { value: undefined, isCurrent: false },
    'locks.run, taken': fails,
  },
};

async function start(open: (typeof openers)[number][1], wrap = (client: RedisClient) => client) {
  const login = { username: 'app', password: world.secret() };
  const server = await startServer(world, { config: { save: '""', user: `app on >${login.password} ~* &* +@all` } });
  const [mine, theirs] = [wrap(open(world, server.port, login)), open(world, server.port)];
  const status = async () => {
    const response = await health(mine, { limitMs: 20_000 })();
    return ((await response.json()) as { checks: { redis: { status: string } } }).checks.redis;
  };
  // Other tests block this process while they start their servers, so a first connection may time out.
  await eventually('both clients are connected', () => [mine, theirs].every((client) => adapterOf(client).isReady));
  return { server, mine, theirs, status };
}

const [[, nodeRedis], [, ioredis]] = openers as [(typeof openers)[number], (typeof openers)[number]];
const clients = [
  ['node-redis', nodeRedis, undefined],
  ['ioredis with protect', ioredis, protect<RedisClient>],
] as const;

describe.each(clients)('%s', (_, open, wrap) => {
  test.concurrent.for(Object.keys(refusals) as (keyof typeof refusals)[])('%s', async (name, { expect }) => {
    const { code, begin, end } = refusals[name];
    const { server, mine, theirs, status } = await start(open, wrap);
    const [cache, sessions, state] = [createCache(mine), createSessions(mine), createState(mine, 'a')];
    const [locks, history] = [createLocks(mine, { ttl: '1h' }), createHistory(mine)];
    const journaled = createHistory(mine, { journal: mkdtempSync(join(world.folder, 'journal-')) });
    await createCache(theirs).get('stored', () => 'stored');
    await createState(theirs, 'a').set('stored');
    await createState(tenant(theirs, 'acme'), 'a').set('stored');
    await createHistory(theirs).append('a', 'stored');
    await createLocks(theirs, { ttl: '1h' }).acquire('taken');
    for (const id of ['stays', 'leaves']) await sessions.set(id, 'stored');
    const held = await locks.acquire('held');

    await begin(server);
    await expect(state.set('changed')).rejects.toMatchObject({ code });
    if (code !== 'auth/command-denied')
      await eventually('it has lasted', () => Date.now() - Number(stateOf(mine).since ?? Date.now()) > 5000);
    const calls: Record<keyof typeof whileWritesAreRefused, () => Promise<unknown>> = {
      'cache.get, stored': () => cache.get('stored', () => 'loaded'),
      'cache.get, missing': () => cache.get('missing', () => 'loaded'),
      'cache.delete': () => cache.delete('other'),
      'sessions.get': () => sessions.get('stays'),
      'sessions.set': () => sessions.set('new', 'changed'),
      'sessions.update': () => sessions.update('stays', 'changed'),
      'sessions.touch': () => sessions.touch('stays'),
      'sessions.destroy': () => sessions.destroy('leaves'),
      'sessions.get, destroyed': () => sessions.get('leaves'),
      'history.append': () => history.append('a', 'changed'),
      'history.append, with a journal': () => journaled.append('b', 'changed'),
      'history.read': () => history.read('a'),
      'state.get': () => state.get().then(({ value, isCurrent }) => ({ value, isCurrent })),
      'state.update': () => state.update(() => 'changed'),
      'locks.run': () => locks.run('free', () => 'ran'),
      'locks.run, without Redis': () => locks.run('free', () => 'ran', { withoutRedis: 'run' }),
      'locks.run, taken': () => locks.run('taken', () => 'ran', { withoutRedis: 'run' }),
      'lock.release': () => held.release(),
      'tenant.deleteAll': () => tenant(mine, 'acme').deleteAll(),
    };
    const outcomes: Record<string, unknown> = {};
    for (const [call, run] of Object.entries(calls))
      outcomes[call] = await run().catch((error) => {
        if (!(error instanceof RedisUnavailable)) return error.name;
        return error.code === code ? fails : error.code;
      });
    expect(outcomes).toEqual(expected[name]);
    expect(await status()).toMatchObject({ status: 'down', code });

    // The application may get no requests now, so nothing but the check can notice the end.
    await end(server);
    await eventually('it is healthy', async () => (await status()).status === 'up');
    const others = createSessions(theirs);
    await eventually('the logout is in Redis', async () => (await others.get('leaves')) === null);
    // What has failed is not written later.
    expect([await sessions.get('stays'), await others.get('new'), (await state.get()).value]).toEqual([
      'stored',
      null,
      'stored',
    ]);
    expect((await history.read('a')).messages).toEqual(['stored']);
  });
});

test.concurrent.for(['OOM', 'READONLY'] as const)('%s is still known after a stall', async (name, { expect }) => {
  const { code, begin, end } = refusals[name];
  const { server, mine, status } = await start(nodeRedis);
  await begin(server);
  await expect(createState(mine, 'a').set('changed')).rejects.toMatchObject({ code });
  server.freeze();
  await eventually('it has stalled', () => stateOf(mine).fault?.code === 'process/unresponsive');
  server.thaw();
  expect(await status()).toMatchObject({ status: 'down' });
  await eventually('it knows the refusal without a write', () => stateOf(mine).fault?.code === code);
  await end(server);
  await eventually('it is over', () => stateOf(mine).fault === null);
});

describe.each(openers)('%s', (_, open) => {
  test('a denial names the keys without the session ID, and lasts until the right is there', async () => {
    const { server, mine, status } = await start(open);
    await refusals['NOPERM for keys'].begin(server);
    const sessions = createSessions(mine);
    const message = `127.0.0.1:${server.port} doesn't let this client run SET on \`session:*\`.`;
    for (const id of ['secret', 'other']) await expect(sessions.set(id, 1)).rejects.toMatchObject({ message });
    expect(warnings.filter((text) => text.startsWith(message))).toHaveLength(1);
    const shown = "The server doesn't let this client run SET on `session:*`.";
    for (const _ of [1, 2]) expect(await status()).toMatchObject({ status: 'down', message: shown });
    // Sessions need no scripts.
    await server.call('ACL', 'SETUSER', 'app', '~session:*', '-eval');
    await sessions.set('secret', 1);
    expect(await status()).toMatchObject({ status: 'up' });
    expect(await server.call('DBSIZE')).toBe(1);
  });

  test('a script that is denied halfway may have written', async () => {
    const { server, mine, status } = await start(open);
    await server.call('ACL', 'SETUSER', 'app', '-zremrangebyrank');
    const denied = { code: 'auth/command-denied', mayHaveRun: true };
    await expect(createHistory(mine).append('a', 1)).rejects.toMatchObject(denied);
    expect(await status()).toMatchObject({ status: 'down', fix: expect.stringContaining('ZREMRANGEBYRANK') });
  });

  test('while the memory is full, what another process has deleted is gone', async () => {
    const { server, mine, theirs } = await start(open);
    const [cache, sessions] = [createCache(mine, { memoryTtl: 0 }), createSessions(mine, { every: '1h' })];
    await cache.get('a', () => 'old');
    await sessions.set('changed', 1);
    await refusals.OOM.begin(server);
    await Promise.all([sessions.set('changed', 2), sessions.set('new', 2)]);
    expect([await sessions.get('changed'), await sessions.get('new')]).toEqual([2, 2]);
    await createCache(theirs).delete('a');
    for (const id of ['changed', 'new']) await createSessions(theirs).destroy(id);
    expect([await sessions.get('new'), await sessions.get('changed')]).toEqual([null, null]);
    expect(await cache.get('a', () => 'new')).toBe('new');
    expect(await server.call('XLEN', 'session:logouts')).toBe(2);
  });
});
