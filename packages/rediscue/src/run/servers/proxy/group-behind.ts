import { type Address, addressText, parseAddress } from '../../../common/network/address.ts';
import { isOwnMachine } from '../../../common/network/own-machine.ts';
import { findSources } from '../../../data/backup/sources/find.ts';
import { openSentinel } from '../../../data/group/ask-sentinels.ts';
import { onlyIfUnusable } from '../../../data/group/unusable.ts';
import { countHelloListeners } from '../../../diagnose/sources/probes/hellos.ts';
import { endpointsOf, openServer } from '../../../diagnose/sources/probes/open-server.ts';
import { provenSentinels } from '../../../diagnose/sources/probes/proven-sentinels.ts';
import { withRenderedPorts } from '../../../diagnose/targets/rendered-ports.ts';
import { type Command, parseClientList, parseInfo, text } from '../../../redis/index.ts';
import type { Endpoint, Target } from '../../../redis/target/index.ts';
import { otherWayTo } from './other-way.ts';

/** The Sentinels of the primary that the address of a single server leads to. */
export type GroupBehind =
  /** The address is that primary's own, so it can't follow a failover. */
  | { kind: 'direct' }
  /** `why` is a clause. */
  | { kind: 'unreachable'; why: string }
  /** Something is in between. Only a failover shows whether it follows one. */
  | { kind: 'proxy'; group: Target };

interface Surroundings {
  environment: Readonly<Record<string, string | undefined>>;
  signal: AbortSignal;
  /** Also finds the Sentinels of a primary's own address, and returns them as for a proxy. */
  alsoIfDirect?: boolean;
}

const answerMs = 5000;

/** Null if the target is no single address of a primary with Sentinels, or doesn't show that. */
export async function groupBehind(given: Target, surroundings: Surroundings): Promise<GroupBehind | null> {
  const { environment, signal, alsoIfDirect = false } = surroundings;
  const [entry] = endpointsOf(given);
  if (given.fact.kind !== 'server' || given.fact.readOnly || entry === undefined) return null;
  const heard = await hear(entry, given, signal, alsoIfDirect).catch(onlyIfUnusable(signal));
  if (heard === null) return null;
  if (heard === 'direct') return { kind: 'direct' };
  if ('why' in heard) return { kind: 'unreachable', why: heard.why };
  const { sentinels, primaryName } = heard;
  const mayBeRendered = given.routes === undefined && isOwnMachine(entry.host);
  const request = { environment, budgetMs: answerMs };
  const target = mayBeRendered ? await withRenderedPorts(given, request, signal) : given;
  const named = sentinels.flatMap((each) => parseAddress(each) ?? []);
  const usable = await Promise.all(named.map((each) => isSentinel(each, entry, target, signal)));
  // As the addresses of a target, names that only containers know would be diagnosed as a fault.
  const addresses = named
    .filter((_, index) => usable[index])
    .map((each) => {
      const route = target.routes?.[addressText(each)];
      return route ? { host: route.address, port: route.port } : each;
    });
  if (addresses.length === 0)
    return { kind: 'unreachable', why: `this machine can't connect or log in to ${sentinels.join(', ')}` };
  const group = otherWayTo(target, 'sentinel', addresses, primaryName);
  const sources = await findSources(group, signal).catch(onlyIfUnusable(signal));
  const primary = sources?.[0]?.candidates.at(-1)?.endpoint;
  if (!alsoIfDirect && primary?.subject === entry.subject) return { kind: 'direct' };
  const runId = primary && (await runIdOf(primary, group, signal));
  return runId === heard.runId
    ? { kind: 'proxy', group }
    : { kind: 'unreachable', why: `this machine doesn't reach its primary at the address that they name` };
}

/** Null if the server doesn't answer, or doesn't say. */
export async function runIdOf(endpoint: Endpoint, target: Target, signal: AbortSignal): Promise<string | null> {
  const ask = async () => {
    const { connection } = await openServer(endpoint, target, signal, answerMs);
    try {
      return (
        parseInfo(await connection.call(['INFO', 'server'], { timeoutMs: answerMs, signal }))?.get('run_id') ?? null
      );
    } finally {
      connection.close();
    }
  };
  return ask().catch(onlyIfUnusable(signal));
}

async function hear(entry: Endpoint, target: Target, signal: AbortSignal, alsoIfDirect: boolean) {
  const { connection } = await openServer(entry, target, signal, answerMs);
  const call = (...command: Command) => connection.call(command, { timeoutMs: answerMs, signal });
  try {
    const info = parseInfo(await call('INFO'));
    const runId = info?.get('run_id');
    if (!runId || info?.get('role') !== 'master' || info.get('pubsub_channels') === '0') return null;
    if (!(await countHelloListeners(call))) return null;
    const [own] = parseClientList(text(await call('CLIENT', 'INFO')) ?? '') ?? [];
    if (!alsoIfDirect && entry.via === undefined && own?.address === connection.ownAddress) return 'direct';
    const proof = await provenSentinels(connection, signal);
    return proof && { ...proof, runId };
  } finally {
    connection.close();
  }
}

async function isSentinel(address: Address, by: Endpoint, target: Target, signal: AbortSignal): Promise<boolean> {
  const opened = await openSentinel(address, by, target, signal);
  opened?.connection.close();
  return opened !== null;
}
