import { dayMs, minuteMs } from '../../common/duration.ts';
import { withoutTokens } from '../../common/key-tokens.ts';
import { queueProblems } from '../../diagnose/causes/queue/rules.ts';
import type { Evidence } from '../../diagnose/report/contract.ts';
import type { FactData } from '../../facts/index.ts';
import { type Queue, type Queues, queueLabel } from '../../facts/queues.ts';
import type { Sample } from '../metrics/sample.ts';
import { shortName } from './window.ts';

interface Known {
  at: number;
  /** One for each database that the project uses. */
  all: Queues[];
  samples: Sample[];
  /** The queues that have metrics, and when each was last seen. */
  labelled: Map<string, { labels: Record<string, string>; seenAt: number }>;
}

/** Apps may have a queue for each customer. The last places are for queues in trouble. */
const maxLabelled = { healthy: 20, all: 25 };
const labelKeptMs = dayMs;
/** Servers that bill commands are diagnosed every 15 minutes. */
const validMs = 20 * minuteMs;
const alerted = ['no-worker', 'backlog', 'unacknowledged'] as const;

export const queueName = (queue: Queue): string => shortName(withoutTokens(queueLabel(queue)));

/** The queues that the last diagnosis of each server has read, and their metrics. */
export class WatchedQueues {
  readonly #servers = new Map<string, Known>();

  update(evidence: readonly Evidence[], instances: readonly string[], at: number): void {
    for (const instance of this.#servers.keys()) if (!instances.includes(instance)) this.#servers.delete(instance);
    for (const [instance, own] of Map.groupBy(evidence, ({ subject }) => subject)) {
      const all = own.flatMap(({ probe, data }) => {
        const fact = probe === 'queues' ? (data as FactData<'queues'>) : null;
        return fact?.state === 'ok' ? [fact.value] : [];
      });
      const labelled = this.#servers.get(instance)?.labelled;
      // A diagnosis that read no keys doesn't show that the queues are gone.
      const hasKeys = own.some(({ probe, data }) => probe === 'keys' && (data as FactData<'keys'>).state === 'ok');
      if (!instances.includes(instance) || (all.length === 0 && (labelled === undefined || !hasKeys))) continue;
      const before = this.#servers.get(instance);
      const measured = all.map((queues) => withGrowth(queues, before, at));
      const known: Known = { at, all: measured, samples: [], labelled: labelled ?? new Map() };
      this.#servers.set(instance, { ...known, samples: samplesOf(known) });
    }
  }

  of(instance: string, now: number): Pick<Known, 'at' | 'all' | 'samples'> | null {
    const known = this.#servers.get(instance);
    return known !== undefined && now - known.at < validMs ? known : null;
  }
}

/** A diagnosis may have no time for a second reading. For a queue without a worker, the diagnosis before it is one. */
function withGrowth(now: Queues, before: Known | undefined, at: number): Queues {
  if (now.windowMs !== null || before === undefined || at <= before.at) return now;
  const windowMs = at - before.at;
  const earlier = before.all.flatMap(({ queues }) => queues);
  const queues = now.queues.map((queue) => {
    const same = earlier.find(({ key, group }) => key === queue.key && group === queue.group);
    if (same?.workers !== 0 || queue.workers !== 0 || same.waiting === null || queue.waiting === null) return queue;
    // The oldest job is younger than the time between the readings, so somebody has taken jobs.
    if (queue.oldestMs === null || queue.oldestMs < windowMs) return queue;
    return { ...queue, growthPerSecond: ((queue.waiting - same.waiting) * 1000) / windowMs };
  });
  return queues.some((queue, index) => queue !== now.queues[index]) ? { ...now, queues, windowMs } : now;
}

function samplesOf({ at, all, labelled }: Known): Sample[] {
  for (const [id, { seenAt }] of labelled) if (at - seenAt > labelKeptMs) labelled.delete(id);
  const done = new Set<string>();
  const seen = all.flatMap((queues) => {
    const problems = queueProblems(queues);
    // Those in trouble get the free places first.
    return [...problems.map(({ queue }) => queue), ...queues.queues].flatMap((queue): Sample[] => {
      const labels = { library: queue.library, queue: queueName(queue) };
      const id = JSON.stringify(labels);
      const own = problems.filter((each) => each.queue === queue).map(({ code }) => code);
      const most = own.length > 0 ? maxLabelled.all : maxLabelled.healthy;
      if (done.has(id) || (!labelled.has(id) && labelled.size >= most)) return [];
      done.add(id);
      labelled.set(id, { labels, seenAt: at });
      const { waiting, active, delayed, failed, workers, oldestMs } = queue;
      const numbers = {
        ...{ waiting_jobs: waiting, active_jobs: active, delayed_jobs: delayed, failed_jobs: failed, workers },
        oldest_job_age_seconds: waiting === 0 ? 0 : oldestMs && oldestMs / 1000,
      };
      return [
        ...Object.entries(numbers).flatMap(([name, value]) =>
          value === null ? [] : [{ name: `rediscue_queue_${name}`, labels, value }],
        ),
        ...problemSamples(labels, own),
      ];
    });
  });
  // Redis deletes a list when it is drained, and an alert ends only with a good value.
  return [...seen, ...[...labelled].flatMap(([id, { labels }]) => (done.has(id) ? [] : problemSamples(labels, [])))];
}

const problemSamples = (labels: Record<string, string>, found: readonly string[]): Sample[] =>
  alerted.map((problem) => ({
    name: 'rediscue_queue_problem',
    labels: { ...labels, problem },
    value: Number(found.includes(`queue/${problem}`)),
  }));
