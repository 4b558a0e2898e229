import { isRediscueError } from '../../../common/errors/errors.ts';
import { changingSteps, undoRun } from '../../../run/commands/continue.ts';
import type { RunContext } from '../../../run/commands/contract.ts';
import { isHarm } from '../../../run/engine/document.ts';
import type { RunRecord } from '../../../run/journal/records.ts';
import type { Edit } from '../../../run/passwords/rotation/saved-by-hand.ts';
import type { TrialResult } from '../../../run/passwords/rotation/withdraw-old.ts';
import { together } from '../../../run/passwords/rotation/words.ts';
import type { Fixable } from '../../../run/plan/operation.ts';
import { drillErrors } from '../errors.ts';

/**
 * Why a rotation has stopped; null if it hasn't. The run's own reason says where to put the new password, which would
 * lock the app out after the undo.
 */
export function whyStopped({ steps, why }: RunRecord): string | null {
  const data = steps.find(({ state }) => state === 'failed')?.data ?? {};
  const { edits = [], refused = [], older = [], fault } = data as Partial<TrialResult & Fixable & { edits: Edit[] }>;
  if (edits.length > 0) {
    const places = new Set(edits.map(({ server, file }) => `${server} can't save a new password in ${file}.`));
    return `${[...places].join(' ')} For a real change, \`rediscue acl rotate\` says what to edit`;
  }
  if (refused.length > 0) return `${together(refused)} kept using the old password`;
  if (older.length > 0) return `${together(older)} didn't connect again`;
  return fault ?? why?.replace(/\.$/, '') ?? null;
}

/** Returns the harm that the guard saw afterwards. Throws `drill/failed` if a part of the change stays. */
export async function undoRotation(record: RunRecord, named: string | null, context: RunContext): Promise<string[]> {
  if (record.outcome !== null && changingSteps(record).length === 0) return [];
  const notUndone = (why: string, canRetry: boolean) =>
    drillErrors.failed({
      why: `the password change failed, and isn't fully undone: ${why}`,
      now: canRetry ? `Fix that, and undo the rest: rediscue undo ${record.id}` : 'Check your app: rediscue diagnose',
    });
  const { document } = await undoRun({ run: record.id, target: named ?? undefined, yes: true }, context).catch(
    (error: unknown) => {
      throw isRediscueError(error) ? notUndone(error.message, true) : error;
    },
  );
  if (document.why !== null) throw notUndone(document.why, document.can.includes('undo'));
  return document.remaining.filter(isHarm).map(({ summary }) => summary);
}
