import { setTimeout as sleep } from 'node:timers/promises';
import type { FactData, ProbeName } from '../../../../facts/index.ts';
import { parseInfo, text } from '../../../../redis/index.ts';
import type { CompareReadings, ServerProbe } from '../interface.ts';
import { minPingWindowMs } from '../pings.ts';
import { noteStall } from '../stall.ts';
import { acl } from './acl.ts';
import { Asker } from './asker.ts';
import { channels } from './channels.ts';
import { clients, isCulpritWanted } from './clients.ts';
import { cluster } from './cluster.ts';
import { config, takesOneNameOnly } from './config.ts';
import { readKeys, sampleCommand } from './keys/keys.ts';
import { latency } from './latency.ts';
import { memory } from './memory.ts';
import { modules } from './modules.ts';
import { ownName } from './own-traces.ts';
import { answer, NotAsked, type Outcome, type Question, reasonNotToAsk } from './question.ts';
import { ownCost, readRates, secondInfo } from './rates.ts';
import { script } from './script.ts';
import { askSentinel } from './sentinel.ts';
import { ServerView } from './server-view.ts';
import { slowlog } from './slowlog.ts';
import { WindowPings } from './window-pings.ts';

/**
 * All questions that are sent in one batch, in the order in which their answers are read. Config comes first, because
 * others read its settings. INFO, rates, keys and Sentinel have batches of their own.
 */
export const questions: readonly Question[] = [
  config,
  acl,
  clients,
  slowlog,
  latency,
  memory,
  modules,
  script,
  channels,
  cluster,
];

type Record = <K extends ProbeName>(probe: K, data: FactData<K>, startTick: number) => void;

/** Reads the queues of the app's database. `sample` is the reply to SCAN. Null if there is no sign of any. */
type QueueProbe = (sample: Outcome | undefined, asker: Asker, server: ServerView) => Promise<FactData<'queues'> | null>;

/**
 * Everything that the server reports about itself. First INFO, then all questions in one batch while rates are being
 * measured. Then INFO again, together with the sample of keys, whose look-ups would otherwise count in the rates. A
 * healthy server gets at most 25 commands, including those that a script runs inside the server. A long window
 * adds its PINGs.
 */
export const probeServer = async (
  ...[endpoint, target, reached, context, probeQueues, compare]: [
    ...Parameters<ServerProbe>,
    QueueProbe?,
    CompareReadings?,
  ]
): Promise<void> => {
  if (reached.speaks === 'nothing' || (reached.connection === null && reached.adminConnection === null)) return;
  const { clock, options } = context;
  const asker = new Asker(reached, context, (wait, isLost) =>
    noteStall(wait, isLost, endpoint.subject, target.fact.name, context),
  );
  const record: Record = (probe, data, startTick) =>
    context.record(probe, endpoint.subject, target.fact.name, data, startTick);

  const began = clock.tick();
  const atStart = asker.spent();
  const first = await introduce(asker);
  const afterFirst = asker.spent();
  const askedAt = clock.tick();
  asker.calls.clear();
  const info = answer(first.info, parseInfo);
  record('info', info.state === 'ok' ? { state: 'ok', value: Object.fromEntries(info.value) } : info, began);
  const server = new ServerView(
    endpoint.subject,
    target,
    context,
    info.state === 'ok' ? info.value : null,
    answer(first.whoami, text),
    asker.ownAddresses(),
  );

  if (reached.speaks === 'sentinel' || server.info?.get('redis_mode') === 'sentinel') {
    record('sentinel', await askSentinel(asker, server), askedAt);
    return;
  }

  // While loading, it answers slowly, and the other facts will change.
  if (server.info?.get('loading') === '1') {
    // The probe of the server's machine waits for this fact.
    record('config', { state: 'not-asked', why: 'the server is loading its data' }, askedAt);
    return;
  }

  const isWindowOpen = info.state === 'ok' && options.windowMs > 0 && context.remaining() > options.windowMs;
  const windowMs = isWindowOpen ? context.windowFromNow() : 0;
  const windowEnd = clock.tick() + windowMs;
  const window = isWindowOpen && sleep(windowMs, undefined, { signal: context.signal }).catch(() => undefined);
  const pings = new WindowPings(asker, server);
  const asked = askQuestions(asker, server, record);
  if (isWindowOpen) options.onWindow?.();
  await asked;
  const answersPing = (context.get('ping', endpoint.subject, target.fact.name)?.rttMs.length ?? 0) > 0;
  const waits =
    isWindowOpen && options.windowMs >= minPingWindowMs && answersPing && (await pings.run(endpoint.host, windowEnd));
  if (waits) record('pings', waits, askedAt);
  await window;

  const secondTick = clock.tick();
  const beforeSecond = asker.spent();
  // An INFO counts the one before it, but not itself.
  const ownCalls = new Map([...asker.calls, ['INFO', 1]]);
  const others = pings.ofOthers();
  ownCalls.set('PING', (ownCalls.get('PING') ?? 0) + others.commands);
  const secondRound = isWindowOpen ? [secondInfo(server)] : [];
  const [outcomes, [scanned]] = await Promise.all([asker.ask(secondRound), asker.askKeys([sampleCommand(server)])]);
  const rates = isWindowOpen
    ? outcomes[0]
    : new NotAsked(info.state === 'ok' ? 'no time was left for a window' : 'INFO was not answered');
  const own = ownCost(atStart, afterFirst, beforeSecond, asker.spent(), others);
  record('rates', readRates(rates, server, own, secondTick - askedAt), askedAt);

  const second = answer(rates, parseInfo);
  const listedFirst = server.clientLines;
  const recordTraffic = (listedLast: typeof listedFirst) => {
    if (server.info === null || second.state !== 'ok') return;
    const value = compare?.(
      { atMs: askedAt, info: server.info, clients: listedFirst },
      { atMs: secondTick, info: second.value, clients: listedLast },
      { ownAddresses: server.ownAddresses, ownCalls, ownBytes: { sent: own.sentBytes, received: own.receivedBytes } },
    );
    if (value) record('traffic', { state: 'ok', value }, askedAt);
  };
  recordTraffic(null);
  if (reasonNotToAsk(clients, server) !== null && isCulpritWanted(server)) {
    record('clients', clients.read(await asker.ask(clients.commands(server)), server), secondTick);
    if (server.clientLines !== null) recordTraffic(server.clientLines);
  }
  record('keys', await readKeys(scanned, asker, server), secondTick);
  const queuesTick = clock.tick();
  const queues = await probeQueues?.(scanned, asker, server);
  if (queues) record('queues', queues, queuesTick);
};

/** Names our connections, asks for the current user, and reads INFO. */
async function introduce(asker: Asker): Promise<{ whoami: Outcome | undefined; info: Outcome | undefined }> {
  const name = ['CLIENT', 'SETNAME', ownName];
  const askUser = ['ACL', 'WHOAMI'];
  const askInfo = ['INFO', 'all'];
  if (asker.isApplicationOnly) {
    const [, whoami, info] = await asker.ask([name, askUser, askInfo]);
    return { whoami, info };
  }
  const [[, whoami], [, info]] = await Promise.all([
    asker.askAsApplication([name, askUser]),
    asker.ask([name, askInfo]),
  ]);
  return { whoami, info };
}

/** Sends all questions in one batch, and records the answers. */
async function askQuestions(asker: Asker, server: ServerView, record: Record): Promise<void> {
  const startTick = server.context.clock.tick();
  const prepared = questions
    .filter((question) => question.isFor?.(server) ?? true)
    .map((question) => ({
      question,
      commands: question.commands(server),
      whyNot: reasonNotToAsk(question, server),
    }));
  const outcomes = await asker.ask(prepared.flatMap(({ commands, whyNot }) => (whyNot === null ? commands : [])));
  if (takesOneNameOnly(outcomes[0])) outcomes.splice(0, 1, ...(await asker.ask([['CONFIG', 'GET', '*']])));
  const incomplete: (() => Promise<void>)[] = [];
  for (const { question, commands, whyNot } of prepared) {
    const own = whyNot === null ? outcomes.splice(0, commands.length) : commands.map(() => new NotAsked(whyNot));
    const data = question.read(own, server);
    const complete = question.complete;
    if (complete === undefined) record(question.id, data, startTick);
    else
      incomplete.push(async () =>
        record(question.id, await complete(data, (more) => asker.ask(more), server), startTick),
      );
  }
  for (const finish of incomplete) await finish();
}
