import { setTimeout as sleep } from 'node:timers/promises';
import { type Address, addressText, parseAddress } from '../../common/network/address.ts';
import { isOwnMachine } from '../../common/network/own-machine.ts';
import { type Answer, no, unknown, yes } from '../../common/values/answer.ts';
import { isOffLimits } from '../../diagnose/sources/probes/app/logged-addresses.ts';
import { type OpenedServer, openServer } from '../../diagnose/sources/probes/open-server.ts';
import { provenSentinels } from '../../diagnose/sources/probes/proven-sentinels.ts';
import { resolveHost } from '../../diagnose/sources/probes/wire/resolve.ts';
import { namedFields, parseSentinelAddress, text } from '../../redis/index.ts';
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
  const hear = async () => {
    const { connection } = await openServer(primary, target, signal, answerMs);
    return provenSentinels(connection, signal).finally(() => connection.close());
  };
  let proof = await hear().catch(onlyIfUnusable(signal));
  if (proof === null || 'why' in proof) {
    await sleep(returnMs, undefined, { signal });
    proof = await hear().catch(onlyIfUnusable(signal));
  }
  if (proof === null) return unknown("the server doesn't name its Sentinels");
  if ('why' in proof) return unknown(`its Sentinels weren't asked: ${proof.why}`);
  for (const address of proof.sentinels.flatMap((each) => parseAddress(each) ?? [])) {
    const sentinel = await openSentinel(address, primary, target, signal);
    const questions = ['MASTER', 'GET-MASTER-ADDR-BY-NAME'].map((word) => ['SENTINEL', word, proof.primaryName]);
    const replies = await sentinel?.connection
      .pipeline(questions, { timeoutMs: answerMs, signal })
      .catch(onlyIfUnusable(signal))
      .finally(() => sentinel.connection.close());
    const [fields, named] = [namedFields(replies?.[0] ?? null), parseSentinelAddress(replies?.[1] ?? null)];
    if (!fields || !named) continue;
    // During a failover, only the second answer has the new primary.
    const known = addressText({ host: text(fields.get('ip')) ?? '', port: Number(text(fields.get('port'))) });
    const isSame = text(fields.get('runid')) === runId && known === addressText(named);
    return isSame ? yes : replacedBy(addressText(named));
  }
  return unknown(`this machine can't connect or log in to the Sentinels ${proof.sentinels.join(', ')}`);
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
): Promise<OpenedServer | null> {
  // Their loopback address is not ours.
  if (isOwnMachine(host) && !isOwnMachine(by.host)) return null;
  const endpoint = announcedAt(host, port, by);
  if (target.routes?.[endpoint.subject] === undefined) {
    const { addresses } = await resolveHost(host, (ms) => ms, signal);
    if (addresses.some(({ address }) => isOffLimits(address))) return null;
  }
  const opened = await openServer(endpoint, target, signal, answerMs).catch(onlyIfUnusable(signal));
  if (opened?.speaks === 'sentinel') return opened;
  opened?.connection.close();
  return null;
}
