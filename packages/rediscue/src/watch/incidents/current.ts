import type { Incident } from '../store/tables/incidents.ts';
import { detailsOf } from './details.ts';
import { stepFields } from './step.ts';

/** Since when an open incident only waits whether its fault comes back. Null for all others. */
export function goneSince(incident: Incident): number | null {
  const { recovery } = detailsOf(incident);
  return incident.resolved === null && recovery?.remaining === null ? recovery.since : null;
}

/** Open incidents as they are now: without those whose fault is gone, and with what is left of an outage. */
export const currentProblems = (open: readonly Incident[]): Incident[] =>
  open.flatMap((incident) => {
    const { recovery, who: _, ...details } = detailsOf(incident);
    if (!recovery) return incident;
    if (recovery.remaining === null) return [];
    const { step, ...now } = recovery.remaining;
    return { ...incident, ...now, details: { ...details, ...stepFields(step), symptom: null, waiting: [] } as never };
  });

/** A sentence for each incident that is open although its fault is gone. */
export const goneNotes = (open: readonly Incident[], timeText: (at: number) => string): string[] =>
  open.flatMap((incident) => {
    const since = goneSince(incident);
    if (since === null || incident.wake === 'log') return [];
    return (
      `The problem of ${incident.subject} ended at ${timeText(since)}. ` +
      `Incident ${incident.id} stays open for a while, in case it comes back.`
    );
  });

/** Whether what it paged for still lasts. Only then is a page repeated, or passed on to the next person. */
export const isStillUrgent = (incident: Incident): boolean => incident.wake === 'page' && !detailsOf(incident).recovery;
