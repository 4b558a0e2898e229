import type { Context } from '../../../common/command/context.ts';
import { scratchOf } from '../../../data/backup/scratch/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import { performStep } from '../../engine/single-step.ts';
import type { Verdict } from '../../harms/verdict.ts';
import { dropRebuilt } from '../../keys/backup-source.ts';
import { describe } from '../../operations/bind.ts';
import type { Operation } from '../../plan/operation.ts';
import type { RestoreRequest } from './request.ts';
import { keepRebuilt, type RestoreSource } from './source.ts';

/** A running server, and how the person named it. */
export interface NamedTarget {
  target: Target;
  named: string;
}

/** The scratch server for the copy of the current data, which may be of another product than the backup. */
export const safetyScratchOf = (
  request: RestoreRequest,
  context: Context,
  target: Target,
): ReturnType<typeof scratchOf> =>
  scratchOf({ server: request.safetyServer ?? request.server, scratch: request.scratch }, context, target);

/** Restores as a run with a journal. `into` is null for a folder. `Data` is what the operation returns. */
export async function performRestore<Data>(
  operation: Operation,
  into: NamedTarget | null,
  source: RestoreSource,
  request: RestoreRequest,
  context: Context,
): Promise<{ data: Data; undoId: string | null; verdict: Verdict }> {
  const { id, data, verdict } = await performStep(
    {
      runbook: 'restore-backup',
      operation,
      target: into?.target ?? null,
      named: into?.named,
      acceptsDataLoss: into !== null && request.acceptsDataLoss === true,
      progress: request.progress,
      prepare: (folder) => keepRebuilt(source, folder),
      tidy: dropRebuilt,
    },
    context,
  );
  return { data: data as Data, undoId: describe(operation).undo === null ? null : id, verdict };
}
