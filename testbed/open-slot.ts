import type { Server } from './server.ts';

/**
 * Begins a reshard in a cluster of `startCluster`: slot 3300, with the keys `{b}:1` and so on, goes from the first node
 * to the second. The result moves some of them.
 */
export async function openSlot(nodes: readonly Server[], keys: number): Promise<(count: number) => Promise<void>> {
  const [from, to] = nodes as [Server, Server];
  await from.call('EVAL', `for i = 1, ${keys} do redis.call('SET', '{b}:' .. i, i) end`, '1', '{b}');
  await from.call('SLOWLOG', 'RESET');
  await to.call('CLUSTER', 'SETSLOT', '3300', 'IMPORTING', String(await from.call('CLUSTER', 'MYID')));
  await from.call('CLUSTER', 'SETSLOT', '3300', 'MIGRATING', String(await to.call('CLUSTER', 'MYID')));
  return async (count) => {
    const names = (await from.call('CLUSTER', 'GETKEYSINSLOT', '3300', String(count))) as string[];
    await from.call('MIGRATE', '127.0.0.1', String(to.port), '', '0', '5000', 'KEYS', ...names.map(String));
  };
}
