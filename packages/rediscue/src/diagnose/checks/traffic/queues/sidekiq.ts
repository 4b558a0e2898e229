import { text } from '../../../../redis/index.ts';
import { addressIn, type Library, readList, type Source, type State, sum, workersOf } from './library.ts';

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
    return [{ library: 'sidekiq', name, key, ...list, isPaused, ...workersOf(name, processes) }, ...shared];
  },
};

/** The queues of each live process. A process that crashed stays in the set, but its hash expires within a minute. */
async function readProcesses(prefix: string, { lookup }: Source): Promise<string[][] | null> {
  const [listed, hasOtherWorkers] = await Promise.all([
    lookup.members(`${prefix}processes`),
    // Resque with a namespace of its own registers its workers here.
    lookup.exists(`${prefix}workers`),
  ]);
  if (!listed?.isAll || hasOtherWorkers !== false) return null;
  const infos = await Promise.all(listed.members.map((process) => lookup.get('HGET', prefix + process, 'info')));
  const queues = infos.filter((info) => info !== null).map((info) => queuesIn(text(info)));
  return queues.every((each) => each !== null) ? queues : null;
}

function queuesIn(info: string | undefined): string[] | null {
  try {
    const { queues } = JSON.parse(info ?? '') as { queues?: unknown };
    return Array.isArray(queues) ? queues.map(String) : null;
  } catch {
    return null;
  }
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
