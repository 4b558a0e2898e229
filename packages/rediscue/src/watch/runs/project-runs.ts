import { setTimeout as sleep } from 'node:timers/promises';
import { maskSecrets } from '../../common/secrets/mask-text.ts';
import { minuteMs } from '../../common/time/duration.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import type { RunbooksDocument, RunDocument } from '../../run/contract/documents.ts';
import { runErrors } from '../../run/contract/errors.ts';
import { presentRun } from '../../run/engine/document.ts';
import { askToStop, readRun, readRuns, runsOf } from '../../run/journal/records.ts';
import type { PlannedServer } from '../agent/plan.ts';
import { callDetached, callInProcess, documentOrThrow } from '../calls/call.ts';
import type { Reply } from '../calls/contract.ts';
import { fittingFirst, targetsOf } from './fitting.ts';

interface Options {
  folder: string;
  environment: Record<string, string>;
  /** The newest diagnosis. */
  report: () => Report | null;
  /** The servers that are watched. */
  planned: () => readonly PlannedServer[];
}

export interface PlanRequest {
  runbook: string;
  /** Null: the one that has the problem. */
  target: string | null;
  values: Readonly<Record<string, string>>;
}

type RunCall = 'run start' | 'undo' | 'run resume';

const everyMs = 100;
const listMs = 30_000;
/** Counting the keys of a large database takes minutes. */
const planMs = 10 * minuteMs;
/** rediscue.yaml may have other runbooks by then. */
const listedForMs = 60_000;

/**
 * Runs a project's runbooks for the dashboard. It calls the functions of the command line, so both have the same rights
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

  /** Runbooks for the current problems come first. */
  async runbooks(): Promise<RunbooksDocument> {
    const { folder, environment, report, planned } = this.#options;
    if (this.#listed === null || performance.now() - this.#listed.at > listedForMs) {
      const { signal } = new AbortController();
      const reply = await callInProcess(
        'runbooks',
        {},
        { folder, environment, timeoutMs: listMs, signal, isUrgent: true },
      );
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

  /** Makes a plan, and saves it for `start`. */
  async plan({ runbook, target, values }: PlanRequest, signal: AbortSignal): Promise<RunDocument> {
    // A saved plan stores its values, and has no password for its target.
    if ([target ?? '', ...Object.values(values)].some((each) => maskSecrets(each) !== each))
      throw runErrors.badParameter({
        why: 'the URL has a password',
        right: 'Set REDIS_PASSWORD for `rediscue watch`, or use the name of a target in rediscue.yaml.',
      });
    const { folder, environment } = this.#options;
    const request = { runbook, values, target: target ?? undefined };
    const options = { folder, environment, timeoutMs: planMs, signal, isUrgent: true };
    return documentOrThrow(await callInProcess('run plan', request, options));
  }

  /** Runs exactly that plan. A repeated request gets the same run. */
  start(plan: string): Promise<RunDocument> {
    const find = () => readRuns(this.#runs).find((record) => record.plan === plan)?.id ?? null;
    const known = find();
    return known === null
      ? this.#begin(callDetached('run start', { plan }, this.#options), find)
      : Promise.resolve(this.one(known));
  }

  undo(id: string): Promise<RunDocument> {
    return this.#again('undo', id);
  }

  resume(id: string): Promise<RunDocument> {
    return this.#again('run resume', id);
  }

  /** After its present step. */
  stop(id: string): RunDocument {
    const run = this.one(id);
    if (run.outcome === 'running') askToStop(this.#runs, id);
    return run;
  }

  #again(name: 'undo' | 'run resume', id: string): Promise<RunDocument> {
    const before = readRun(this.#runs, id).resumedAt;
    const call = callDetached(name, { run: id }, this.#options);
    return this.#begin(call, () => (readRun(this.#runs, id).resumedAt === before ? null : id));
  }

  /** Answers as soon as the run has begun: it may take long. Throws why it didn't. */
  async #begin(call: Promise<Reply<RunCall>>, find: () => string | null): Promise<RunDocument> {
    let reply: Reply<RunCall> | undefined;
    for (;;) {
      const id = find();
      if (id !== null) return this.one(id);
      if (reply !== undefined) return documentOrThrow<RunCall>(reply);
      reply = await Promise.race([call, sleep(everyMs, undefined)]);
    }
  }
}
