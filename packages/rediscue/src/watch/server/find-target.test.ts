import { expect, test } from 'vitest';
import { findTarget } from './find-target.ts';

test('a mistyped address is not taken for another target', () => {
  expect(findTarget('cache:63x9', [{ names: ['sentinel://a:26379,b:26379/main'] }])).toBeNull();
});
