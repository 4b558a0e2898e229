import { expect, test } from 'vitest';
import { argumentWarningIn, warnsOf } from './lasting.ts';

const guess = (name: string) =>
  `It ran with a ${name} that its files don't explain. If it is started with\n    \`--${name}\`, a restart undoes this.`;
const report = (note: string) => `✔ maxmemory is 300mb now\n  ! ${note}\n`;

test.each([
  [guess('maxmemory'), 0, true, true],
  [guess('maxmemory-policy'), 0, true, false],
  ['If 127.0.0.1:7001 is started with `--maxmemory`, change that too.', 0, true, true],
  ['A restart undoes this.', 0, true, false],
  ['A restart undoes this.', 0, false, true],
  ['local.conf:2 sets maxmemory.', 1, true, true],
  ['local.conf:2 sets maxmemory.', 0, true, false],
])('%j with exit code %i, and a file: %s, warns of maxmemory: %s', (note, status, hasFile, warns) => {
  expect(warnsOf({ kind: 'setting', name: 'maxmemory' }, { text: report(note), status }, hasFile)).toBe(warns);
});

test('only a guess about arguments can be a false alarm', () => {
  expect(argumentWarningIn(report(guess('hz')))).toContain('--hz');
  expect(argumentWarningIn(report("A restart undoes this: hz isn't saved."))).toBeUndefined();
});
