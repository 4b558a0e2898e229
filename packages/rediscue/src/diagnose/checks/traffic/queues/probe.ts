import { setTimeout as sleep } from 'node:timers/promises';
import { isPattern } from '../../../../common/redis/key-tokens.ts';
import { mebibyte } from '../../../../common/text/bytes.ts';
import type { FactData } from '../../../../facts/index.ts';
import type { Queue, Queues } from '../../../../facts/queues/queues.ts';
import { mayBeStalled } from '../../../../facts/queues/waiting-jobs.ts';
import { dataSizeIn, isAbove } from '../../../../facts/servers/info.ts';
import { keyPattern, parseInfo } from '../../../../redis/index.ts';
import type { Asker } from '../../../sources/probes/server/asker.ts';
import { readScan, shownKey } from '../../../sources/probes/server/keys/rows.ts';
import { answer, type Outcome } from '../../../sources/probes/server/question.ts';
import type { ServerView } from '../../../sources/probes/server/server-view.ts';
import { isInSlots, listClients, type QueueServer } from './lookup.ts';
import { otherDatabases } from './other-databases.ts';
import { withEarlierReading } from './rates.ts';
import { QueueReader } from './reader.ts';

/** The number of single commands that a healthy server gets if it refuses scripts. */
const singleCommands = 3;

/** Jobs come in bursts, so a shorter window says little about a queue. */
const windowMs = { least: 1000, most: 3000 };
const searchSteps = 20;

/**
 * The queues of the app's database, and the waiting jobs of the others. Null if there is no sign of any. A server whose
 * queues seem healthy is read once, with a few commands. Otherwise more keys are searched, and rates are measured.
 */
export async function probeQueues(
  sample: Outcome | undefined,
  asker: Asker,
  server: ServerView,
): Promise<FactData<'queues'> | null> {
  const { info, context } = server;
  const scanned = answer(sample, readScan);
  // Workers connect to the primary, so a replica would show none.
  if (info === null || info.get('role') === 'slave' || scanned.state !== 'ok') return null;
  const asked: QueueServer = { ask: (commands) => asker.askKeys(commands), mayRead: readableKeys(server) };
  const reader = new QueueReader(asked, info, server.target.fact.database ?? 0);

  const listed = server.known('clients');
  const biggest = server.known('keys')?.biggest.filter(({ key }) => !isPattern(key)) ?? [];
  const earlier = context.options.knownQueues?.find(({ subject }) => subject === server.subject);
  const remembered = (earlier?.queues ?? [])
    .filter(({ key }) => !isPattern(key))
    .map(({ key, library }) => ({ key, type: library === 'stream' ? 'stream' : 'list' }));
  const keys = [...remembered, ...scanned.value.keys.map((key) => ({ key: shownKey(key) })), ...biggest];
  const search = { info, keys, clients: listed?.entries ?? null, hasAllKeys: scanned.value.cursor === '0' };
  const isBig = biggest.some(({ type, bytes }) => (type === 'list' || type === 'stream') && bytes >= mebibyte);
  const { usedBytes, limitBytes } = dataSizeIn(info);
  const isFilling =
    Boolean(limitBytes) && isAbove(usedBytes, (limitBytes ?? 0) * 0.8) && info.get('maxmemory_policy') === 'noeviction';
  if (!isBig && !isFilling) reader.limitSingleCommands(singleCommands);
  const mayHaveQueues = await reader.find({ ...search, steps: 1 });
  const known = listed !== undefined && listed.entries.length === listed.total ? listed.entries : null;
  const others = await otherDatabases(asked, info, known, server);
  if (!mayHaveQueues && others.length === 0) return null;

  const own = withEarlierReading(await reader.read(info, async () => known), earlier, Date.now());
  if (reader.isCutShort) {
    const why = 'the server refuses scripts, so they would take too many commands. `rediscue top` reads them';
    const { name } = server.target.fact;
    context.skip({ what: `the queues of ${name}`, target: name }, why);
    return { state: 'not-asked', why };
  }
  const queues = withOthers(
    own,
    others.flatMap(({ waiting }) => waiting),
  );
  const all = [...own.queues, ...(queues.inOtherDatabases ?? [])];
  const isLate = context.signal.aborted || context.remaining() === 0;
  if (all.length === 0) return isLate && earlier ? { state: 'not-asked', why: 'the time was over' } : null;
  const wantedMs = Math.min(windowMs.most, Math.max(windowMs.least, context.options.windowMs));
  // The diagnoses of `watch` have little time, and a shorter window is better than none.
  const waitMs = Math.min(wantedMs, Math.max(windowMs.least, context.remaining() / 2));
  const hasTime = context.options.windowMs > 0 && context.remaining() > 1.5 * waitMs;
  if (!hasTime || !all.some((queue) => mayBeStalled(queue) || isSuspect(queue, queues, known !== null)))
    return { state: 'ok', value: queues };

  reader.limitSingleCommands(Number.POSITIVE_INFINITY);
  await reader.find({ ...search, steps: queues.isComplete ? 0 : searchSteps });
  for (const pauseMs of [0, waitMs]) {
    await sleep(pauseMs, undefined, { signal: context.signal }).catch(() => undefined);
    const now = answer((await asker.ask([['INFO']]))[0], parseInfo);
    if (now.state !== 'ok') break;
    let listing: ReturnType<typeof listClients> | undefined;
    const clients = () => (listing ??= listClients((commands) => asker.ask(commands)));
    const [next, waiting] = await Promise.all([
      reader.read(now.value, clients),
      Promise.all(others.map((other) => other.read(now.value, clients))),
    ]);
    // The first of the two comes too soon after the one before to have rates.
    if (pauseMs > 0) return { state: 'ok', value: withOthers(next, waiting.flat()) };
  }
  return { state: 'ok', value: queues };
}

const withOthers = (own: Queues, inOtherDatabases: NonNullable<Queues['inOtherDatabases']>): Queues =>
  inOtherDatabases.length === 0 ? own : { ...own, inOtherDatabases };

/** Worth a second reading. The rules in `causes/queue/` need at least this much. */
function isSuspect(
  { waiting, workers, oldestMs, isPaused, ...kept }: Queue,
  { memory }: Queues,
  hasClients: boolean,
): boolean {
  if ((kept.entries !== null && (kept.active ?? 0) >= 1000) || (kept.failed ?? 0) >= 10_000) return true;
  const isHalfFull = Boolean(memory.limitBytes) && (memory.usedBytes ?? 0) >= (memory.limitBytes ?? 0) / 2;
  if (kept.entries === null && (kept.finished ?? 0) >= (isHalfFull ? 10_000 : 100_000)) return true;
  if (isPaused || waiting === 0 || (waiting === null && oldestMs === null)) return false;
  if (workers === 0) return true;
  const isLong = (waiting ?? 0) >= 100;
  if (oldestMs === null) return isLong;
  return workers === null ? oldestMs >= 60_000 || (isLong && !hasClients) : isLong && oldestMs >= 60_000;
}

/** Keys of other cluster nodes, and keys that the app's user may not read, would leave errors in the server's logs. */
function readableKeys(server: ServerView): (key: string) => boolean {
  const ranges = server.isCluster ? (server.known('cluster')?.nodes.find(({ myself }) => myself)?.ranges ?? []) : null;
  const rules = server.keyPatterns?.split(' ').flatMap((rule) => /^(?:%RW?)?~(.+)$/.exec(rule)?.[1] ?? []) ?? [];
  const patterns = rules.map((rule) => keyPattern(rule));
  return (key) => {
    if (ranges !== null && !isInSlots(key, ranges)) return false;
    return patterns.length === 0 || patterns.some((pattern) => pattern.matches(Buffer.from(key)));
  };
}
