import { bind, describe } from '../bind.ts';
import { runErrors } from '../errors.ts';
import type { Harm, Operation, Way } from '../operation.ts';
import type { RunRecord } from '../records.ts';
import type { Tools } from '../tools.ts';
import { isOfServer } from './reading.ts';

/** A server that can't be asked can't be changed either: the step says so. */
const unlessAway =
  <Value>(value: Value) =>
  (error: unknown): Value => {
    if (isOfServer(error)) return value;
    throw error;
  };

const harmsOf = (operation: Operation, way: Way, tools: Tools): Promise<Harm[]> =>
  bind(operation, tools).foresee(way).catch(unlessAway([]));

/** Returns warnings for a plan. Throws `run/not-possible` for a harm that the user hasn't accepted. */
export async function checkAhead(operations: readonly Operation[], tools: Tools): Promise<string[]> {
  const warnings: string[] = [];
  for (const operation of operations)
    for (const { why, unless } of await harmsOf(operation, 'do', tools)) {
      if (unless !== null) throw runErrors.notPossible({ why, instead: unless });
      warnings.push(`${why}.`);
    }
  return [...new Set(warnings)];
}

/** The steps that an undo would take back, by their index. */
export const stepsToUndo = ({ operations, steps }: RunRecord): [number, Operation][] =>
  [...operations.entries()].filter(
    ([index, operation]) =>
      ['begun', 'done', 'failed'].includes(steps[index]?.state ?? '') && describe(operation).effect !== 'none',
  );

/** What undoing a run would do now. With one objection, no step is undone. */
export async function checkUndo(
  record: RunRecord,
  tools: Tools,
): Promise<{ objections: { step: number; why: string }[]; warnings: string[] }> {
  const objections: { step: number; why: string }[] = [];
  const warnings: string[] = [];
  for (const [step, operation] of stepsToUndo(record)) {
    const objection = await bind(operation, tools)
      .objection()
      .catch(() => null);
    if (objection !== null) objections.push({ step, why: objection });
    for (const { why, unless } of await harmsOf(operation, 'undo', tools))
      if (unless === null) warnings.push(`${why}.`);
      else objections.push({ step, why: `${why}. ${unless.replace(/\.$/, '')}` });
  }
  return { objections, warnings: [...new Set(warnings)] };
}
