import type { DrillTrace } from './harm.ts';

/** The drills that disturbed a server at this time. */
export const drillsAt = (drills: readonly DrillTrace[], server: string, ms: number): DrillTrace[] =>
  drills.filter(({ from, until, refused }) => server in refused && Date.parse(from) <= ms && ms <= Date.parse(until));
