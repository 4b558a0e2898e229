import { expect, test } from 'vitest';
import { findUndos, findWayOn } from './way-on.ts';

const command = 'rediscue backup restore latest --yes';

test("an administrator's command is followed by the same command", () => {
  expect(findWayOn('Add the right: ACL SETUSER operator +info\n', command)).toEqual({
    forServers: ['ACL SETUSER operator +info'],
    lines: [],
    command,
  });
});

test('a way that keeps the data comes before a flag that gives it up', () => {
  const flag = 'To go on, add --accept-data-loss.\n';
  expect(findWayOn(flag, command)?.command).toBe(`${command} --accept-data-loss`);
  expect(findWayOn(`${flag}Or: redis-cli -p 7001 CONFIG SET maxmemory 9mb\n`, command)?.command).toBe(command);
});

test('of several candidates, the operator takes the one that they mean', () => {
  const candidates = '  rediscue backup restore aaaaaa   0 keys\n  rediscue backup restore bbbbbb   9 keys\n';
  expect(findWayOn(candidates, command, 'bbbbbb')?.command).toBe('rediscue backup restore bbbbbb --yes');
});

test('a replica is left for the primary that it names', () => {
  const refusal = 'error: h:1 is a replica\nUse the URL of its primary, which it knows as h:2.\n';
  expect(findWayOn(refusal, `${command} --to redis://h:1`)).toMatchObject({ command: `${command} --to redis://h:2` });
});

test('a flag comes before the command that was just refused', () => {
  const refusal = 'To try it anyway, add --accept-data-loss.\n  Try again:    rediscue undo restore-backup-1\n';
  const undo = 'rediscue undo restore-backup-1 --yes';
  expect(findWayOn(refusal, undo)?.command).toBe(`${undo} --accept-data-loss`);
});

test.each([
  'The user needs +select.',
  'Make a user: ACL SETUSER backup on >… +psync',
  'To undo this: rediscue undo restore-backup-1',
  'To save now: redis-cli -p 7001 BGSAVE',
])('this is no way on: %s', (text) => expect(findWayOn(text, command)).toBeNull());

test('each run is undone once, the newest first', () => {
  const text = ['undo restore-backup-1', 'undo restore-backup-1', 'undo restore-backup-2', 'undo']
    .map((line) => `To undo this: rediscue ${line}\n`)
    .join('');
  expect(findUndos(text)).toEqual(['rediscue undo restore-backup-2', 'rediscue undo restore-backup-1']);
});
