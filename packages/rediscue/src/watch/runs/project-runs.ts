import { setTimeout as sleep } from 'node:timers/promises';
import { minuteMs } from '../../common/duration.ts';
import { type FailureStatus, RediscueError } from '../../common/errors.ts';
import { maskSecrets } from '../../common/secrets/mask-text.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import type { RunbooksDocument, RunDocument } from '../../run/contract.ts';
import { presentRun } from '../../run/document.ts';
import { runErrors } from '../../run/errors.ts';
import { askToStop, readRun, readRuns, runsOf } from '../../run/records.ts';
import type { Planned } from '../agent/plan.ts';
import { callInProcess, documentOrThrow } from '../calls/call.ts';
import { watchErrors } from '../errors.ts';
import { runProgram } from '../schedule/program.ts';
import { fittingFirst, targetsOf } from './fitting.ts';
import { type Lasting, startLasting } from './lasting.ts';

interface Options {
  folder: string;
  environment: Record<string, string>;
  /** What is wrong now. */
  report: () => Report | null;
  /** The servers that are watched. */
  planned: () => readonly Planned[];
}

export interface PlanRequest {
  runbook: string;
  /** Null: the one that has the problem. */
  target: string | null;
  values: Readonly<Record<string, string>>;
}

const everyMs = 100;
const listMs = 30_000;
/** Counting the keys of a large database takes minutes. */
const planMs = 10 * minuteMs;
/** rediscue.yaml may have other runbooks by then. */
const listedForMs = 60_000;

/**
 * What a page can do with the runbooks of a project. It calls the command line, so both have the same rights, questions
 * and journal. A run goes on without the agent, which finds it again in the journal.
 */
export class ProjectRuns {
  readonly #options: Options;
  readonly #runs: string;
  #listed: { at: number; document: RunbooksDocument } | null = null;

  constructor(options: Options) {
    this.#options = options;
    this.#runs = runsOf(options.folder);
  }

  /** Those for the present problems first. */
  async runbooks(): Promise<RunbooksDocument> {
    const { folder, environment, report, planned } = this.#options;
    if (this.#listed === null || performance.now() - this.#listed.at > listedForMs) {
      const { signal } = new AbortController();
      const reply = await callInProcess('runbooks', {}, { folder, environment, timeoutMs: listMs, signal, isUrgent: true });
      this.#listed = { at: performance.now(), document: documentOrThrow(reply) };
    }
    return { ...fittingFirst(this.#listed.document, report()), targets: targetsOf(planned()) };
  }

  /** The newest first. */
  all(): RunDocument[] {
    return readRuns(this.#runs).map((record) => presentRun(record, this.#runs));
  }

  /** Throws `run/unknown-run`. */
  one(id: string): RunDocument {
    return presentRun(readRun(this.#runs, id), this.#runs);
  }

  /** Makes a plan, and saves it for `start`. What is typed becomes a word of its own, never a part of a shell line. */
  async plan({ runbook, target, values }: PlanRequest, signal: AbortSignal): Promise<RunDocument> {
    // Everybody on this machine can read the arguments of a process.
    if ([target ?? '', ...Object.values(values)].some((each) => maskSecrets(each) !== each))
      throw runErrors.badParameter({
        why: 'the URL has a password',
        right: 'Set REDIS_PASSWORD for `rediscue watch`, or use the name of a target in rediscue.yaml.',
      });
    const { folder, environment } = this.#options;
    const given = Object.entries(values).map(([name, value]) => `--set=${name}=${value}`);
    const about = target === null ? [] : [`--target=${target}`];
    const argv = ['run', '--dry-run', '--save-plan', '--json', ...about, ...given, '--', runbook];
    const { document } = await runProgram(argv, { folder, environment, timeoutMs: planMs, signal, isUrgent: true });
    return checked(document);
  }

  /** Does exactly that plan. Who asks again gets the same run. */
  start(plan: string): Promise<RunDocument> {
    const find = () => readRuns(this.#runs).find((record) => record.plan === plan)?.id ?? null;
    const known = find();
    return known === null ? this.#begin([`--plan=${plan}`], find) : Promise.resolve(this.one(known));
  }

  undo(id: string): Promise<RunDocument> {
    return this.#again('undo', id);
  }

  resume(id: string): Promise<RunDocument> {
    return this.#again('resume', id);
  }

  /** After its present step. */
  stop(id: string): RunDocument {
    const run = this.one(id);
    if (run.outcome === 'running') askToStop(this.#runs, id);
    return run;
  }

  #again(word: 'undo' | 'resume', id: string): Promise<RunDocument> {
    const before = readRun(this.#runs, id).resumedAt;
    return this.#begin([word, id], () => (readRun(this.#runs, id).resumedAt === before ? null : id));
  }

  /** Answers as soon as the run has begun: it may take long. Throws why it didn't. */
  async #begin(words: readonly string[], find: () => string | null): Promise<RunDocument> {
    const { folder, environment } = this.#options;
    const lasting: Lasting = startLasting(['run', ...words, '--yes', '--json'], folder, environment);
    for (;;) {
      const { ended } = lasting;
      const id = find();
      if (id !== null) return this.one(id);
      if (ended !== null) return checked(ended.document);
      await sleep(everyMs);
    }
  }
}

/** Throws the error that a command printed. */
function checked(document: unknown): RunDocument {
  const { error } = (document ?? {}) as {
    error?: { code: string; exit: FailureStatus; message: string; hint: string | null };
  };
  if (error !== undefined) throw new RediscueError(error.code, error.exit, error.message, error.hint);
  if (document === null) throw watchErrors.noAnswer({});
  return document as RunDocument;
}
