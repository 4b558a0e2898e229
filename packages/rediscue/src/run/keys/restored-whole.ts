import { plural } from '../../common/text/plural.ts';
import { indexesText } from '../../data/backup/indexes/list.ts';
import { lossFailure } from '../../data/backup/restore/losses.ts';
import type { RestoredData } from '../../data/backup/restore/to-server.ts';

/** What a restore reports, with what it did about the writes of programs. */
export interface RestoredWhole extends RestoredData {
  /** Files and backups with values that programs wrote during the restore, and that it replaced. */
  savedWrites?: string[];
  /** So many such values couldn't be saved, and so weren't replaced. */
  leftWrites?: number;
  /** Why the safety copy lacks the last writes. */
  incompleteCopy?: string;
  /** The same, if the user has accepted that. */
  acceptedLoss?: string;
  /** The backup that has the safety copy with those writes, if it couldn't take them itself. */
  laterCopy?: string;
}

/** Sentences about the writes of programs, and about search indexes. */
export const aftermathLines = ({
  savedWrites = [],
  laterCopy,
  acceptedLoss,
  createdIndexes,
}: RestoredWhole): string[] => [
  ...(laterCopy === undefined ? [] : [`Backup ${laterCopy} has the replaced data with its last writes.`]),
  ...(acceptedLoss === undefined ? [] : [`As you have accepted, ${acceptedLoss}.`]),
  ...savedWrites.map((file) => `Values that programs wrote during the restore, and that it replaced, are in ${file}.`),
  ...(createdIndexes ? [`Created ${indexesText(createdIndexes)}, without aliases, synonyms and PHONETIC.`] : []),
];

/** Why it doesn't count as done, apart from what the server can't store. Clauses. */
export const shortfallsOf = ({ isUncounted, leftWrites, lostWrites, incompleteCopy }: RestoredWhole): string[] => [
  ...(isUncounted ? ["it is unknown whether the keys have arrived: INFO, DBSIZE and SCAN don't count them"] : []),
  ...(leftWrites
    ? [
        `programs wrote ${plural(leftWrites, 'key')} of the backup first, and those values stay: ` +
          'they are over 1 MiB, or the user lacks +dump +pttl +memory|usage to save them. ' +
          'Stop your apps, and restore again',
      ]
    : []),
  ...(lostWrites
    ? [`it replaced ${plural(lostWrites, 'key')} that programs had just written, without a copy: DUMP is refused`]
    : []),
  ...(incompleteCopy === undefined ? [] : [incompleteCopy]),
];

export const failureOf = (restored: RestoredWhole): string | null =>
  [lossFailure(restored.losses) ?? [], shortfallsOf(restored)].flat().join('. ') || null;
