import { expect, test } from 'vitest';
import { readFatalConfig, unresolvedDirective } from './fatal-config.ts';

const refused = (line: string) =>
  readFatalConfig(['', 'Reading the configuration file, at line 3', `>>> '${line}'`, 'Bad directive']);

test('a refused line that may be the rest of a password is not quoted', () => {
  expect(refused('horse battery').text).toContain('at line 3');
  expect(JSON.stringify([refused('horse battery'), unresolvedDirective([">>> 'horse battery'"])])).not.toMatch(
    /horse|battery/,
  );
  expect(refused('maxmemroy "1gb"').detail.directive).toBe('maxmemroy');
});
