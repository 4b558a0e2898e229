// Evidence that a server runs on this machine. Only then does a loopback address that it announces mean this machine.
import { basename } from 'node:path';
import { parseAddress } from '../../../../common/network/address.ts';
import { isOwnMachine, plainAddress } from '../../../../common/network/own-machine.ts';
import { sharesOurFiles } from '../../../../common/os/local-server.ts';
import { hasProc } from '../../../../common/os/proc.ts';
import { commandOf } from '../../../../common/os/process-table.ts';
import { asObject } from '../../../../common/values/json.ts';
import { parseClientList, parseInfo, text } from '../../../../redis/index.ts';
import type { Endpoint } from '../../../../redis/target/index.ts';
import { covers } from '../host/find-server.ts';
import { containerOf } from '../host/process-fact.ts';
import { readMachine } from '../host/processes.ts';
import type { Answers, Ask } from './ask.ts';
import { processesNamedBy } from './forwarded.ts';
import { isServerProgram, processesAt } from './listening-program.ts';

const engineMs = 2000;

/** A server's own process has that address. Another user's is known by its title and the owner of the socket. */
export async function isHeldByServer(server: Endpoint): Promise<boolean> {
  if (!isOwnMachine(server.host)) return false;
  if ((await processesAt(server, isServerProgram)).length > 0) return true;
  if (!hasProc() || server.path !== null) return false;
  return readMachine(0).servers.some(
    ({ isElsewhere, listeners }) =>
      !isElsewhere && listeners.some(({ address, port }) => port === server.port && covers(address, [server.host])),
  );
}

/** The server's process is one of this machine. Without /proc, `ps` also shows those of other users. */
async function showsOwnProcess({ replies: [reply = null] }: Answers): Promise<boolean> {
  const info = Object.fromEntries(parseInfo(reply) ?? []);
  // With a network or a process table of its own, it is a machine of its own, unless it is one of our containers.
  if (hasProc())
    return processesNamedBy(info).some(
      ({ isElsewhere, innerPid, pid }) => (!isElsewhere && innerPid === null) || containerOf(pid) !== null,
    );
  return sharesOurFiles(info) && isServerProgram(basename((await commandOf(Number(info.process_id)))[0] ?? ''));
}

/**
 * The server sees the very socket that we opened, and that never left this machine. A forwarder has a socket of its
 * own, with another port. This needs no rights on the machine, and works on every system.
 */
function showsOurSocket({ replies: [reply = null], ownAddress, remoteHost }: Answers): boolean {
  const seen = parseAddress(parseClientList(text(reply) ?? '')?.[0]?.address ?? '');
  const own = parseAddress(ownAddress ?? '');
  if (!seen || !own || remoteHost === null) return false;
  const host = plainAddress(own.host);
  const staysHere = isOwnMachine(remoteHost) || plainAddress(remoteHost) === host;
  return staysHere && seen.port === own.port && plainAddress(seen.host) === host;
}

/** `down`: nothing listens there. `silent`: it can't be asked. `unproven`: it answers, and may be anywhere. */
export type Whereabouts = 'here' | 'down' | 'silent' | 'unproven';

export async function locateServer(server: Endpoint, ask: Ask): Promise<Whereabouts> {
  if (await isHeldByServer(server)) return 'here';
  const info = await ask(server, ['INFO']);
  if (info.replies.length === 0) return info.isRefused ? 'down' : 'silent';
  if (await showsOwnProcess(info)) return 'here';
  return showsOurSocket(await ask(server, ['CLIENT', 'INFO'])) ? 'here' : 'unproven';
}

/** One program or one container engine passes on both ports, as Docker Desktop does for a cluster. */
export async function isForwardedAlike(server: Endpoint, announced: Endpoint): Promise<boolean> {
  if (server.path !== null || !isOwnMachine(server.host)) return false;
  const [one = [], other = []] = await Promise.all([server, announced].map((each) => processesAt(each, () => true)));
  return one.some(({ pid }) => other.some((each) => each.pid === pid)) || arePublished([server.port, announced.port]);
}

async function arePublished(ports: readonly number[]): Promise<boolean> {
  const [{ engineAddresses }, { EngineUnavailable, getJson }] = await Promise.all([
    import('../runtime/sockets.ts'),
    import('../runtime/engine-api.ts'),
  ]);
  const { found } = await engineAddresses(process.env);
  for (const engine of found.filter(({ host }) => host === undefined || isOwnMachine(host))) {
    const answer = await getJson(engine, '/containers/json', AbortSignal.timeout(engineMs)).catch((error: unknown) => {
      if (error instanceof EngineUnavailable) return null;
      throw error;
    });
    const published = [answer?.value].flat().flatMap((container) => [asObject(container).Ports].flat());
    if (ports.every((port) => published.some((each) => asObject(each).PublicPort === port))) return true;
  }
  return false;
}
