import { isDeepStrictEqual } from 'node:util';
import { errors } from '../../common/errors.ts';
import { diagnose, NoTarget } from '../../diagnose/index.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import { requestFor } from '../../run/commands/survey.ts';
import { runDocument } from '../../run/document.ts';
import { runErrors } from '../../run/errors.ts';
import { fileFix } from '../../run/file-fix.ts';
import { correction } from '../../run/fix/correction.ts';
import { editsFor } from '../../run/fix/edits.ts';
import { otherPort } from '../../run/fix/other-port.ts';
import { planIn } from '../../run/fix/plan.ts';
import type { FileQuestion } from '../../run/fix/question.ts';
import { tryOut } from '../../run/fix/try-out.ts';
import type { Operation } from '../../run/operation.ts';
import { editFile } from '../../run/operations/edit-file.ts';
import { type SavedPlan, savePlan } from '../../run/plans.ts';
import { runsOf } from '../../run/records.ts';
import type { Plan } from '../../run/runbook.ts';
import type { Outcome, World } from '../command.ts';
import { planDocument, printed } from './document.ts';
import { endText } from './end-text.ts';
import { planOnly, planText } from './plan-text.ts';

interface Options {
  'dry-run': boolean;
  yes: boolean;
  json: boolean;
}

interface Planned {
  question: FileQuestion;
  plan: Plan;
  report: Report;
  again: () => Promise<Report>;
}

/** `rediscue run fix`: what `diagnose --fix` would change in the files of the project, with a plan and a journal. */
export async function runFix(options: Options & { 'save-plan': boolean }, world: World): Promise<Outcome> {
  const planned = await planFix(world);
  const { plan, question } = planned;
  const run = { runbook: fileFix, plan };
  if (options['save-plan']) {
    const about = { runbook: fileFix.name, given: {}, named: null, target: null, causes: question.causes };
    return planOnly(run, savePlan(runsOf(world.folder), { ...about, ...plan }), options, world.stderr);
  }
  if (options['dry-run']) return planOnly(run, null, options, world.stderr);
  return askAndDo(planned, options, world);
}

/**
 * Does exactly the change that a person has read, which also answers its question. Throws `run/plan-outdated`: then
 * nothing is done.
 */
export async function runSavedFix(saved: SavedPlan, options: Options, world: World): Promise<Outcome> {
  const outdated = (why: string) => runErrors.planOutdated({ why, runbook: fileFix.name });
  const planned = await planFix(world).catch((error: unknown) => {
    if (error instanceof Error && 'code' in error && error.code === runErrors.table.notPossible.code)
      throw outdated('this change is no longer needed, or no longer possible');
    throw error;
  });
  // The question says where the password goes.
  const isSame = planned.plan.title === saved.title;
  if (!isSame || !isDeepStrictEqual(changesIn(planned.plan.operations), changesIn(saved.operations)))
    throw outdated('the files or what is wrong have changed since');
  if (options['dry-run']) return planOnly({ runbook: fileFix, plan: saved }, saved.id, options, world.stderr);
  return askAndDo(planned, options, world, saved.id);
}

/** Throws `run/not-possible` where no file has to change, or nobody knows exactly how. */
async function planFix(world: World): Promise<Planned> {
  const request = await requestFor(null, world);
  const again = async () => {
    const { report } = await diagnose(request, world.signal);
    // An interrupted diagnosis is no verdict.
    if (world.signal.aborted) throw errors.interrupted({});
    return report;
  };
  using _ = world.progress(() => 'Checking Redis');
  const report = await again().catch((thrown: unknown) => {
    throw thrown instanceof NoTarget ? errors.noTarget({}, { cause: thrown }) : thrown;
  });
  const { folder, environment } = world;
  const fixes = await planIn(report, folder, environment);
  // As `diagnose --fix` asks: first for the port, and then for the rest.
  const question =
    (await otherPort(report, folder, environment)) ?? (fixes.changes.length === 0 ? null : correction(report, fixes));
  if (question === null)
    throw runErrors.notPossible({
      why: fixes.left.map(({ code, why }) => `${code}: ${why}`).join('; ') || 'no file of this project has to change',
      instead: 'See what is wrong: rediscue diagnose',
    });
  const operations = editsFor(question, folder, report).map((each) => editFile(each));
  return { question, report, again, plan: { title: question.asks, operations, notes: question.reasons } };
}

/** Without the names of the copies, which have the time in them. */
const changesIn = (operations: readonly Operation[]) =>
  operations.map(({ input }) => {
    const { file, edits } = JSON.parse(JSON.stringify(input));
    return { file, edits };
  });

async function askAndDo(
  { question, plan, report, again }: Planned,
  options: Options,
  world: World,
  saved?: string,
): Promise<Outcome> {
  // Only a person knows whether another port is meant: a saved plan names it, and `--yes` alone doesn't.
  const isAgreed = options.yes && (saved !== undefined || !('port' in question));
  const answer = isAgreed || (await world.ask(`${planText(plan, world.stderr)}\n${question.asks}?`));
  if (answer === null) throw runErrors.noConsent({ runbook: fileFix.name });
  if (!answer) {
    const declined = planDocument({ runbook: fileFix, plan }, 'declined', saved ?? null);
    return { status: 0, stdout: options.json ? printed(declined) : 'Nothing was changed.\n' };
  }
  const { record, kept } = await tryOut(question, world.folder, report, world, again, saved);
  const document = runDocument(record, false);
  return { status: kept === null ? 1 : 0, stdout: options.json ? printed(document) : endText(document, world.stdout) };
}
