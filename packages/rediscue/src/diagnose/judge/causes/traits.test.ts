import { expect, test } from 'vitest';
import { traitsOf } from './traits.ts';

test('a cause has the traits of its family, unless its row overrides them', () => {
  expect(traitsOf('network/filtered')).toMatchObject({ effect: 'fails', disprovedBy: 'reply' });
  expect(traitsOf('network/connection-limit').disprovedBy).toBeNull();
});

test('an unknown code has only the traits of its family', () => {
  expect(traitsOf('network/of-a-later-version').hitsAllTargets).toBe(true);
  expect(traitsOf('other/thing')).toEqual({});
  expect(traitsOf(null)).toEqual({});
});
