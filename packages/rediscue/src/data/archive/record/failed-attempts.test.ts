import { expect, it, vi } from 'vitest';
import { FailedAttempts } from './failed-attempts.ts';

it('reports a trouble once, again each hour, and when it is over for all shards', () => {
  let minute = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => minute * 60_000);
  const said: unknown[] = [];
  const attempts = new FailedAttempts((event) => {
    if (event.event === 'recovered' || !event.isRepeated) said.push([minute, event.event, event.forMs / 60_000]);
  });
  attempts.works('store', 0);
  for (; minute < 130; minute += 1) for (const slot of [0, 5461]) attempts.failed('store', new Error('full'), slot);
  attempts.works('store', 0);
  attempts.works('server', 5461);
  minute += 1;
  attempts.works('store', 5461);
  attempts.works('store', 5461);
  attempts.failed('store', new Error('full'), 0);
  expect(said).toEqual([
    [0, 'trouble', 0],
    [60, 'trouble', 60],
    [120, 'trouble', 120],
    [131, 'recovered', 131],
    [131, 'trouble', 0],
  ]);
});
