import { type Reply, text } from '../resp.ts';
import { fields, list, number } from './shape.ts';

/** One command as COMMAND describes it. */
export interface CommandEntry {
  /** The number of words, the name too; -2 means at least 2. */
  arity: number;
  flags: readonly string[];
  /** The positions of the keys among the arguments; a negative last position counts from the end. 0: there are none. */
  firstKey: number;
  lastKey: number;
  step: number;
  /** `@read`, `@dangerous`. */
  categories: readonly string[];
  /** Since 7.0, for each group of its keys: `access`, `update`. */
  keyFlags?: readonly (readonly string[])[];
}

const keySpecsAt = 8;
const subcommandsAt = 9;

/**
 * COMMAND: `get`, and since 7.0 also `client|setname`. Undefined when the reply has no command that can be understood.
 */
export function parseCommandTable(reply: Reply): Map<string, CommandEntry> | undefined {
  const found = new Map<string, CommandEntry>();
  const add = (entry: Reply): void => {
    const parts = list(entry);
    const name = text(parts?.[0] ?? null);
    if (parts === undefined || !name) return;
    const [arity = 0, firstKey = 0, lastKey = 0, step = 0] = [1, 3, 4, 5].map((at) => number(parts[at]));
    const words = (reply?: Reply) => (list(reply) ?? []).flatMap((each) => text(each) ?? []);
    const keyFlags = list(parts[keySpecsAt])?.map((spec) => words(fields(spec)?.get('flags')));
    const [flags, categories] = [words(parts[2]), words(parts[6])];
    found.set(name.toLowerCase(), { arity, flags, firstKey, lastKey, step, categories, ...(keyFlags && { keyFlags }) });
    for (const subcommand of list(parts[subcommandsAt]) ?? []) add(subcommand);
  };
  for (const entry of list(reply) ?? []) add(entry);
  return found.size > 0 ? found : undefined;
}
