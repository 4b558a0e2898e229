import { setTimeout as sleep } from 'node:timers/promises';
import { errors, isRediscueError } from '../../common/errors/errors.ts';
import { clean, withFullStop } from '../../common/text/layout.ts';
import type { Target } from '../../redis/target/index.ts';
import { isHarm, runDocument } from '../engine/document.ts';
import { type Ending, type OnStep, perform, type Undone, undo } from '../engine/index.ts';
import { changesPasswords, lockoutsAfterStop } from '../guard/logins/after-stop.ts';
import type { Verdict } from '../harms/verdict.ts';
import type { Journal } from '../journal/journal.ts';
import { type RunRecord, readableRuns } from '../journal/records.ts';
import { describe } from '../operations/bind.ts';
import { keepLog } from '../operations/containers/keep-log.ts';
import { replaceContainer } from '../operations/containers/replace-container.ts';
import { createFile } from '../operations/create-file.ts';
import { editFile } from '../operations/edit-file.ts';
import { rewriteConfig } from '../operations/rewrite-config.ts';
import { setConfig } from '../operations/set-config.ts';
import { setStackDirectives } from '../operations/set-stack-directives.ts';
import { openTools, type Tools } from '../servers/tools.ts';
import type { EndedRun, RunCallbacks, RunContext } from './contract.ts';
import { guessesOf, type LeftOver, leftOver } from './left-over.ts';
import { exposedServers, restartLosses } from './restart-losses.ts';
import { type ProjectSurvey, survey } from './survey.ts';

const recheckDelayMs = 1500;
const lockoutCheckMs = 15_000;

/** A run that changes a file makes it newer than its server. */
const ofFiles: readonly string[] = ['config/change-not-applied', 'config/drift', 'config/undone-by-start'];
const ofRights: readonly string[] = ['auth/command-denied', 'auth/key-denied', 'auth/channel-denied'];
/**
 * Nothing fails yet, and a run may only have made them visible: by a login that works again, Sentinels that have
 * connected, or a snapshot to judge by. Steps that could cause them are checked before they run.
 */
const ofForecasts = ['persistence/no-room-to-save', 'replication/replica-refuses-app', 'sentinel/rights-missing'];
const ofRefusals = ['replication/not-enough-replicas', 'memory/full-noeviction', 'auth/user-disabled', ...ofRights];

/** No setting takes a right from a user. A denial that shows afterwards is of a rule that was there before. */
const keepsRights = ({ operations }: RunRecord): boolean =>
  operations.every(({ kind }) =>
    [setConfig, rewriteConfig, editFile, createFile, keepLog, setStackDirectives].some((each) => each.kind === kind),
  );

export interface PerformOptions extends RunCallbacks {
  /** As it was named now: the journal has no password. */
  target?: string | undefined;
  /** Serious problems from before. If a step fails or Redis has a new one afterwards, the run is undone by itself. */
  before?: readonly string[] | undefined;
  /** The same for any run: it isn't blamed for these. */
  known?: readonly string[];
  /** An undo may make Redis evict keys. */
  acceptsDataLoss?: boolean;
  /** Clients may get errors afterwards. */
  acceptsErrors?: boolean;
}

/** Does the steps of a run that are left, checks whether the problem is gone, and undoes it if it did harm. */
export async function performRun(
  journal: Journal,
  target: Target | null,
  options: PerformOptions,
  context: RunContext,
): Promise<EndedRun & { ending: Ending }> {
  const ending = await withTools(journal, target, options, context, (tools, onStep) => perform(journal, tools, onStep));
  const {
    remaining: causes,
    others,
    starts,
  } = ending.outcome === 'done'
    ? await remainingCauses(journal, options.target, context, options.known)
    : { remaining: [], others: [], starts: [] };
  const losses = ending.outcome === 'done' ? await lossesAfter(journal.record, options.target, context) : [];
  const isWhole = options.before !== undefined;
  const lockouts = ending.outcome === 'done' || isWhole ? [] : await lockoutsNow(journal, target, context);
  const remaining = [...causes, ...ending.verdict.harms, ...losses, ...lockouts];
  const stopped = async () => ({
    ...(isWhole ? await undoNow(journal, target, options, context) : interrupted(journal, lockouts, ending.error)),
    ending,
  });
  if (context.signal.aborted) return stopped();
  const { before } = options;
  const cause = before === undefined ? null : await harm(journal, ending, before, losses.length > 0, options, context);
  if (context.signal.aborted) return stopped();
  if (cause !== null) {
    options.onHarm?.(cause);
    return {
      ...(await undoJournal(journal, target, options, context, cause)),
      status: ending.outcome === 'done' ? 1 : 3,
      ending,
    };
  }
  const outcome = remaining.length > 0 ? 'not-verified' : ending.outcome;
  const { checked: seen = [] } = ending.verdict;
  const notes = [...(journal.record.caveats ?? []), ...ending.verdict.notes];
  // A hosted service may have no Redis here that a diagnosis could check.
  const isDiagnosed = ending.outcome === 'done' && ((isWhole && target !== null) || journal.record.causes.length > 0);
  const checked = isDiagnosed ? [...seen, 'diagnosis' as const] : seen;
  journal.write({ event: 'ended', outcome, why: ending.why, remaining, notes, checked });
  const document = runDocument(journal.record, false);
  const status = ending.isUnsaved ? 1 : ({ done: 0, 'not-verified': 1, stopped: 3, undone: 0 } as const)[outcome];
  return { kind: 'performed', status, document, record: journal.record, others, starts, ending };
}

/** Undoes a run. Its document says what stays. */
export async function undoJournal(
  journal: Journal,
  target: Target | null,
  options: PerformOptions,
  context: RunContext,
  cause: string | null = null,
): Promise<EndedRun> {
  const undone = await withTools(journal, target, options, context, (tools, onStep) => undo(journal, tools, onStep));
  if (context.signal.aborted) return interrupted(journal, await lockoutsNow(journal, target, context));
  const inContainer = await leftAtStart(journal.record, options.target, context);
  const notes = [...undone.verdict.notes, ...inContainer.notes];
  const harms = [...undone.verdict.harms, ...inContainer.harms];
  endUndo(journal, { ...undone, verdict: { ...undone.verdict, notes, harms } }, cause);
  return settled(journal.record, undone.left.length + harms.length === 0 ? 0 : 1);
}

/** It also runs after Ctrl-C. A second Ctrl-C ends it. */
async function lockoutsNow(journal: Journal, target: Target | null, context: RunContext): Promise<Verdict['harms']> {
  if (target === null || !changesPasswords(journal.record)) return [];
  const patient = { ...context, signal: AbortSignal.timeout(lockoutCheckMs) };
  return withTools(journal, target, {}, patient, (tools) => lockoutsAfterStop(journal.record, tools));
}

async function lossesAfter(
  record: RunRecord,
  target: string | undefined,
  context: RunContext,
): Promise<Verdict['harms']> {
  const surveyed = exposedServers(record).size > 0 ? await presentSurvey(record, target, context) : null;
  return surveyed === null ? [] : restartLosses(record, 'do', surveyed.all, readableRuns(context.folder));
}

/** A server that was started after the run may have the undone options in its command. */
async function leftAtStart(
  record: RunRecord,
  target: string | undefined,
  context: RunContext,
): Promise<Pick<Verdict, 'notes' | 'harms'>> {
  // The old container is back, but its compose file still describes the new one.
  const isSwapped = record.operations.some(({ kind }) => kind === replaceContainer.kind);
  const isExposed = isSwapped || exposedServers(record).size > 0;
  const surveyed = isExposed ? await presentSurvey(record, target, context) : null;
  const losses = surveyed === null ? [] : restartLosses(record, 'undo', surveyed.all, readableRuns(context.folder));
  if (surveyed === null || losses.length > 0 || (record.next === undefined && !isSwapped))
    return { notes: [], harms: losses };
  const causes = surveyed.causes.filter(({ code }) => code === 'config/undone-by-start');
  if (record.next !== undefined && record.operations.some(({ kind }) => kind === setConfig.kind)) {
    const commands = record.next.map(({ command }) => `Run \`${command}\`.`).join(' ');
    return { notes: causes.map(({ summary }) => `${summary} ${commands}`), harms: [] };
  }
  // If the run has only edited a file, the container has the values from before the run, and a new one would lose them.
  const texts = (isSerious: boolean) =>
    causes.flatMap((each) =>
      each.isSerious === isSerious ? `${each.summary} To keep it, see \`rediscue diagnose\`.` : [],
    );
  return {
    notes: record.next === undefined ? [] : texts(false),
    harms: texts(true).map((summary) => ({ key: 'run/not-saved', summary })),
  };
}

/** Writes how an undo has ended: why steps stay as they are, and what the guard saw. */
export function endUndo(journal: Journal, { left, isRefused, verdict }: Undone, cause: string | null = null): void {
  const why = left.map(({ step, why }) => `step ${step + 1}: ${why}`).join('; ') || null;
  const { harms: remaining, notes, checked } = verdict;
  journal.write({ event: 'ended', outcome: 'undone', why, remaining, notes, checked, cause, isRefused });
}

/** After Ctrl-C, a run that is done completely or not at all is undone. A second Ctrl-C ends that, too. */
const undoNow = async (
  journal: Journal,
  target: Target | null,
  options: PerformOptions,
  context: RunContext,
): Promise<EndedRun> => ({
  ...(await undoJournal(
    journal,
    target,
    options,
    { ...context, signal: new AbortController().signal },
    'You stopped it.',
  )),
  status: 130,
});

/** The journal stays open: `run resume` and `undo` go on from there. */
function interrupted({ record }: Journal, lockouts: Verdict['harms'], error?: unknown): EndedRun {
  // A restore of keys names the copies of all its attempts. Other steps know only of this attempt.
  const namesCopies = record.operations.every(({ kind }) => kind === 'restore-keys');
  const isExplained = namesCopies && isRediscueError(error) && error.code === 'backup/interrupted';
  const document = isExplained
    ? runDocument({ ...record, why: `it was ${error.message}` }, false)
    : { ...runDocument({ ...record, remaining: lockouts }, false), why: 'it was interrupted' };
  return { kind: 'interrupted', status: 130, document, record };
}

export function settled(record: RunRecord, status: number): EndedRun {
  return { kind: 'settled', status, document: runDocument(record, false), record };
}

async function withTools<Result>(
  journal: Journal,
  target: Target | null,
  { onStep: report, acceptsDataLoss = false, acceptsErrors = false }: PerformOptions,
  context: RunContext,
  work: (tools: Tools, onStep: OnStep) => Promise<Result>,
): Promise<Result> {
  const { record, folder } = journal;
  let doing = 'starting';
  using _ = context.progress?.(() => doing, { isLogged: true });
  const onStep = (index: number) => {
    const operation = record.operations[index];
    if (operation === undefined) return;
    doing = `${index + 1} of ${record.steps.length}  ${describe(operation).title}`;
    report?.(record, index);
  };
  await using tools = openTools({
    project: context.folder,
    environment: context.environment,
    folder,
    target,
    acceptsDataLoss,
    acceptsErrors,
    signal: context.signal,
    held: context.held,
    progress: (text) => {
      doing = text;
      journal.say(text);
    },
  });
  return await work(tools, onStep);
}

/** Why a run that is done completely or not at all has to be undone; null if it worked. */
async function harm(
  { record }: Journal,
  ending: Ending,
  before: readonly string[],
  hasLosses: boolean,
  { target, acceptsErrors }: PerformOptions,
  context: RunContext,
): Promise<string | null> {
  if (ending.outcome !== 'done') return withFullStop(clean(ending.why ?? 'A step failed'));
  const harms = ending.verdict.harms.filter(isHarm);
  if (harms.length > 0) return harms.map(({ summary }) => summary).join(' ');
  const accepted = [
    ...ofFiles,
    ...ofForecasts,
    ...(acceptsErrors ? ofRefusals : []),
    ...(keepsRights(record) ? ofRights : []),
  ];
  // The run names that loss itself, and ends with the new container that prevents it.
  if (hasLosses && record.next?.length) accepted.push('persistence/restart-loses-data');
  const problems = async () => {
    const causes = await presentCauses(record, target, context);
    return causes.filter(
      ({ key, code, isSerious, target: about }) =>
        isSerious && !before.includes(key) && !accepted.includes(code) && [null, record.target].includes(about),
    );
  };
  const first = await problems();
  if (first.length === 0) return null;
  // What passes by itself is no reason.
  await sleep(recheckDelayMs, undefined, { signal: context.signal }).catch(() => undefined);
  if (context.signal.aborted) return null;
  const lasting = (await problems()).filter(({ key }) => first.some((each) => each.key === key));
  return lasting.length === 0 ? null : lasting.map(({ summary }) => summary).join(' ');
}

const presentCauses = async (
  record: RunRecord,
  target: string | undefined,
  context: RunContext,
): Promise<ProjectSurvey['causes']> => (await presentSurvey(record, target, context))?.causes ?? [];

/** What a diagnosis finds now; null if somebody interrupts it, which the caller sees. */
async function presentSurvey(
  { named, target: about }: RunRecord,
  target: string | undefined,
  context: RunContext,
): Promise<ProjectSurvey | null> {
  try {
    return await survey(target ?? named, context);
  } catch (error) {
    // A hosted service may be changed from a folder without a Redis.
    const isAway = about === null && isRediscueError(error) && error.code === errors.table.noTarget.code;
    if (context.signal.aborted || isAway) return null;
    throw error;
  }
}

/** What a diagnosis finds after a run: problems that it was for, and others that stop the app. */
export async function remainingCauses(
  { record }: Journal,
  target: string | undefined,
  context: RunContext,
  known: readonly string[] = [],
): Promise<LeftOver> {
  const isChecked = record.causes.length > 0 || guessesOf(record).length > 0;
  const surveyed = isChecked ? await presentSurvey(record, target, context) : null;
  return leftOver(record, surveyed?.causes ?? [], known, surveyed?.verdict());
}
