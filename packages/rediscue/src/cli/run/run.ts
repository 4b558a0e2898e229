import { errors } from '../../common/errors.ts';
import { loadConfig } from '../../config/load.ts';
import { runbooksOf } from '../../run/all.ts';
import { findRunbook, valuesFor } from '../../run/commands/find-runbook.ts';
import { commandsFor } from '../../run/commands/own-commands.ts';
import { meantBy, surveyFor } from '../../run/commands/survey.ts';
import { awaited } from '../../run/confirmation.ts';
import { mayChange } from '../../run/consent.ts';
import { runErrors } from '../../run/errors.ts';
import { fileFix } from '../../run/file-fix.ts';
import { holderOf } from '../../run/lock.ts';
import { readRuns, runsOf } from '../../run/records.ts';
import type { Runbook } from '../../run/runbook.ts';
import { HeldServers } from '../../run/server.ts';
import type { Call, Outcome, World } from '../command.ts';
import type { runOptions } from '../commands/run/options.ts';
import { sentence } from '../stack/sentence.ts';
import { runAutomatic } from './automatic.ts';
import { beginRun, planAnyRun } from './begin.ts';
import { confirmationTime } from './confirm/confirmation-time.ts';
import { settleAll } from './confirm/settle.ts';
import { planDocument, printed } from './document.ts';
import { runFix } from './fix.ts';
import { listRunbooks } from './list.ts';
import type { RunWords } from './perform.ts';
import { planOnly, planText } from './plan-text.ts';
import { keepPlan, runSavedPlan } from './saved-plan.ts';
import { withTypedValue } from './typed-value.ts';

type RunCall = Call<typeof runOptions>;

/** Without a name it lists the runbooks. With one it shows the plan, asks, and does it. */
export async function runRun(
  { arguments: [name, ...words], options }: RunCall,
  world: World,
  ownWords?: RunWords,
): Promise<Outcome> {
  const confirmWithinMs = confirmationTime(options);
  await settleAll(world);
  const config = await loadConfig(world.folder);
  const runbooks = runbooksOf(config);
  const isPlanOnly = options['dry-run'] || options['save-plan'];
  const isStart = name !== undefined || options.automatic || options.plan !== undefined;
  if (!isPlanOnly && isStart) refuseUnfinished(world.folder);
  if (options.plan !== undefined) {
    if (name !== undefined || options.set.length > 0 || options.automatic || options['save-plan'])
      throw errors.conflictingOptions({
        options: '--plan and another runbook or value',
        why: 'A saved plan has its own. To change it, make a new one.',
      });
    return runSavedPlan(options.plan, runbooks, { ...options, confirmWithinMs }, world);
  }
  if (options.automatic) return runAutomatic(runbooks, config?.settings.watch?.runbooks ?? [], options, world);
  if (name === undefined) return listRunbooks(runbooks, options, world);
  if (name === fileFix.name && !runbooks.some((runbook) => runbook.name === name)) {
    valuesFor(fileFix, words, options.set);
    if (options.target !== undefined)
      throw errors.conflictingOptions({
        options: 'fix and --target',
        why: 'It corrects the files of this project, whatever Redis they name.',
      });
    return runFix(options, world);
  }
  const runbook = findRunbook(name, runbooks);
  const values = valuesFor(runbook, words, options.set);
  const asked = { ...options, confirmWithinMs, words: ownWords };
  // A saved plan is done by another process, which doesn't know what was typed here.
  if (options['save-plan']) return runOne(runbook, values, asked, world);
  const typed = await withTypedValue(runbook, values, world);
  using held = new HeldServers();
  return await runOne(runbook, typed.given, asked, { ...typed.world, held });
}

type Asked = RunCall['options'] & { confirmWithinMs: number | undefined; words: RunWords | undefined };

/** Shows the plan of a runbook, asks, and does it. */
async function runOne(
  runbook: Runbook,
  given: Readonly<Record<string, string>>,
  options: Asked,
  world: World,
): Promise<Outcome> {
  const { named, reported } = meantBy(options.target);
  for (;;) {
    const run = await planAnyRun(runbook, await surveyFor(runbook, named, world), given, world, reported);
    if (options['save-plan'])
      return planOnly(run, keepPlan(run, given, named ?? undefined, world), options, world.stderr);
    if (options['dry-run']) return planOnly(run, null, options, world.stderr);
    const text = planText(run.plan, world.stderr);
    const refusal = runErrors.noConsent({ runbook: runbook.name });
    if (!(await mayChange(text, run.target, options, refusal, world)))
      return { status: 0, stdout: options.json ? printed(planDocument(run, 'declined')) : 'Nothing was changed.\n' };
    const by = { named, by: 'person' } as const;
    const outcome = await beginRun(run, by, options, world);
    const isAsked = !options.yes && !options.json;
    // Something changed since the plan was made: the person decides about a new one.
    if (!outcome.ending.isOutdated || !isAsked) return outcome;
    world.print(`${sentence(outcome.ending.why ?? '')} This is the new plan:\n\n`);
  }
}

/** Throws `run/busy`, `run/unfinished` and `run/unconfirmed`. */
export function refuseUnfinished(project: string): void {
  const runs = runsOf(project);
  const id = holderOf(runs);
  if (id !== null) throw runErrors.busy({ id });
  const records = readRuns(runs);
  const open = records.find(({ outcome }) => outcome === null);
  if (open !== undefined) throw runErrors.unfinished({ id: open.id });
  // To undo it later would mix up two changes.
  const unconfirmed = records.find((record) => awaited(record, false).is !== 'nothing');
  if (unconfirmed !== undefined) throw runErrors.unconfirmed({ id: unconfirmed.id, ...commandsFor(unconfirmed) });
}
