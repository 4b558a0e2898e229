import type { Reply } from '../resp.ts';
import { clip, fields, number } from './shape.ts';

const maxFields = 1000;

/**
 * MEMORY STATS: numbers by name; those of a database as `db.0.overhead.hashtable.main`. Other values are left out.
 */
export function parseMemoryStats(reply: Reply): Record<string, number> | undefined {
  const named = fields(reply);
  if (named === undefined) return undefined;
  const stats: Record<string, number> = {};
  let count = 0;
  const add = (name: string, value: Reply) => {
    const amount = number(value);
    if (amount === undefined || count >= maxFields || name === '__proto__') return;
    stats[clip(name, 128)] = amount;
    count += 1;
  };
  for (const [name, value] of named) {
    const inner = Array.isArray(value) || value instanceof Map ? fields(value) : undefined;
    if (inner === undefined) add(name, value);
    else for (const [part, amount] of inner) add(`${name}.${part}`, amount);
  }
  return count > 0 ? stats : undefined;
}
