import { isRediscueError } from '../../common/errors/errors.ts';
import { sourceErrors } from '../../data/backup/sources/errors.ts';
import type { Harm } from '../plan/operation.ts';
import { isOfServer } from '../servers/reading.ts';

/** It is shown, and stops nothing. `what`: a clause that says what is unknown, and why. */
export const notChecked = (what: string): Harm => ({ why: `Not checked: ${what}`, unless: null, isUnchecked: true });

/**
 * A guard answers clear (an empty list), harm, or not checked. Ask each one by itself, so that a refused command
 * doesn't discard what the others have found. `question` begins with "whether".
 */
export async function answerOf(question: string, guard: () => Promise<Harm[]>): Promise<Harm[]> {
  try {
    return await guard();
  } catch (error) {
    // Only the last copy of data is worth stopping for.
    const blind = isRediscueError(error) && error.code === sourceErrors.table.needsInfo.code ? error : null;
    if (blind !== null) return [{ why: blind.message, unless: blind.hint }];
    if (!isOfServer(error)) throw error;
    return [notChecked(`${question} (${(error as Error).message.replace(/\.$/, '')})`)];
  }
}
