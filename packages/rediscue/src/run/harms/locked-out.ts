// Which clients a change would lock out of a server.
import { isIP } from 'node:net';
import { clientHost } from '../../common/network/address.ts';
import { isLoopback } from '../../common/network/own-machine.ts';
import { someOf } from '../../common/text/some-of.ts';
import type { EndpointView } from '../../diagnose/judge/causes/view.ts';
import { isApplication, ownName } from '../../diagnose/sources/probes/server/own-traces.ts';
import { type ClientLine, parseClientList } from '../../redis/index.ts';
import { takeSample } from '../../redis/monitor.ts';
import { runErrors } from '../contract/errors.ts';
import type { Situation } from '../plan/runbook.ts';
import { type RunServer, RunServers } from '../servers/server.ts';
import { findOtherApps } from './other-apps.ts';

/** Long enough for an app that connects for each request, and is in use. */
const watchMs = 3000;
const sampleBytes = 16 * 1024 * 1024;

/** Null if the server doesn't list them. */
async function listClients(server: RunServer): Promise<ClientLine[] | null> {
  const [reply = null] = await server.all([['CLIENT', 'LIST']]);
  return parseClientList(reply) ?? null;
}

/** A client of a Unix socket, or a script, has no IP address. */
const networkHosts = (addresses: readonly string[]): string[] =>
  [...new Set(addresses.map(clientHost))].filter((host) => isIP(host) !== 0 && !isLoopback(host));

/** The addresses that send commands for a while. Empty if the server refuses MONITOR. */
async function watchSenders(subject: string, { target, project, tools: { signal } }: Situation): Promise<string[]> {
  // MONITOR uses up its connection.
  await using fresh = new RunServers({ target, folder: '', signal, project });
  const { connection } = await fresh.get(subject);
  const { commands } = await takeSample(connection, { ms: watchMs, bytes: sampleBytes }, signal);
  return commands.map(({ client }) => client);
}

/**
 * Throws `run/not-possible` if protected mode would refuse a client, a replica or a Sentinel. Their open connections
 * stay, so no check after the change would notice it.
 */
export async function refuseProtectedMode(at: EndpointView, situation: Situation): Promise<void> {
  if (at.get('auth')?.openWithoutLogin !== true) return;
  const server = await situation.tools.server(at.subject);
  const clients = await listClients(server);
  if (clients === null)
    throw runErrors.notPossible({
      why: `${at.subject} doesn't list its clients, and protected mode locks out those of other machines`,
      instead: 'If it has none, add --break-clients.',
    });
  // Its own primary doesn't connect to it.
  const connected = networkHosts(clients.filter(({ flags }) => !flags.includes('M')).map(({ address }) => address));
  const hosts = connected.length > 0 ? connected : networkHosts(await watchSenders(at.subject, situation));
  if (hosts.length === 0) return;
  throw runErrors.notPossible({
    why: `protected mode would lock out the clients of ${at.subject} at ${someOf(hosts)}`,
    instead: 'To lock them out, add --break-clients. Or set a password instead: rediscue run set-app-password',
  });
}

/**
 * Throws `run/not-possible` if a user's first password would lock out an app that doesn't get it. Those at `appHosts`
 * get it, and so does the project's app on this machine, which connects from where we do.
 */
export async function refuseFirstPassword(
  at: EndpointView,
  user: string,
  appHosts: readonly string[],
  { tools, project }: Situation,
): Promise<void> {
  const clients = (await listClients(await tools.server(at.subject))) ?? [];
  const own = networkHosts(clients.filter(({ name }) => name === ownName).map(({ address }) => address));
  const apps = clients.filter((client) => isApplication(client) && (client.user || 'default') === user);
  const known = [...own, ...(at.value('clients')?.ownHosts ?? []), ...appHosts];
  const addresses = apps.map(({ address }) => address);
  const hosts = networkHosts(addresses).filter((host) => !known.includes(host));
  const others = hosts.length > 0 ? [] : findOtherApps(addresses, project);
  if (hosts.length + others.length === 0) return;
  const who = hosts.length > 0 ? `the clients of ${at.subject} at ${someOf(hosts)}` : someOf(others);
  throw runErrors.notPossible({
    why: `a password would lock out ${who}, which Rediscue can't give it to`,
    instead: 'If you give them the password yourself, or want them locked out, add --set break-clients=yes.',
  });
}
