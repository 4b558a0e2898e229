import { join } from 'node:path';
import { hasConsent } from '../../common/consent.ts';
import { similarWords } from '../../common/nearest-word.ts';
import { plural } from '../../common/plural.ts';
import { printable } from '../../common/printable.ts';
import { age, clean, wrap } from '../../common/text/layout.ts';
import { describe } from '../../run/bind.ts';
import { targetOf } from '../../run/commands/target-of-run.ts';
import { isHolder, outcomeOf, presentRun, runDocument } from '../../run/document.ts';
import { runErrors } from '../../run/errors.ts';
import { checkUndo } from '../../run/guard/before.ts';
import { Journal } from '../../run/journal.ts';
import { holderOf, lockProject } from '../../run/lock.ts';
import { askToStop, type RunRecord, readRuns, runsOf } from '../../run/records.ts';
import { openTools } from '../../run/tools.ts';
import type { Call, Outcome, World } from '../command.ts';
import type { continueOptions, historyOptions } from '../commands/run/options.ts';
import { settleAll } from './confirm/settle.ts';
import { printed } from './document.ts';
import { performRun, type RunWords, undoRun } from './perform.ts';

type ContinueCall = Call<Omit<typeof continueOptions, 'context' | 'namespace'>>;

type UndoCall = ContinueCall & { options: { 'accept-data-loss'?: boolean } };

export async function runUndo({ arguments: [named], options }: UndoCall, world: World): Promise<Outcome> {
  const runs = runsOf(world.folder);
  const record = recordOf(named, runs);
  const steps = undoSteps(record, world.stderr.width);
  // What couldn't be undone can be tried again.
  if (steps.length === 0)
    throw runErrors.nothingToDo({
      id: record.id,
      why: record.outcome === 'undone' ? 'was undone already' : 'has changed nothing',
    });
  const acceptsDataLoss = options['accept-data-loss'] ?? false;
  const warnings = options.yes ? [] : await undoWarnings(record, options.target, world);
  const question = `${clean(record.title)}, ${agoText(record)}.\n${[...steps, ...warnings].join('\n')}\n\nUndo it now?`;
  if (!(await hasConsent(question, options, runErrors.noConsent({ runbook: 'undo' }), world)))
    return { status: 0, stdout: options.json ? printed(runDocument(record, false)) : 'Nothing was changed.\n' };
  const target = await targetOf(record, options.target, world);
  using _ = lockProject(runs, record.id);
  using journal = reopen(record, runs, 'undo');
  return await undoRun(journal, target, { ...options, acceptsDataLoss }, world);
}

/** What clients would notice of an undo, as lines of the question. */
async function undoWarnings(record: RunRecord, named: string | undefined, world: World): Promise<string[]> {
  const { folder: project, environment, signal } = world;
  const target = await targetOf(record, named, world);
  const folder = join(runsOf(project), record.id);
  await using tools = openTools({ project, environment, folder, target, signal, progress: () => undefined });
  const { warnings } = await checkUndo(record, tools);
  return warnings.flatMap((text) => ['', ...wrap(clean(text), world.stderr.width - 4, '    ', '  ! ')]);
}

export async function runResume(
  { arguments: [named], options }: ContinueCall,
  world: World,
  words?: RunWords,
): Promise<Outcome> {
  const runs = runsOf(world.folder);
  const record = recordOf(named, runs);
  const { id, outcome } = record;
  if (outcome === 'undone') throw runErrors.nothingToDo({ id, why: 'was undone' });
  if (outcome === 'done' || outcome === 'not-verified') throw runErrors.nothingToDo({ id, why: 'has done every step' });
  const left = record.operations.flatMap((operation, index) => {
    const state = record.steps[index]?.state;
    return state === 'done' || state === 'unneeded' ? [] : [`  ${index + 1}  ${clean(describe(operation).title)}`];
  });
  const question = `${clean(record.title)}, ${agoText(record)}. These steps are left:\n${left.join('\n')}\n\nContinue?`;
  if (!(await hasConsent(question, options, runErrors.noConsent({ runbook: 'resume' }), world)))
    return { status: 0, stdout: options.json ? printed(runDocument(record, false)) : 'Nothing was changed.\n' };
  const target = await targetOf(record, options.target, world);
  using _ = lockProject(runs, id);
  using journal = reopen(record, runs);
  return await performRun(journal, target, { ...options, words }, world);
}

export async function runStop(
  { arguments: [named], options: { json } }: Call<typeof historyOptions>,
  world: World,
): Promise<Outcome> {
  const runs = runsOf(world.folder);
  const record = recordOf(named, runs);
  const { id } = record;
  if (presentRun(record, runs).outcome !== 'running') throw runErrors.nothingToDo({ id, why: 'is not running' });
  askToStop(runs, id);
  const text = `${id} stops after its present step. You can continue or undo it then.\n`;
  return { status: 0, stdout: json ? printed(presentRun(record, runs)) : text };
}

export async function runHistory(
  { arguments: [named], options: { json } }: Call<typeof historyOptions>,
  world: World,
): Promise<Outcome> {
  await settleAll(world);
  const runs = runsOf(world.folder);
  const active = holderOf(runs);
  if (named !== undefined) {
    const record = recordOf(named, runs);
    const document = presentRun(record, runs);
    return { status: 0, stdout: json ? printed(document) : recordText(record, document.outcome, world.stdout.width) };
  }
  const records = readRuns(runs);
  if (json)
    return {
      status: 0,
      stdout: printed({ schema: 1, runs: records.map((record) => runDocument(record, isHolder(record, active))) }),
    };
  if (records.length === 0) return { status: 0, stdout: 'Nothing was run in this project yet.\n' };
  const width = Math.max(...records.map(({ id }) => id.length));
  const lines = records.map((record) => {
    // A newer release may have steps that this one can't describe.
    const outcome = record.isRefused ? 'undo refused' : outcomeOf(record, isHolder(record, active));
    return `${record.id.padEnd(width)}  ${agoText(record).padEnd(14)}  ${outcome.replace('-', ' ')}`;
  });
  const head = `${'RUN'.padEnd(width)}  ${'STARTED'.padEnd(14)}  RESULT`;
  return { status: 0, stdout: `${[head, ...lines].join('\n')}\n` };
}

/** While one person read the question, another may have continued or undone the run. Throws `run/nothing-to-do`. */
function reopen({ id, steps }: RunRecord, runs: string, purpose: 'continue' | 'undo' = 'continue'): Journal {
  const now = recordOf(id, runs).steps;
  if (now.some(({ state }, index) => state !== steps[index]?.state))
    throw runErrors.nothingToDo({ id, why: 'was continued or undone meanwhile' });
  return Journal.resume(runs, id, purpose);
}

/** The named run, or the last one. Throws `run/unknown-run`. */
export function recordOf(named: string | undefined, runs: string): RunRecord {
  const records = readRuns(runs);
  const found = named === undefined ? records[0] : records.find(({ id }) => id === named);
  if (found !== undefined) return found;
  const id = named === undefined ? 'to continue or undo' : printable(named);
  const [nearest = null] = similarWords(
    named ?? '',
    records.map((record) => record.id),
  );
  throw runErrors.unknownRun({ id, nearest });
}

/** What undoing a run does, the last step first. */
function undoSteps({ operations, steps }: RunRecord, width: number): string[] {
  const texts = operations.flatMap((operation, index) => {
    const { title, undo, effect } = describe(operation);
    return effect !== 'none' && ['begun', 'done', 'failed'].includes(steps[index]?.state ?? '')
      ? [{ number: index + 1, text: clean(undo ?? `${title}: this can't be undone`) }]
      : [];
  });
  // The same is done on several servers.
  const groups = Map.groupBy(texts.toReversed(), ({ text }) => text);
  return [...groups].flatMap(([text, alike]) => {
    const start = `  ${alike.map(({ number }) => number).join(', ')}  `;
    return wrap(text, width - start.length, ' '.repeat(start.length), start);
  });
}

const agoText = ({ startedAt }: RunRecord): string =>
  `${age(Math.max(0, (Date.now() - Date.parse(startedAt)) / 1000))} ago`;

function recordText(record: RunRecord, outcome: string, width: number): string {
  const steps = record.operations.flatMap((operation, index) => {
    const { state = 'waiting', text = null } = record.steps[index] ?? {};
    const words = `${clean(describe(operation).title)}: ${text === null ? state : clean(text)}`;
    return wrap(words, width - 5, '     ', `  ${index + 1}  `);
  });
  const result = record.isRefused ? 'undo refused' : outcome.replace('-', ' ');
  const head = `${record.id}: ${result}, ${agoText(record)}, ${plural(steps.length, 'step')}`;
  return `${[head, clean(record.title), '', ...steps].join('\n')}\n`;
}
