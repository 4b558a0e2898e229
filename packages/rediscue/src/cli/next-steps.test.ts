import { expect, test } from 'vitest';
import { withTarget } from './next-steps.ts';

test.each([
  ['Set one: rediscue run set-app-password', ' --target cache'],
  ['    rediscue acl plan app +get', ' --target cache'],
  ['  What helps:   rediscue run', ' --target cache'],
  ['See who is connected: rediscue diagnose -v', ' cache'],
  ['  rediscue keys', ' cache'],
  ['Back it up first: rediscue backup create', ' cache'],
  ['Then: rediscue backup restore latest', ' --to cache'],
  ['Restore each: rediscue backup restore latest --dir data', ''],
  ['Do it: rediscue config apply hz=20 --target other', ''],
  ['  Undo it:      rediscue undo config-1', ''],
  ['Do exactly this: rediscue run --plan 1a2b', ''],
  ['See which commands it runs: rediscue top', ' cache'],
  ['See the servers: rediscue status', ' --target cache'],
  ["rediscue keys delete 'a --to b'", ' --target cache'],
  ['rediscue failover --dir stack', ''],
  ['Start it: rediscue up', ''],
  ['rediscue history lists all runs.', ''],
])('%s', (line, added) => {
  expect(withTarget(`Before\n${line}\nAfter\n`, 'cache', {})).toBe(`Before\n${line}${added}\nAfter\n`);
});

test('a URL keeps its user, and the step says where its password goes', () => {
  const typed = 'redis://app:example-secret@db.example:6380/2';
  const line = 'Next: rediscue run --target redis://app@db.example:6380/2\n';
  expect(withTarget('Next: rediscue run\n', typed, { REDIS_PASSWORD: 'example-secret' })).toBe(line);
  expect(withTarget('Next: rediscue run\n', typed, {})).toMatch(new RegExp(`^${line}Set REDIS_PASSWORD first.*\n$`));
  expect(withTarget('Done.\n', typed, {})).toBe('Done.\n');
});

test('a target is one word for a shell', () => {
  expect(withTarget('rediscue run', "my $& 'cache'", {})).toBe(`rediscue run --target 'my $& '\\''cache'\\'''`);
});

test('the target is not sent to Redis as part of a command', () => {
  expect(withTarget('See: rediscue cli CONFIG GET "*"', 'b', {})).toBe('See: rediscue cli --target b CONFIG GET "*"');
});
