import { readFileSync } from 'node:fs';
import { documentFor, projectsRedis } from '../../common/command/printed-command.ts';
import { plural } from '../../common/text/plural.ts';
import { listed } from '../../diagnose/judge/causes/declared/server.ts';
import type { Check, RunDocument } from '../contract/documents.ts';
import { confirmUntil } from '../journal/confirmation.ts';
import { holderOf, isHolder } from '../journal/lock.ts';
import { doingFileOf, type RunRecord, type RunStart, readRun, type StepRecord } from '../journal/records.ts';
import { backToPrimary, type WayBack } from '../operations/containers/back-to-primary.ts';
import { type Description, hasUndo, type Operation } from '../plan/operation.ts';
import { withTls } from '../servers/by-hand.ts';

type Step = RunDocument['steps'][number];
type Outcome = RunDocument['outcome'];
type UndoResult = NonNullable<RunDocument['undoResult']>;

/** How a run ended, or how it is now. `isActive`: its process is still there. */
const outcomeOf = ({ outcome }: Pick<RunRecord, 'outcome'>, isActive: boolean): Outcome =>
  outcome ?? (isActive ? 'running' : 'interrupted');

/** A run that was begun, as its journal has it. */
export function runDocument(record: RunRecord, isActive: boolean): RunDocument {
  const {
    id,
    runbook,
    target,
    plan = null,
    title,
    startedAt,
    why,
    remaining,
    isUndoing,
    neglect,
    cause,
    isRefused,
    checked,
    copies,
  } = record;
  const outcome = outcomeOf(record, isActive);
  const described = record.described ?? record.operations.map(named);
  const steps = described.map((each, index) => stepOf(each, record.steps[index]));
  const evictedKeys = record.steps.reduce((sum, step) => sum + step.evictedKeys, 0);
  const gone = [...new Set(record.lost)];
  const until = confirmUntil(record);
  const confirmBy = until === null ? null : new Date(until).toISOString();
  const undoResult = undoResultOf(record);
  const document: RunDocument = {
    schema: 1,
    id,
    runbook,
    target,
    plan,
    title,
    ...wordsOf({
      outcome,
      why,
      steps,
      remaining: [...remaining],
      isUndoing,
      neglect,
      cause,
      confirmBy,
      isRefused,
      evictedKeys,
      checked,
      undoResult,
    }),
    ...leftToDo(record, outcome, confirmBy !== null),
    ...(outcome === 'undone' && { undoResult }),
    startedAt,
    outcome,
    why,
    confirmBy,
    doing: null,
    can: choices(outcome, steps),
    steps,
    notes: [...lossNotes(gone, record), ...record.notes, ...keptKeysNotes(record)],
    remaining: [...remaining],
    checked: [...checked],
    gone,
    copies: copies.map(({ login: _, ...copy }) => copy),
  };
  return aboutTarget(document, record);
}

function leftToDo({ next, diff }: RunRecord, outcome: Outcome, needsConfirming: boolean): Partial<RunDocument> {
  if (outcome === 'not-verified') return { ...(diff && { diff: [...diff] }), ...(next && { next: [...next] }) };
  if (outcome !== 'done' || next === undefined) return {};
  const sentence = needsConfirming ? 'Changed' : 'Changed, but a restart undoes it until the container is replaced';
  return { sentence, lead: next.map(({ command }) => `Run \`${command}\`.`).join(' '), next: [...next] };
}

function undoResultOf({ steps, why, isRefused }: RunRecord): UndoResult {
  if (isRefused || (why !== null && !steps.some(({ state }) => state === 'undone'))) return 'failed';
  return why === null && steps.every(({ evictedKeys }) => evictedKeys === 0) ? 'complete' : 'partial';
}

const isDemotion = ({ kind, input }: Operation): boolean =>
  kind === 'replace-container' && (input as { next?: { demotedTo?: string } }).next?.demotedTo !== undefined;

const lossNotes = (gone: readonly string[], { copies, operations }: RunRecord): string[] => [
  ...(gone.length === 0 ? [] : [`An undo can't bring back ${gone.join(', or ')}.`]),
  ...copies.flatMap((copy, index) => {
    const { server, keys, restore, needsPassword } = copy;
    const saved = `Saved first: ${keys === 0 ? 'the data' : plural(keys, 'key')} of ${server}.`;
    return index === 0 && operations.some(isDemotion)
      ? [`${saved} To make it a primary with this data again:`, ...backToPrimary(copy)]
      : `${saved} To add the missing ones${needsPassword ? ', with the password in REDISCLI_AUTH' : ''}: ${restore}`;
  }),
];

/** The way back for a stopped server that may have been promoted. */
function keptKeysNotes({ operations, steps }: RunRecord): string[] {
  const stepOf = (name: string) => steps[operations.findIndex(({ kind }) => kind === name)];
  const copy = stepOf('keep-keys')?.data as WayBack | null | undefined;
  const check = stepOf('check-role');
  const role = check ? (check.data as { role: string } | null)?.role : 'replica';
  if (!copy || role === 'primary') return [];
  const restore = `If it has started as a replica, and lacks its keys: ${copy.restore}`;
  if (role !== 'replica') return [`The role of ${copy.server} wasn't checked. ${restore}`];
  return [
    `${copy.server} starts as a replica, so its primary's keys replace its own. If it was a primary when it stopped:`,
    ...backToPrimary(copy),
  ];
}

/** The same with what its present step is doing. */
export function presentRun(record: RunRecord, runs: string): RunDocument {
  const isActive = isHolder(record, holderOf(runs));
  // It may have ended since its journal was read, and would seem interrupted.
  const document = runDocument(record.outcome === null && !isActive ? readRun(runs, record.id) : record, isActive);
  return document.outcome === 'running' ? { ...document, doing: readDoing(runs, record.id) } : document;
}

function readDoing(runs: string, id: string): string | null {
  try {
    return readFileSync(doingFileOf(runs, id), 'utf8') || null;
  } catch {
    return null;
  }
}

export function stepOf(
  { title, changes, effect, saves, undo, commands, seconds }: Description,
  now?: StepRecord,
): Step {
  const { state = 'waiting', text = null, startedAt = null, endedAt = null } = now ?? {};
  const ms = startedAt === null || endedAt === null ? null : Date.parse(endedAt) - Date.parse(startedAt);
  return {
    title,
    changes: [...changes],
    effect,
    saves: saves ?? null,
    undo,
    commands: [...commands],
    state,
    result: text,
    seconds,
    ms,
  };
}

/** An earlier release didn't write how a step reads. */
function named({ kind, input }: Operation): Description {
  const { title = kind } = input as { title?: string };
  return { title, changes: [], effect: 'safe', undo: 'Undo this step', commands: [], seconds: 1 };
}

/** What was changed and can be undone. */
export const isUndoable = ({ undo, effect, state }: Step): boolean =>
  undo !== null && effect !== 'none' && ['begun', 'done', 'failed'].includes(state);

function choices(outcome: Outcome, steps: readonly Step[]): RunDocument['can'] {
  if (outcome === 'running') return steps.some(({ state }) => state === 'waiting') ? ['stop'] : [];
  const isOpen = outcome === 'stopped' || outcome === 'interrupted';
  // An undo also ends an open run.
  const canUndo = steps.some((step) => isUndoable(step) && (isOpen || hasUndo(step)));
  return [...(isOpen ? (['resume'] as const) : []), ...(canUndo ? (['undo'] as const) : [])];
}

interface RunProgress extends Pick<RunDocument, 'outcome' | 'why' | 'remaining' | 'confirmBy'> {
  steps: readonly Step[];
  isUndoing: boolean;
  neglect: RunRecord['neglect'];
  cause: string | null;
  isRefused: boolean;
  undoResult: UndoResult;
  evictedKeys: number;
  checked: readonly Check[];
}

const checkNames: Readonly<Record<Check, string>> = {
  steps: 'each change',
  diagnosis: 'the diagnosis',
  'key-counts': 'key counts',
  evictions: 'evictions',
  'client-errors': 'client errors',
};

/** A sentence that claims only what was compared. */
const withChecks = (sentence: string, checked: readonly Check[]): string =>
  checked.length === 0 ? sentence : `${sentence}. Checked: ${listed(checked.map((check) => checkNames[check]))}`;

/** The guard saw it after the run, or after its undo. */
export const isHarm = ({ key }: { key: string }): boolean => key === 'run/keys-lost' || key === 'run/new-errors';

/** The change works now, but isn't finished. */
export const lossKey = 'run/restart-loses-keys';

export const isUnfinished = ({ remaining }: Pick<RunDocument, 'remaining'>): boolean =>
  remaining.length > 0 && remaining.every(({ key }) => key === lossKey);

const neglects = { 'no-confirmation': 'Nobody confirmed it', interruption: 'It was interrupted' } as const;

/** How a run is, in one sentence without a full stop, and what that means. */
function wordsOf(known: RunProgress): Pick<RunDocument, 'sentence' | 'lead'> {
  const { outcome, why, steps, remaining, isUndoing, confirmBy } = known;
  const done = steps.filter(({ state }) => state === 'done' || state === 'unneeded').length;
  const count =
    done === 0 ? 'No step is done.' : `${done} of ${plural(steps.length, 'step')} ${done === 1 ? 'is' : 'are'} done.`;
  const present = steps.findIndex(({ state }) => state === 'begun');
  switch (outcome) {
    case 'done':
      if (confirmBy !== null) return { sentence: 'Done. It is undone unless you confirm it', lead: why };
      return why === null
        ? { sentence: withChecks('Done', known.checked), lead: null }
        : { sentence: 'Done', lead: why };
    case 'not-verified': {
      const lead = remaining.map(({ summary }) => summary).join(' ') || null;
      if (isUnfinished(known)) return { sentence: 'Changed, but not finished', lead };
      const what = remaining.some(isHarm) ? 'something is wrong now' : 'this is still wrong';
      return { sentence: `Every step is done, but ${what}`, lead };
    }
    case 'undone':
      return undoneWords(known);
    case 'running':
      if (isUndoing) return { sentence: 'Undoing it, the last step first', lead: null };
      return present === -1
        ? { sentence: done === steps.length ? 'Checking whether it helped' : 'Starting', lead: count }
        : { sentence: steps[present]?.title ?? '', lead: `Step ${present + 1} of ${steps.length}.` };
    default: {
      const state =
        present === -1 ? count : `${done === 0 ? '' : `${count} `}Step ${present + 1} may have taken effect.`;
      return {
        sentence: `Stopped: ${(why ?? 'it was interrupted').replace(/\.$/, '')}`,
        lead: [state, ...remaining.filter(isHarm).map(({ summary }) => summary)].join(' '),
      };
    }
  }
}

function undoneWords({
  undoResult,
  why,
  remaining,
  neglect,
  cause,
  isRefused,
  evictedKeys,
  checked,
}: RunProgress): Pick<RunDocument, 'sentence' | 'lead'> {
  const evicted =
    evictedKeys === 0 ? null : `Redis has evicted ${plural(evictedKeys, 'key')} since the change. They are gone.`;
  const harms = remaining
    .filter((each) => isHarm(each) || ['run/not-saved', lossKey].includes(each.key))
    .map(({ summary }) => summary);
  const parts = [why, evicted, cause, ...harms].filter((each) => each !== null);
  const lead =
    parts.map((each, index) => (index < parts.length - 1 ? each.replace(/\.?$/, '.') : each)).join(' ') || null;
  if (isRefused)
    return { sentence: neglect === null ? 'Nothing was undone' : `${neglects[neglect]}, but nothing was undone`, lead };
  // Not "nothing": a step may have failed halfway back.
  if (undoResult === 'failed')
    return { sentence: `${neglect === null ? 'It' : `${neglects[neglect]}, but it`} couldn't be undone`, lead };
  if (harms.length > 0) return { sentence: 'Undone, but something is wrong now', lead };
  const isWhole = undoResult === 'complete';
  if (neglect !== null || cause !== null) {
    const because = neglect === null ? 'It was undone by itself' : `${neglects[neglect]}, so it was undone`;
    return { sentence: isWhole ? withChecks(because, checked) : `${because}, except for this`, lead };
  }
  if (isWhole && remaining.length > 0)
    return {
      sentence: "It didn't help, so it was undone",
      lead: remaining.map(({ summary }) => summary).join(' '),
    };
  return { sentence: isWhole ? withChecks('Undone', checked) : 'Undone, except for this', lead };
}

/** A document whose commands mean the Redis of its run. Without a name, they would mean the project's. */
export function aboutTarget(
  plain: RunDocument,
  { named, target, tls }: Pick<RunStart, 'named' | 'target' | 'tls'>,
): RunDocument {
  const steps = plain.steps.map((step) =>
    tls === undefined ? step : { ...step, commands: step.commands.map((line) => withTls(line, tls)) },
  );
  const document = { ...plain, steps };
  if (named !== null) return documentFor(document, { ...projectsRedis, target: named });
  // A project may have several, and knows each by the name that hides its password.
  if (!target?.includes('***')) return document;
  return { ...document, steps: documentFor(document.steps, { ...projectsRedis, target }) };
}
