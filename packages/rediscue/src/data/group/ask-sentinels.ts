import { setTimeout as sleep } from 'node:timers/promises';
import { type Address, addressText, parseAddress } from '../../common/network/address.ts';
import { isOwnMachine } from '../../common/network/own-machine.ts';
import { type Answer, no, unknown, yes } from '../../common/values/answer.ts';
import { isOffLimits } from '../../diagnose/sources/probes/app/logged-addresses.ts';
import { type OpenedServer, openServer } from '../../diagnose/sources/probes/open-server.ts';
import { type Proof, provenSentinels } from '../../diagnose/sources/probes/proven-sentinels.ts';
import { resolveHost } from '../../diagnose/sources/probes/wire/resolve.ts';
import { namedFields, parseSentinelAddress, type Reply, text } from '../../redis/index.ts';
import { announcedAt, type Endpoint, type Target } from '../../redis/target/index.ts';
import { onlyIfUnusable } from './unusable.ts';

const answerMs = 5000;
/** At the end of a failover, Sentinels leave the former primary, and are back within this time. */
export const returnMs = 1000;

/** Whether a primary still leads. `successor`: the server that does instead. */
export type LeadAnswer = Answer & { successor?: string };

export const replacedBy = (successor: string): LeadAnswer => ({ ...no(`${successor} became the primary`), successor });

/** Whether the Sentinels of a server that was named by its own address still have it as their primary. */
export async function askSentinels(
  { primary, runId }: { primary: Endpoint; runId: string | null },
  target: Target,
  signal: AbortSignal,
): Promise<LeadAnswer> {
  const proof = await hearSentinels(primary, target, signal);
  if (proof === null) return unknown("the server doesn't name its Sentinels");
  if ('why' in proof) return unknown(`its Sentinels weren't asked: ${proof.why}`);
  for (const address of proof.sentinels.flatMap((each) => parseAddress(each) ?? [])) {
    const sentinel = await openSentinel(address, primary, target, signal);
    const replies = await sentinel?.connection
      .pipeline(sentinelQuestions(proof.primaryName), { timeoutMs: answerMs, signal })
      .catch(onlyIfUnusable(signal))
      .finally(() => sentinel.connection.close());
    const view = parseSentinelView(replies ?? null);
    if (view?.runId !== undefined) return view.runId === runId ? yes : replacedBy(addressText(view.named));
  }
  return unknown(`this machine can't connect or log in to the Sentinels ${proof.sentinels.join(', ')}`);
}

/** The Sentinels of a server, as far as it proves them. Null if it names none. */
export async function hearSentinels(primary: Endpoint, target: Target, signal: AbortSignal): Promise<Proof | null> {
  const hear = async () => {
    const { connection } = await openServer(primary, target, signal, answerMs);
    return provenSentinels(connection, signal).finally(() => connection.close());
  };
  const proof = await hear().catch(onlyIfUnusable(signal));
  if (proof !== null && 'sentinels' in proof) return proof;
  await sleep(returnMs, undefined, { signal });
  return hear().catch(onlyIfUnusable(signal));
}

export const sentinelQuestions = (primaryName: string): string[][] =>
  ['MASTER', 'GET-MASTER-ADDR-BY-NAME'].map((word) => ['SENTINEL', word, primaryName]);

/** What a Sentinel says about its primary. */
interface SentinelView {
  named: Address;
  /** Of the named server. Empty while the Sentinel doesn't know it; undefined if it refuses the question. */
  runId: string | undefined;
  /** Grows with each failover. */
  epoch: number;
}

/** Reads the replies to `sentinelQuestions`. Null if they name no primary. */
export function parseSentinelView(replies: readonly Reply[] | null): SentinelView | null {
  const [fields, named] = [namedFields(replies?.[0] ?? null), parseSentinelAddress(replies?.[1] ?? null)];
  if (!named) return null;
  if (!fields) return { named, runId: undefined, epoch: 0 };
  // During a failover, only the second answer has the new primary.
  const known = addressText({ host: text(fields.get('ip')) ?? '', port: Number(text(fields.get('port'))) });
  const runId = known === addressText(named) ? (text(fields.get('runid')) ?? '') : '';
  return { named, runId, epoch: Number(text(fields.get('config-epoch')) ?? 0) };
}

/**
 * Null if no Sentinel answers there. It is opened as an announced server, so that the rules for those decide whether it
 * gets the credentials.
 */
export async function openSentinel(
  { host, port }: Address,
  by: Endpoint,
  target: Target,
  signal: AbortSignal,
  withinMs = answerMs,
): Promise<OpenedServer | null> {
  // Their loopback address is not ours.
  if (isOwnMachine(host) && !isOwnMachine(by.host)) return null;
  const endpoint = announcedAt(host, port, by);
  if (target.routes?.[endpoint.subject] === undefined) {
    const { addresses } = await resolveHost(host, (ms) => ms, signal);
    if (addresses.some(({ address }) => isOffLimits(address))) return null;
  }
  const opened = await openServer(endpoint, target, signal, withinMs).catch(onlyIfUnusable(signal));
  if (opened?.speaks === 'sentinel') return opened;
  opened?.connection.close();
  return null;
}
