import type { Store } from '../store/index.ts';
import type { SeriesPoints } from '../store/series/read.ts';
import type { Incident } from '../store/tables/incidents.ts';

/** The measurements during an incident. */
export interface Numbers {
  probes: number;
  failedProbes: number;
  /** When the first and the last probe failed; null: none did. */
  failed: { from: number; to: number } | null;
  /** Commands that Redis refused, by the beginning of its answer: `OOM`. The most frequent first. */
  refused: { error: string; count: number }[];
  rejectedConnections: number;
}

const names = ['redis_exporter_last_scrape_error', 'redis_errors_total', 'redis_rejected_connections_total'] as const;
/** Counters need a value from before. */
const beforeMs = 60_000;
/** Other errors belong to the application, and happen on any day. */
const ofServer: ReadonlySet<string> = new Set([
  ...['OOM', 'NOAUTH', 'WRONGPASS', 'NOPERM', 'READONLY', 'MISCONF', 'LOADING', 'BUSY', 'MASTERDOWN', 'NOREPLICAS'],
  ...['CLUSTERDOWN', 'TRYAGAIN'],
]);

export async function numbersOf(
  store: { series: (...query: Parameters<Store['series']>) => SeriesPoints[] | Promise<SeriesPoints[]> },
  { group, host, opened, resolved }: Pick<Incident, 'group' | 'host' | 'opened' | 'resolved'>,
  now: number,
): Promise<Numbers | null> {
  if (group === null && host === null) return null;
  const to = resolved ?? now;
  const subject = { ...(group !== null && { group }), ...(host !== null && { host }) };
  const series = await store.series({ subject, name: names, from: opened - beforeMs, to: to + 1, maxPoints: 5_000 });
  return countedIn(series, opened, to);
}

export function countedIn(series: readonly SeriesPoints[], from: number, to: number): Numbers {
  const of = (name: (typeof names)[number]) => series.filter((each) => each.name === name);
  const all = of('redis_exporter_last_scrape_error').flatMap(({ subject, at, count, max, average, stepMs }) =>
    at.flatMap((began, index) =>
      began > to
        ? []
        : [
            {
              instance: subject.instance,
              at: began,
              count: count[index] ?? 0,
              failed: (count[index] ?? 0) * (average[index] ?? 0),
              max: max[index],
              stepMs,
            },
          ],
    ),
  );
  const probes = all.filter(({ at, stepMs }) => at + stepMs > from);
  const failing = probes.filter(({ max }) => max === 1).map(({ at }) => at);
  const answeredBefore = new Set(
    all.filter(({ at, count, failed, stepMs }) => count > failed && at + stepMs <= from).map((each) => each.instance),
  );
  const grownBy = (each: SeriesPoints) => growth(each, from, !answeredBefore.has(each.subject.instance));
  const errors = Map.groupBy(of('redis_errors_total'), ({ labels }) => labels.err ?? '');
  return {
    probes: sum(probes.map(({ count }) => count)),
    failedProbes: Math.round(sum(probes.map(({ failed }) => failed))),
    failed: failing.length === 0 ? null : { from: Math.min(...failing), to: Math.max(...failing) },
    refused: [...errors]
      .filter(([error]) => ofServer.has(error))
      .map(([error, each]) => ({ error, count: sum(each.map(grownBy)) }))
      .filter(({ count }) => count > 0)
      .toSorted((one, other) => other.count - one.count),
    rejectedConnections: sum(of('redis_rejected_connections_total').map(grownBy)),
  };
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);

/**
 * The growth of a counter since `from`. A restart resets it to 0. A new counter was 0 before, unless that server hadn't
 * answered before.
 */
function growth({ at, last, stepMs }: SeriesPoints, from: number, isNewToUs: boolean): number {
  const values = last.flatMap((value, index) => (value === null ? [] : [{ at: at[index] ?? 0, value }]));
  const earlier = values.findLast((each) => each.at + stepMs <= from);
  let before = earlier?.value ?? (isNewToUs ? (values[0]?.value ?? 0) : 0);
  let grown = 0;
  for (const { at: when, value } of values) {
    if (when + stepMs <= from) continue;
    grown += value >= before ? value - before : value;
    before = value;
  }
  return grown;
}
