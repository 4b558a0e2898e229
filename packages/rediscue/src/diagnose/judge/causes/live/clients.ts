import { isLoopback } from '../../../../common/network/own-machine.ts';
import { plural } from '../../../../common/text/plural.ts';
import type { ClientGroup } from '../../../../facts/servers/server.ts';
import type { EndpointView } from '../define.ts';
import { runningContainer } from './containers.ts';
import { keyCounts } from './server.ts';

/** The apps that are connected, the one with the most of something first. Those that have none of it are left out. */
export const appsBy = (at: EndpointView, amount: (app: ClientGroup) => number | undefined): ClientGroup[] =>
  (at.value('clients')?.groups ?? [])
    .filter((app) => (amount(app) ?? 0) > 0)
    .sort((a, b) => (amount(b) ?? 0) - (amount(a) ?? 0));

/** `importer at 192.0.2.7`, `importer on 3 hosts`, `user shop at 192.0.2.7`, or only the host. */
export function appText({ name, user, library, host, hosts }: ClientGroup): string {
  const called = name || (user !== '' && user !== 'default' ? `user ${user}` : library.split(' ', 1)[0]);
  if (!called) return host;
  return hosts > 1 ? `${called} on ${plural(hosts, 'host')}` : `${called} at ${host}`;
}

/** The value that selects this app in `rediscue run kill-clients`. */
export const killedAs = ({ name, host }: ClientGroup): string =>
  name === '' || name.includes('*') ? host : `name:${name}`;

/** Nobody else is connected, and no key shows a client that only connects now and then. */
export const isUnused = (at: EndpointView): boolean => at.value('clients')?.total === 0 && keyCounts(at)?.keys === 0;

/** The engine's facts have no netmask. It gives out addresses in order, so neighbours differ in the last part. */
const subnetOf = (address: string): string => address.replace(/[\da-f]+$/i, '');

/** The hosts of the clients that come from another machine. A container's neighbours and its own host aren't such. */
export function networkClients(at: EndpointView): string[] {
  const { byAddress = [], ownHosts = [] } = at.value('clients') ?? {};
  const subnets = runningContainer(at)?.networks.flatMap(({ address }) => (address ? subnetOf(address) : [])) ?? [];
  const isBeside = (host: string) =>
    subnets.length > 0 && (ownHosts.includes(host) || subnets.includes(subnetOf(host)));
  return byAddress
    .map(({ address }) => address)
    .filter((host) => !host.startsWith('/') && !isLoopback(host) && !isBeside(host));
}
