import { assertWritable } from '../../data/backup/restore/to-server.ts';
import { inspectServers, type KeysReport, keysErrors, paces, toReport } from '../../data/keys/index.ts';
import { holdersOf } from '../../data/keys/live/holders.ts';
import { inBackground } from '../../data/keys/live/in-background.ts';
import type { Target } from '../../redis/target/index.ts';

/**
 * The keys that a pattern means on a target, counted on its primaries: a replica that lags would hide keys that the
 * change then hits. Throws `backup/no-primary` if the target takes no writes.
 */
export async function matchingKeys(
  pattern: string,
  target: Target,
  signal: AbortSignal,
  onProgress: (keys: number) => void,
): Promise<KeysReport> {
  const started = performance.now();
  await assertWritable(target, signal);
  const database = target.fact.database ?? 0;
  const holders = await holdersOf(target, true, signal);
  const options = { pace: paces.careful, match: pattern, database, signal, onProgress };
  const inspection = await inBackground(() => inspectServers(holders, options));
  // Otherwise, "no keys" would be the answer.
  if (inspection.refusal !== undefined && inspection.keyspace.keys === 0)
    throw keysErrors.refused({ server: target.fact.name, reply: inspection.refusal });
  const name = `database ${database} of ${target.fact.name}`;
  return toReport({
    ...inspection,
    source: { kind: 'server', name, servers: [] },
    total: null,
    durationMs: performance.now() - started,
  });
}
