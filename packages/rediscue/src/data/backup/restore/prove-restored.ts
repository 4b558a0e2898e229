import { isRediscueError } from '../../../common/errors/errors.ts';
import { numberText } from '../../../common/text/number-text.ts';
import { plural } from '../../../common/text/plural.ts';
import { minuteMs } from '../../../common/time/duration.ts';
import { type Answer, answerBy, joinAnswers, unknown } from '../../../common/values/answer.ts';
import { replicationErrors } from '../../../redis/replication/errors.ts';
import { backupErrors } from '../errors.ts';
import { assertHolds, type Restored } from './check-restored.ts';
import { readCurrentData, scanCurrentKeys } from './current-data.ts';
import { keysLost } from './losses.ts';
import { countMissing } from './missing-keys.ts';
import { type WriteCounts, writeCountsOf } from './other-writers.ts';
import type { Destination } from './write-backup.ts';

/** How far the servers' data is known to be that of the backup. */
export interface Proof {
  /**
   * Null if the data is that of the backup. Else other programs wrote meanwhile, and so many keys of the backup are
   * gone again.
   */
  missing: number | null;
  /** False if values of a module could not be compared. Their names and TTLs were. */
  isCompared?: boolean;
  /** No values were compared, because the server doesn't give its data out. */
  isUnreadable?: true;
  /** It doesn't count its keys either. */
  isUncounted?: true;
}

export type Counts = readonly (WriteCounts | null)[];

interface ProofRequest extends Restored {
  destinations: readonly Destination[];
  /** The servers' counts once they were emptied. */
  emptied: Counts;
  /** Programs are known to have written to them. */
  hasOtherKeys: boolean;
  /** Of each key that was to be written; 0: never. */
  expiries: readonly number[];
}

const unreadable: readonly string[] = [
  backupErrors.table.notScanned,
  backupErrors.table.notDumped,
  backupErrors.table.noDiskSpace,
  backupErrors.table.plantedFile,
  replicationErrors.table.refused,
].map(({ code }) => code);

export const readCounts = (destinations: readonly Destination[], signal: AbortSignal): Promise<Counts> =>
  Promise.all(destinations.map(({ connection }) => writeCountsOf(connection, signal)));

/** Compares what was restored with its backup. Throws `backup/different` and `backup/memory-full`. */
export async function proveRestored(request: ProofRequest): Promise<Proof> {
  const { target, destinations, emptied, signal } = request;
  const compared = await assertHolds(request).catch((error: unknown) => {
    const codes = [...unreadable, backupErrors.table.different.code];
    if (!isRediscueError(error) || !codes.includes(error.code)) throw error;
    return error;
  });
  // Keys that are about to expire aren't compared, and those are the ones that many servers evict.
  const deleted = await evictedSince(destinations, emptied, signal);
  if (deleted !== null && deleted > 0) throw backupErrors.memoryFull({ server: target.fact.name, deleted });
  if (isRediscueError(compared) && !unreadable.includes(compared.code)) {
    if ((await areWrittenTo(request)).is !== 'yes') throw compared;
    return { missing: await countMissing(request) };
  }
  const proof: Proof = isRediscueError(compared)
    ? { missing: null, isCompared: false, isUnreadable: true }
    : { missing: null, ...(!compared.isCompared && { isCompared: false }) };
  return deleted === null || proof.isUnreadable ? withCount(proof, request) : proof;
}

async function withCount(proof: Proof, request: ProofRequest): Promise<Proof> {
  const { target, transfer, expiries, signal } = request;
  const keys =
    (await readCurrentData(target, signal)).keys ?? (proof.isUnreadable ? await scanCurrentKeys(target, signal) : null);
  if (keys === null) return proof.isUnreadable ? { ...proof, isUncounted: true } : proof;
  // The server's clock may be ahead.
  const aliveAt = Date.now() + minuteMs;
  const lasting = expiries.filter((at) => at === 0 || at > aliveAt).length - keysLost(transfer.losses);
  if (keys >= lasting) return proof;
  if ((await areWrittenTo(request)).is === 'yes') return { missing: lasting - keys };
  throw backupErrors.different({
    what: `the server has ${plural(keys, 'key')}, and the backup ${numberText(lasting)}`,
  });
}

/** How many keys the servers deleted because their memory was full. Null if one doesn't say. */
export async function evictedSince(
  destinations: readonly Destination[],
  before: Counts,
  signal: AbortSignal,
): Promise<number | null> {
  const now = await readCounts(destinations, signal);
  const sum = now.reduce(
    (all, each, index) => all + (each?.evicted ?? Number.NaN) - (before[index]?.evicted ?? Number.NaN),
    0,
  );
  return Number.isNaN(sum) ? null : sum;
}

/** Whether other programs explain that the data is another one. */
async function areWrittenTo({ destinations, emptied, hasOtherKeys, signal }: ProofRequest): Promise<Answer> {
  if (hasOtherKeys) return answerBy(true);
  const now = await readCounts(destinations, signal);
  const answers = destinations.map(({ writer, server }, index) => {
    const [first, last] = [emptied[index], now[index]];
    if (!first || !last) return unknown(`${server} doesn't count writes`);
    return answerBy(
      last.commands - writer.ordinaryWrites > first.commands || Number(last.blocked) < Number(first.blocked),
    );
  });
  return answers.find(({ is }) => is === 'yes') ?? joinAnswers(answers);
}
