import { connections } from '../host/client-programs.ts';
import type { InspectedContainer } from './inspect.ts';

type Entry = InspectedContainer['entry'];

const has = ({ networks }: Entry, host: string): boolean => networks.some(({ address }) => address === host);

/** The container with most of a server's connections. A full server can't be asked, but the kernel lists them. */
export function mainClientOf(server: Entry, others: readonly InspectedContainer[]): Pick<Entry, 'mainClient'> {
  // The process of an engine in a virtual machine is not here. Another one with its ID has other addresses.
  const all = server.pid ? connections(server.pid).filter(({ local }) => has(server, local.host)) : [];
  const mainClient = others
    .map(({ entry }) => ({
      name: entry.name,
      count: all.filter(({ remote }) => has(entry, remote.host)).length,
      total: all.length,
    }))
    .find(({ count, total }) => count > total / 2);
  return mainClient ? { mainClient } : {};
}
