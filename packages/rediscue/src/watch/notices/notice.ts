import type { Wake } from '../../diagnose/judge/causes/alerts/index.ts';
import type { Step } from '../incidents/step.ts';

/**
 * A message to people, independent of any service. Texts come from servers, clients and files too: each service writes
 * them as text, never as markup.
 */
export interface Notice {
  /** The same for everything that is said of one incident, so that a service can update its message. */
  incident: string;
  event: 'opened' | 'worse' | 'resolved' | 'reminder' | 'ready' | 'summary' | 'test';
  severity: 'critical' | 'warning' | 'info';
  wake: Wake;
  /** Milliseconds since 1970. */
  at: number;
  since: number;
  /** One sentence: the cause where it is known, or else the symptom. */
  headline: string;
  /** The symptom, if the headline is the cause. */
  symptom: string | null;
  /** The target as people know it. */
  subject: string;
  /** The group that it belongs to, as in `Subject`; null where there is none. */
  group: string | null;
  /** All groups that it concerns, where one fault hits several: a machine that died with all that ran on it. */
  groups?: readonly string[];
  /** A code of the catalogue: `rediscue explain CODE`. */
  cause: string | null;
  /** The rule that fired; null for a finding of a diagnosis. */
  rule: string | null;
  /** The value as a message shows it, `93 %`, and the limit that it passed. */
  value: string | null;
  limit: string | null;
  /** One command or sentence that helps. */
  next: string | null;
  /** The parts of `next`, in a message about an incident. */
  step?: Step | null;
  /** The agent's page of the incident. */
  link: string | null;
  /** A secret link with which only this reader can acknowledge it. */
  acknowledge?: string | null;
  /** Everything that this one message covers, such as the 30 servers of a dead machine. */
  affected: readonly string[];
  /** Further sentences, the most important first: what a summary lists. */
  details?: readonly string[];
}
