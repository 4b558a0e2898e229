import { text } from '../../../../redis/index.ts';
import { addressIn, ageOf, type Library, readList, type Source } from './library.ts';

/** RQ: `rq:queue:NAME` holds IDs, each job is a hash, and the scores of its registries say when an entry expires. */
export const rq: Library = {
  id: 'rq',
  queueOf: (key) => addressIn(/^()rq:(?:queue|finished|failed|wip|workers):(?!.*:intermediate)(.+)$/, key),
  registry: { key: 'rq:queues', pattern: /^()rq:queues$/, nameOf: (key) => /^rq:queue:(.+)$/.exec(key)?.[1] ?? null },
  async read({ name }, source) {
    const { lookup, nowMs } = source;
    const key = `rq:queue:${name}`;
    const unexpired = (registry: string) => lookup.count('ZCOUNT', `rq:${registry}:${name}`, `${nowMs / 1000}`, '+inf');
    const [list, next, active, delayed, failed, finished, isPaused, workers] = await Promise.all([
      readList(source, key, 'left'),
      lookup.get('LINDEX', key, '0').then(text),
      unexpired('wip'),
      lookup.count('ZCARD', `rq:scheduled:${name}`),
      unexpired('failed'),
      unexpired('finished'),
      source.once('rq suspended', () => lookup.exists('rq:suspended')),
      countWorkers(name, source),
    ]);
    const enqueued = next === undefined ? undefined : text(await lookup.get('HGET', `rq:job:${next}`, 'enqueued_at'));
    return [
      {
        ...{ library: 'rq', name, key, ...list, active, delayed, failed, finished, isPaused },
        oldestMs: ageOf(Date.parse(enqueued ?? '') || undefined, nowMs),
        // A worker can lose its registration during a long job.
        workers: workers === 0 && active !== 0 ? null : workers,
      },
    ];
  },
};

/** A worker that crashed stays in the set, but its hash expires after some minutes. */
async function countWorkers(name: string, { lookup }: Source): Promise<number | null> {
  const listed = await lookup.members(`rq:workers:${name}`);
  if (!listed?.isAll) return null;
  const alive = await Promise.all(listed.members.map((worker) => lookup.exists(worker)));
  return alive.includes(null) ? null : alive.filter(Boolean).length;
}
