import type { IncidentStory } from '../history/contract.ts';
import type { Section } from './contract.ts';
import { storedWitnessed } from './earlier-records.ts';
import type { Task } from './follow-ups.ts';
import type { Witnessed } from './witness.ts';

/** The stored data of an incident's report. A later release may add fields. */
export interface ReportRecord {
  witnessed: Witnessed | null;
  /** Null: it isn't over, or was not written yet. */
  written: WrittenReport | null;
  tasks: Task[];
  /** Issues on code hosts. */
  exported: Exported[];
  /** The day on which people were last reminded of overdue tasks. */
  remindedOn: string | null;
  /** The IDs of the last entries. A file that belongs to another user can't be removed, and is read again. */
  heard: string[];
}

export interface WrittenReport {
  at: number;
  title: string;
  sections: Section[];
  timeline: IncidentStory['timeline'];
}

export interface Exported {
  /** `github:example/shop` */
  to: string;
  number: number;
  url: string;
}

export const emptyRecord: ReportRecord = {
  witnessed: null,
  written: null,
  tasks: [],
  exported: [],
  remindedOn: null,
  heard: [],
};

/** A record from the store, which an earlier release may have written. */
export function storedRecord(stored: unknown): ReportRecord {
  const record = { ...emptyRecord, ...(stored as Partial<ReportRecord> | undefined) };
  return { ...record, witnessed: record.witnessed && storedWitnessed(record.witnessed) };
}

/** An action from the page or the command line. */
export type Entry =
  | { type: 'done'; incident: string; number: number; isDone: boolean; by: string; at: number }
  | { type: 'exported'; incident: string; exported: Exported };

const maxEntryIds = 100;

/** The same record, if it has the entry. */
export function apply(record: ReportRecord, entry: Entry & { id: string }): ReportRecord {
  if (record.heard.includes(entry.id)) return record;
  return { ...changed(record, entry), heard: [...record.heard, entry.id].slice(-maxEntryIds) };
}

function changed(record: ReportRecord, entry: Entry): ReportRecord {
  if (entry.type === 'exported') {
    const others = record.exported.filter(({ to }) => to !== entry.exported.to);
    return { ...record, exported: [...others, entry.exported] };
  }
  const { number, isDone, at, by } = entry;
  const tasks = record.tasks.map((task) => {
    if (task.number !== number) return task;
    return { ...task, done: isDone ? (task.done ?? { at, by }) : null };
  });
  return { ...record, tasks };
}
