import { expect, test } from 'vitest';
import { fasterAlternative } from './alternatives.ts';

test.each([
  ['SORT', 'SORT_RO'],
  ['SUNION', 'SUNION'],
])('instead of %s, a replica gets a command that only reads', (slow, reading) => {
  expect(fasterAlternative(slow)).toContain(` ${reading} on a replica`);
});
