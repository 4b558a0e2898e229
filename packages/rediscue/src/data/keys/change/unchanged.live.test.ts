import { Readable } from 'node:stream';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { eventually, startProxy, startServer, World } from '../../../../../../testbed/index.ts';
import { addressOf } from '../live/address.fixture.ts';
import { LiveServer } from '../live/server.ts';
import { deleteKeys } from './delete.ts';
import { restoreKeys } from './restore.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

const { signal } = new AbortController();
const ignore = (): void => undefined;

/** A server with the counters `key:0` to `key:19`. */
async function start(rules: string[], isCluster = false) {
  const started = await startServer(world, { config: isCluster ? { 'cluster-enabled': 'yes' } : {} });
  const app = await started.client();
  if (isCluster) {
    await app.call('CLUSTER', 'ADDSLOTS', ...Array.from({ length: 16_384 }, (_, slot) => `${slot}`));
    await eventually('the cluster is up', async () => String(await app.call('CLUSTER', 'INFO')).includes('state:ok'));
  }
  for (let id = 0; id < 20; id++) await app.call('SET', `key:${id}`, '0', 'EX', '1000');
  await app.call('ACL', 'SETUSER', 'default', ...rules);
  const proxy = await startProxy(world, started.port);
  const server = await LiveServer.open(addressOf(proxy), signal);
  world.defer(() => server.close());
  const file: Buffer[] = [];
  const remove = (afterCopy: (copies: Buffer) => unknown = ignore) => {
    const keep = async (copies: Buffer): Promise<void> => {
      file.push(copies);
      await afterCopy(copies);
    };
    return deleteKeys(server, '*', keep, signal, ignore);
  };
  return {
    app,
    proxy,
    server,
    remove,
    undo: () => restoreKeys(Readable.from(file), [{ server, slots: null }], ignore),
  };
}

describe.each([
  { name: 'with scripts', rules: ['-@transaction'] },
  { name: 'with WATCH', rules: ['-@scripting'] },
  { name: 'with scripts in a cluster', rules: ['-@transaction'], isCluster: true },
  { name: 'with WATCH in a cluster', rules: ['-@scripting'], isCluster: true },
  { name: 'with neither', rules: ['-@scripting', '-@transaction'], unguarded: 19 },
  { name: 'with WATCH but no EXEC', rules: ['-@scripting', '-exec'], unguarded: 19 },
])('$name', ({ rules, isCluster, unguarded }) => {
  test('a key that is written after its copy is copied again, and a hot key stays', async () => {
    const { app, remove, undo } = await start(rules, isCluster);
    const writes = new Set<[string, string, ...string[]]>([
      ['SET', 'key:2', 'new', 'KEEPTTL'],
      ['PERSIST', 'key:3'],
      ['EXPIRE', 'key:4', '500'],
      ['EXPIRE', 'key:5', '5000'],
    ]);
    const done = await remove(async (copies) => {
      await app.call('INCR', 'key:9');
      for (const write of writes) if (copies.includes(write[1]) && writes.delete(write)) await app.call(...write);
    });
    expect(done).toEqual({ deleted: 19, changing: 1, unguarded, tooBig: 0, failed: 0, firstFailure: null });
    expect(String(await app.call('KEYS', '*'))).toBe('key:9');
    expect(await undo()).toMatchObject({ restored: 19, left: 1, failed: 0 });
    expect(String(await app.call('GET', 'key:2'))).toBe('new');
    expect(await app.call('TTL', 'key:3')).toBe(-1);
    expect(await app.call('TTL', 'key:4')).toBeLessThan(600);
    expect(await app.call('TTL', 'key:5')).toBeGreaterThan(4000);
  });
});

test.each(['-@transaction', '-@scripting'])('%s: no write of a busy writer is lost', async (rule) => {
  const { app, remove, undo } = await start([rule]);
  const acknowledged = new Map<string, string>();
  let isDone = false;
  const write = async (): Promise<void> => {
    for (let count = 0; !isDone; count++) {
      const key = `key:${count % 20}`;
      if ((await app.call('SET', key, `${count}`, 'XX')) !== null) acknowledged.set(key, `${count}`);
    }
  };
  const writing = write();
  const { deleted, changing = 0 } = await remove();
  isDone = true;
  await writing;
  expect(deleted + changing).toBe(20);
  await undo();
  for (const [key, value] of acknowledged) expect(String(await app.call('GET', key))).toBe(value);
});

test("the undo doesn't bring back a key that the app deleted after its copy", async () => {
  const { app, remove, undo } = await start([]);
  expect(await remove((copies) => copies.includes('key:7') && app.call('DEL', 'key:7'))).toMatchObject({ deleted: 19 });
  expect(await undo()).toMatchObject({ restored: 19, left: 0, failed: 0 });
  expect(await app.call('EXISTS', 'key:7')).toBe(0);
});

test('the undo brings back a key whose script ran again after a cut connection', async () => {
  const { proxy, remove, undo } = await start([]);
  proxy.loseAnswerTo(/UNLINK/, () => setTimeout(proxy.cut, 200));
  await remove();
  expect(await undo()).toMatchObject({ restored: 20, left: 0 });
});

test('the undo brings back a key that SCAN named twice', async () => {
  const { server, remove, undo } = await start([]);
  server.keys = async function* () {
    yield [Buffer.from('key:1'), Buffer.from('key:1')];
  };
  await remove();
  expect(await undo()).toMatchObject({ restored: 1, left: 0 });
});

test('a write just before a transaction keeps only its own key', async () => {
  const { app, server, remove } = await start(['-@scripting']);
  const once = server.once.bind(server);
  server.once = (commands) => app.call('INCR', 'key:9').then(() => once(commands));
  expect(await remove()).toMatchObject({ deleted: 19, changing: 1, failed: 0 });
});

test.each(['-@transaction', '-@scripting'])('%s: keys are deleted while the memory is full', async (rule) => {
  const { app, remove } = await start([rule]);
  await app.call('CONFIG', 'SET', 'maxmemory', '1');
  expect(await remove()).toMatchObject({ deleted: 20, failed: 0 });
});

test("a user who may not delete gets the server's own refusal", async () => {
  const { remove } = await start(['-unlink']);
  expect(await remove()).toMatchObject({ deleted: 0, failed: 20, firstFailure: expect.stringContaining('NOPERM') });
});

test("what its script calls isn't taken for the load of an app", async () => {
  const { app, server, remove } = await start([]);
  // This keeps out the diagnoses of other tests. Open connections stay logged in.
  await app.call('CONFIG', 'SET', 'requirepass', world.secret());
  const ofOthers = async () => Number(await app.info('total_commands_processed')) - server.pacer.commands;
  const before = await ofOthers();
  await remove();
  // The first INFO.
  expect((await ofOthers()) - before).toBe(1);
});
