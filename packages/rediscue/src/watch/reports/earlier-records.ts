import type { Effect } from '../overview/effects.ts';
import type { Witnessed } from './witness.ts';

// Earlier releases stored only sentences where there are fields now, so this file reads their wording.

const effects: readonly (readonly [start: string, effect: Effect])[] = [
  ["Can't reach Redis", 'unreachable'],
  ['Can read, but not write', 'read-only'],
  ["Can't get answers", 'no-answers'],
  ['Connected, but new', 'no-new-connections'],
  ['It uses', 'own-settings'],
];

/** Adds the fields that earlier releases didn't record during an incident. */
export function storedWitnessed(stored: Witnessed): Witnessed {
  if (stored.server !== undefined) return stored;
  return {
    ...stored,
    server: /[\w.-]+:\d+/.exec(stored.summary)?.[0] ?? null,
    affected: stored.affected.map((each) => {
      const count = /([\d,]+) connection/.exec(each.figure ?? '')?.[1];
      return {
        ...each,
        effect: effects.find(([start]) => each.says?.startsWith(start))?.[1] ?? null,
        connections: count === undefined ? null : Number(count.replaceAll(',', '')),
      };
    }),
    fixes: stored.fixes.map((fix) => ({ ...fix, isConditional: fix.title.startsWith('If ') })),
  };
}
