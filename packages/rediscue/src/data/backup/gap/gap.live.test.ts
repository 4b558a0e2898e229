import { join } from 'node:path';
import { expect, test } from 'vitest';
import { startServer, World } from '../../../../../../testbed/index.ts';
import { parseTarget } from '../../../redis/target/index.ts';
import { saveCurrentData } from '../restore/safety-copy.ts';
import { openStore } from '../stores/index.ts';
import { Gap } from './gap.ts';

const { signal } = new AbortController();

test("a recording counts for no client's WAIT, and holds up no shutdown", async () => {
  await using world = new World();
  const server = await startServer(world, { config: { 'shutdown-timeout': '3600' } });
  const target = parseTarget(`redis://127.0.0.1:${server.port}`, { kind: 'argument', name: null, place: null }, {});
  const request = { target, isForUndo: true, signal };
  await using gap = await Gap.open({ ...request, folder: world.folder, replaces: 'all', acceptsDataLoss: false });
  const store = await openStore(join(world.folder, 'store'), {});
  await saveCurrentData({ ...request, store, gap, keys: null, safety: null });
  const client = await server.client();
  await client.call('SET', 'a', '1');
  expect(await client.call('WAIT', '1', '1500')).toBe(0);
  await client.call('SET', 'b', '1');
  // Redis 7.0 crashes at a SHUTDOWN from a client that has sent WAIT.
  void server.call('SHUTDOWN').catch(() => undefined);
  await server.logs('ready to exit');
});
