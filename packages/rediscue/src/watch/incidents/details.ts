import type { Acknowledger } from '../on-call/acknowledged.ts';
import type { Calls } from '../on-call/calls.ts';
import { storedStep } from '../store/earlier-records.ts';
import type { Incident } from '../store/tables/incidents.ts';
import type { Step } from './step.ts';

/** An entry in an incident's history. */
export type HistoryEntry = { at: number; kind: 'symptom' | 'cause' | 'worse' | 'acknowledged'; says: string };

/** An incident keeps the words and the urgency of its worst time. This says that it is better now. */
export interface Recovery {
  since: number;
  /** When `remaining` was described. */
  describedAt?: number;
  /** The milder problem that is left; null: none. */
  remaining: (Pick<Incident, 'headline' | 'cause' | 'severity' | 'wake'> & { step: Step | null }) | null;
}

/** The data of an incident beyond its columns. */
export interface Details {
  symptom: string | null;
  value: string | null;
  limit: string | null;
  /** `step` as one line. */
  next: string | null;
  step: Step | null;
  /** The key of the finding that the headline states. */
  finding?: string | null;
  affected: string[];
  /** For a machine: all affected groups. */
  groups?: string[];
  /** People know of it: a message went out. */
  isTold: boolean;
  remindedAt: number;
  history: HistoryEntry[];
  /** For an outage: the dependents that are blocked. */
  waiting?: readonly string[];
  /** The client or command that causes it, as a sentence. */
  who?: string;
  acknowledgedBy?: Acknowledger | null;
  /** The last time: it stays when the incident becomes more urgent. */
  acknowledgedAt?: number;
  /** The keys of other alerts that it covers. */
  joined?: readonly string[];
  /** The calls to people of the rota. */
  calls?: Calls;
  recovery?: Recovery | null;
}

/** Incidents that an earlier release stored may lack fields. */
export const detailsOf = ({ details }: Incident): Details => ({
  symptom: null,
  value: null,
  limit: null,
  next: null,
  affected: [],
  isTold: true,
  remindedAt: 0,
  history: [],
  ...(details as Partial<Details> | null),
  step: storedStep((details ?? {}) as Partial<Details>),
});

/** A value that moves a little is not worth a write. */
export const hasChanged = (before: Incident, { headline, severity, wake, cause, details }: Incident): boolean =>
  before.headline !== headline ||
  before.severity !== severity ||
  before.wake !== wake ||
  before.cause !== cause ||
  detailsOf(before).who !== (details as unknown as Details).who ||
  detailsOf(before).joined?.length !== (details as unknown as Details).joined?.length ||
  detailsOf(before).remindedAt !== (details as unknown as Details).remindedAt ||
  detailsOf(before).isTold !== (details as unknown as Details).isTold ||
  detailsOf(before).waiting?.length !== (details as unknown as Details).waiting?.length;
