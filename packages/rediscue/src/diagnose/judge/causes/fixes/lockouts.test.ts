import { expect, test } from 'vitest';
import { localClients } from '../examples/parts.ts';
import { finished, serverWith } from './runners/runners.fixture.ts';
import { changeUser, keepSettings, setPassword } from './server.ts';
import { administer, fix } from './steps.ts';

test('a password is left to its runbook, and later commands to the next diagnosis', async () => {
  const at = await serverWith({});
  const guarded = { commands: [], runbook: 'set-app-password', risk: 'disruptive' };
  expect(finished(at, fix('Set it', setPassword(at)))).toMatchObject({ ...guarded, title: 'Set it' });
  const mixed = fix('Set it, and listen', [setPassword(at), administer(at, 'CONFIG', 'SET', 'bind', '*')]);
  expect(finished(at, mixed)).toMatchObject({ ...guarded, title: expect.stringContaining('diagnose` again') });
});

test('rights are taken away by acl apply, and given by plain commands', async () => {
  const at = await serverWith({});
  const commandsFor = (rule: string) => finished(at, fix('Change', changeUser(at, 'default', [rule]))).commands;
  expect(commandsFor('-keys')).toEqual([expect.stringMatching(/^rediscue acl apply default -keys\b/)]);
  expect(commandsFor('+keys')[0]).toContain('ACL SETUSER default +keys');
});

test.each([
  [localClients, [expect.stringMatching(/^rediscue config apply protected-mode=yes\b/)]],
  [{}, []],
])('protected mode is a guarded run, and has no command while other machines connect', async (clients, commands) => {
  const at = await serverWith(clients);
  const close = fix('Close', [administer(at, 'CONFIG', 'SET', 'protected-mode', 'yes'), keepSettings(at)]);
  expect(finished(at, close).commands).toEqual(commands);
});
