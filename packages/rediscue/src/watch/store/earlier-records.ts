import { advice, commandStep, runbookStep, type Step } from '../incidents/step.ts';

// Earlier releases stored only sentences where there are fields now, so this file reads their wording.

/** The step of an incident or a finding. */
export function storedStep({ next = null, step }: { next?: string | null; step?: Step | null }): Step | null {
  if (step !== undefined || next === null) return step ?? null;
  if (/^[a-z./][\w./-]* \S/.test(next)) return commandStep(next);
  const [, text, runbook, command] = /^(.*?)(\. Runbook)?: ((?:rediscue|redis-cli) .*)$/s.exec(next) ?? [];
  if (text === undefined || command === undefined) return advice(next);
  return runbook === undefined ? advice(text, command) : runbookStep(text, command);
}
