import { quoted } from '../../../common/text/quoted.ts';
import type { DecryptionKeys } from '../../backup/encryption/index.ts';
import { type Accident, marginMs } from '../restore.ts';
import type { Period } from './replay-plan.ts';

interface RestoreContext {
  /** The words that name the server. */
  target: string;
  /** The target names the database of the accident. */
  isOneDatabase?: boolean;
  /** Offsets of another history may be the same. */
  hasSeveralIds: boolean;
  /** The restore goes back to the end of this period instead. */
  earlier?: Period | undefined;
  request: DecryptionKeys & { store?: string | undefined; keys?: string | undefined };
}

const idLength = 8;

/** The command that restores the data as it was just before an accident. */
export function restoreWords(
  { at, occurrence, position, database }: Accident,
  {
    target,
    isOneDatabase,
    hasSeveralIds,
    earlier,
    request: { store, identityFiles, passphraseFile: passphrase, keys },
  }: RestoreContext,
): string {
  const onlyBackup = earlier !== undefined && earlier.until <= earlier.from ? earlier.backup : null;
  const time = ['--at', new Date(earlier?.until ?? at - marginMs).toISOString()];
  if (occurrence !== undefined) time.push('--occurrence', String(occurrence));
  const id = hasSeveralIds && position !== null ? `${position.replicationId.slice(0, idLength)}:` : '';
  const point = position === null || earlier ? time : ['--before-offset', `${id}${position.offset}`];
  return [
    ...['rediscue', 'backup', 'restore', onlyBackup ?? 'latest'],
    ...(store === undefined ? [] : ['--store', store]),
    ...(onlyBackup === null ? point : []),
    ...identityFiles.flatMap((file) => ['--identity', file]),
    ...(passphrase === undefined ? [] : ['--passphrase-file', passphrase]),
    ...['--to', target],
    ...(keys === undefined ? [] : keyWords(keys)),
    // Other databases may have keys of the same name.
    ...(database !== null && (keys !== undefined || isOneDatabase) ? ['--db', String(database)] : []),
  ]
    .map(quoted)
    .join(' ');
}

/** The last period before an accident, if the archive lacks a shard at the time just before it. */
export function earlierPeriod({ at }: Accident, periods: readonly Period[]): Period | undefined {
  const period = periods.findLast(({ from }) => from <= at - marginMs);
  return period?.isCutOff && period.until < at - marginMs ? period : undefined;
}

/** An option's value may begin with a dash only if it is part of the same word. */
const keyWords = (keys: string): string[] => (keys.startsWith('-') ? [`--keys=${keys}`] : ['--keys', keys]);

/** A tool that flushes a cluster goes from one shard to the next within this time. */
const nextShardMs = 5000;

/**
 * The flush with which this one began on another shard, or the accident itself. A restore takes all shards to the same
 * time, so just before a later flush, the first shards are empty already. `all` is in the order of time.
 */
export function firstOfFlush(accident: Accident, all: readonly Accident[]): Accident {
  const { kind, position, occurrence } = accident;
  if (position !== null || (kind !== 'flushall' && kind !== 'flushdb')) return accident;
  let first = accident;
  for (const other of all.toReversed())
    if (
      other.kind === kind &&
      (other.occurrence ?? occurrence) === (occurrence ?? other.occurrence) &&
      other.at < first.at &&
      first.at - other.until <= nextShardMs
    )
      first = other;
  return first;
}
