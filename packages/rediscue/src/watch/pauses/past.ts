import type { Period } from '../notices/summary.ts';
import type { Pause } from './files.ts';

interface Event {
  kind: string;
  at: number;
  group?: string;
  details?: unknown;
}

/** The pauses in a part of the timeline. An active one has its planned end. */
export function pausesIn(events: readonly Event[]): Period['pauses'] {
  const ended = events.filter(({ kind }) => kind === 'resumed');
  const isOver = ({ group, at }: Event) => ended.some((each) => each.group === group && detailsOf(each).from === at);
  const going = events.filter((each) => each.kind === 'paused' && !isOver(each));
  return [...ended, ...going]
    .map((event) => {
      const { from = event.at, until = event.at, by = '', reason = null } = detailsOf(event);
      // A new pause of the same group replaces it, and no event records that end.
      const later = events.filter(({ kind, group, at }) => kind === 'paused' && group === event.group && at > from);
      return {
        what: event.group ?? 'everything',
        from,
        until: Math.min(until, ...later.map(({ at }) => at)),
        by,
        reason,
      };
    })
    .toSorted((one, other) => one.from - other.from);
}

const detailsOf = ({ details }: Event) => (details ?? {}) as Partial<Pause>;
