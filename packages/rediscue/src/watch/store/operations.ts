import type { Database } from './sqlite/index.ts';
import type { Change } from './tables/change.ts';
import { entries, saveEntry } from './tables/entries.ts';
import { addEvent, events, replaceEvent } from './tables/events.ts';
import { incidents, saveIncident } from './tables/incidents.ts';
import { addLogLines, logCauses, logLines } from './tables/logs.ts';
import { reports, saveReport } from './tables/reports.ts';
import { runs, saveRun } from './tables/runs.ts';
import { addTraffic, traffic } from './tables/traffic.ts';

/** The write operations other than series, by the names that are sent between threads. */
export const changes = {
  saveIncident,
  addEvent,
  replaceEvent,
  saveReport,
  saveEntry,
  saveRun,
  addLogLines,
  addTraffic,
};
export const queries = { incidents, events, reports, entries, runs, logLines, logCauses, traffic };

type Tail<F> = F extends (database: Database, ...rest: infer Rest) => unknown ? Rest : never;

export type Changes = {
  [K in keyof typeof changes]: (...values: Parameters<(typeof changes)[K]>) => Promise<void>;
};
export type Queries = {
  [K in keyof typeof queries]: (...values: Tail<(typeof queries)[K]>) => ReturnType<(typeof queries)[K]>;
};

/** By the names that came from another thread. */
export const changeOf = (name: string): ((...values: unknown[]) => Change[]) | undefined =>
  changes[name as keyof typeof changes] as never;
export const queryOf = (name: string): ((database: Database, ...values: unknown[]) => unknown) | undefined =>
  queries[name as keyof typeof queries] as never;
