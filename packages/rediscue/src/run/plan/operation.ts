import type { z } from 'zod';
import type { Effect } from '../../diagnose/judge/actions/risk.ts';
import type { Tools } from '../servers/tools.ts';
import type { PlannedStart } from './start.ts';

export type Json = string | number | boolean | null | readonly Json[] | { readonly [name: string]: Json };

/**
 * One thing that a run does, as a value. The journal keeps it, so that another process can continue or undo it. It
 * never holds a secret.
 */
export interface Operation {
  kind: string;
  input: Json;
}

/** What the plan says about an operation. */
export interface Description {
  /** What it does, as a command: `Raise the memory limit of 127.0.0.1:6379`. */
  title: string;
  /** Values that it changes. `from` is null where there was none. */
  changes: readonly { what: string; from: string | null; to: string }[];
  effect: Effect;
  /** What it saves before: `the deleted keys`. */
  saves?: string;
  /** What `undo` does; null if it can't be undone. It begins with `Nothing:` if there is no need. */
  undo: string | null;
  /** Only root may do it. */
  needsRoot?: true;
  /** The same by hand. */
  commands: readonly string[];
  seconds: number;
}

export const hasUndo = ({ undo }: Pick<Description, 'undo'>): boolean => undo !== null && !undo.startsWith('Nothing:');

/**
 * `changed`: neither `before` nor `after`, because somebody else changed it. `what` says how it is now. `unknown`: it
 * may be as before, but nothing proves it. Then both `do` and `undo` have work.
 */
export type State = { is: 'before' | 'after' | 'unknown' } | { is: 'changed'; what: string };

/** What a check found, and how to let the run go on. The step's data keeps `fault`, for who undoes the run instead. */
export interface Fixable {
  fault: string;
  advice: string;
}

/** What an operation has done, or undone. */
export interface Result {
  /** In one sentence. */
  text: string;
  /** For programs, such as counts. */
  data?: Json;
  /** What didn't work, or was changed since and stays, though the rest is done. */
  failure?: string | null;
  /**
   * Saving failed, so a restart undoes the step: what to do, in whole sentences. The run exits with 1. If `failure` is
   * the same text, it stops here.
   */
  unsaved?: string | null;
  /** A restart may undo the step, in whole sentences. The report ends with it, and the exit code stays. */
  warning?: string | null;
  /** Of an undo: keys that Redis has evicted since the step began. They don't come back. */
  evictedKeys?: number;
}

export type Way = 'do' | 'undo';

/** What a step would do to data or clients. */
export interface Harm {
  /** A sentence without its full stop. */
  why: string;
  /** How the user accepts it: until then the step is refused. Null: it is only a warning. */
  unless: string | null;
  /** The guard couldn't find out. */
  isUnchecked?: true;
}

/** A server that can lose all its keys by a step. */
export type AtRisk =
  /**
   * It copies `source`. Null: the primary that it has, if it is a replica. `isUp`: it runs whatever the step has done
   * so far, so it has keys even if it can't be asked.
   */
  | { server: string; by: 'copying'; source: string | null; isUp?: true }
  /** `removing`: its files go, too. */
  | { server: string; by: 'stopping' | 'removing' };

/** Whose keys a step may remove or replace, one way. */
export interface Loss {
  /**
   * `stay`: nobody's. `own-copy`: the step saves them itself. `on-request`: they go without a copy, and only if the
   * user asks for that. `unknown`: the step can't see it. A list: the engine saves those that have keys to lose.
   */
  keys: 'stay' | 'own-copy' | 'on-request' | 'unknown' | readonly AtRisk[];
  /** What can't come back afterwards, even by an undo: `closed connections`. */
  gone?: string;
  /** The user accepts the loss, so the step is also done if the engine can't save the keys. */
  isWaived?: boolean;
  /** It starts a server, which may load other data than expected. */
  start?: PlannedStart;
  /** It restarts this server without a `start`, because it doesn't compare anything. */
  restarts?: string;
}

export const losesNothing = (): Loss => ({ keys: 'stay' });

/** For a step that touches no key, and takes something else away for good. Its undo loses nothing. */
export const losesOnly =
  (gone: string) =>
  (_: unknown, way: Way): Loss => ({ keys: 'stay', ...(way === 'do' && { gone }) });

/** How a kind of operation works. `Saved` goes into the journal before `do` is called. */
export interface Behaviour<Input, Saved> {
  describe(input: Input): Description;
  /** Think of both ways, and of what a server does afterwards: a replica copies, and a start loads old files. */
  loses(input: Input, way: Way): Loss;
  /**
   * Which state the thing is in. Without it, `do` and `undo` may be repeated at any time, and whoever continues an
   * interrupted run repeats them.
   */
  observe?(input: Input, tools: Tools): Promise<State>;
  /** `do` may be repeated even if it took effect: it does several things, of which `observe` sees the first. */
  isRepeatable?: true;
  save?(input: Input, tools: Tools): Promise<Saved>;
  /** Returns what was done; a text is its one sentence. `isResumed`: `saved` is from an earlier attempt. */
  do(input: Input, tools: Tools, saved: Saved, isResumed?: boolean): Promise<string | Result>;
  /** It writes or deletes keys, both ways. That counts only if the primary's group has it afterwards. */
  writesKeys?: true;
  /** Other steps don't rely on it: they are undone even if it can't be. */
  isAlone?: true;
  /** The servers that it changes, if replicas don't get the change. An undo has to reach those very servers. */
  ownServers?(input: Input): readonly string[];
  /** What doing or undoing it would harm now. The guard asks for the plan, and again right before the step. */
  foresee?(input: Input, tools: Tools, way: Way): Promise<Harm[]>;
  /** Why undoing it would do harm now, or null. If there is a reason, no step of the run is undone. */
  objection?(input: Input, tools: Tools): Promise<string | null>;
  /** What is wrong afterwards; null if it worked. Without it, `observe` has to answer `after`. */
  check?(input: Input, tools: Tools, saved: Saved): Promise<string | Fixable | null>;
  undo?(input: Input, tools: Tools, saved: Saved): Promise<string | Result>;
}

/** A kind for the index of all kinds: what it is called with comes from a journal, and is checked. */
export interface OperationKind {
  kind: string;
  input: z.ZodType;
  behaviour: Behaviour<never, never>;
}

/** Defines a kind of operation. The result makes operations of this kind. */
export function defineOperation<Schema extends z.ZodType<Json>, Saved extends Json = null>(
  kind: string,
  input: Schema,
  behaviour: Behaviour<z.infer<Schema>, Saved>,
): OperationKind & ((input: z.infer<Schema>) => Operation) {
  const make = (values: z.infer<Schema>): Operation => ({ kind, input: values });
  return Object.assign(make, { kind, input, behaviour: behaviour as Behaviour<never, never> });
}
