import type { Keyspace, Reply } from '../../../../../redis/index.ts';
import type { Asker } from '../asker.ts';
import { answer } from '../question.ts';
import { readableKeys } from './patterns.ts';
import { type KeyRow, readRows, readScan } from './rows.ts';
import { keysPerDatabase, measureInDatabaseScript, sampleDatabasesScript } from './scripts.ts';

/** A full cache is healthy, and a healthy server gets fewer than 40 commands. */
const maxDatabases = 2;

export interface DatabaseSample {
  database: number;
  total: number;
  keys: Buffer[];
}

/** Some names from each of the largest of these databases. That takes two commands for each, and the script. */
export async function sampleDatabases(
  databases: readonly Keyspace[],
  asker: Asker,
  script: string,
  match: string,
): Promise<DatabaseSample[]> {
  const largest = databases.toSorted((a, b) => b.keys - a.keys).slice(0, maxDatabases);
  if (largest.length === 0) return [];
  const numbers = largest.map(({ database }) => String(database));
  const [outcome] = await asker.askKeys([[script, sampleDatabasesScript, '0', match, ...numbers]]);
  const scans = answer(outcome, (reply: Reply) => (Array.isArray(reply) ? reply.map(readScan) : undefined));
  return largest.flatMap(({ database, keys: total }, index) => {
    const keys = scans.state === 'ok' ? scans.value[index]?.keys : undefined;
    return keys?.length ? [{ database, total: readableKeys(total, match, keys.length, keysPerDatabase), keys }] : [];
  });
}

export async function measureDatabases(
  samples: readonly DatabaseSample[],
  asker: Asker,
  script: string,
): Promise<(DatabaseSample & { rows: KeyRow[] })[]> {
  if (samples.length === 0) return [];
  const outcomes = await asker.askKeys(
    samples.map(({ database, keys }) => [script, measureInDatabaseScript, '0', String(database), ...keys]),
  );
  return samples.flatMap((sample, index) => {
    const rows = answer(outcomes[index], readRows);
    return rows.state === 'ok' ? [{ ...sample, rows: rows.value }] : [];
  });
}
