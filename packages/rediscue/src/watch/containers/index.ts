import type { Diagnosis } from '../incidents/root-cause.ts';
import type { Sample } from '../metrics/sample.ts';
import type { Json } from '../store/tables/change.ts';
import type { TimelineEvent } from '../store/tables/events.ts';
import type { Subject } from '../subject.ts';
import { type Container, containersIn, memoryLimitsIn } from './read.ts';

type Change = { kind: TimelineEvent['kind']; time?: string | null; details?: Record<string, Json> };

const isUp = ({ state }: Container): boolean => state === 'running' || state === 'paused';

/** The changes of a container between two checks. */
function changes(before: Container, now: Container): Change[] {
  const found: Change[] = [];
  const { id, state, exitCode, oomKilled, restartCount, health, startedAt: time, finishedAt, image } = now;
  const isSame = id === before.id;
  if (isSame && restartCount > before.restartCount)
    found.push({ kind: 'container-restarted', time, details: { restarts: restartCount, oomKilled } });
  else if (isUp(now) && (!isSame || !isUp(before) || time !== before.startedAt))
    found.push({ kind: 'container-started', time, details: { image } });
  else if (!isUp(now) && (isUp(before) || finishedAt !== before.finishedAt))
    found.push({ kind: 'container-exited', time: finishedAt, details: { exitCode, oomKilled } });
  if ((state === 'paused') !== (before.state === 'paused') && isUp(now))
    found.push({ kind: state === 'paused' ? 'container-paused' : 'container-unpaused' });
  if (health === 'unhealthy' && before.health !== 'unhealthy') found.push({ kind: 'container-unhealthy' });
  if (health === 'healthy' && before.health === 'unhealthy') found.push({ kind: 'container-healthy' });
  return found;
}

/** Lines of the timeline. `at` is when the later check began: nothing happened after it. */
function containerEvents(before: readonly Container[], now: readonly Container[], at: number): TimelineEvent[] {
  return now.flatMap((container) => {
    const known = before.find(({ name }) => name === container.name);
    if (known === undefined) return [];
    return changes(known, container).map(({ kind, time, details }): TimelineEvent => {
      const told = Date.parse(time ?? '');
      const about = { kind, instance: container.instance, details: { container: container.name, ...details } };
      return { at: Math.min(told || at, at), ...about };
    });
  });
}

/** The containers that hold watched servers, from one diagnosis to the next. */
export class Containers {
  #known: readonly Container[] = [];
  #limits: ReadonlyMap<string, number> = new Map();

  /** Gives what happened since the last diagnosis to those of watched servers. */
  update({ at, report }: Diagnosis, watched: readonly Subject[]): TimelineEvent[] {
    const subjects = new Map(watched.map((subject) => [subject.instance, subject]));
    const seen = containersIn(report.evidence).filter(({ instance }) => subjects.has(instance));
    const events = containerEvents(this.#known, seen, at);
    // An engine that doesn't answer in time says nothing: they are still there.
    const isUnseen = ({ name }: Container) => !seen.some((each) => each.name === name);
    this.#known = [...seen, ...this.#known.filter((each) => subjects.has(each.instance) && isUnseen(each))];
    const limits = [...this.#limits, ...memoryLimitsIn(report.evidence)];
    this.#limits = new Map(limits.filter(([instance]) => subjects.has(instance)));
    return events.map((event) => {
      const { group, host } = subjects.get(event.instance ?? '') ?? {};
      return { ...event, ...(group !== undefined && { group }), ...(host !== undefined && { host }) };
    });
  }

  /** Samples that the server itself doesn't report. */
  samplesOf(instance: string): Sample[] {
    const limit = this.#limits.get(instance);
    return limit === undefined ? [] : [{ name: 'rediscue_memory_limit_bytes', value: limit }];
  }
}
