import type { Tunnel } from '../../diagnose/sources/probes/identity/tunnels.ts';
import type { Alerts } from '../series/alerts.ts';
import type { Series } from '../series/series.ts';
import type { KnownTargets } from './known-targets.ts';

/** The ID of the state that the agent needs after a restart, apart from incidents and series. */
export const stateId = 'agent-state';

/** When clients were first seen. It changes seldom, and is kept apart. */
export const clientsId = 'clients';

export interface SavedState {
  /** The watched servers, with all names that people may use: group, address and targets. */
  servers: { group: string; host?: string; names: string[] }[];
  alerts: Alerts;
  known: KnownTargets;
  /** The addresses that were forwarded to other machines. */
  tunnels?: Record<string, Tunnel>;
  series: ReturnType<Series['export']>;
}
