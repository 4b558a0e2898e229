import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isSystemError } from '../../common/errors/system-error.ts';
import type { Check } from '../contract/documents.ts';
import { runErrors } from '../contract/errors.ts';
import type { Description, Json, Operation } from '../plan/operation.ts';
import type { Logins, NextStep } from '../plan/runbook.ts';

/** What a run is about, as its first line says it. */
export interface RunStart {
  schema: 1;
  id: string;
  runbook: string;
  title: string;
  /** The target as it was named on the command line; null: the project's own. */
  named: string | null;
  /** Its name in reports, without secrets; null if the run is only about files. */
  target: string | null;
  /** The addresses or the socket that it names, unless they are Sentinels. Earlier releases didn't write it. */
  servers?: readonly string[];
  /** The `--context` in which that name counts. */
  context?: string;
  /** The options with which redis-cli reaches its servers, if they have TLS. */
  tls?: readonly string[];
  by: 'person' | 'agent';
  /** Root began it, so its steps may need root. Earlier releases didn't write it. */
  asRoot?: boolean;
  operations: readonly Operation[];
  /** The same for people: who shows a run needs to know no operation. Earlier releases didn't write it. */
  described?: readonly Description[];
  /** The saved plan that a person agreed to. */
  plan?: string;
  /** Root causes that have to be gone in the end. */
  causes: readonly Problem[];
  /** What the plan leaves for a person to save. */
  unsaved?: readonly string[];
  diff?: readonly string[];
  next?: readonly NextStep[];
  /** Notes of the plan that the result repeats. */
  caveats?: readonly string[];
  logins?: Logins;
  /** It is undone unless somebody confirms it in this time after its end. */
  confirmWithinMs?: number;
  /** It is done completely or not at all: if it is interrupted, the next one undoes it first. */
  isWhole?: true;
}

export type Outcome = 'done' | 'not-verified' | 'stopped' | 'undone';

interface Problem {
  key: string;
  summary: string;
}

/** Why a run is undone though nobody asked for it: nobody confirmed it, or it was interrupted. */
export type Neglect = 'no-confirmation' | 'interruption';

/** All keys of a server, which the engine saved before a step removed or replaced them. */
export interface KeysCopy {
  server: string;
  keys: number;
  /** From the project's folder. */
  file: string;
  /** The command that adds those that are missing. */
  restore: string;
  /** That command has to be given the server's password. */
  needsPassword: boolean;
  /** The options of redis-cli for this server. Earlier releases didn't write them. */
  login?: readonly string[];
}

/** The process that answered at a step's address. */
export interface ReachedServer {
  /** Null if the user may not run INFO. */
  runId: string | null;
  /** Where it accepted our connection, by its own word. Null if it doesn't say. */
  address: string | null;
}

export type Entry =
  | ({ event: 'begun' } & RunStart)
  | { event: 'resumed'; for?: 'undo' | Neglect }
  | { event: 'confirmed' }
  | { event: 'intent'; step: number; saved: Json; reached?: ReachedServer }
  | ({ event: 'copied' } & KeysCopy)
  | { event: 'lost'; what: string }
  | {
      event: 'done';
      step: number;
      result: string;
      data?: Json;
      unsaved?: string;
      warning?: string;
      gone?: readonly string[];
    }
  | { event: 'unneeded'; step: number }
  /** A step that has had no effect waits again. */
  | { event: 'failed'; step: number; why: string; data?: Json; hadNoEffect?: true }
  | { event: 'undone'; step: number; result: string; evictedKeys?: number; gone?: readonly string[] }
  | {
      event: 'ended';
      outcome: Outcome;
      why: string | null;
      remaining?: readonly Problem[];
      notes?: readonly string[];
      checked?: readonly Check[] | undefined;
      cause?: string | null;
      isRefused?: boolean;
    };

/** `begun`: it may have taken effect or not. `unneeded`: all was so before. */
export interface StepRecord {
  state: 'waiting' | 'begun' | 'done' | 'unneeded' | 'failed' | 'undone';
  saved: Json;
  /** Only where the step's address may lead to another server later. Earlier releases didn't write it. */
  reached?: ReachedServer;
  /** What was done, or why it failed. */
  text: string | null;
  startedAt: string | null;
  endedAt: string | null;
  /** What it has done, for programs. */
  data: Json;
  /** What a person has to do because saving failed. */
  unsaved: string | null;
  warning?: string;
  /** Keys that Redis evicted between the step and its undo. */
  evictedKeys: number;
}

export interface RunRecord extends RunStart {
  startedAt: string;
  endedAt: string | null;
  steps: StepRecord[];
  copies: KeysCopy[];
  /** What can't come back: `closed connections`. */
  lost: string[];
  outcome: Outcome | null;
  why: string | null;
  /** Problems that it was for and that were still there in the end, and harm that the guard saw. */
  remaining: readonly Problem[];
  /** Warnings of the guard, and what it couldn't check. */
  notes: readonly string[];
  /** What was compared in the end. Earlier releases didn't write it. */
  checked: readonly Check[];
  /** It is being undone, or was being undone when it was interrupted. */
  isUndoing: boolean;
  /** When somebody last continued it, or began to undo it. */
  resumedAt: string | null;
  isConfirmed: boolean;
  neglect: Neglect | null;
  /** Why it was undone by itself: a step failed, or Redis got a new problem. */
  cause: string | null;
  /** Its last undo changed nothing, because that would have done harm. */
  isRefused: boolean;
}

/** Where a project keeps its runs. */
export const runsOf = (project: string): string => join(project, '.rediscue', 'runs');
export const plansIn = (runs: string): string => join(runs, 'plans');

export const fileOf = (runs: string, id: string): string => join(runs, id, 'journal.jsonl');
/** Somebody wants the run to stop after its present step. */
export const stopFileOf = (runs: string, id: string): string => join(runs, id, 'stop');
export const askToStop = (runs: string, id: string): void => writeFileSync(stopFileOf(runs, id), '', { mode: 0o600 });
/** The process that undoes the run unless somebody confirms it. */
export const guardFileOf = (runs: string, id: string): string => join(runs, id, 'guard');
/** In a run's folder, from the moment when a restore empties its server until that has whole data again. */
export const partialFileIn = (folder: string): string => join(folder, 'partial-data');
export const doingFileOf = (runs: string, id: string): string => join(runs, id, 'doing');

/** All runs of a project, the newest first; with `since`, those whose journal has changed later. */
export function readRuns(runs: string, since: string | null = null): RunRecord[] {
  if (!existsSync(runs)) return [];
  const ids = readdirSync(runs, { withFileTypes: true }).flatMap((each) => (each.isDirectory() ? [each.name] : []));
  return ids
    .filter((id) => since === null || changedAt(fileOf(runs, id)) >= Date.parse(since))
    .flatMap((id) => parse(fileOf(runs, id)) ?? [])
    .toSorted((one, other) => (one.startedAt < other.startedAt ? 1 : -1));
}

/** The same for advice. Another user's journals must not stop a run, or hide its result. */
export function readableRuns(project: string): RunRecord[] {
  try {
    return readRuns(runsOf(project));
  } catch (error) {
    if (isSystemError(error)) return [];
    throw error;
  }
}

export const changedAt = (file: string): number => statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;

/** Throws `run/unknown-run`. */
export function readRun(runs: string, id: string): RunRecord {
  const record = /^[\w-]+$/.test(id) ? parse(fileOf(runs, id)) : null;
  if (record === null) throw runErrors.unknownRun({ id, nearest: null });
  return record;
}

function parse(file: string): RunRecord | null {
  let record: RunRecord | null = null;
  if (statSync(file, { throwIfNoEntry: false }) === undefined) return null;
  for (const line of readFileSync(file, 'utf8').split('\n')) {
    const entry = entryOf(line);
    if (entry?.event === 'begun') record = emptyRecord(entry, entry.at);
    else if (entry !== null && record !== null) apply(record, entry);
  }
  return record;
}

function entryOf(line: string): (Entry & { at: string }) | null {
  try {
    return line === '' ? null : JSON.parse(line);
  } catch {
    // The power went off in the middle of a line: what it was about to say had not begun.
    return null;
  }
}

export const emptyRecord = ({ event: _, ...start }: Extract<Entry, { event: 'begun' }>, at: string): RunRecord => ({
  ...start,
  startedAt: at,
  endedAt: null,
  steps: start.operations.map(() => ({
    state: 'waiting',
    saved: null,
    text: null,
    data: null,
    unsaved: null,
    evictedKeys: 0,
    startedAt: null,
    endedAt: null,
  })),
  copies: [],
  lost: [],
  outcome: null,
  why: null,
  remaining: [],
  notes: [],
  checked: [],
  isUndoing: false,
  resumedAt: null,
  isConfirmed: false,
  neglect: null,
  cause: null,
  isRefused: false,
});

export function apply(record: RunRecord, entry: Entry & { at: string }): void {
  if (entry.event === 'ended') {
    const {
      at: endedAt,
      outcome,
      why,
      remaining = [],
      notes = [],
      checked = [],
      cause = null,
      isRefused = false,
    } = entry;
    Object.assign(record, { endedAt, outcome, why, remaining, notes, checked, cause, isRefused, isUndoing: false });
    return;
  }
  if (entry.event === 'begun') return;
  if (entry.event === 'copied') {
    const { server, keys, file, restore, needsPassword, login } = entry;
    record.copies.push({ server, keys, file, restore, needsPassword, ...(login && { login }) });
    return;
  }
  if (entry.event === 'lost') {
    record.lost.push(entry.what);
    return;
  }
  if (entry.event === 'confirmed') {
    record.isConfirmed = true;
    return;
  }
  if (entry.event === 'resumed') {
    const ended = { endedAt: null, outcome: null, why: null, remaining: [], notes: [], checked: [] };
    const neglect = entry.for === 'undo' ? null : (entry.for ?? null);
    const undoing = { isUndoing: entry.for !== undefined, neglect, cause: null, isRefused: false };
    Object.assign(record, { ...ended, ...undoing, resumedAt: entry.at });
    return;
  }
  const step = record.steps[entry.step];
  if (step === undefined) return;
  if ('gone' in entry) record.lost.push(...(entry.gone ?? []));
  step.state = entry.event === 'intent' ? 'begun' : entry.event;
  if (entry.event === 'failed' && entry.hadNoEffect) step.state = 'waiting';
  step.data = 'data' in entry ? (entry.data ?? null) : null;
  if (entry.event === 'done') step.unsaved = entry.unsaved ?? null;
  if (entry.event === 'done' && entry.warning !== undefined) step.warning = entry.warning;
  if (entry.event === 'undone') step.evictedKeys = entry.evictedKeys ?? 0;
  if (entry.event === 'intent' && entry.reached !== undefined) step.reached = entry.reached;
  if (entry.event === 'intent') Object.assign(step, { saved: entry.saved, startedAt: entry.at, endedAt: null });
  else step.endedAt = entry.at;
  if (entry.event === 'intent') return;
  if (entry.event === 'failed') step.text = entry.why;
  else step.text = 'result' in entry ? entry.result : null;
}
