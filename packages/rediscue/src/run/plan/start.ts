import type { DataNames } from '../../data/backup/restore/data-folder.ts';

/** A step starts a server. The engine keeps its data before, and compares afterwards. */
export interface PlannedStart {
  server: string;
  /** The server runs, and can be asked. Without this, only its files say what it had. */
  running?: {
    /** What the plan changes: settings, `replicaof`, `users`, `keys`, and `settings` if any of them may be edited. */
    changes: readonly string[];
    /** Settings that it has only in memory, and gets again. */
    kept?: readonly string[];
    /** Whether the start loads the append-only file. Null: as now. */
    loadsLog: boolean | null;
    /** The step stops the server right away, so writes can wait for the last part of the copy. */
    stopsAtOnce: boolean;
    /** Settings that its usual command may set, unlike this start. */
    mayBeArguments?: readonly string[];
    /** An undo sets the former settings and users again. */
    isUndoneInMemory?: true;
    /** `moved`: the step copies the files to where the start finds them. `saved`: it also has its own copy. */
    data?: 'moved' | 'saved';
  };
  /** The container that has its files. */
  container?: { engine: string; id: string; name?: string };
  /** Its log file on this machine. A running server names it itself. */
  log?: string;
  unit?: { unit: string; isUser?: boolean };
  /** Its files on this machine. */
  files?: { folder: string; names: DataNames };
  /** It loads its snapshot, and then writes a new append-only file. */
  replacesLog?: boolean;
  /** Its configuration, if it may have had other credentials as arguments. */
  loginFile?: string;
  mayDelete?: boolean;
  mayLockOut?: boolean;
}

export const isPlanned = ({ running }: PlannedStart, name: string): boolean => running?.changes.includes(name) === true;
