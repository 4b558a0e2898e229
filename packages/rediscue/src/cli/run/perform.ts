import { setTimeout as sleep } from 'node:timers/promises';
import { errors, isRediscueError } from '../../common/errors.ts';
import { clean, wrap } from '../../common/text/layout.ts';
import type { Target } from '../../redis/target/index.ts';
import { describe } from '../../run/bind.ts';
import { meantAgain, type Surroundings, survey } from '../../run/commands/survey.ts';
import type { RunDocument } from '../../run/contract.ts';
import { isHarm, runDocument } from '../../run/document.ts';
import { type Ending, type OnStep, perform, type Undone, undo } from '../../run/engine.ts';
import type { Journal } from '../../run/journal.ts';
import type { RunRecord } from '../../run/records.ts';
import { openTools, type Tools } from '../../run/tools.ts';
import type { Outcome, Terminal, World } from '../command.ts';
import { sentence } from '../stack/sentence.ts';
import { printed } from './document.ts';
import { endText, notesText } from './end-text.ts';

/** What a command of its own says about its run, in place of a line for each step. */
export interface RunWords {
  /** Whenever a step begins or ends; null: nothing. */
  step(record: RunRecord, index: number): string | null;
  end(record: RunRecord, document: RunDocument, terminal: Terminal): string;
}

/** Until a new problem is checked again. */
const againMs = 1500;

/** A run that changes a file makes it newer than its server. */
const ofFiles: readonly string[] = ['config/change-not-applied', 'config/drift'];
const ofRefusedWrites: readonly string[] = ['replication/not-enough-replicas', 'memory/full-noeviction'];

interface Shown {
  json: boolean;
  words?: RunWords | undefined;
  /** As it was named now: the journal has no password. */
  target?: string | undefined;
  /** Serious problems from before. If a step fails or Redis has a new one afterwards, the run is undone by itself. */
  before?: readonly string[] | undefined;
  /** An undo may make Redis evict keys. */
  acceptsDataLoss?: boolean;
  /** Clients may get errors afterwards. */
  acceptsErrors?: boolean;
}

/** Does the steps of a run that are left, checks whether the problem is gone, and says how it ended. */
export async function performRun(
  journal: Journal,
  target: Target | null,
  options: Shown,
  world: World,
): Promise<Outcome & { ending: Ending }> {
  const ending = await withTools(journal, target, options, world, (tools, onStep) => perform(journal, tools, onStep));
  const { remaining: causes, others } =
    ending.outcome === 'done' ? await remainingCauses(journal, options.target, world) : { remaining: [], others: [] };
  const remaining = [...causes, ...ending.verdict.harms];
  const isWhole = options.before !== undefined;
  const stopped = async () => ({
    ...(isWhole ? await undoNow(journal, target, options, world) : await interrupted(journal, options, world)),
    ending,
  });
  if (world.signal.aborted) return stopped();
  const cause = options.before === undefined ? null : await harm(journal, ending, options.before, options, world);
  if (world.signal.aborted) return stopped();
  if (cause !== null) {
    if (!options.json) world.print(`${world.stdout.unicode ? '✖' : '-'} ${clean(cause)}\n`);
    return {
      ...(await undoRun(journal, target, options, world, cause)),
      status: ending.outcome === 'done' ? 1 : 3,
      ending,
    };
  }
  const outcome = remaining.length > 0 ? 'not-verified' : ending.outcome;
  journal.write({ event: 'ended', outcome, why: ending.why, remaining, notes: ending.verdict.notes });
  const document = runDocument(journal.record, false);
  const status = ending.isUnsaved ? 1 : ({ done: 0, 'not-verified': 1, stopped: 3, undone: 0 } as const)[outcome];
  // A command's own words don't know what the guard saw.
  const own = remaining.some(isHarm) ? undefined : options.words?.end(journal.record, document, world.stdout);
  const text = () => (own === undefined ? endText(document, world.stdout, others) : own + notesText(document));
  return { status, stdout: options.json ? printed(document) : text(), ending };
}

/** Undoes a run, and says what stays. */
export async function undoRun(
  journal: Journal,
  target: Target | null,
  options: Shown,
  world: World,
  cause: string | null = null,
): Promise<Outcome> {
  const undone = await withTools(journal, target, options, world, (tools, onStep) => undo(journal, tools, onStep));
  if (world.signal.aborted) return interrupted(journal, options, world);
  endUndo(journal, undone, cause);
  const document = runDocument(journal.record, false);
  return {
    status: undone.left.length + undone.verdict.harms.length === 0 ? 0 : 1,
    stdout: options.json ? printed(document) : endText(document, world.stdout),
  };
}

/** Writes how an undo has ended: why steps stay as they are, and what the guard saw. */
export function endUndo(journal: Journal, { left, isRefused, verdict }: Undone, cause: string | null = null): void {
  const why = left.map(({ step, why }) => `step ${step + 1}: ${why}`).join('; ') || null;
  const { harms: remaining, notes } = verdict;
  journal.write({ event: 'ended', outcome: 'undone', why, remaining, notes, cause, isRefused });
}

/** After Ctrl-C, a run that is done completely or not at all is undone. A second Ctrl-C ends that, too. */
const undoNow = async (journal: Journal, target: Target | null, options: Shown, world: World): Promise<Outcome> => ({
  ...(await undoRun(journal, target, options, { ...world, signal: new AbortController().signal }, 'You stopped it.')),
  status: 130,
});

/** The journal stays open: `run resume` and `run undo` go on from there. */
async function interrupted(journal: Journal, { json }: Shown, world: World): Promise<Outcome> {
  const document = { ...runDocument(journal.record, false), why: 'it was interrupted' };
  const { id, confirmWithinMs, isUndoing } = journal.record;
  if (!json && confirmWithinMs !== undefined && !isUndoing)
    return { status: 130, stdout: `Interrupted. What was changed is undone now: rediscue run history ${id}\n` };
  return { status: 130, stdout: json ? printed(document) : endText(document, world.stdout) };
}

async function withTools<Result>(
  journal: Journal,
  target: Target | null,
  { json, words, acceptsDataLoss = false, acceptsErrors = false }: Shown,
  world: World,
  work: (tools: Tools, onStep: OnStep) => Promise<Result>,
): Promise<Result> {
  const { record, folder } = journal;
  let doing = 'starting';
  using _ = world.progress(() => doing);
  const onStep = (index: number) => {
    const operation = record.operations[index];
    const step = record.steps[index];
    if (operation === undefined || step === undefined) return;
    const { title } = describe(operation);
    doing = `${index + 1} of ${record.steps.length}  ${title}`;
    const own = json ? null : words?.step(record, index);
    if (own) world.print(own);
    if (json || words !== undefined || step.state === 'begun' || step.state === 'waiting') return;
    const mark = { done: '✔', undone: '✔', unneeded: '·', failed: '✖' }[step.state];
    const text = step.text ?? 'it was so already';
    const line = `${world.stdout.unicode ? mark : '-'} ${clean(title)}: ${clean(text)}`;
    const { isTerminal, width } = world.stdout;
    world.print(`${isTerminal ? wrap(line, width - 2, '  ', '').join('\n') : line}\n`);
  };
  await using tools = openTools({
    project: world.folder,
    environment: world.environment,
    folder,
    target,
    acceptsDataLoss,
    acceptsErrors,
    signal: world.signal,
    held: world.held,
    progress: (text) => {
      doing = text;
      journal.say(text);
    },
  });
  return work(tools, onStep);
}

/** Why a run that is done completely or not at all has to be undone; null if it worked. */
async function harm(
  { record }: Journal,
  ending: Ending,
  before: readonly string[],
  { target, acceptsErrors }: Shown,
  world: World,
): Promise<string | null> {
  if (ending.outcome !== 'done') return sentence(ending.why ?? 'A step failed');
  const harms = ending.verdict.harms.filter(isHarm);
  if (harms.length > 0) return harms.map(({ summary }) => summary).join(' ');
  const accepted = acceptsErrors ? [...ofFiles, ...ofRefusedWrites] : ofFiles;
  const problems = async () => {
    const causes = await presentCauses(record, target, world);
    return causes.filter(
      ({ key, code, isSerious, target: about }) =>
        isSerious && !before.includes(key) && !accepted.includes(code) && [null, record.target].includes(about),
    );
  };
  const first = await problems();
  if (first.length === 0) return null;
  // What passes by itself is no reason.
  await sleep(againMs, undefined, { signal: world.signal }).catch(() => undefined);
  if (world.signal.aborted) return null;
  const lasting = (await problems()).filter(({ key }) => first.some((each) => each.key === key));
  return lasting.length === 0 ? null : lasting.map(({ summary }) => summary).join(' ');
}

/** What a diagnosis finds now; nothing if somebody interrupts it, which the caller sees. */
async function presentCauses(
  { named, target: about }: RunRecord,
  target: string | undefined,
  world: World,
): Promise<Surroundings['causes']> {
  try {
    return (await survey(meantAgain(target, named), world)).causes;
  } catch (error) {
    // A hosted service may be changed from a folder without a Redis.
    const isAway = about === null && isRediscueError(error) && error.code === errors.table.noTarget.code;
    if (world.signal.aborted || isAway) return [];
    throw error;
  }
}

/** What a diagnosis finds after a run: problems that it was for, and others that stop the app. */
export async function remainingCauses(
  { record }: Journal,
  target: string | undefined,
  world: World,
): Promise<{ remaining: RunDocument['remaining']; others: string[] }> {
  if (record.causes.length === 0) return { remaining: [], others: [] };
  const causes = await presentCauses(record, target, world);
  const isOwn = (key: string) => record.causes.some((cause) => cause.key === key);
  return {
    remaining: record.causes.filter(({ key }) => causes.some((cause) => cause.key === key)),
    others: causes.filter(({ key, isCritical }) => isCritical && !isOwn(key)).map(({ summary }) => summary),
  };
}
