import { expect, test } from 'vitest';
import { appFaultKinds, serverFaultKinds } from './checker/history.ts';
import { planFaults } from './plan.ts';

const kindsOf = (seed: number, count: number): string[] =>
  planFaults(seed, count).flatMap(({ server, apps }) => [...(server ? [server] : []), ...apps].map(({ kind }) => kind));

test('a seed decides the plan', () => {
  expect(planFaults(7, 100)).toEqual(planFaults(7, 100));
  expect(planFaults(7, 100)).not.toEqual(planFaults(8, 100));
});

test('a plan has as many faults as were asked for, and begins with every kind', () => {
  for (let seed = 1; seed <= 100; seed += 1) {
    expect(kindsOf(seed, seed)).toHaveLength(seed);
    expect(kindsOf(seed, 11).toSorted()).toEqual([...appFaultKinds, ...serverFaultKinds].toSorted());
  }
});
