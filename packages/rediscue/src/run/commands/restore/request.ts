import type { Questions } from '../../../common/command/consent.ts';
import type { Progress } from '../../../common/command/context.ts';
import type { Choosing } from '../../../common/command/doubt.ts';
import type { PointInTime } from '../../../data/archive/restore.ts';
import type { MeantSource } from '../../../data/backup/catalogue/doubts.ts';
import type { DecryptionKeys } from '../../../data/backup/encryption/index.ts';
import type { DataNames } from '../../../data/backup/restore/data-folder.ts';
import type { NewNode } from '../../../data/backup/restore/join-cluster.ts';
import type { Loss } from '../../../data/backup/restore/losses.ts';
import type { Preview } from '../../../data/backup/restore/preview.ts';
import type { RefusedWrites } from '../../../data/backup/restore/refused-writes.ts';
import type { Shortage } from '../../../data/backup/restore/shortage.ts';
import type { StrayKeys } from '../../../data/backup/restore/stray-keys.ts';
import type { ScratchChoice } from '../../../data/backup/scratch/index.ts';
import type { Verdict } from '../../harms/verdict.ts';
import type { RestoreSource } from './source.ts';

/** Without `keys`, it replaces all data. */
export interface RestoreRequest
  extends DecryptionKeys,
    ScratchChoice,
    Progress,
    Questions<RestorePlan>,
    Choosing<MeantSource> {
  /** An ID, `latest`, or the path of a server's data files. */
  backup: string;
  store?: string | undefined;
  /** A running server, or the data folder of a stopped one. */
  to: { server: string } | { folder: string };
  /** The redis.conf of that server. */
  config?: string | undefined;
  pointInTime: PointInTime | null;
  keys: SomeKeys | null;
  /** The current data is not saved first. */
  noBackup?: boolean;
  /** The program that verifies the copy of the current data. Default: `server`. */
  safetyServer?: string | undefined;
  /** It goes on although `maxmemory` is too low for the data. */
  acceptsDataLoss?: boolean;
  dryRun?: boolean;
  yes?: boolean;
}

export interface SomeKeys {
  patterns: string[];
  databases: number[];
  /** Restored keys are renamed to begin with it. */
  prefix: string | null;
  overwrite: boolean;
}

export type RestorePlan = FolderPlan | ServerPlan | KeysPlan;

export interface FolderPlan {
  kind: 'folder';
  source: RestoreSource;
  folder: string;
  names: DataNames;
  /** Warnings about what the server will do to the data when it starts. */
  limits: string[];
  /** The Sentinel group that the backup comes from. */
  group: string | null;
  newNodes: NewNode[];
  /** Gives the folder to the user of the container that mounts it. */
  ownerCommand: string | null;
  /** Containers that keep restarting on the folder. They are stopped first. */
  restarting: { name: string; runtime: string }[];
}

interface TargetPlan {
  source: RestoreSource;
  /** The target's. */
  name: string;
  /** A verified copy of the current data is saved first. */
  isKept: boolean;
  shortage: Shortage | null;
}

export interface ServerPlan extends TargetPlan {
  kind: 'server';
  /** The keys that it has now; null: unknown. */
  present: number | null;
  isEmpty: boolean;
  isInUse: boolean;
  /** Notes for a backup of another server. */
  leftBehind: string[];
  /** These three are null if nobody reads the plan. */
  refused: RefusedWrites | null;
  expiredKeys: number | null;
  preview: Preview | null;
}

export interface KeysPlan extends TargetPlan {
  kind: 'keys';
  keys: number;
  chosen: SomeKeys;
  /** The database that they go into; null: each into its own. */
  into: number | null;
  overwrite: boolean;
  /** Current values are replaced, and not saved first. */
  isWaived: boolean;
  losses: readonly Loss[];
  strayKeys: StrayKeys | null;
}

/** `document` is what `--json` prints. `undoId`: the run, if it can be undone. */
export type RestoreResult<Plan extends RestorePlan, Data, Document> = { kind: Plan['kind']; plan: Plan } & (
  | { outcome: 'declined' }
  | { outcome: 'planned'; document: Document & { restored: false } }
  | {
      outcome: 'restored';
      document: Document & { restored: true };
      data: Data;
      undoId: string | null;
      verdict: Verdict;
    }
);
