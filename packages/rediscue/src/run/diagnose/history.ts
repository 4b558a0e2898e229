import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isRediscueError } from '../../common/errors.ts';
import type { HistoryFact } from '../../facts/harm.ts';

export interface HistorySource {
  /** Reads the agent's incidents. The agent itself leaves it out: its incidents must not keep each other open. */
  readHistory?: ((project: string) => Promise<HistoryFact>) | undefined;
}

/** Undefined in a project without an agent. A store that can't be read stops no diagnosis. */
export async function historyOf(project: string, { readHistory }: HistorySource): Promise<HistoryFact | undefined> {
  if (!existsSync(join(project, '.rediscue', 'watch'))) return undefined;
  return await readHistory?.(project).catch((error: unknown) => {
    if (!isRediscueError(error)) throw error;
    return error.code === 'watch/no-data' ? undefined : { isWatching: false, incidents: [], unreadable: error.message };
  });
}
