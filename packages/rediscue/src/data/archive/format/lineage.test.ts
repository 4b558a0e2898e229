import { expect, it } from 'vitest';
import { isReplaced } from './lineage.ts';
import type { Timeline } from './timeline.ts';

const timeline = (id: string, replicationId: string, continues: string | null): Timeline => ({
  schema: 1,
  id,
  replicationId,
  continues,
  target: 'redis://cache',
  slot: null,
  offset: 0,
  startedAt: '2026-01-01T00:00:00.000Z',
});

it('knows the timelines of a primary that was replaced', () => {
  // The new primary left the history in the first one. Later, the archive went back to the former primary.
  const all = [
    timeline('1', 'old', null),
    timeline('2', 'old', '1'),
    timeline('3', 'new', '1'),
    timeline('4', 'old', null),
  ];
  expect(all.map((each) => isReplaced(each, all))).toEqual([true, true, false, false]);
  expect(isReplaced(all[0] as Timeline, all.slice(0, 2))).toBe(false);
});
