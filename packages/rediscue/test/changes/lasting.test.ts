import { expect, test } from 'vitest';
import { falseAlarmIn, warnsOf } from './lasting.ts';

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
  ["Don't rewrite its file, because the included file local.conf has `maxmemory`.", 0, true, false],
  ['A restart undoes this.', 1, true, false],
  ['A restart undoes this: the included file local.conf:2 has `timeout`.', 1, true, false],
  ['A restart undoes this: the included file local.conf:2 has `maxmemory`.', 1, true, true],
  ["A restart undoes this: 127.0.0.1:7001 couldn't save it. Make the same change in a.conf.", 1, true, true],
  ["A restart undoes this: 127.0.0.1:7002 couldn't save it. Make the same change in b.conf.", 1, true, false],
])('%j with exit code %i, and a file: %s, warns of maxmemory: %s', (note, status, hasFile, warns) => {
  expect(warnsOf({ kind: 'setting', name: 'maxmemory', port: 7001 }, { text: report(note), status }, hasFile)).toBe(
    warns,
  );
});

test('a warning of one user excuses no other', () => {
  const answer = { text: report('A restart undoes this: the included file a.conf:2 has `user app`.'), status: 1 };
  expect(['app', 'reports'].filter((name) => warnsOf({ kind: 'user', name, port: 1 }, answer, true))).toEqual(['app']);
});

test('a warning of an argument is a false alarm if the files explain that setting', () => {
  expect(falseAlarmIn(report(guess('hz')), ['timeout'])).toContain('--hz');
  expect(falseAlarmIn(report('No file has `user app`, so it may be an argument'), ['app'])).toBeUndefined();
  expect(falseAlarmIn(report(guess('hz')), ['hz'])).toBeUndefined();
  expect(falseAlarmIn(report("A restart undoes this: hz isn't saved."), [])).toBeUndefined();
});
