import { isRediscueError } from '../../common/errors.ts';
import { endpointsOf } from '../../diagnose/sources/probes/open-server.ts';
import { ConnectionLost, namedFields, numberOf, parseInfo, text } from '../../redis/index.ts';
import { describe, ownServerOf } from '../bind.ts';
import type { Operation } from '../operation.ts';
import type { ReachedServer, RunRecord, StepRecord } from '../records.ts';
import type { Tools } from '../tools.ts';
import { stepsToUndo } from './before.ts';

/** A server counts its uptime in whole seconds. */
const uptimeSlackMs = 1500;

interface Answering extends ReachedServer {
  uptimeSeconds: number | undefined;
  /** It has Sentinels, and something relays our connection, so the address may follow a failover. */
  mayFollow: boolean;
}

/** The server that a step is about to change, if its address could lead to another one later. */
export async function serverReached(operation: Operation, tools: Tools): Promise<ReachedServer | null> {
  const name = ownServerOf(operation);
  const now = name !== null && isGivenAddress(name, tools) ? await whoAnswers(name, tools) : null;
  return now && { runId: now.runId, address: now.address };
}

/** The steps whose address no longer leads to the server that they changed, each with what to tell the user. */
export async function stepsElsewhere(record: RunRecord, tools: Tools): Promise<Map<number, string>> {
  const found = new Map<number, string>();
  for (const [index, operation] of stepsToUndo(record)) {
    const name = ownServerOf(operation);
    if (name === null || !isGivenAddress(name, tools)) continue;
    const now = await whoAnswers(name, tools);
    if (now === null) continue;
    const step = record.steps[index] as StepRecord;
    const isOther = step.reached
      ? isOtherThan(step.reached, now, step.startedAt)
      : now.mayFollow && (await isServerOfOtherStep(record, operation, now, tools));
    if (isOther) found.set(index, whyLeft(name, step.reached?.address ?? null, now, operation));
  }
  return found;
}

/** The addresses that servers announce are their own. The target's may be a proxy's, or a name that moves. */
const isGivenAddress = (name: string, { target }: Tools): boolean =>
  target.fact.kind === 'server' && endpointsOf(target).some(({ subject, path }) => subject === name && path === null);

/** A restart changes the run id, too. But a restarted server is younger than the step, and keeps its address. */
function isOtherThan(then: ReachedServer, now: Answering, startedAt: string | null): boolean {
  if (then.runId === now.runId) return false;
  const runsSince = now.uptimeSeconds === undefined ? null : Date.now() - 1000 * now.uptimeSeconds + uptimeSlackMs;
  if (startedAt !== null && runsSince !== null && runsSince < Date.parse(startedAt)) return true;
  if (then.address === null || now.address === null) return false;
  // A container may get another IP address when it starts, but no other port.
  return now.mayFollow ? then.address !== now.address : portIn(then.address) !== portIn(now.address);
}

const portIn = (address: string): string => address.slice(address.lastIndexOf(':'));

/** For journals without identities: a plan has one step of a kind for each server, so two can't reach the same. */
async function isServerOfOtherStep(record: RunRecord, own: Operation, now: Answering, tools: Tools): Promise<boolean> {
  const names = record.operations
    .filter(({ kind }, index) => kind === own.kind && record.steps[index]?.state !== 'unneeded')
    .flatMap((each) => ownServerOf(each) ?? []);
  for (const name of new Set(names))
    if (name !== ownServerOf(own) && (await whoAnswers(name, tools))?.runId === now.runId) return true;
  return false;
}

function whyLeft(name: string, then: string | null, now: Answering, operation: Operation): string {
  const at = (address: string | null) => (address === null || address === name ? '' : ` (${address})`);
  return (
    `${name} now leads to another server${at(now.address)} than the one that was changed${at(then)}. ` +
    `Undo this again when it leads there, or do it on that server by hand: ${describe(operation).undo}`
  );
}

/** Null if the server doesn't say. If it can't be reached, the step itself reports that. */
async function whoAnswers(name: string, tools: Tools): Promise<Answering | null> {
  try {
    const at = await tools.server(name);
    const [reply = null] = await at.all([['INFO', 'server']]);
    const info = parseInfo(reply);
    const runId = info?.get('run_id');
    if (!runId) return null;
    const [client, listeners = null] = await at.all([
      ['CLIENT', 'INFO'],
      ['PUBSUB', 'NUMSUB', '__sentinel__:hello'],
    ]);
    const field = (key: string) => new RegExp(`\\b${key}=(\\S+)`).exec(text(client) ?? '')?.[1] ?? null;
    const isRelayed = field('addr') !== at.connection.ownAddress;
    return {
      runId,
      address: field('laddr'),
      uptimeSeconds: numberOf(info?.get('uptime_in_seconds')),
      mayFollow: isRelayed && Number(namedFields(listeners)?.get('__sentinel__:hello')) > 0,
    };
  } catch (error) {
    if (tools.signal.aborted || isRediscueError(error) || error instanceof ConnectionLost) return null;
    throw error;
  }
}
