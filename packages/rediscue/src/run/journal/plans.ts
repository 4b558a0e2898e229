import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { z } from 'zod';
import { hideFolder } from '../../common/files/keep-private.ts';
import { keepOwner } from '../../common/os/file-owner.ts';
import { dayMs } from '../../common/time/duration.ts';
import { runErrors } from '../contract/errors.ts';
import type { Json } from '../plan/operation.ts';
import type { Plan } from '../plan/runbook.ts';
import type { RunStart } from './records.ts';
import { plansIn, readRuns } from './records.ts';

/** A plan that a person reads now and agrees to later: then exactly this is done, or nothing. */
export interface SavedPlan extends Plan, Pick<RunStart, 'runbook' | 'named' | 'target' | 'causes'> {
  schema: 1;
  id: string;
  /** The values that it was made with. */
  given: Readonly<Record<string, string>>;
}

const text = z.string();
/** Each operation is checked when it is read: `describe` says which release can. */
const SavedPlan = z.object({
  schema: z.literal(1),
  id: text,
  runbook: text,
  title: text,
  operations: z.array(z.object({ kind: text, input: z.custom<Json>((input) => input !== undefined) })).min(1),
  notes: z.array(text).optional(),
  named: text.nullable(),
  target: text.nullable(),
  causes: z.array(z.object({ key: text, summary: text })),
  given: z.record(text, text),
});

/** Nobody should agree to what was planned yesterday. */
const keptMs = dayMs;

const fileOf = (runs: string, id: string): string => join(plansIn(runs), `${id}.json`);

/** Returns its ID. Older plans go. */
export function savePlan(runs: string, plan: Omit<SavedPlan, 'schema' | 'id'>): string {
  const folder = plansIn(runs);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  hideFolder(runs);
  for (const name of readdirSync(folder)) if (isOld(join(folder, name))) rmSync(join(folder, name), { force: true });
  const id = `${plan.runbook}-${randomBytes(6).toString('hex')}`;
  // A runbook may know more about its plan than can be saved.
  const whole = SavedPlan.parse({ schema: 1, id, ...plan } satisfies SavedPlan);
  writeFileSync(fileOf(runs, id), JSON.stringify(whole), { mode: 0o600 });
  for (const each of [dirname(runs), runs, join(runs, '.gitignore'), folder, fileOf(runs, id)]) keepOwner(each);
  return id;
}

/** All saved plans. */
export function readPlans(runs: string): SavedPlan[] {
  const folder = plansIn(runs);
  return existsSync(folder) ? readdirSync(folder).flatMap((name) => planIn(runs, basename(name, '.json')) ?? []) : [];
}

/** Throws `run/unknown-plan`. */
export function readPlan(runs: string, id: string): SavedPlan {
  const plan = planIn(runs, id);
  if (plan === null) throw runErrors.unknownPlan({});
  return plan;
}

function planIn(runs: string, id: string): SavedPlan | null {
  const file = fileOf(runs, id);
  try {
    if (/^[\w-]+$/.test(id) && !isOld(file)) {
      const { notes, ...plan } = SavedPlan.parse(JSON.parse(readFileSync(file, 'utf8')));
      if (plan.id === id) return { ...plan, ...(notes && { notes }) };
    }
  } catch {
    // Whatever it is, it is no plan.
  }
  return null;
}

const isOld = (file: string): boolean =>
  Date.now() - (statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0) > keptMs;

/** Throws `run/plan-used`. */
export function refuseUsed(plan: string, runs: string): void {
  const earlier = readRuns(runs).find((run) => run.plan === plan);
  if (earlier !== undefined) throw runErrors.planUsed({ id: earlier.id });
}
