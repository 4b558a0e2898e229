import { expect, test } from 'vitest';
import { parseTarget } from '../../redis/target/index.ts';
import type { ProjectTarget } from '../../run/diagnose/find-targets.ts';
import { chooseTargets, maxTargetsAtOnce } from './choose-targets.ts';

const found = Array.from({ length: 120 }, (_, index): ProjectTarget => {
  const name = `cache-${index}`;
  const target = parseTarget(`redis://${name}`, { kind: 'file', name: `targets.${name}`, place: null });
  return { target, argument: name, entries: [], isAbsent: false };
});
const nameOf = (index: number) => found[index]?.target.fact.name as string;

test('of many targets each gets its turn, and in a hurry those that fail', () => {
  const lookedAt = new Map<string, number>();
  const choose = (at: number, isUrgent: boolean, failing: readonly number[] = []) => {
    const about = { failing: new Set(failing.map(nameOf)), lookedAt: (name: string) => lookedAt.get(name) ?? 0 };
    const chosen = chooseTargets(found, isUrgent, about) ?? [];
    for (const { name } of chosen) lookedAt.set(name, at);
    return chosen.map(({ text }) => text);
  };
  const seen = new Set([1, 2, 3].flatMap((at) => choose(at, false, [7])));
  expect(seen.size).toBe(found.length);
  expect(choose(4, true, [7, 99])).toEqual(['cache-99', 'cache-7']);
  expect(choose(5, true)).toHaveLength(maxTargetsAtOnce);
});

test('where one has no name, all are diagnosed at once', () => {
  const [first, ...others] = found as [ProjectTarget, ...ProjectTarget[]];
  const about = { failing: new Set<string>(), lookedAt: () => 0 };
  expect(chooseTargets([{ ...first, argument: null }, ...others], false, about)).toBeNull();
});
