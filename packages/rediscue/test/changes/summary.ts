import { verdicts } from './outcome.ts';
import type { Report } from './report.ts';
import { nameOf } from './scene.ts';
import { runners } from './stage-options.ts';
import { runnerOf, type Trial } from './trial.ts';

export type Row = Report & { trial: Trial };

const verdictOf = (row: Row): string => ('notRun' in row ? 'NOT RUN' : row.verdict);

/** The reason of each refusal, and the verdicts for each runner. */
export function summaryLines(unsorted: readonly Row[]): string[] {
  const rows = unsorted.toSorted((a, b) => a.trial.seed - b.trial.seed);
  const checked = rows.filter((row) => 'verdict' in row);
  const events = Map.groupBy(
    checked.flatMap((row) => row.events),
    (event) => event,
  );
  const writes = checked.reduce((sum, row) => sum + row.writes, 0).toLocaleString('en');
  const refusals = checked
    .filter(({ verdict }) => verdict === 'refused')
    .map(
      ({ trial, refusals }) => `seed ${trial.seed}, ${runnerOf(trial)}, ${nameOf(trial.scene)}: ${refusals.join('; ')}`,
    );
  return [
    ...(refusals.length > 0 ? ['', 'Refused:', ...refusals.map((line) => `  ${line}`)] : []),
    '',
    [...[...events].map(([event, all]) => `${all.length} ${event}`), `${writes} acknowledged writes`].join(', '),
    ...runners.flatMap((runner) => {
      const own = rows.filter(({ trial }) => runnerOf(trial) === runner);
      return own.length === 0 ? [] : [`${runner}:`, ...countsOf(own)];
    }),
  ];
}

function countsOf(rows: readonly Row[]): string[] {
  return [...new Set([...verdicts, ...rows.map(verdictOf)])].map((verdict) => {
    const seeds = rows.flatMap((row) => (verdictOf(row) === verdict ? row.trial.seed : []));
    const which = verdict === 'fine' || seeds.length === 0 ? '' : ` (seeds ${seeds.join(', ')})`;
    return `${String(seeds.length).padStart(4)} ${verdict}${which}`;
  });
}

/** 1: Rediscue has failed. 2: a trial wasn't run, which is no pass. */
export function exitCodeOf(rows: readonly Row[]): number {
  if (rows.some((row) => 'problems' in row && row.problems.length > 0)) return 1;
  return rows.some((row) => 'notRun' in row) ? 2 : 0;
}
