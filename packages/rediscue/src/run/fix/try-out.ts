import type { Context } from '../../common/context.ts';
import { errors, isRediscueError, RediscueError } from '../../common/errors.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import { observedIn } from '../../diagnose/report/text-watched.ts';
import { perform } from '../engine.ts';
import { fileFix } from '../file-fix.ts';
import type { Journal } from '../journal.ts';
import { editFile, restoreOld } from '../operations/edit-file.ts';
import type { RunRecord, RunStart } from '../records.ts';
import { openJournal } from '../single-step.ts';
import { openTools } from '../tools.ts';
import { editsFor } from './edits.ts';
import { type FileQuestion, filesOf } from './question.ts';

export interface TriedOut {
  /** The report after the change. */
  after: Report;
  /** The copies of the old files; null if the change was undone. */
  kept: string[] | null;
  /** What the second check says against the change. */
  against: RunStart['causes'];
  /** A sentence for each file that could not be restored. */
  remaining: string[];
  /** For `rediscue undo`; null if the journal is gone. */
  id: string | null;
  record: RunRecord;
}

/**
 * Changes files, all or none, and diagnoses again. Without proof that it helped, and after an interruption, the change
 * is undone. `plan`: the saved one that a person agreed to.
 */
export async function tryOut(
  question: FileQuestion,
  folder: string,
  report: Report,
  context: Context,
  again: () => Promise<Report>,
  plan?: string,
): Promise<TriedOut> {
  const edits = editsFor(question, folder, report);
  using opened = openJournal(folder, {
    ...{ runbook: fileFix.name, title: `Change ${filesOf(question)}`, named: null, target: null, by: 'person' },
    ...{
      operations: edits.map((each) => editFile(each)),
      causes: question.causes,
      ...(plan !== undefined && { plan }),
    },
  });
  const { journal, isLasting } = opened;
  const undo = (against?: TriedOut['against']) => restoreAll(journal, edits, folder, against);
  await change(journal, folder, context, undo);
  using _ = context.onInterrupt(undo);
  try {
    const after = await again();
    const { record } = journal;
    const id = isLasting ? record.id : null;
    const against = question.against(after);
    if (against.length > 0) return { after, kept: null, against, remaining: undo(against), id, record };
    journal.write({ event: 'ended', outcome: 'done', why: notChecked(after), checked: ['steps', 'diagnosis'] });
    return { after, kept: edits.map(({ keptAs }) => keptAs), against, remaining: [], id, record };
  } catch (error) {
    undo();
    throw error;
  }
}

/** What a second check could not show; null if it showed everything. */
export function notChecked(after: Report): string | null {
  if (observedIn(after) !== undefined && after.app !== 'works')
    return "The error didn't come again, but no good reply to your app was seen, so the fix isn't proven.";
  return after.status === 'unknown'
    ? 'No problem is left in these files. The server itself could not be checked from here.'
    : null;
}

/** Throws `fix/not-changed`, and then no file is changed. */
async function change(journal: Journal, project: string, context: Context, undo: () => string[]): Promise<void> {
  await using tools = openTools({
    ...{ project, folder: journal.folder, target: null, environment: context.environment },
    // Files are changed at once: an interruption comes before or after.
    ...{ signal: new AbortController().signal, progress: () => undefined },
  });
  const { outcome, why, error } = await perform(journal, tools, () => undefined);
  if (outcome === 'done') return;
  const left = undo();
  // A file that somebody has changed meanwhile stops the run without an error.
  if (error === undefined) throw errors.notFixed({ file: 'these files', why: why ?? '', left });
  if (left.length === 0 || !isRediscueError(error)) throw error;
  throw new RediscueError(error.code, error.exit, error.message, left.join('\n'), { cause: error });
}

/**
 * Undoes the run. It is synchronous, so that an interruption leaves all files changed, or none. Calling it again does
 * nothing.
 */
function restoreAll(
  journal: Journal,
  edits: readonly Parameters<typeof restoreOld>[0][],
  project: string,
  against: TriedOut['against'] = [],
): string[] {
  const { steps, outcome } = journal.record;
  if (outcome !== null) return [];
  const remaining = [...edits.entries()].toReversed().flatMap(([step, each]) => {
    if (steps[step]?.state !== 'done') return [];
    const why = restoreOld(each, project);
    if (why === null) journal.write({ event: 'undone', step, result: `${each.file} is as it was` });
    return why ?? [];
  });
  journal.write({ event: 'ended', outcome: 'undone', why: remaining.join(' ') || null, remaining: against });
  return remaining;
}
