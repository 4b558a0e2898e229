import type { Incident } from '../store/tables/incidents.ts';

/** The person who acknowledged an incident, and how. The web page knows no names. */
export interface Acknowledger {
  name: string | null;
  how: keyof typeof ways;
}

const ways = {
  link: 'by the link in a message',
  page: 'on the web page',
  api: 'through the API',
  'command-line': 'on the command line',
};

/** Null if it isn't acknowledged, or an earlier release stored it. */
export const acknowledgerOf = ({ details }: Pick<Incident, 'details'>): Acknowledger | null =>
  (details as { acknowledgedBy?: Acknowledger } | null)?.acknowledgedBy ?? null;

/**
 * Whether the incident was acknowledged after this was written. If it were applied twice, it would also acknowledge a
 * later, more urgent state.
 */
export const isTaken = ({ acknowledged, details }: Incident, writtenAt: number): boolean =>
  acknowledged !== null || ((details as { acknowledgedAt?: number } | null)?.acknowledgedAt ?? 0) >= writtenAt;

/** `ana acknowledged`, and how. */
export function acknowledgedWords(by: Acknowledger | null): { says: string; more: string | null } {
  const says = by?.name ? `${by.name} acknowledged` : 'Acknowledged';
  return { says, more: by === null ? null : (ways[by.how] ?? null) };
}
