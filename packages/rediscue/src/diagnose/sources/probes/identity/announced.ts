import { isForwarder } from '../../../../common/names/forwarders.ts';
import { parseAddress } from '../../../../common/network/address.ts';
import { isOwnMachine } from '../../../../common/network/own-machine.ts';
import { namedFields, parseInfo, text } from '../../../../redis/index.ts';
import { type Endpoint, endpointAt, endpointOfSocket, type Target } from '../../../../redis/target/index.ts';
import { hasPassword } from '../wire/entitled.ts';
import type { Ask } from './ask.ts';
import { programsAt } from './listening-program.ts';
import { isForwardedAlike, locateServer } from './local.ts';
import { farTunnel, isRemembered, rememberTunnel, rememberUnknownTunnel, tunnelAt } from './tunnels.ts';

const isAnnouncedLoopback = ({ announcedBy, via, host, port }: Endpoint, { fact }: Target): boolean =>
  announcedBy !== undefined &&
  via === undefined &&
  isOwnMachine(host) &&
  !fact.addresses.some((named) => named.host === host && named.port === port);

/**
 * A loopback address means the machine of the server that announces it. Says why that isn't ours, as a clause, or why
 * it may not be and so gets no password. Null if the address is forwarded to that machine, and for all other addresses.
 */
export async function whyFarAddress(endpoint: Endpoint, target: Target, ask: Ask): Promise<string | null> {
  if (!isAnnouncedLoopback(endpoint, target)) return null;
  const { path, addresses } = target.fact;
  const entries = path === null ? addresses.map(({ host, port }) => endpointAt(host, port)) : [endpointOfSocket(path)];
  const ownTunnel = async () => ((await programsAt(endpoint)).every(isForwarder) ? tunnelAt(endpoint) : null);
  let why: string | null = null;
  for (const entry of entries.filter(({ host }) => isOwnMachine(host))) {
    const seen = await tunnelAtEntry(entry);
    // Asking the entry would cost one more connection for each node of a group that is all forwarded.
    if (seen !== null && isRemembered(entry, seen) && (await ownTunnel())?.destination === seen.destination)
      return null;
    const tunnel = await farTunnel(entry, seen, async () => {
      const [reply] = (await ask(entry, ['INFO'])).replies;
      return reply === undefined ? null : Object.fromEntries(parseInfo(reply) ?? []);
    });
    if (tunnel === null) continue;
    const own = await ownTunnel();
    if (own?.destination === tunnel.destination) return null;
    const other = own === null ? '' : `, in the same tunnel: the ${own.program} on that port may lead elsewhere`;
    const where = `it is on the machine that ${tunnel.program} forwards ${entry.subject} to`;
    why ??= `${where}. Forward port ${endpoint.port} too${other}`;
  }
  return why ?? whyUnproven(endpoint, entries, target, ask);
}

/** Any program can be a tunnel, so a password needs evidence that the announcing server is on this machine. */
async function whyUnproven(endpoint: Endpoint, entries: Endpoint[], target: Target, ask: Ask): Promise<string | null> {
  if (!hasPassword(target)) return null;
  for (const server of announcersOf(endpoint, entries)) if (await sharesLoopback(server, endpoint, ask)) return null;
  return (
    `nothing shows that ${endpoint.announcedBy}, which announces it, runs on this machine, so it got no password. ` +
    `Run this on that server's machine, or forward port ${endpoint.port} in the same tunnel`
  );
}

/** A server that was itself announced at a loopback address is where the target's own addresses lead. */
function announcersOf({ announcedBy = '' }: Endpoint, entries: Endpoint[]): Endpoint[] {
  const named = entries.filter(({ subject }) => subject === announcedBy);
  const address = parseAddress(announcedBy);
  if (named.length > 0) return named;
  return !address || isOwnMachine(address.host)
    ? entries
    : [{ ...endpointAt(address.host, address.port), announcedBy }];
}

/** Whether a server was local when it last answered, by its subject. Also by the subjects of it and an address. */
const wasLocal = new Map<string, boolean>();

/** Whether `announced` means the same here as on `server`. While that can't be asked, its last answer counts. */
async function sharesLoopback(server: Endpoint, announced: Endpoint, ask: Ask): Promise<boolean> {
  const pair = `${server.subject} ${announced.subject}`;
  const now = await whereaboutsOf(server, ask);
  if (now === 'down' || now === 'silent') {
    // The replicas of a primary that died before this command began have to stay within reach.
    const known = wasLocal.get(pair) ?? wasLocal.get(server.subject);
    return known ?? (now === 'down' ? isOwnMachine(server.host) : isForwardedAlike(server, announced));
  }
  const shares = now === 'here' || (await isForwardedAlike(server, announced));
  wasLocal.set(server.subject, now === 'here').set(pair, shares);
  if (!shares && isOwnMachine(server.host)) rememberUnknownTunnel(server);
  return shares;
}

/** For callers that keep what a server announces, and open it later. */
export async function noteEntry(endpoint: Endpoint): Promise<void> {
  if (endpoint.announcedBy === undefined && isOwnMachine(endpoint.host))
    rememberTunnel(endpoint, await tunnelAtEntry(endpoint));
}

/**
 * For a Sentinel whose port has no visible program, as with another user's tunnel: it knows its servers' run IDs. Only
 * a server without a password can be compared, because it must not get one first.
 */
export async function whyNotMonitored(endpoint: Endpoint, target: Target, ask: Ask): Promise<string | null> {
  const [by, { primaryName }] = [parseAddress(endpoint.announcedBy ?? ''), target.fact];
  if (!by || primaryName === null || !isOwnMachine(by.host) || !isAnnouncedLoopback(endpoint, target)) return null;
  const sentinel = endpointAt(by.host, by.port);
  const isNamed = target.fact.addresses.some(({ host, port }) => host === by.host && port === by.port);
  if (!isNamed || (await programsAtEntry(sentinel)).length > 0) return null;
  const { replies } = await ask(sentinel, ['SENTINEL', 'MASTER', primaryName], ['SENTINEL', 'SLAVES', primaryName]);
  const [primary = null, replicas] = replies;
  const listed = [primary, ...(Array.isArray(replicas) ? replicas : [])]
    .map((reply) => namedFields(reply))
    .find((each) => text(each?.get('ip')) === endpoint.host && Number(text(each?.get('port'))) === endpoint.port);
  const expected = text(listed?.get('runid'));
  if (!expected || /down|disconnected/.test(text(listed?.get('flags')) ?? '')) return null;
  const unannounced = endpointAt(endpoint.host, endpoint.port);
  const [info = null, hello] = (await ask(unannounced, ['INFO'], ['PUBSUB', 'NUMSUB', '__sentinel__:hello'])).replies;
  // After a restart, Sentinel has the old ID for some seconds, but it subscribes as soon as it is connected.
  const isUnwatched = Array.isArray(hello) && Number(hello[1]) === 0;
  return isUnwatched && (parseInfo(info)?.get('run_id') ?? expected) !== expected
    ? `it isn't the server that the Sentinel ${sentinel.subject} monitors: its run ID differs`
    : null;
}

/** All servers of a group are opened at about the same time. */
const keptMs = 2000;
const tunnelAtEntry = keptForAWhile(tunnelAt);
const programsAtEntry = keptForAWhile(programsAt);
const whereaboutsOf = keptForAWhile(locateServer);

function keptForAWhile<Found, More extends unknown[]>(
  find: (entry: Endpoint, ...more: More) => Promise<Found>,
): (entry: Endpoint, ...more: More) => Promise<Found> {
  const recent = new Map<string, { at: number; found: Promise<Found> }>();
  return (entry, ...more) => {
    const known = recent.get(entry.subject);
    if (known !== undefined && performance.now() - known.at < keptMs) return known.found;
    const found = find(entry, ...more);
    recent.set(entry.subject, { at: performance.now(), found });
    return found;
  };
}
