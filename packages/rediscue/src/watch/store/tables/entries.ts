import type { Database } from '../sqlite/index.ts';
import { type Change, change, type Json } from './change.ts';

/** State that a part of the agent needs after a restart, such as undelivered notifications. */
export interface Entry {
  id: string;
  entry: Json;
}

/** Replaces that of the same id. */
export const saveEntry = ({ id, entry }: Entry): Change[] => [
  change('INSERT OR REPLACE INTO entries (id, entry) VALUES (?, ?)', id, JSON.stringify(entry)),
];

export const entries = (database: Database): Entry[] =>
  database
    .all<{ id: string; entry: string }>('SELECT id, entry FROM entries ORDER BY id')
    .map(({ id, entry }) => ({ id, entry: JSON.parse(entry) }));
