import { hasConsent, type Questions } from '../../common/command/consent.ts';
import type { Context } from '../../common/command/context.ts';
import { detailOf, errors, isRediscueError, RediscueError } from '../../common/errors/errors.ts';
import { unifiedDiff } from '../../common/text/diff.ts';
import { isSerious } from '../../diagnose/judge/causes/traits.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import { isFolded } from '../../diagnose/report/folded.ts';
import { correction } from './correction.ts';
import { otherPort } from './other-port.ts';
import { type FileChange, type FixPlan, planIn, withoutEdits } from './plan.ts';
import { type FileQuestion, filesOf } from './question.ts';
import { type TriedOut, tryOut } from './try-out.ts';

/** The question for another port has no diff. */
export interface FixRequest extends Questions<FileQuestion & { diff?: string }> {
  report: Report;
  /** The folder that the report's paths begin in. */
  project: string;
  /** Makes the report again. */
  again(): Promise<Report>;
  /** It doesn't answer the question for another port. */
  yes?: boolean;
  dryRun?: boolean;
}

/** A change that was made and checked. `kept` is null if it didn't help, and was undone. */
export interface TriedChange extends TriedOut {
  question: FileQuestion & { diff?: string; port?: number };
}

export interface Fixed {
  /** The report that holds now. */
  report: Report;
  /** In their order. */
  tried: TriedChange[];
  /** A change that was only shown. */
  unmade: { outcome: 'planned' | 'declined'; diff: string; warnings: readonly string[] } | null;
  left: FixPlan['left'];
}

/** More than the stages at which a client can be stopped. */
const maxChanges = 10;

/**
 * `--fix`: changes files as the report's fixes say, after a person confirms, and diagnoses again. A change that doesn't
 * help is undone. After one that does, it goes on with the next fault. Throws `fix/no-consent` if there is nobody to
 * ask, and `fix/not-changed`.
 */
export async function fixFiles(request: FixRequest, context: Context): Promise<Fixed> {
  const fixed: Fixed = { report: request.report, tried: [], unmade: null, left: [] };
  // After Ctrl-C or an error, the person has to know what has been changed so far.
  const ask: FixRequest['ask'] = async (question) =>
    (await request.ask?.(question, { changed: changedSoFar(fixed) })) ?? null;
  try {
    await fixInTurn(fixed, { ...request, ask }, context);
    return fixed;
  } catch (error) {
    const changed = changedSoFar(fixed);
    const isSaid = detailOf(error, errors.table.cancelled)?.changed === changed;
    if (changed === undefined || !isRediscueError(error) || isSaid) throw error;
    throw new RediscueError(error.code, error.exit, error.message, `${error.hint ?? ''}\n${changed}`.trim(), {
      cause: error,
    });
  }
}

async function fixInTurn(fixed: Fixed, request: FixRequest, context: Context): Promise<void> {
  const { project, again, dryRun } = request;
  const askedPorts = new Set<number>();
  const agreedPort = async (): Promise<TriedChange['question'] | null> => {
    const question = dryRun ? null : await otherPort(fixed.report, project, context.environment);
    if (question === null || askedPorts.has(question.port)) return null;
    askedPorts.add(question.port);
    return (await request.ask?.(question)) ? question : null;
  };
  while (fixed.tried.length < maxChanges) {
    const question = (await agreedPort()) ?? (await agreedCorrection(fixed, request, context));
    if (question === null) return;
    const tried = await tryOut(question, project, fixed.report, context, again);
    fixed.tried.push({ ...tried, question });
    if (tried.kept !== null) fixed.report = tried.after;
    // The report doesn't offer again what has just failed, or what only waits to be loaded.
    if (tried.kept === null || tried.toLoad.length > 0) {
      fixed.report = withoutEdits(fixed.report, question.causes);
      if (question.port === undefined) return;
    }
  }
}

/** Null if there is none. `fixed` then says why. */
async function agreedCorrection(
  fixed: Fixed,
  request: FixRequest,
  { environment }: Context,
): Promise<TriedChange['question'] | null> {
  const plan = await planIn(toFix(fixed, request), request.project, environment);
  const isFirst = fixed.tried.length === 0;
  const isEmpty = plan.changes.length === 0;
  if (isEmpty && plan.unwritable !== undefined && isFirst && !request.dryRun)
    throw errors.notFixed({ ...plan.unwritable, left: [] });
  if (isFirst || !isEmpty || fixed.tried.at(-1)?.kept) fixed.left = plan.left;
  if (isEmpty || plan.changes.some((change) => goesBack(change, fixed))) return null;
  const question = { ...correction(fixed.report, plan), diff: plan.changes.map(unifiedDiff).join('') };
  const noConsent = errors.noConsent({ what: filesOf(question) });
  if (!request.dryRun && (await hasConsent(question, request, noConsent, request))) return question;
  fixed.unmade = { outcome: request.dryRun ? 'planned' : 'declined', diff: question.diff, warnings: question.warnings };
  return null;
}

/** Whoever came for an error didn't ask for housekeeping, which may need a new container for Redis. */
function toFix({ report, tried }: Fixed, request: FixRequest): Report {
  if (tried.length === 0 || !request.report.rootCauses.some(isSerious)) return report;
  return { ...report, rootCauses: report.rootCauses.filter((root) => !isFolded(report, root)) };
}

/** Two fixes may contradict each other. */
const goesBack = ({ file, after }: FileChange, { tried }: Fixed): boolean =>
  tried.some(({ question }) => question.changes.some((each) => each.file === file && each.before.equals(after)));

function changedSoFar({ tried }: Fixed): string | undefined {
  const sentences = tried.flatMap(({ question, kept }) =>
    kept === null
      ? []
      : `The earlier change of ${filesOf(question)} stays. The old file is saved as ${kept.join(', ')}.`,
  );
  return sentences.join(' ') || undefined;
}
