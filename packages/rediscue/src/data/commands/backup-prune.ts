import { hasConsent, type Questions } from '../../common/command/consent.ts';
import type { Context } from '../../common/command/context.ts';
import { errors } from '../../common/errors/errors.ts';
import { defaultRetention } from '../../config/default-retention.ts';
import { type BackupListing, listBackups } from '../backup/catalogue/index.ts';
import { contentsOf, total } from '../backup/format/contents.ts';
import { sweep } from '../backup/format/objects.ts';
import { type Decision, planRetention, type RetentionRules } from '../backup/retention/plan.ts';
import { removeBackup } from '../backup/retention/removal.ts';
import { existingStore } from '../backup/stores/chosen-store.ts';

export interface PruneRequest extends Questions<PrunePlan> {
  store?: string | undefined;
  /** Those that are left out have their default. */
  rules: { [Name in keyof RetentionRules]?: number | undefined };
  dryRun?: boolean;
  yes?: boolean;
}

export interface PrunePlan {
  /** The address of the store. */
  store: string;
  decisions: readonly Decision[];
  damaged: BackupListing['damaged'];
  freedBytes: number;
  now: Date;
}

export interface PruneDocument {
  schema: 1;
  store: string;
  /** False after a dry run, or if the person declined. */
  isDone: boolean;
  removed: string[];
  kept: { id: string; because: NonNullable<Decision['keptAs']>; keys: number }[];
  damaged: string[];
  bytes: number;
}

/** Old backups stay, because no newer one is verified. */
export const isHeld = ({ kept }: PruneDocument): boolean =>
  kept.some(({ because }) => because === 'nothing newer is proven');

/** `rediscue backup prune` */
export async function pruneBackups(
  request: PruneRequest,
  context: Context,
): Promise<{ document: PruneDocument; plan: PrunePlan }> {
  const store = await existingStore(request.store, context);
  const { signal } = context;
  const now = new Date();
  const { backups, damaged } = await listBackups(store, signal);
  const candidates = backups.map(({ manifest, manifest: { id, target, createdAt, incident }, verified }) => ({
    id,
    target,
    createdAt: new Date(createdAt),
    isProven: verified !== null,
    isIncident: incident,
    contents: contentsOf(manifest),
  }));
  const given = Object.entries(request.rules).filter(([, count]) => count !== undefined);
  const decisions = planRetention(candidates, { ...defaultRetention, ...Object.fromEntries(given) }, now);
  const going = decisions.filter(({ keptAs }) => keptAs === null).map(({ backup: { id } }) => id);
  const freed = backups
    .filter(({ manifest: { id } }) => going.includes(id))
    .reduce((sum, { manifest }) => sum + total(manifest).stored, 0);
  const plan = { store: store.address, decisions, damaged, freedBytes: freed, now };
  const refusal = errors.noConsent({ what: store.address });
  const isDone = !request.dryRun && (going.length === 0 || (await hasConsent(plan, request, refusal, request)));
  if (isDone) {
    // The oldest first. Otherwise an interruption leaves a gap, which the next prune takes for a jump of the clock.
    for (const id of going.toReversed()) await removeBackup(store, id, signal);
    await sweep(store, signal, now);
  }
  const kept = decisions.flatMap(({ backup: { id, contents }, keptAs }) =>
    keptAs === null ? [] : [{ id, because: keptAs, keys: contents.keys }],
  );
  const ids = damaged.map(({ id }) => id);
  return {
    document: { schema: 1, store: store.address, isDone, removed: going, kept, damaged: ids, bytes: freed },
    plan,
  };
}
