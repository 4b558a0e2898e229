import { jsonText } from '../common/json-text.ts';
import { type CheckReport, failuresOf } from '../redis/checks/check.ts';
import type { Verdict } from '../run/guard/after.ts';
import type { Outcome, Terminal } from './command.ts';
import { withVerdict } from './run/guarded.ts';
import { sentences } from './sentences.ts';

/** The outcome of `verify`, a drill or a rehearsal: exit code 1 if a check failed. Without `text`, it prints JSON. */
export function printReport(
  { document, results, verdict }: CheckReport & { verdict?: Verdict | null },
  text: (() => string) | null,
): Outcome {
  const outcome = { status: failuresOf(results).length === 0 ? 0 : 1, stdout: text?.() ?? jsonText(document) };
  return verdict ? withVerdict(outcome, verdict, text === null) : outcome;
}

/** Lines before and after the checks that passed. */
export interface Notes {
  before?: readonly string[];
  after?: readonly string[];
}

/** One sentence for each check, the failures first. */
export function resultsText({ results }: CheckReport, { before = [], after = [] }: Notes, terminal: Terminal): string {
  const passed = results.flatMap(({ status, summary }) => (status === 'passed' && summary !== '' ? [summary] : []));
  return sentences([...failuresOf(results), ...before, ...passed, ...after, ''].join('\n'), terminal);
}
