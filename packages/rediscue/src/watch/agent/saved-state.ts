import type { Alerts } from '../series/alerts.ts';
import type { Series } from '../series/series.ts';
import type { KnownTargets } from './known-targets.ts';

/** What the agent knows and needs after a restart, beside incidents and series. */
export const stateId = 'agent-state';

/** When clients were first seen. It changes seldom, and is kept apart. */
export const clientsId = 'clients';

export interface SavedState {
  /** What is watched, with all names that people may give it: its group, its address, and its targets. */
  servers: { group: string; host?: string; names: string[] }[];
  alerts: Alerts;
  known: KnownTargets;
  series: ReturnType<Series['export']>;
}
