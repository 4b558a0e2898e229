// The part of the agent's store that a schedule needs. `watch/store` implements it.

export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/** One time that a task was due. Without an outcome it is still running, or was killed. */
export type ScheduledRun = {
  id: string;
  /** The name of the task. */
  name: string;
  planned: number;
  /** Null: missed. */
  started: number | null;
  ended: number | null;
  outcome: 'succeeded' | 'failed' | 'missed' | null;
  details: Json;
};

/** An incident, as far as a summary needs it. */
interface PastIncident {
  headline: string;
  wake: 'page' | 'ticket' | 'log';
  opened: number;
  resolved: number | null;
}

/** A line of the timeline, as far as a summary needs it. */
interface PastEvent {
  at: number;
  kind: string;
  group?: string;
  details?: Json;
}

export interface Memory {
  saveRun(run: ScheduledRun): Promise<void>;
  /** The newest planned time first. */
  runs(query: { name?: string; limit?: number }): Promise<readonly ScheduledRun[]>;
  /** Saves the schedule's state for a restart, under one ID. */
  saveEntry(entry: { id: string; entry: Json }): Promise<void>;
  entries(): Promise<readonly { id: string; entry: Json }[]>;
  /** The incidents that were open at this time or later. */
  incidents(query: { since: number }): Promise<readonly PastIncident[]>;
  events(query: { from: number; to: number }): Promise<readonly PastEvent[]>;
}
