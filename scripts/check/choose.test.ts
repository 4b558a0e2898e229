import { expect, test } from 'vitest';
import { choose, treeRules } from './choose.ts';
import { testFiles } from './test-kinds.ts';

const unit = 'packages/rediscue/src/data/backup/sources/pace.test.ts';
const live = 'packages/rediscue/src/data/backup/verify.live.test.ts';
const built = 'packages/rediscue/test/data/keys.live.test.ts';
const journey = 'packages/rediscue/test/commands.journey.test.ts';
const otherUnit = 'packages/client/src/database/name.test.ts';
const otherLive = 'packages/client/test/protect.live.test.ts';
const files = [unit, live, built, journey, otherUnit, otherLive];
const quick = ['build', 'lint', 'types', 'exports', 'docs', 'tests'];

test('npm test runs the static checks, unit tests and journeys, and says what it leaves out', () => {
  expect(choose([], files)).toEqual({
    checks: quick,
    files: [unit, journey, otherUnit],
    leftOut: '3 files of live tests, and the fault scenarios',
  });
});

test.each([
  ['data', [live, built]],
  ['data/backup/', [live]],
  ['./packages/rediscue/test', [built]],
  ['test/data', [built]],
  ['client', [otherLive]],
  [live, [live]],
])('npm test %s adds the live tests there', (folder, more) => {
  expect(new Set(choose([folder], files).files)).toEqual(new Set([unit, journey, otherUnit, ...more]));
});

test('--all leaves nothing out', () => {
  expect(choose(['--all'], files)).toEqual({ checks: [...quick, 'gauntlet'], files, leftOut: null });
});

test('npm run unit builds nothing', () => {
  expect(choose(['--unit'], files)).toEqual({ checks: ['tests'], files: [unit, otherUnit], leftOut: null });
  expect(choose(['--unit', 'data'], files).files).toEqual([unit]);
});

test('npm run check runs the conventions, the tests of changed files, and named ones', () => {
  const convention = 'scripts/check/imports.test.ts';
  const causes = 'packages/rediscue/src/diagnose/judge/causes/causes.test.ts';
  const all = [...files, convention, causes, 'scripts/check/check.live.test.ts'];
  const chosen = (changed: string[], ...named: string[]) => choose(['--changed', ...named], all, changed).files;
  expect(chosen(['README.md', 'deleted.test.ts'])).toEqual([convention]);
  expect(chosen([unit, live.replace('.live.test', '')], 'test/data')).toEqual([unit, live, convention, built]);
  expect(chosen([causes.replace('causes.test', 'tls/expired')])).toEqual([convention, causes]);
});

test("npm run check runs the tests of the whole tree's rules, whatever has changed", () => {
  expect(choose(['--changed'], testFiles(), []).files).toEqual(expect.arrayContaining([...treeRules]));
});

test('npm run check builds before a named check', () => {
  expect(choose(['--changed', 'gauntlet'], files).checks).toEqual(['gauntlet', 'docs', 'build']);
});

test('named checks run alone', () => {
  expect(choose(['lint', 'types'], files).checks).toEqual(['lint', 'types']);
  expect(choose(['tests', 'data'], files).files).toEqual([unit, live, built]);
});

test.each([
  [['dat'], 'There are no tests in "dat"'],
  [['--al'], 'There is no option --al'],
  [['--all', 'data'], 'takes no other argument'],
  [['--unit', 'test/data'], 'npm test test/data'],
])('%j is refused', (args, message) => {
  expect(() => choose(args, files)).toThrow(message);
});
