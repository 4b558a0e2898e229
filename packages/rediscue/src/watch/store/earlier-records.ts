import { advice, commandStep, runbookStep, type Step } from '../incidents/step.ts';
import type { Effect } from '../overview/effects.ts';
import type { Witnessed } from '../reports/witness.ts';

// Earlier releases stored only sentences where there are fields now. Only this file reads their wording.

/** The step of an incident or a finding. */
export function storedStep({ next = null, step }: { next?: string | null; step?: Step | null }): Step | null {
  if (step !== undefined || next === null) return step ?? null;
  if (/^[a-z./][\w./-]* \S/.test(next)) return commandStep(next);
  const [, text, runbook, command] = /^(.*?)(\. Runbook)?: ((?:rediscue|redis-cli) .*)$/s.exec(next) ?? [];
  if (text === undefined || command === undefined) return advice(next);
  return runbook === undefined ? advice(text, command) : runbookStep(text, command);
}

const effects: readonly (readonly [start: string, effect: Effect])[] = [
  ["Can't reach Redis", 'unreachable'],
  ['Can read, but not write', 'read-only'],
  ["Can't get answers", 'no-answers'],
  ['Connected, but new', 'no-new-connections'],
  ['It uses', 'own-settings'],
];

/** What was recorded while an incident lasted. */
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
