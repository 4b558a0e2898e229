import { randomBytes } from 'node:crypto';
import { isRediscueError } from '../../common/errors/errors.ts';
import { jsonContent } from './format/objects.ts';
import type { BackupStore } from './stores/index.ts';
import { type VerifyRequest, verifyBackup } from './verify.ts';

/** The measurements of a drill, as stored under `verify/drills/`. */
export interface DrillRecord {
  schema: 1;
  drilledAt: string;
  /** Id of the backup that was restored. */
  backup: string;
  target: string;
  /** Null when all was found equal; else the code of what went wrong. */
  failure: string | null;
  /** From the first byte out of the store until a server answered with all of it; null when it never did. */
  recoveryMs: number | null;
  /**
   * The period of writes before the drill that would have been lost: since the end of the archive, or else since the
   * backup.
   */
  lossMs: number;
  /** When the last byte came that the archive holds behind the backup; null where it holds none. */
  archivedUntil: string | null;
  keys: number | null;
  server: string | null;
  /** False if a server loaded data that Rediscue could not compare: it is newer, or belongs to a module. */
  isCompared?: boolean;
  /** The restore to the end of the archive; null where there is none, or the backup itself failed. */
  archive: ReplayedArchive | null;
}

interface ReplayedArchive {
  keys: number | null;
  durationMs: number | null;
  /** Why it was not tried, such as too little memory; null if it was. */
  notTested: string | null;
}

export interface DrillRequest extends VerifyRequest {
  /** Restores to the end of the archive. Throws what hinders a restore. */
  replayArchive: () => Promise<ReplayedArchive>;
  /** The end of the archive that continues from the backup; null without one. */
  archivedUntil: Date | null;
}

/**
 * Restores a backup into a scratch server, proves it, and records how long that took and what would have been lost; a
 * failure is recorded and thrown.
 */
export async function drillRestore(store: BackupStore, request: DrillRequest): Promise<DrillRecord> {
  const { id, target, createdAt } = request.backup.manifest;
  const at = new Date();
  const { archivedUntil } = request;
  const lossMs = Math.max(0, at.getTime() - (archivedUntil?.getTime() ?? Date.parse(createdAt)));
  const begun = {
    schema: 1,
    drilledAt: at.toISOString(),
    backup: id,
    target,
    lossMs,
    archivedUntil: archivedUntil?.toISOString() ?? null,
  } as const;
  const record = async (found: Omit<DrillRecord, keyof typeof begun>): Promise<DrillRecord> => {
    const result = { ...begun, ...found };
    const name = `drills/${at.toISOString().replace(/[-:]|\.\d+/g, '')}_${randomBytes(3).toString('hex')}.json`;
    await store.put(name, jsonContent(result), { signal: request.signal });
    return result;
  };
  try {
    const { recoveryMs, keys, server, isCompared } = await verifyBackup(request);
    const archive = archivedUntil === null ? null : await request.replayArchive();
    return await record({
      failure: null,
      recoveryMs,
      keys,
      server,
      archive,
      ...(isCompared !== undefined && { isCompared }),
    });
  } catch (error) {
    // Interrupted is not failed.
    if (isRediscueError(error) && !request.signal.aborted)
      await record({ failure: error.code, recoveryMs: null, keys: null, server: null, archive: null }).catch(
        () => undefined,
      );
    throw error;
  }
}
