import { outageMsOf } from '../events/story.ts';
import { detailsOf } from '../incidents/details.ts';
import type { Incident } from '../store/tables/incidents.ts';

/**
 * When users stopped feeling an incident; null: they still do. After a failover, writes work again long before the
 * incident is resolved.
 */
export function outageEnd(incident: Incident): number | null {
  const { opened, resolved, severity } = incident;
  const end = detailsOf(incident).recovery?.since ?? resolved;
  const outageMs = outageMsOf(incident);
  return outageMs === null || (resolved === null && severity === 'critical') ? end : opened + outageMs;
}
