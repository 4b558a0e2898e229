import { addressText, parseAddress } from '../../common/network/address.ts';
import { hearSentinels, openSentinel } from '../../data/group/ask-sentinels.ts';
import { onlyIfUnusable } from '../../data/group/unusable.ts';
import { countHelloListeners } from '../../diagnose/sources/probes/hellos.ts';
import { endpointsOf, openAny, openServer } from '../../diagnose/sources/probes/open-server.ts';
import { type Connection, parseSentinelPeers, text } from '../../redis/index.ts';
import { endpointNamed } from '../servers/server.ts';
import type { Tools } from '../servers/tools.ts';

const answerMs = 5000;

/** `count`: how many run. One of them may have several `addresses`. */
export type KnownSentinels = { addresses: string[]; count: number; primaryName: string };
/** `why`, a clause: they exist, but can't be listed. */
export type OwnSentinels = KnownSentinels | { why: string };

/** The Sentinels of a primary. Null if nothing shows that it has any. */
export async function findSentinels(primary: string, tools: Tools): Promise<OwnSentinels | null> {
  const { target, project, signal } = tools;
  const { primaryName } = target.fact;
  if (primaryName != null)
    return (await listSentinels(primaryName, tools).catch(onlyIfUnusable(signal))) ?? { why: 'none lists the others' };
  const proof = await hearSentinels(await endpointNamed(primary, target, project, signal), target, signal);
  if (proof !== null)
    return 'why' in proof
      ? proof
      : { addresses: proof.sentinels, count: proof.sentinels.length, primaryName: proof.primaryName };
  const at = await tools.server(primary);
  const listeners = await countHelloListeners(async (...command) => (await at.all([command]))[0] ?? null);
  return listeners ? { why: "the server doesn't name them" } : null;
}

async function listSentinels(primaryName: string, { target, signal }: Tools): Promise<KnownSentinels | null> {
  const { connection } = await openAny(target, signal);
  const reply = await connection
    .call(['SENTINEL', 'SENTINELS', primaryName], { timeoutMs: answerMs, signal })
    .finally(() => connection.close());
  const peers = parseSentinelPeers(reply)?.filter(({ flags }) => !flags.includes('s_down'));
  if (peers === undefined) return null;
  const addresses = new Set([...endpointsOf(target).map(({ subject }) => subject), ...peers.map(addressText)]);
  return { addresses: [...addresses], count: peers.length + 1, primaryName };
}

/** Null if that isn't possible. An interruption doesn't end it, because a cleanup needs it. */
export function connectToSentinel(
  sentinel: string,
  primary: string,
  { target, project }: Tools,
): Promise<{ connection: Connection; id: string } | null> {
  const signal = AbortSignal.timeout(answerMs);
  const open = async () => {
    const own = target.fact.primaryName == null ? [] : endpointsOf(target);
    const [named, address] = [own.find(({ subject }) => subject === sentinel), parseAddress(sentinel)];
    if (named !== undefined) return openServer(named, target, signal);
    const by = own[0] ?? (await endpointNamed(primary, target, project, signal));
    return address && openSentinel(address, by, target, signal);
  };
  const identify = async () => {
    const { connection } = (await open()) ?? {};
    const id = text(await connection?.call(['SENTINEL', 'MYID'], { timeoutMs: answerMs }).catch(() => null));
    if (connection && id) return { connection, id };
    connection?.close();
    return null;
  };
  return identify().catch((error: unknown) => (signal.aborted ? null : onlyIfUnusable(signal)(error)));
}
