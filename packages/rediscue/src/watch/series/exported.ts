import { hours } from '../../diagnose/judge/causes/alerts/index.ts';
import type { Subject } from '../subject.ts';
import type { Family, Labels } from './family.ts';
import { needs } from './needs.ts';
import type { WindowNeed } from './window.ts';

/** The saved state of one metric of one subject, as plain data for a restart. */
export interface ExportedFamily {
  subject: Subject;
  metric: string;
  since: number;
  series: readonly {
    labels: Labels;
    at: number;
    value: number;
    windows: readonly (WindowNeed & { state: readonly (readonly number[])[] })[];
  }[];
}

/** Windows from this length on are exported, with the others of their metric. Shorter ones are soon full again. */
const fromMs = hours(1) * 1000;

export function exportFamily({ watched, metric, since, series }: Family): ExportedFamily[] {
  const { windows: needed, longestMs } = needs.get(metric) ?? { windows: [], longestMs: 0 };
  if (longestMs < fromMs) return [];
  const exported = series.map(({ labels, at, value, windows }) => ({
    labels,
    at,
    value,
    windows: needed.map((need, index) => ({ ...need, state: windows[index]?.state.map((each) => [...each]) ?? [] })),
  }));
  return [{ subject: watched.subject, metric, since, series: exported }];
}

/** Windows that no rule needs any more are left out. */
export function fill(family: Family, { since, series }: ExportedFamily): void {
  family.since = Math.min(family.since, since);
  const needed = needs.get(family.metric)?.windows ?? [];
  for (const { labels, at, value, windows } of series) {
    const filled = family.seriesOf(labels);
    if (filled === undefined) continue;
    Object.assign(filled, { at, value });
    for (const { kind, seconds, state } of windows) {
      const window = filled.windows[needed.findIndex((need) => need.kind === kind && need.seconds === seconds)];
      window?.state.forEach((numbers, index) => {
        numbers.push(...(state[index] ?? []));
      });
    }
  }
}
