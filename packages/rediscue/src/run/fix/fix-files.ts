import { hasConsent, type Questions } from '../../common/consent.ts';
import type { Context } from '../../common/context.ts';
import { errors } from '../../common/errors.ts';
import { unifiedDiff } from '../../common/text/diff.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import { correction } from './correction.ts';
import { otherPort } from './other-port.ts';
import { type FixPlan, planIn } from './plan.ts';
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
interface TriedChange extends TriedOut {
  /** The names of the files, for a sentence. */
  files: string;
}

export type PortChange = TriedChange & { port: number };

export type Correction = { plan: FixPlan; diff: string } & (
  | { outcome: 'nothing-to-change' | 'planned' | 'declined' }
  | ({ outcome: 'tried' } & TriedChange)
);

export interface Fixed {
  /** The report that holds now. */
  report: Report;
  /** Null if no other port was tried. */
  port: PortChange | null;
  /** Null if nothing was left to correct after another port was tried. */
  correction: Correction | null;
}

/**
 * `--fix`: changes files as the report's fixes say, after a person confirms, and diagnoses again. A change that doesn't
 * help is undone. Throws `fix/no-consent` if there is nobody to ask, and `fix/not-changed`.
 */
export async function fixFiles(request: FixRequest, context: Context): Promise<Fixed> {
  const port = request.dryRun ? null : await changePort(request, context);
  const report = port?.kept ? port.after : request.report;
  const hasEdits = report.rootCauses.some(({ remedies }) => remedies.some(({ edits = [] }) => edits.length > 0));
  if (port !== null && !hasEdits) return { report, port, correction: null };
  // After Ctrl-C at the second question, the person has to know what the first one changed.
  const changed = port?.kept
    ? `Only the port was changed. The old file is saved as ${port.kept.join(', ')}.`
    : undefined;
  const ask: FixRequest['ask'] = async (question) => (await request.ask?.(question, { changed })) ?? null;
  const corrected = await correct({ ...request, report, ask }, context);
  const hasHelped = corrected.outcome === 'tried' && corrected.kept !== null;
  return { report: hasHelped ? corrected.after : report, port, correction: corrected };
}

async function changePort(request: FixRequest, context: Context): Promise<PortChange | null> {
  const { report, project, again } = request;
  const question = await otherPort(report, project, context.environment);
  if (question === null || !(await request.ask?.(question))) return null;
  return {
    ...(await tryOut(question, project, report, context, again)),
    files: filesOf(question),
    port: question.port,
  };
}

async function correct(request: FixRequest, context: Context): Promise<Correction> {
  const { report, project, again, dryRun } = request;
  const plan = await planIn(report, project, context.environment);
  const diff = plan.changes.map(unifiedDiff).join('');
  if (plan.changes.length === 0 && plan.unwritable !== undefined && !dryRun)
    throw errors.notFixed({ ...plan.unwritable, left: [] });
  if (plan.changes.length === 0) return { plan, diff, outcome: 'nothing-to-change' };
  if (dryRun) return { plan, diff, outcome: 'planned' };
  const question = correction(report, plan);
  const files = filesOf(question);
  if (!(await hasConsent({ ...question, diff }, request, errors.noConsent({ what: files }), request)))
    return { plan, diff, outcome: 'declined' };
  return { plan, diff, outcome: 'tried', files, ...(await tryOut(question, project, report, context, again)) };
}
