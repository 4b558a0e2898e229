import { infoNumber } from '../../../facts/servers/info.ts';
import { isErrorOf } from '../../../redis/errors/reply.ts';
import { type Ask, countByScan, parseInfo, totalKeys } from '../../../redis/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import { askPrimaries } from '../sources/ask-primaries.ts';

/** The data that a restore replaces. */
export interface CurrentData {
  /** Null if the server doesn't say. 0 only if it has confirmed that it is empty. */
  keys: number | null;
  /** Libraries of functions; versions before 7.0 have none. */
  libraries: number;
}

/** Counts the keys and libraries that a target's servers hold now. */
export async function readCurrentData(target: Target, signal: AbortSignal): Promise<CurrentData> {
  const present: CurrentData = { keys: 0, libraries: 0 };
  for await (const { replies, ask, usedDatabases } of askPrimaries(target, [['INFO']], signal)) {
    const info = parseInfo(replies[0] ?? null);
    if (info === undefined && !isErrorOf(replies[0], 'no-right')) return { keys: null, libraries: 0 };
    const keys = totalKeys(await usedDatabases());
    present.keys = keys === null || present.keys === null ? null : present.keys + keys;
    const libraries = infoNumber(info, 'number_of_libraries') ?? (await countLibraries(ask));
    present.libraries = Math.max(present.libraries, libraries);
  }
  return present;
}

/** Counts the keys of servers that don't do so themselves, as Kvrocks. Null if they refuse that too. */
export async function scanCurrentKeys(target: Target, signal: AbortSignal): Promise<number | null> {
  let sum = 0;
  for await (const { ask, usedDatabases } of askPrimaries(target, [['PING']], signal)) {
    const databases = await usedDatabases();
    if (databases === null) return null;
    for (const { database, keys } of databases) {
      const counted = keys ?? (await countByScan(ask, database, target.fact.database ?? 0));
      if (counted === null) return null;
      sum += counted;
    }
  }
  return sum;
}

/** Managed services leave the number out of INFO. A server that refuses FUNCTION also keeps its libraries. */
async function countLibraries(ask: Ask): Promise<number> {
  const [libraries] = await ask([['FUNCTION', 'LIST']]);
  return Array.isArray(libraries) ? libraries.length : 0;
}
