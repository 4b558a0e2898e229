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
 * Who watches a target. Agents that know the same targets agree without a word: a group goes where the first of its
 * declared targets belongs, whoever is its primary. Another agent more, or another target, moves as little as possible.
 */
export function ownership(shard: Shard | null, planned: readonly PlannedServer[]): (target: string | null) => boolean {
  if (shard === null) return () => true;
  const keys = new Map<string, string>();
  for (const group of Map.groupBy(planned, ({ subject }) => subject.group).values()) {
    const targets = group.flatMap((each) => each.targets).toSorted();
    for (const target of targets) keys.set(target, targets[0] as string);
  }
  // What belongs to no target is reported once, by the first one.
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
