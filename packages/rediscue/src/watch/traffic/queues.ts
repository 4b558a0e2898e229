import { dayMs, minuteMs } from '../../common/duration.ts';
import { withoutTokens } from '../../common/key-tokens.ts';
import { hasRecovered, type QueueCode, queueProblems } from '../../diagnose/causes/queue/rules.ts';
import type { Evidence } from '../../diagnose/report/contract.ts';
import type { FactData } from '../../facts/index.ts';
import { queueLabel } from '../../facts/queue-names.ts';
import type { KnownQueues, Queue, Queues } from '../../facts/queues.ts';
import type { Sample } from '../metrics/sample.ts';
import type { Subject } from '../subject.ts';
import { shortName } from './window.ts';

interface Known {
  at: number;
  /** One for each database that the project uses. */
  all: Queues[];
  samples: Sample[];
  /** The queues that have metrics, when each was last seen, and its problems that are not over. */
  labelled: Map<string, { labels: Record<string, string>; seenAt: number; open: readonly QueueCode[] }>;
}

/** Apps may have a queue for each customer. The last places are for queues with a problem. */
const maxLabelled = { healthy: 20, all: 25 };
const labelKeptMs = dayMs;
/** Servers that bill commands are diagnosed every 15 minutes. */
const validMs = 20 * minuteMs;
const alerted = ['no-worker', 'backlog', 'unacknowledged'] as const;

export const queueName = (queue: Queue): string => shortName(withoutTokens(queueLabel(queue)));

/** The queues in the facts of one server. Null: they were not read, so nothing shows that they are gone. */
export function queuesIn(facts: readonly Evidence[]): Queues[] | null {
  const read = facts.flatMap(({ probe, data }) => (probe === 'queues' ? [data as FactData<'queues'>] : []));
  if (read.length > 0)
    return read.some(({ state }) => state === 'ok')
      ? read.flatMap((fact) => (fact.state === 'ok' ? [fact.value] : []))
      : null;
  return facts.some(({ probe, data }) => probe === 'keys' && (data as FactData<'keys'>).state === 'ok') ? [] : null;
}

/** The queues that the last diagnosis of each server has read, and their metrics. */
export class WatchedQueues {
  readonly #servers = new Map<string, Known>();

  update(evidence: readonly Evidence[], instances: readonly string[], at: number): void {
    for (const instance of this.#servers.keys()) if (!instances.includes(instance)) this.#servers.delete(instance);
    for (const [instance, own] of Map.groupBy(evidence, ({ subject }) => subject)) {
      const all = queuesIn(own);
      const labelled = this.#servers.get(instance)?.labelled;
      if (!instances.includes(instance) || all === null || (all.length === 0 && labelled === undefined)) continue;
      const known: Known = { at, all, samples: [], labelled: labelled ?? new Map() };
      this.#servers.set(instance, { ...known, samples: samplesOf(known) });
    }
  }

  /** For the next diagnosis. Among many keys it may find a queue only by its workers, which may be gone by then. */
  known(servers: readonly Subject[]): KnownQueues[] {
    const read = (instance: string): KnownQueues | undefined => {
      const { at = 0, all = [] } = this.#servers.get(instance) ?? {};
      const queues = all.flatMap((each) => each.queues).slice(0, maxLabelled.all);
      return queues.length === 0 ? undefined : { subject: instance, at, queues };
    };
    const withData = servers.filter(({ kind }) => kind !== 'sentinel');
    return [...Map.groupBy(withData, ({ group }) => group).values()].flatMap((group) => {
      // After a failover, another server of the group has them.
      const ofGroup = group.map(({ instance }) => read(instance)).find(Boolean);
      return group.flatMap(({ instance }) => read(instance) ?? (ofGroup ? { ...ofGroup, subject: instance } : []));
    });
  }

  of(instance: string, now: number): Pick<Known, 'at' | 'all' | 'samples'> | null {
    const known = this.#servers.get(instance);
    return known !== undefined && now - known.at < validMs ? known : null;
  }
}

function samplesOf({ at, all, labelled }: Known): Sample[] {
  for (const [id, { seenAt }] of labelled) if (at - seenAt > labelKeptMs) labelled.delete(id);
  const done = new Set<string>();
  const seen = all.flatMap((queues) => {
    const problems = queueProblems(queues);
    // Those with a problem get the free places first.
    return [...problems.map(({ queue }) => queue), ...queues.queues].flatMap((queue): Sample[] => {
      const labels = { library: queue.library, queue: queueName(queue) };
      const id = JSON.stringify(labels);
      const own = [
        ...problems.filter((each) => each.queue === queue).map(({ code }) => code),
        ...(labelled.get(id)?.open ?? []).filter((code) => !hasRecovered(code, queue, queues)),
      ];
      const most = own.length > 0 ? maxLabelled.all : maxLabelled.healthy;
      if (done.has(id) || (!labelled.has(id) && labelled.size >= most)) return [];
      done.add(id);
      labelled.set(id, { labels, seenAt: at, open: [...new Set(own)] });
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
  for (const [id, each] of labelled) if (!done.has(id)) each.open = [];
  // Redis deletes a list when it is drained, and an alert ends only with a good value.
  return [...seen, ...[...labelled].flatMap(([id, { labels }]) => (done.has(id) ? [] : problemSamples(labels, [])))];
}

const problemSamples = (labels: Record<string, string>, found: readonly string[]): Sample[] =>
  alerted.map((problem) => ({
    name: 'rediscue_queue_problem',
    labels: { ...labels, problem },
    value: Number(found.includes(`queue/${problem}`)),
  }));
