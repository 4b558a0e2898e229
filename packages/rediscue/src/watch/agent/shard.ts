import { createHash } from 'node:crypto';
import type { PlannedServer } from './plan.ts';

/** Which agent of how many this is, counted from 1. */
export interface Shard {
  number: number;
  of: number;
}

/** `2/3`; null for anything else. */
export function parseShard(text: string): Shard | null {
  const [, number = 0, of = 0] = (/^(\d{1,3})\/(\d{1,3})$/.exec(text) ?? []).map(Number);
  return number >= 1 && number <= of ? { number, of } : null;
}

export const shardText = ({ number, of }: Shard): string => `${number}/${of}`;

/**
 * Whether this agent watches a target. Agents with the same targets agree without communicating: a group goes to the
 * owner of its first declared target, whichever server is primary. Adding an agent or a target moves as few groups as
 * possible.
 */
export function ownership(shard: Shard | null, planned: readonly PlannedServer[]): (target: string | null) => boolean {
  if (shard === null) return () => true;
  const keys = new Map<string, string>();
  for (const group of Map.groupBy(planned, ({ subject }) => subject.group).values()) {
    const targets = group.flatMap((each) => each.targets).toSorted();
    for (const target of targets) keys.set(target, targets[0] as string);
  }
  // The first agent reports findings that belong to no target.
  return (target) => shard.number === (target === null ? 1 : shardOf(keys.get(target) ?? target, shard.of));
}

/** The one with the highest number for this key: a new shard takes from each of the others, and nothing else moves. */
function shardOf(key: string, count: number): number {
  const weights = Array.from({ length: count }, (_, index) =>
    createHash('sha256')
      .update(`${index + 1} ${key}`)
      .digest()
      .readUIntBE(0, 6),
  );
  return 1 + weights.indexOf(Math.max(...weights));
}
