import { expect, test } from 'vitest';
import type { PlannedServer } from './plan.ts';
import { ownership, parseShard } from './shard.ts';

const server = (group: string, ...targets: string[]) => ({ subject: { group }, targets }) as unknown as PlannedServer;
const singles = Array.from({ length: 200 }, (_, index) => server(`g${index}`, `redis://cache-${index}`));
const cluster = ['a', 'b', 'c'].map((name) => server('cluster', `redis://node-${name}`));
const ownersOf = (planned: readonly PlannedServer[], of: number): Map<string, number[]> => {
  const shards = Array.from({ length: of }, (_, index) => ownership({ number: index + 1, of }, planned));
  const owners = (target: string) => shards.flatMap((isOwn, index) => (isOwn(target) ? [index + 1] : []));
  return new Map(planned.flatMap(({ targets }) => targets.map((target) => [target, owners(target)] as const)));
};

test('each group belongs to one shard, and stays there', () => {
  const owners = ownersOf([...singles, ...cluster], 4);
  expect([...owners.values()].every((each) => each.length === 1)).toBe(true);
  expect(new Set(cluster.map(({ targets }) => owners.get(targets[0] as string)?.[0])).size).toBe(1);
  for (const shard of [1, 2, 3, 4]) {
    const count = [...owners.values()].filter(([owner]) => owner === shard).length;
    expect(count).toBeGreaterThan(25);
  }
  // More targets, another order, and another name for the group, as after a failover.
  const renamed = cluster.map(({ targets }) => server('other', ...targets)).toReversed();
  const later = ownersOf([server('new', 'redis://another'), ...renamed, ...singles.toReversed()], 4);
  for (const [target, owner] of owners) expect(later.get(target)).toEqual(owner);
  // One shard more takes about a fifth.
  const moved = [...ownersOf([...singles, ...cluster], 5)].filter(
    ([target, [owner]]) => owner !== owners.get(target)?.[0],
  );
  expect(moved.length).toBeLessThan(70);
  expect(moved.every(([, [owner]]) => owner === 5)).toBe(true);
});

test('what belongs to no target is reported once', () => {
  expect([1, 2, 3].filter((number) => ownership({ number, of: 3 }, [])(null))).toEqual([1]);
});

test('only what names a shard is one', () => {
  expect(parseShard('2/3')).toEqual({ number: 2, of: 3 });
  for (const text of ['', '0/3', '4/3', '1/0', '2', '1/2/3', '-1/3', '1.5/3', 'a/b', ' 1/3', '1/9999'])
    expect(parseShard(text), text).toBeNull();
});
