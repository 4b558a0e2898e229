import type { DataResult } from './check.ts';
import { faults } from './findings.ts';

/** A trial counts for each of its faults. */
export function summarizeData(unsorted: readonly DataResult[]): string[] {
  const results = unsorted.toSorted((one, other) => one.trial.seed - other.trial.seed);
  const countLine = (name: string, matches: (result: DataResult) => boolean) => {
    const seeds = results.filter(matches).map(({ trial }) => trial.seed);
    const which = name === 'fine' || seeds.length === 0 ? '' : ` (seeds ${seeds.join(', ')})`;
    return `${String(seeds.length).padStart(4)} ${name}${which}`;
  };
  const refused = results.filter(({ findings }) => findings.refusals.length > 0).length;
  const failed = results.filter(({ findings }) => findings.problems.length > 0).length;
  const events = Map.groupBy(
    results.flatMap(({ findings }) => findings.events),
    String,
  );
  return [
    `Events: ${[...events].map(([name, all]) => `${all.length} ${name}`).join(', ') || 'none'}`,
    ...['fine', 'stopped', 'refused'].map((name) =>
      countLine(name, ({ findings, error }) => error === undefined && findings.verdict === name),
    ),
    ...faults.map((fault) => countLine(fault, ({ findings }) => findings.has(fault))),
    countLine('NOT RUN to its end', ({ error }) => error !== undefined),
    `${failed} of ${results.length} trials failed. ${refused} had a refusal ` +
      `(${Math.round((100 * refused) / results.length)} %).`,
  ];
}

/** 1: Rediscue has failed. 2: a trial wasn't run to its end. */
export function exitCodeOfData(results: readonly DataResult[]): number {
  if (results.some(({ findings }) => findings.problems.length > 0)) return 1;
  return results.some(({ error }) => error !== undefined) ? 2 : 0;
}
