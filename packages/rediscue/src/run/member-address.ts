import { isIP } from 'node:net';
import { parseAddress } from '../common/address.ts';
import { isOwnMachine } from '../common/own-machine.ts';
import { ProbeContext } from '../diagnose/probes/context.ts';
import { reachable } from '../diagnose/probes/open-server.ts';
import { resolveHost } from '../diagnose/probes/wire/resolve.ts';
import { announcedAt, type Endpoint, reachedPort, type Target } from '../redis/target/index.ts';

const budgetMs = 20_000;

/** A primary or replica that the server `by` names, with the way there if only containers know its address. */
export async function withRoute(
  member: Endpoint,
  by: Endpoint,
  target: Target,
  signal: AbortSignal,
): Promise<Endpoint> {
  if (isOwnMachine(member.host) || target.routes?.[member.subject]) return member;
  const environment = target.containers?.environment ?? process.env;
  const context = new ProbeContext({ budgetMs, windowMs: 0, write: false, project: '.', environment }, signal);
  const { routeToNeighbour } = await import('../diagnose/probes/machine.ts');
  const via = await routeToNeighbour(member, await reachable(by, target, signal).catch(() => by), context);
  return via === undefined ? member : { ...member, via };
}

/**
 * The member that a host name leads to. A replica calls its primary by name, but a primary lists its replicas by
 * address, so no server announces that name after a failover.
 */
export async function memberCalled(
  name: string,
  members: readonly Endpoint[],
  target: Target,
  signal: AbortSignal,
): Promise<Endpoint | null> {
  const [address, [entry]] = [parseAddress(name), members];
  if (!address || !entry || isIP(address.host) !== 0 || members.length === 1) return null;
  const called = await withRoute(announcedAt(address.host, address.port, entry), entry, target, signal);
  if (called.via?.container) return members.some(({ via }) => via?.container === called.via?.container) ? called : null;
  const leadsTo = called.via ? [called.via] : (await resolveHost(called.host, (ms) => ms, signal)).addresses;
  const isMember = (host: string) =>
    members.some((each) => (each.via?.address ?? each.host) === host && reachedPort(each) === reachedPort(called));
  return leadsTo.length > 0 && leadsTo.every((each) => isMember(each.address)) ? called : null;
}
