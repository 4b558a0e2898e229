import { jsonText } from '../../common/json-text.ts';
import { plural } from '../../common/plural.ts';
import { describe } from '../../run/bind.ts';
import type { RunDocument } from '../../run/contract.ts';
import { stepOf } from '../../run/document.ts';
import type { Description } from '../../run/operation.ts';
import type { Plan, Runbook } from '../../run/runbook.ts';

export const printed = (document: object): string => jsonText(document);

/** A plan that was not begun. `saved`: its ID. */
export function planDocument(
  { runbook: { name }, plan: { title, operations, notes = [] } }: { runbook: Pick<Runbook, 'name'>; plan: Plan },
  outcome: 'planned' | 'declined' | 'done',
  saved: string | null = null,
): RunDocument {
  const steps = operations.map(describe);
  return {
    ...{
      schema: 1,
      id: null,
      runbook: name,
      target: null,
      plan: saved,
      title,
      sentence: title,
      lead: lengthText(steps),
    },
    ...{ startedAt: null, outcome, why: null, confirmBy: null, doing: null, can: [] },
    steps: steps.map((step) => stepOf(step)),
    notes: [...notes],
    remaining: [],
  };
}

/** `2 steps, about 3 minutes.` */
export function lengthText(steps: readonly Pick<Description, 'seconds'>[]): string {
  const seconds = steps.reduce((sum, step) => sum + step.seconds, 0);
  const time = seconds < 60 ? `${Math.max(1, Math.round(seconds))} s` : plural(Math.round(seconds / 60), 'minute');
  return `${plural(steps.length, 'step')}, about ${time}.`;
}
