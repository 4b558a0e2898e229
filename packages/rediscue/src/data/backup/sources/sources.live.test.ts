import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, it } from 'vitest';
import {
  Authority,
  eventually,
  freePort,
  type Server,
  startProxy,
  startSentinels,
  startServer,
  tlsOnly,
  World,
} from '../../../../../../testbed/index.ts';
import { parseTarget } from '../../../redis/target/index.ts';
import { createBackup } from '../create/index.ts';
import type { Manifest } from '../format/manifest.ts';
import { extraContent } from '../restore/extras.ts';
import { type BackupStore, openStore } from '../stores/index.ts';
import { findSources } from './find.ts';
import { assertNoneLost } from './own-snapshot.ts';

const { signal } = new AbortController();

let world: World;
let store: BackupStore;
beforeAll(async () => {
  world = new World();
  store = await openStore(join(world.folder, 'store'), {});
});
afterAll(() => world.end());

const save = (url: string): Promise<Manifest> =>
  createBackup({
    target: parseTarget(url, { kind: 'argument', name: null, place: null }, {}),
    store,
    encrypt: null,
    incident: false,
    onProgress: () => undefined,
    signal,
  });

/**
 * A new replica says that its link is up before its primary lists it as online, and gets writes even later. WAIT counts
 * only the writes of its own connection.
 */
async function replicateKey(primary: Server): Promise<void> {
  const client = await primary.client();
  // A write before the first sync has offset 0, so WAIT also counts a replica that is still loading the snapshot.
  for (const state of ['is listed', 'has the key']) {
    await client.call('SET', 'a', '1');
    await eventually(`the replica ${state}`, async () => Number(await client.call('WAIT', '1', '1000')) === 1);
  }
  client.close();
}

it('takes the snapshot from a replica, however the primary is named, and what Sentinels know with it', async () => {
  const { primary, replicas, sentinels, target } = await startSentinels(world, {
    sentinels: 2,
    replicas: 1,
    // A replica that a Sentinel considers down is no source.
    lines: { 'sentinel down-after-milliseconds': 'mymaster 60000' },
  });
  await replicateKey(primary);
  await eventually('the Sentinel has checked the replica', async () =>
    String(await sentinels[0]?.call('SENTINEL', 'REPLICAS', 'mymaster')).includes('master-link-status,ok'),
  );
  const source = { server: `127.0.0.1:${replicas[0]?.port}`, role: 'replica' };
  expect(await save(`redis://127.0.0.1:${primary.port}`)).toMatchObject({ shards: [{ source, keys: 1 }] });

  const watched = await save(target());
  expect(watched).toMatchObject({
    shards: [{ source, keys: 1 }],
    extras: [{ what: 'acl' }, { what: 'configuration' }, { what: 'sentinel', shard: null }],
    notSaved: [],
  });
  const view = String(
    await extraContent({ store, decrypt: null }, watched.extras[2] as Manifest['extras'][number], signal),
  );
  expect(view).toContain(
    `sentinel monitor mymaster 127.0.0.1 ${primary.port} 2\nsentinel down-after-milliseconds mymaster 60000\n`,
  );
  expect(view).toContain(
    `sentinel known-replica mymaster 127.0.0.1 ${replicas[0]?.port}\nsentinel known-sentinel mymaster 127.0.0.1 ` +
      `${sentinels[1]?.port} `,
  );
  // A Sentinel would watch for ever over what it takes for a replica.
  expect(await sentinels[0]?.call('SENTINEL', 'REPLICAS', 'mymaster')).toHaveLength(1);
});

it('saves what was written before, whatever the replica has', async () => {
  const primary = await startServer(world);
  const proxy = await startProxy(world, primary.port);
  await startServer(world, { config: { replicaof: `127.0.0.1 ${proxy.port}` } });
  const url = `redis://127.0.0.1:${primary.port}`;
  await replicateKey(primary);
  expect(await save(url)).toMatchObject({ shards: [{ source: { role: 'replica' }, keys: 1 }] });
  proxy.hold();
  await primary.call('SET', 'b', '1');
  expect(await save(url)).toMatchObject({ shards: [{ source: { role: 'primary' }, keys: 2 }] });
});

it('saves over TLS', async () => {
  const authority = new Authority(world);
  const port = await freePort();
  const own = authority.issue('server');
  const server = await startServer(world, {
    port,
    tls: true,
    config: tlsOnly(port, authority, own),
    login: { tls: { ca: authority.certificate } },
  });
  await server.call('SET', 'a', '1');
  expect(await save(`rediss://127.0.0.1:${port}?ssl_ca_certs=${authority.certificate}`)).toMatchObject({
    shards: [{ keys: 1 }],
    extras: [{}, {}],
  });
});

it('no server writes over the snapshot from which it could still get its data back', async () => {
  const server = await startServer(world, { config: { 'repl-diskless-sync': 'no', appendonly: 'yes' } });
  const target = parseTarget(`redis://127.0.0.1:${server.port}`, { kind: 'argument', name: null, place: null }, {});
  const look = async () => assertNoneLost(target, await findSources(target, signal), signal);
  await expect(look()).rejects.toMatchObject({ code: 'backup/server-empty' });
  await server.call('SET', 'a', '1');
  await look();
  await server.call('FLUSHALL');
  await server.call('CONFIG', 'SET', 'appendonly', 'no');
  await look();
});

it('nor does one that has got new keys since it ignored its snapshot', async () => {
  const server = await startServer(world, { config: { 'repl-diskless-sync': 'no', appendonly: 'yes' } });
  await server.call('CONFIG', 'SET', 'appendonly', 'no');
  await sleep(2000);
  await server.call('MSET', 'a', '1', 'b', '2', 'c', '3');
  await server.call('SAVE');
  // The snapshot must be clearly older than the next start.
  await sleep(2000);
  await server.stop('SIGKILL');
  await server.start();
  await eventually('it has loaded its files', () => server.call('SET', 'new', '1'));
  const target = parseTarget(`redis://127.0.0.1:${server.port}`, { kind: 'argument', name: null, place: null }, {});
  await expect(assertNoneLost(target, await findSources(target, signal), signal)).rejects.toThrow("didn't load");
});
