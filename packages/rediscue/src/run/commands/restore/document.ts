import type { LastCommand } from '../../../data/archive/replay/last-command.ts';
import type { OtherSnapshot } from '../../../data/backup/from-files/file-times.ts';
import type { RestoredExtras } from '../../../data/backup/restore/extras.ts';
import type { NewNode } from '../../../data/backup/restore/join-cluster.ts';
import type { Loss } from '../../../data/backup/restore/losses.ts';
import type { Preview } from '../../../data/backup/restore/preview.ts';
import type { RefusedWrites } from '../../../data/backup/restore/refused-writes.ts';
import type { Shortage } from '../../../data/backup/restore/shortage.ts';
import type { StrayKeys } from '../../../data/backup/restore/stray-keys.ts';
import type { RestoredFolder } from '../../../data/backup/restore/to-folder.ts';
import type { LateWritesReport } from '../../keys/late-writes.ts';

// What `rediscue backup restore --json` prints. `restored` is false after a dry run.

/** Where the data comes from: a server's own files, or a backup, perhaps with its archive. */
export type SourceFields = FromFiles | FromBackup | (FromBackup & PointInTimeFields);

interface FromFiles {
  file: string;
  /** The append-only file ends in the middle of a command. */
  isCutShort: boolean;
  otherSnapshot: OtherSnapshot | null;
}

/** The IDs of newer backups that `latest` has passed over. */
interface FromBackup {
  skippedDamaged: string[];
  skippedFuture: string[];
}

/** Times are in ISO 8601. */
export interface PointInTimeFields {
  at: string | null;
  occurrence: number | null;
  leftOutAt: string | null;
  earlierCommands: (Omit<NonNullable<LastCommand['earlier']>, 'at'> & { at: string }) | null;
  archiveAway: { from: string; until: string } | null;
}

/** `id` is that of the backup. */
type Head = { schema: 1; id: string; to: string } & SourceFields;

/** An older backup with data that this one lacks. */
type FullerBackup = { id: string; keys: number } | null;

export type FolderDocument = Head & {
  fullerBackup: FullerBackup;
  sentinelGroup: string | null;
  newNodes: NewNode[];
} & ({ restored: false } | ({ restored: true; folders: RestoredFolder[] } & RestoredExtras));

export type ServerDocument = Head & {
  fullerBackup: FullerBackup;
  isInUse: boolean;
  /** Those of the target before the restore; null: unknown. */
  searchIndexes: string[] | null;
  memoryShortage: Shortage | null;
  /** Null: unknown. */
  replacedKeys: number | null;
} & (
    | ({ restored: false; expiredKeys: number | null; refusedWrites: RefusedWrites | null } & Partial<Preview>)
    | {
        restored: true;
        keys: number;
        expiredKeys: number;
        missingKeys: number;
        isExact: boolean;
        losses: Loss[];
        strayKeys: StrayKeys | null;
        /** The backup of the data that was replaced. */
        keptAs: string | null;
        /** Files and backups with values that programs wrote during the restore, and that it replaced. */
        savedWrites: string[];
        /** Why it exits with 1, apart from `losses`. */
        shortfalls: string[];
      }
  );

export type KeysDocument = Head & {
  selected: number;
  leftOut: { keys: number; why: string }[];
  losses: Loss[];
  strayKeys: StrayKeys | null;
  memoryShortage: Shortage | null;
} & (
    | { restored: false }
    | { restored: true; keys: number; left: number; keptAs: string | null; lateWrites?: LateWritesReport }
  );
