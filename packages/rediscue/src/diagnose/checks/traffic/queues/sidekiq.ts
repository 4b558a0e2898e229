import { numberOf, text } from '../../../../redis/index.ts';
import {
  addressIn,
  ageOf,
  isAnyBusy,
  isBusySince,
  type Library,
  readList,
  type Source,
  type State,
  sum,
  workersOf,
} from './library.ts';

interface Process {
  key: string;
  queues: string[];
  startedAt: number | undefined;
  /** How many jobs it was running at its last heartbeat, and when that was. */
  busy: number | undefined;
  beat: number | undefined;
}

/** Sidekiq: the set `queues` names the lists `queue:NAME`, and each process renews a hash that lists its queues. */
export const sidekiq: Library = {
  id: 'sidekiq',
  // Resque and RQ have keys of the same form.
  queueOf: (key) => addressIn(/^(?!(?:.*:)?(?:resque|rq):)((?:[^:]+:){0,2})queue:(.+)$/, key),
  registry: {
    key: 'queues',
    pattern: /^(?!(?:.*:)?(?:resque|rq|asynq):)((?:[^:]+:){0,2})queues$/,
    nameOf: (name) => name,
  },
  async read({ prefix, name }, source) {
    const { lookup } = source;
    const key = `${prefix}queue:${name}`;
    const [listed, list, paused, processes, shared] = await Promise.all([
      lookup.count('SISMEMBER', `${prefix}queues`, name),
      readList(source, key, 'right', 'enqueued_at'),
      lookup.count('SISMEMBER', `${prefix}paused`, name),
      source.once(`sidekiq processes ${prefix}`, () => readProcesses(prefix, source)),
      source.once(`sidekiq sets ${prefix}`, () => readSharedSets(prefix, source)),
    ]);
    if (listed !== 1) return [];
    const isPaused = paused === null ? null : paused > 0;
    const own = processes?.filter(({ queues }) => queues.includes(name));
    const asked = list.waiting ? own : undefined;
    const states = asked && (await Promise.all(asked.map((each) => source.once(each.key, () => isBusy(each, source)))));
    const workers = {
      ...workersOf(name, processes?.map(({ queues }) => queues) ?? null),
      isBusy: states && isAnyBusy(states),
      workerKeys: own?.map((each) => each.key),
    };
    return [{ library: 'sidekiq', name, key, ...list, isPaused, ...workers }, ...shared];
  },
};

/** The live processes. A process that crashed stays in the set, but its hash expires within a minute. */
async function readProcesses(prefix: string, { lookup }: Source): Promise<Process[] | null> {
  const [listed, hasOtherWorkers] = await Promise.all([
    lookup.members(`${prefix}processes`),
    // Resque with a namespace of its own registers its workers here.
    lookup.exists(`${prefix}workers`),
  ]);
  if (!listed?.isAll || hasOtherWorkers !== false) return null;
  const found = await Promise.all(
    listed.members.map(async (member) => {
      const key = prefix + member;
      const fields = await lookup.get('HMGET', key, 'info', 'busy', 'beat');
      if (!Array.isArray(fields)) return null;
      const [info, busy, beat] = fields.map(text);
      if (info === undefined) return [];
      const described = parseInfo(info);
      return described && [{ key, ...described, busy: numberOf(busy), beat: numberOf(beat) }];
    }),
  );
  return found.every((each) => each !== null) ? found.flat() : null;
}

function parseInfo(info: string): Pick<Process, 'queues' | 'startedAt'> | null {
  try {
    const { queues, started_at: startedAt } = JSON.parse(info) as { queues?: unknown; started_at?: unknown };
    return Array.isArray(queues) ? { queues: queues.map(String), startedAt: Number(startedAt) || undefined } : null;
  } catch {
    return null;
  }
}

/** A process reports its running jobs every 5 or 10 seconds. */
const twoBeatsMs = 20_000;

async function isBusy({ key, busy, beat, startedAt }: Process, { lookup, nowMs }: Source): Promise<boolean | null> {
  if (busy === undefined) return null;
  if (busy === 0) return (ageOf(startedAt, nowMs) ?? 0) < twoBeatsMs ? null : false;
  if ((ageOf(beat, nowMs) ?? 0) > twoBeatsMs) return null;
  // The hash was renamed in Sidekiq 6.5.
  const begun = await Promise.all(['work', 'workers'].map((hash) => lookup.count('BEGUN', `${key}:${hash}`)));
  return isBusySince(begun.find(Boolean) ?? undefined, nowMs);
}

/** Scheduled and failed jobs of all queues share three sets, so they get a row of their own. */
async function readSharedSets(prefix: string, { lookup }: Source): Promise<State[]> {
  const [delayed = null, retried = null, dead = null] = await Promise.all(
    ['schedule', 'retry', 'dead'].map((set) => lookup.count('ZCARD', prefix + set)),
  );
  if (!delayed && !retried && !dead) return [];
  const name = 'schedule, retry, dead';
  return [{ library: 'sidekiq', name, key: `${prefix}retry`, waiting: 0, delayed, failed: sum(retried, dead) }];
}
