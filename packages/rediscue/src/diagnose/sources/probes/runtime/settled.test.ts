import { expect, test } from 'vitest';
import { type InspectedContainer, readInspect } from './inspect.ts';
import { settled } from './settled.ts';

const startedAt = '2026-11-20T10:00:00Z';

test.each([
  [3, 200, 'restarting'],
  [3, 60_000, 'running'],
  [0, 200, 'running'],
])('a failing container, after %i restarts and %i ms, counts as %s', async (restarts, ageMs, state) => {
  const inState = (status: string) =>
    readInspect({ Id: 'c1', Name: '/cache', RestartCount: restarts, State: { Status: status, StartedAt: startedAt } });
  const engine = { inspect: async () => inState('restarting') };
  const now = () => Date.parse(startedAt) + ageMs;
  const found = await settled(engine, inState('running') as InspectedContainer, now, new AbortController().signal);
  expect(found.entry.state).toBe(state);
});
