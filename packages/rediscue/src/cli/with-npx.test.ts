import { expect, test } from 'vitest';
import { withNpx } from './with-npx.ts';

const npx = { npm_lifecycle_event: 'npx', npm_lifecycle_script: "'rediscue'" };
const terminal = { isTerminal: true };

test.each([
  ['    rediscue diagnose --fix   change it', '    npx rediscue diagnose --fix   change it'],
  ['Next step: rediscue watch', 'Next step: npx rediscue watch'],
  ['  Open a shell      rediscue cli', '  Open a shell      npx rediscue cli'],
  ['  Details: \x1b[36mrediscue diagnose -v\x1b[39m', '  Details: \x1b[36mnpx rediscue diagnose -v\x1b[39m'],
  ['    npx rediscue up', '    npx rediscue up'],
  ['rediscue: error: no target', 'rediscue: error: no target'],
  ['rediscue 0.2.0', 'rediscue 0.2.0'],
  ['Wrote rediscue.yaml', 'Wrote rediscue.yaml'],
])('under npx, %j can be pasted', (text, shown) => {
  expect(withNpx(['diagnose'], npx, terminal)(text)).toBe(shown);
});

test.each([
  [['diagnose'], {}, true],
  [['diagnose'], { ...npx, npm_lifecycle_script: 'vitest' }, true],
  [['diagnose'], npx, false],
  [['diagnose', '--json'], npx, true],
  [['render', 'github-actions', '--out', '-'], npx, true],
  [['watch', 'unit'], npx, true],
])('%j with %j, on a terminal: %s, stays as it is', (argv, environment, isTerminal) => {
  expect(withNpx(argv, environment, { isTerminal })('run: rediscue audit')).toBe('run: rediscue audit');
});
