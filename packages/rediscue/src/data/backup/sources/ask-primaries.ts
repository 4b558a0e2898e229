import { openServer } from '../../../diagnose/sources/probes/open-server.ts';
import { type Ask, type Command, findUsedDatabases, type Reply, type UsedDatabase } from '../../../redis/index.ts';
import type { Endpoint, Target } from '../../../redis/target/index.ts';
import { findSources, type SourceGroup } from './find.ts';

const answerMs = 5000;

/** The functions work until the next primary is asked. */
export interface PrimaryAnswer {
  endpoint: Endpoint;
  replies: Reply[];
  ask: Ask;
  usedDatabases: () => Promise<UsedDatabase[] | null>;
}

/**
 * Asks the primary of each shard of a target, or the only server that was named. `groups`: those that `findSources`
 * found, if it was asked before. Throws `server/unusable` and `backup/no-primary`.
 */
export async function* askPrimaries(
  target: Target,
  commands: readonly Command[],
  signal: AbortSignal,
  groups?: readonly SourceGroup[],
): AsyncGenerator<PrimaryAnswer> {
  for (const { candidates } of groups ?? (await findSources(target, signal))) {
    // The primary comes last.
    const endpoint = candidates.at(-1)?.endpoint;
    if (endpoint === undefined) continue;
    const { connection } = await openServer(endpoint, target, signal);
    try {
      const ask: Ask = (more) => connection.pipeline(more, { timeoutMs: answerMs, signal });
      const usedDatabases = () => findUsedDatabases(ask, target.fact.database ?? 0);
      yield { endpoint, replies: await ask(commands), ask, usedDatabases };
    } finally {
      connection.close();
    }
  }
}
