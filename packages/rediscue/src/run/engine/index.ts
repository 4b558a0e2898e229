import { dirname } from 'node:path';
import { errors, isRediscueError } from '../../common/errors/errors.ts';
import { backupErrors } from '../../data/backup/errors.ts';
import { gapErrors } from '../../data/backup/gap/errors.ts';
import { sourceErrors } from '../../data/backup/sources/errors.ts';
import { refusedCommandIn } from '../../data/group/missing-right.ts';
import { runErrors } from '../contract/errors.ts';
import { compareStart, keepingData, undoingStart } from '../guard/around-start/index.ts';
import { holdFailover } from '../guard/around-start/sentinels.ts';
import { checkAhead, checkUndo, stepsToUndo } from '../guard/before.ts';
import { watchSteps, writesLeftStopped } from '../guard/index.ts';
import { watchLogins } from '../guard/logins/index.ts';
import { compareServers, serverReached } from '../guard/same-server.ts';
import { NotCopied, saveFirst } from '../guard/save-first.ts';
import { afterRestart } from '../guard/saving.ts';
import { allOf, noVerdict, type Verdict } from '../harms/verdict.ts';
import { Journal } from '../journal/journal.ts';
import { rememberProject } from '../journal/recent-projects.ts';
import type { Outcome, RunStart, StepRecord } from '../journal/records.ts';
import { type BoundOperation, bind, describe, lossOf } from '../operations/bind.ts';
import type { Json, Operation, Way } from '../plan/operation.ts';
import { lastingCopies, removeExpired } from '../restart/copies.ts';
import { FailoverHold } from '../restart/hold-failover.ts';
import { ownCopies } from '../runners/data-files.ts';
import type { Tools } from '../servers/tools.ts';
import { hadNoEffect } from './no-effect.ts';

export interface Ending {
  outcome: Outcome;
  /** Why it stopped; null if it did what it should. */
  why: string | null;
  /** The plan no longer fits: something that it relied on has changed. */
  isOutdated: boolean;
  /** It stopped because a server can't save a change: a person has to edit its file. */
  isUnsaved?: boolean;
  /** What was thrown, for a command that does a single step. */
  error?: unknown;
  /** What the guard saw after the last step. Empty if the run stopped before it. */
  verdict: Verdict;
}

/** Starts a run's journal. It describes each step, so that a reader needs to know no operation. */
export const beginJournal = (runs: string, start: Omit<RunStart, 'schema' | 'id' | 'described'>): Journal =>
  Journal.begin(runs, { ...start, described: start.operations.map(describe) });

/** Called whenever a step begins or ends. */
export type OnStep = (step: number) => void;

/**
 * Does the steps of a run that are not done yet, one after the other, and stops at the first that fails. The journal
 * says before each step what is about to happen, so that after a crash another process can continue or undo it. The
 * guard checks before each step, and after the last.
 */
export async function perform(journal: Journal, tools: Tools, onStep: OnStep): Promise<Ending> {
  rememberProject(tools.project, tools.environment);
  const judge = await watchSteps(journal.record.operations, 'do', tools);
  removeExpired(dirname(journal.folder));
  const seen: Verdict[] = [];
  const ending = await doSteps(journal, tools, onStep, seen);
  seen.push({ harms: [], notes: [...(await FailoverHold.endLeftOver(tools)), ...(await ownCopies(journal.folder))] });
  if (ending.outcome !== 'done') {
    const notes = [
      ...journal.record.steps.flatMap(({ warning }) => warning ?? []),
      ...(await lastingCopies(tools)),
      ...(await writesLeftStopped(tools)),
    ];
    return { ...ending, verdict: allOf(...seen, { harms: [], notes }, verdictAfter(ending.error, journal.record.id)) };
  }
  const { checked, harms } = allOf(...seen);
  const areKeysCompared = checked?.includes('key-counts') || harms.some(({ key }) => key === 'run/keys-lost');
  const { record } = journal;
  const { areLoggedIn, ...ofLogins } = record.logins
    ? await watchLogins(record, record.logins, tools)
    : { ...noVerdict, areLoggedIn: true };
  const judged = await judge({ areKeysCompared, areLoginsUnknown: !areLoggedIn });
  const verdict = allOf(...seen, ofLogins, judged, afterRestart(record));
  const changes = journal.record.operations.filter((operation) => describe(operation).effect !== 'none');
  const areRead = changes.length > 0 && changes.every((operation) => isObservable(operation, 'do', tools));
  return { ...ending, verdict: withSteps(verdict, areRead) };
}

/** The step can say how its thing is now. A program of the user may come without a check. */
const isObservable = (operation: Operation, way: Way, tools: Tools): boolean =>
  bind(operation, tools).observe !== null && lossOf(operation, way).keys !== 'unknown';

const withSteps = (verdict: Verdict, areRead: boolean): Verdict =>
  areRead ? { ...verdict, checked: ['steps', ...(verdict.checked ?? [])] } : verdict;

/** Whether all that these steps have changed is as before now. */
async function areAsBefore(operations: readonly Operation[], tools: Tools): Promise<boolean> {
  if (operations.length === 0 || !operations.every((operation) => isObservable(operation, 'undo', tools))) return false;
  for (const operation of operations) {
    const state = await bind(operation, tools)
      .observe?.()
      .catch(() => null);
    if (state?.is !== 'before') return false;
  }
  return true;
}

/** It adds to `seen` what the guards of single steps have to say. */
async function doSteps(
  journal: Journal,
  tools: Tools,
  onStep: OnStep,
  seen: Verdict[],
): Promise<Omit<Ending, 'verdict'>> {
  const { operations, steps } = journal.record;
  // A run that was killed during its last checks may not have said yet where its copies are.
  if (steps.every(({ state }) => state === 'done')) for (const index of steps.keys()) onStep(index);
  if (steps.some(({ state }) => state !== 'done' && state !== 'unneeded')) {
    // The rest of a run belongs on the server that got its first steps.
    const { elsewhere, unchecked } = await compareServers(journal.record, 'do', tools);
    const [why] = elsewhere.values();
    if (why !== undefined) return { outcome: 'stopped', why, isOutdated: false };
    seen.push({ harms: [], notes: unchecked });
  }
  for (const [index, operation] of operations.entries()) {
    const record = steps[index] as StepRecord;
    if (record.state === 'unneeded') continue;
    if (journal.isStopAsked && record.state !== 'done')
      return { outcome: 'stopped', why: 'somebody asked for it', isOutdated: false };
    const isResumed = record.state !== 'waiting';
    try {
      tools.signal.throwIfAborted();
      const step = bind(operation, tools);
      const inRun = { journal, index, way: 'do', tools } as const;
      // A step that was interrupted has to be finished, whatever it has done so far.
      if (record.state === 'waiting') seen.push({ harms: [], notes: (await checkAhead([operation], tools)).unchecked });
      if (record.state !== 'done') {
        const changed = await prepare(journal, index, step, tools);
        onStep(index);
        if (changed !== null) return { outcome: 'stopped', why: changed, isOutdated: true };
      }
      if (record.state === 'done') seen.push(await compareStart(inRun));
      if (record.state !== 'begun') continue;
      await using hold = await holdFailover(inRun, seen);
      await using copies = await saveFirst(journal, operation, 'do', tools);
      const result = await keepingData(inRun, () => copies.around(() => step.do(record.saved, isResumed)));
      hold?.endWhenSeen();
      const { text, data = null, failure = null, unsaved = null, warning = null } = result;
      const compared = await compareStart(inRun);
      seen.push(compared);
      const wrong = failure ?? (compared.harms.length > 0 ? null : await step.check(record.saved));
      if (typeof wrong === 'string') throw new StepFailed(wrong, data, failure !== null && failure === unsaved);
      if (wrong !== null)
        throw new StepFailed(`${wrong.fault}. ${wrong.advice}`, Object.assign({ fault: wrong.fault }, data), false);
      journal.write({
        event: 'done',
        step: index,
        result: text,
        data,
        ...(unsaved !== null && { unsaved }),
        ...(warning !== null && { warning }),
        ...goneBy(operation, 'do'),
      });
      onStep(index);
    } catch (error) {
      const why = tools.signal.aborted ? 'it was interrupted' : whyOf(error);
      // An interrupted step stays open: whoever continues checks whether it took effect.
      const data = error instanceof StepFailed ? error.data : null;
      const effect = !isResumed && hadNoEffect(operation, error, journal.folder) ? { hadNoEffect: true as const } : {};
      if (record.state === 'begun' && !tools.signal.aborted)
        journal.write({ event: 'failed', step: index, why, data, ...effect });
      onStep(index);
      return {
        outcome: 'stopped',
        why: tools.signal.aborted ? why : why + wayOn(error),
        isOutdated: false,
        isUnsaved: error instanceof StepFailed && error.isUnsaved,
        error,
      };
    }
  }
  return { outcome: 'done', why: null, isOutdated: false };
}

/**
 * Writes down what a step is about to do, with what it overwrites; or that it isn't needed. Returns what somebody else
 * has changed since the plan; then nothing is done.
 */
async function prepare(journal: Journal, index: number, step: BoundOperation, tools: Tools): Promise<string | null> {
  const record = journal.record.steps[index] as StepRecord;
  const operation = journal.record.operations[index] as Operation;
  const state = (await step.observe?.()) ?? null;
  const announce = async (save: () => Promise<Json>) => {
    const reached = await serverReached(operation, tools);
    journal.write({ event: 'intent', step: index, saved: await save(), ...(reached && { reached }) });
  };
  if (record.state === 'begun' || record.state === 'failed') {
    if (state?.is === 'changed' && !step.isRepeatable) return state.what;
    // It took effect before the interruption.
    if (state?.is === 'after' && !step.isRepeatable)
      journal.write({ event: 'done', step: index, result: 'Done before the interruption', ...goneBy(operation, 'do') });
    else if (record.state === 'failed') await announce(async () => record.saved);
    return null;
  }
  if (state?.is === 'changed') return state.what;
  if (state?.is === 'after') journal.write({ event: 'unneeded', step: index });
  else await announce(step.save);
  return null;
}

export interface Undone {
  /** Steps that stay as they are, with the reason. `mayWorkLater`: a server was away, for example. */
  left: { step: number; why: string; mayWorkLater?: true }[];
  /** No step was undone, because undoing one of them would do harm. */
  isRefused: boolean;
  /** What the guard saw afterwards. */
  verdict: Verdict;
}

/**
 * Undoes the steps of a run, the last one first. What somebody has changed since stays. If one step must not be undone,
 * none is.
 */
export async function undo(journal: Journal, tools: Tools, onStep: OnStep): Promise<Undone> {
  const { objections, unchecked } = await checkUndo(journal.record, tools);
  if (objections.length > 0)
    return { left: objections, isRefused: true, verdict: { harms: [], notes: await FailoverHold.endLeftOver(tools) } };
  rememberProject(tools.project, tools.environment);
  const open = stepsToUndo(journal.record);
  const operations = open.map(([, operation]) => operation);
  const servers = await compareServers(journal.record, 'undo', tools);
  const judge = await watchSteps(operations, 'undo', tools);
  const left: Undone['left'] = [];
  const seen: Verdict[] = [{ harms: [], notes: [...unchecked, ...servers.unchecked] }];
  const warnings = new Set<string>();
  let notCopied: NotCopied | null = null;
  for (const [index, operation] of open.toReversed()) {
    const record = journal.record.steps[index] as StepRecord;
    try {
      tools.signal.throwIfAborted();
      const otherServer = servers.elsewhere.get(index);
      if (otherServer !== undefined) throw new StepFailed(otherServer, null, false);
      const step = bind(operation, tools);
      const state = await step.observe?.();
      if (state?.is === 'before' && (!step.isRepeatable || step.undo === null))
        journal.write({
          event: 'undone',
          step: index,
          result: record.state === 'done' ? 'It was undone already' : 'It had no effect',
        });
      else if (step.undo === null) left.push({ step: index, why: `"${describe(operation).title}" can't be undone` });
      else if (state?.is === 'changed' && record.state === 'done') left.push({ step: index, why: state.what });
      else {
        // A file that never got the change needs none back.
        const wasSaved = record.state === 'done' && record.unsaved === null;
        // A step that failed without an effect, perhaps for want of a copy, needs none to be undone.
        const hadEffect = record.state !== 'failed' || state?.is !== 'before';
        const inRun = { journal, index, way: 'undo', tools } as const;
        await using hold = await holdFailover(inRun, seen);
        await using copies = hadEffect ? await saveFirst(journal, operation, 'undo', tools) : null;
        const undoStep = step.undo.bind(null, record.saved);
        const back = () => copies?.around(undoStep) ?? undoStep();
        const { result, verdict } = await undoingStart(inRun, back);
        hold?.endWhenSeen();
        seen.push(verdict);
        const { text, failure = null, unsaved = null, warning = null, evictedKeys = 0 } = result;
        if (warning !== null) warnings.add(warning);
        // An interrupted step has not said what it took away.
        const gone = record.state === 'begun' ? goneBy(operation, 'do', 'undo') : goneBy(operation, 'undo');
        journal.write({ event: 'undone', step: index, result: text, ...(evictedKeys > 0 && { evictedKeys }), ...gone });
        if (failure !== null) left.push({ step: index, why: failure });
        if (unsaved !== null && wasSaved) left.push({ step: index, why: unsaved });
      }
    } catch (error) {
      const why = tools.signal.aborted ? 'it was interrupted' : whyOf(error) + wayOn(error);
      left.push({ step: index, why, ...(!isRefusal(error) && { mayWorkLater: true }) });
      if (error instanceof NotCopied) notCopied = error;
      // An earlier step may rely on this one.
      if (tools.signal.aborted || notCopied !== null || !bind(operation, tools).isAlone) break;
    } finally {
      // A step that stays would be shown as done.
      if (record.state === 'undone') onStep(index);
    }
  }
  seen.push({ harms: [], notes: await FailoverHold.endLeftOver(tools) });
  seen.push({ harms: [], notes: [...warnings, ...(await ownCopies(journal.folder))] });
  if (tools.signal.aborted) return { left, isRefused: false, verdict: noVerdict };
  const verdict = allOf(...seen, await judge(), verdictAfter(notCopied));
  return {
    left,
    isRefused: false,
    verdict: withSteps(verdict, left.length === 0 && (await areAsBefore(operations, tools))),
  };
}

function goneBy(operation: Operation, ...ways: Way[]): { gone?: string[] } {
  const gone = ways.flatMap((way) => lossOf(operation, way).gone ?? []);
  return gone.length === 0 ? {} : { gone };
}

const waivable: readonly string[] = [
  gapErrors.table.unsaved,
  gapErrors.table.noWayBack,
  sourceErrors.table.indexesAtRisk,
].map(({ code }) => code);

/** Only the user can waive a copy. `run`: its ID, if it can be continued. */
function verdictAfter(error: unknown, run?: string): Verdict {
  if (error instanceof NotCopied) return { harms: [], notes: [`If you can lose these keys: ${error.waiver}`] };
  if (run === undefined || !isRediscueError(error) || !waivable.includes(error.code)) return noVerdict;
  return { harms: [], notes: [`To go on anyway: rediscue run resume ${run} --accept-data-loss`] };
}

class StepFailed extends Error {
  readonly data: Json;
  readonly isUnsaved: boolean;

  constructor(why: string, data: Json, isUnsaved: boolean) {
    super(why);
    this.data = data;
    this.isUnsaved = isUnsaved;
  }
}

/** It would do harm, now and later, or a person has to repair a file or give a right first. */
const refusals: readonly string[] = [
  runErrors.table.notPossible,
  runErrors.table.notWritten,
  errors.table.notFixed,
  sourceErrors.table.needsInfo,
  sourceErrors.table.indexesAtRisk,
  gapErrors.table.unsaved,
  gapErrors.table.noWayBack,
  backupErrors.table.newerData,
  backupErrors.table.notTaken,
  backupErrors.table.noDiskSpace,
  backupErrors.table.serverEmpty,
].map(({ code }) => code);
const isRefusal = (error: unknown): boolean =>
  error instanceof NotCopied || (isRediscueError(error) && refusals.includes(error.code));

/** A step that refuses would do so again, so to continue the run can't be the only advice. */
function wayOn(error: unknown): string {
  if (!isRediscueError(error) || error.hint === null) return '';
  const lacksRight = error.code === runErrors.table.refused.code || refusedCommandIn(error.message) !== undefined;
  if (!isRefusal(error) && !lacksRight) return '';
  return error.hint
    .split('\n')
    .map((line) => `. ${line.replace(/\.$/, '')}`)
    .join('');
}

/** A sentence for the person; a fault of ours is thrown on. */
export function whyOf(error: unknown): string {
  if (error instanceof StepFailed || error instanceof NotCopied || isRediscueError(error)) return error.message;
  if (error instanceof Error && ('code' in error || error.name === 'ConnectionLost')) return error.message;
  throw error;
}
