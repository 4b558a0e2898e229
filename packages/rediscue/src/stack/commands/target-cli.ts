import type { Context } from '../../common/command/context.ts';
import { detailOf, isRediscueError } from '../../common/errors/errors.ts';
import { isOwnMachine } from '../../common/network/own-machine.ts';
import { dataServersOf } from '../../diagnose/checks/traffic/servers.ts';
import { probeErrors } from '../../diagnose/sources/probes/errors.ts';
import { whyFarAddress } from '../../diagnose/sources/probes/identity/announced.ts';
import { forwardersAt } from '../../diagnose/sources/probes/identity/listening-program.ts';
import { isHeldByServer } from '../../diagnose/sources/probes/identity/local.ts';
import { endpointsOf, openAny, openServer, reachable } from '../../diagnose/sources/probes/open-server.ts';
import { hasPassword, withheldBecause } from '../../diagnose/sources/probes/wire/entitled.ts';
import { askerFor } from '../../diagnose/sources/probes/wire/probe-wire.ts';
import { type Credentials, type Endpoint, reachedPort, type Target } from '../../redis/target/index.ts';
import { tlsOptions } from '../../redis/target/tls-options.ts';
import { oneTarget } from '../one-target.ts';
import { stackCommandErrors } from './errors.ts';
import { type CliInvocation, type CliRequest, findCli, invocationOf, refuseOtherServer } from './redis-cli.ts';

const noLogin: Credentials = { username: null, password: null };

/** `rediscue cli --target` */
export async function targetCli(
  { target: named, words, admin }: CliRequest & { target: string },
  context: Context,
): Promise<CliInvocation> {
  refuseOtherServer(words);
  const program = await findCli(null, context.environment.PATH);
  const target = await oneTarget(named, context);
  if (admin && target.admin === null) throw stackCommandErrors.noAdministrator({ target: target.fact.name });
  const endpoint = await reachable(await serverOf(target, context.signal), target, context.signal);
  const why = withheldBecause(endpoint, target) ?? (await whyFar(endpoint, target, context.signal));
  if (why !== null) throw probeErrors.unusable({ server: endpoint.subject, target: target.fact.name, why });
  const { username, password } = (admin && target.admin) || (await loginOf(target, endpoint, context.signal));
  const { kind, database } = target.fact;
  const host = endpoint.via?.address ?? endpoint.host;
  // The addresses of other pods mean something else on this machine.
  const follows =
    endpoint.via?.by === 'port-forward' || (await hasFarNodes(endpoint, target, context.signal)) ? [] : ['-c'];
  const args = [
    // -c only matters if a cluster answers, which a plain URL may name, too. redis-cli refuses it with a socket.
    ...(endpoint.path === null ? ['-h', host, '-p', String(reachedPort(endpoint)), ...follows] : ['-s', endpoint.path]),
    ...(database && kind !== 'cluster' ? ['-n', String(database)] : []),
    ...(username === null ? [] : ['--user', username]),
    ...tlsOptions(target, endpoint),
  ];
  // A user without a password still has to log in.
  return invocationOf({ program, args, words, password: password ?? (username === null ? null : '') }, context);
}

const whyFar = (endpoint: Endpoint, target: Target, signal: AbortSignal): Promise<string | null> =>
  whyFarAddress(endpoint, target, askerFor(target, signal));

/** redis-cli would follow a redirect to a server of this machine, and give it the password. */
async function hasFarNodes(endpoint: Endpoint, target: Target, signal: AbortSignal): Promise<boolean> {
  const isForwarded = isOwnMachine(endpoint.host) && (await forwardersAt(endpoint)).length > 0;
  if (!isForwarded && (!hasPassword(target) || (await isHeldByServer(endpoint)))) return false;
  // Only behind a loopback address are the unknown nodes likely to have one, too.
  const mayBeFar = isOwnMachine(endpoint.host);
  try {
    const { endpoints, unlisted } = await dataServersOf(target, signal);
    if (unlisted?.mayHaveSlots && mayBeFar) return true;
    return (await Promise.all(endpoints.map((each) => whyFar(each, target, signal)))).some((why) => why !== null);
  } catch (error) {
    if (isRediscueError(error)) return mayBeFar;
    throw error;
  }
}

/** The current primary of a Sentinel group, a node of a cluster that answers, or the one server. */
async function serverOf(target: Target, signal: AbortSignal): Promise<Endpoint> {
  const [named] = endpointsOf(target);
  // A server that is busy with a script fails our checks, and is just where people need redis-cli.
  const isSingle = target.fact.kind === 'server' || target.fact.kind === 'unix';
  if (named !== undefined && isSingle && target.tls === null) return named;
  const [primary] = target.fact.kind === 'sentinel' ? (await dataServersOf(target, signal)).endpoints : [];
  if (primary !== undefined && target.tls === null) return primary;
  // redis-cli doesn't check the name in a certificate, so that is done here before it gets the password.
  const opened = primary
    ? { endpoint: primary, ...(await openServer(primary, target, signal)) }
    : await openAny(target, signal);
  opened.connection.close();
  return opened.endpoint;
}

/** A password that wasn't given for this very server only goes to one that asks for it. */
async function loginOf(target: Target, endpoint: Endpoint, signal: AbortSignal): Promise<Credentials> {
  if (!target.logsInIfAsked) return target.credentials;
  try {
    (await openServer(endpoint, { ...target, credentials: noLogin, admin: null }, signal)).connection.close();
    return noLogin;
  } catch (error) {
    if (!isRediscueError(error)) throw error;
    if (detailOf(error, probeErrors.table.unusable)?.needsCredentials) return target.credentials;
    throw error;
  }
}
