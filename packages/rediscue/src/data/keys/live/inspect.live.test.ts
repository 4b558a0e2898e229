import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startServer, World } from '../../../../../../testbed/index.ts';
import { paces } from '../pace/governor.ts';
import { prefixesOf } from '../prefixes/prefixes-of.ts';
import { addressOf } from './address.fixture.ts';
import { type InspectOptions, inspectServers } from './inspect.ts';
import type { ServerAddress } from './server.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

const signal = new AbortController().signal;
const look = (addresses: ServerAddress[], more: Partial<InspectOptions> = {}) =>
  inspectServers([addresses], { pace: paces.gentle, database: null, signal, ...more });

describe('inspectServers', () => {
  it('sees every key of every database, with what the server says of it', async () => {
    const server = await startServer(world);
    const client = await server.client();
    await client.call('DEBUG', 'POPULATE', '3000', 'page', '100');
    await client.call('SELECT', '3');
    await client.call('HSET', Buffer.from([0xff, 0x00, 0x0a]), 'field', 'x'.repeat(1000));
    await client.call('SET', 'soon', 'over', 'PX', '90000');
    const bytes = Number(await client.call('MEMORY', 'USAGE', 'soon'));
    const { keyspace, total, notChecked } = await look([addressOf(server)]);
    expect({ total, keys: keyspace.keys, notChecked }).toEqual({ total: 3002, keys: 3002, notChecked: [] });
    expect([...keyspace.types].map(([type, { keys }]) => [type, keys])).toEqual([
      ['string', 3001],
      ['hash', 1],
    ]);
    expect(keyspace.withoutExpiry.keys).toBe(3001);
    expect(keyspace.biggest.keys.find(({ name }) => name.equals(Buffer.from([0xff, 0x00, 0x0a])))).toBeDefined();
    expect((await look([addressOf(server)], { database: 3, match: 'so*' })).keyspace).toMatchObject({ keys: 1, bytes });
    client.close();
  });

  it('is content with a sample', async () => {
    const server = await startServer(world);
    await server.call('DEBUG', 'POPULATE', '20000', 'page', '100');
    const { keyspace, total } = await look([addressOf(server)], { sample: 1000 });
    expect(total).toBe(20_000);
    expect(keyspace.keys).toBeGreaterThanOrEqual(1000);
    expect(keyspace.keys).toBeLessThan(1200);
    // The user may read 1,111 keys.
    await server.call('ACL', 'SETUSER', 'default', 'resetkeys', '~page:2*');
    const limited = await look([addressOf(server)], { sample: 1000 });
    expect(limited).toMatchObject({ total: 20 * limited.keyspace.keys, isWhole: false });
  });

  it('continues where it was when its connection is cut, and counts no key twice', async () => {
    const server = await startServer(world);
    await server.call('DEBUG', 'POPULATE', '6000', 'page', '100');
    const sockets: { destroy(): void }[] = [];
    const { keyspace } = await look([addressOf(server, { sockets })], {
      onProgress: () => sockets.length < 4 && sockets.at(-1)?.destroy(),
    });
    expect(sockets.length).toBe(4);
    expect(prefixesOf(keyspace.prefixes).get(0)?.keys).toBe(6000);
  });

  it('lists fewer names at a time if they are too long for one answer', async () => {
    const server = await startServer(world);
    const client = await server.client();
    // A server lists at least one bucket of its table: 14 of these names fit, and never share one.
    for (let n = 0; n < 60; n += 1) await client.call('SET', `${'n'.repeat(7000)}${n}`, 'value');
    for (const pace of [paces.gentle, paces.fast])
      expect((await look([addressOf(server, { replyBytes: 100_000 })], { pace })).keyspace.keys).toBe(60);
    client.close();
  });

  it('does not continue on a server that was restarted', async () => {
    const server = await startServer(world);
    await server.call('DEBUG', 'POPULATE', '6000', 'page', '100');
    let restarted: Promise<unknown> | null = null;
    const address = addressOf(server);
    const open = async (until: AbortSignal) => {
      await restarted;
      return address.open(until);
    };
    const onProgress = () => {
      restarted ??= server.stop('SIGKILL').then(() => server.start());
    };
    // Pages are small and waits are long, so that it cannot be over before the server is.
    await expect(
      look([{ ...address, open }], { onProgress, pace: { ...paces.gentle, maxCpu: 0.005 } }),
    ).rejects.toMatchObject({ code: 'keys/server-lost' });
  });

  it('uses the next server when the first cannot be reached, and reports what a user may not see', async () => {
    const server = await startServer(world);
    const client = await server.client();
    for (const key of ['mine:1', 'mine:2', 'other:1']) await client.call('SET', key, 'value', 'EX', '900');
    await client.call('ACL', 'SETUSER', 'default', 'resetkeys', '~mine:*', '-memory|usage', '-pttl');
    const nowhere = { name: 'nowhere', open: () => Promise.reject(new Error('no way')) };
    const { keyspace, notChecked } = await look([nowhere, addressOf(server)]);
    expect(keyspace).toMatchObject({ keys: 2, withoutExpiry: { keys: 0 } });
    expect(notChecked.map(({ what }) => what)).toEqual([
      expect.stringMatching(/^1 key of /),
      expect.stringMatching(/^the size of keys of /),
      expect.stringMatching(/^the TTL of keys of /),
    ]);
    client.close();
  });
});
