import type { Incident } from '../store/tables/incidents.ts';

/** The dependents that an incident blocks. Incidents of earlier releases don't have them. */
export const waitingFor = ({ details }: Pick<Incident, 'details'>): readonly string[] =>
  (details as { waiting?: readonly string[] } | null)?.waiting ?? [];
