import { isErrorOf } from '../../../redis/errors/reply.ts';
import type { Target } from '../../../redis/target/index.ts';
import { askOf, type TriedServer } from '../restore/trial.ts';
import { sourceErrors, userOf } from '../sources/errors.ts';
import { hasIndexes } from './list.ts';

/**
 * Whether servers have to be emptied key by key. FLUSHALL deletes search indexes, and FT.INFO doesn't show enough to
 * make the same ones again, such as their aliases. Throws `backup/indexes-at-risk` if the user may not do that.
 */
export async function mustKeepIndexes(
  servers: readonly TriedServer[],
  target: Target,
  acceptsDataLoss: boolean,
  signal: AbortSignal,
): Promise<boolean> {
  let mayHaveSome = false;
  for (const server of servers) {
    const ask = askOf(server, signal);
    const answer = await hasIndexes(ask);
    if (answer.is === 'no') continue;
    const tried = await ask([
      ['SCAN', '0', 'COUNT', '1'],
      ['UNLINK', 'rediscue:trial'],
    ]);
    if (!tried.some((reply) => isErrorOf(reply, 'no-right'))) mayHaveSome = true;
    // The safety copy has them, so a mere doubt stops nothing.
    else if (answer.is === 'unknown' || acceptsDataLoss) return false;
    else throw sourceErrors.indexesAtRisk({ server: server.server, user: userOf(target) });
  }
  return mayHaveSome;
}
