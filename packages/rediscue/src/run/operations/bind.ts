import { explainRights } from '../../data/group/missing-right.ts';
import { runErrors } from '../contract/errors.ts';
import { followPrimary, writeInRun } from '../keys/same-group.ts';
import type {
  Behaviour,
  Description,
  Fixable,
  Harm,
  Json,
  Loss,
  Operation,
  OperationKind,
  Result,
  State,
  Way,
} from '../plan/operation.ts';
import type { Tools } from '../servers/tools.ts';
import { operationKinds } from './index.ts';

/** An operation with its behaviour and its tools, ready to use. */
export interface BoundOperation {
  observe: (() => Promise<State>) | null;
  isRepeatable: boolean;
  isAlone: boolean;
  foresee(way: Way): Promise<Harm[]>;
  /** Why undoing it would do harm now; null if it wouldn't. */
  objection(): Promise<string | null>;
  save(): Promise<Json>;
  do(saved: Json, isResumed?: boolean): Promise<Result>;
  /** What is wrong afterwards; null if it worked. */
  check(saved: Json): Promise<string | Fixable | null>;
  undo: ((saved: Json) => Promise<Result>) | null;
}

/** Throws `run/unreadable` if a journal holds an operation that this release doesn't know. */
export function describe(operation: Operation): Description {
  const { input, behaviour } = parsed(operation);
  return behaviour.describe(input);
}

export function lossOf(operation: Operation, way: Way): Loss {
  const { input, behaviour } = parsed(operation);
  return behaviour.loses(input, way);
}

export function ownServersOf(operation: Operation): readonly string[] {
  const { input, behaviour } = parsed(operation);
  return behaviour.ownServers?.(input) ?? [];
}

export function bind(operation: Operation, tools: Tools): BoundOperation {
  const { input, behaviour } = parsed(operation);
  const { observe, save, check, undo, isRepeatable = observe === undefined } = behaviour;
  const observed = observe === undefined ? null : () => observe(input, tools);
  const current = async (): Promise<Tools> => (behaviour.writesKeys ? followPrimary(tools) : tools);
  const change = async (work: (own: Tools) => Promise<string | Result>): Promise<Result> => {
    if (!behaviour.writesKeys) return resultOf(await work(tools));
    const own = await current();
    const { result, unchecked } = await writeInRun(own, async () => resultOf(await work(own)));
    return unchecked === null ? result : { ...result, warning: [result.warning, unchecked].filter(Boolean).join(' ') };
  };
  return {
    observe: observed,
    isRepeatable,
    isAlone: behaviour.isAlone === true,
    foresee: async (way) => (await behaviour.foresee?.(input, await current(), way)) ?? [],
    objection: async () => (await behaviour.objection?.(input, tools)) ?? null,
    save: async () => {
      const saving = save?.(input, tools) ?? null;
      return behaviour.writesKeys && saving ? saving.catch(explainRights(tools.target)) : saving;
    },
    do: (saved, isResumed) => change((own) => behaviour.do(input, own, saved, isResumed)),
    check: async (saved) => {
      if (check !== undefined) return check(input, tools, saved);
      const state = await observed?.();
      if (state === undefined || state.is === 'after') return null;
      return state.is === 'changed' ? state.what : 'it had no effect';
    },
    undo:
      undo === undefined || behaviour.describe(input).undo === null
        ? null
        : (saved) => change((own) => undo(input, own, saved)),
  };
}

const resultOf = (result: string | Result): Result => (typeof result === 'string' ? { text: result } : result);

function parsed({ kind, input }: Operation): { input: Json; behaviour: Behaviour<Json, Json> } {
  const found: OperationKind | undefined = operationKinds.find((each) => each.kind === kind);
  const values = found?.input.safeParse(input);
  if (found === undefined || !values?.success) throw runErrors.unknownOperation({ kind });
  return { input: values.data as Json, behaviour: found.behaviour as unknown as Behaviour<Json, Json> };
}
