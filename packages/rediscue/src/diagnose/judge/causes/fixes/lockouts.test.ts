import { expect, test } from 'vitest';
import { localClients } from '../examples/parts.ts';
import { finished, inPod, serverWith } from './runners/runners.fixture.ts';
import { addPassword, changeUser, keepSettings, setPassword } from './server.ts';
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

test.each([
  ['nobody has sent it', {}, /^redis-cli .*ACL SETUSER/],
  ['somebody has sent it', { cmdstat_flushall: 'calls=3,usec=9' }, /^rediscue acl apply/],
])('a grant that also takes a command away, if %s', async (_, info, command) => {
  const at = await serverWith({ info: { value: { cmdstat_get: 'calls=1,usec=1', ...info } } });
  expect(finished(at, fix('Grant', changeUser(at, 'default', ['+@write', '-flushall']))).commands[0]).toMatch(command);
});

test('a password in Kubernetes, and ACL LOAD, wait for a check of the clients', async () => {
  const [inCluster, plain] = [await serverWith(inPod()), await serverWith({})];
  expect(finished(inCluster, fix('Set it', setPassword(inCluster)))).toMatchObject({
    title: expect.stringContaining('Give all clients the password first'),
    commands: [expect.stringMatching(/--askpass CLIENT LIST \| tee \/dev\/tty \| awk .* && .*CONFIG SET requirepass/)],
  });
  expect(finished(plain, fix('Load', administer(plain, 'ACL', 'LOAD'))).commands).toEqual([
    expect.stringMatching(/CLIENT LIST \| awk .* && .*ACL LOAD$/),
  ]);
});

test('one more password needs no check, and keeps its place before a fix that replaces the old one', async () => {
  const at = await serverWith({});
  const fixes = [fix('Add', addPassword(at, 'app').slice(0, 1)), fix('Load', administer(at, 'ACL', 'LOAD'))];
  expect(finished(at, ...fixes)).toMatchObject({ title: 'Add', commands: [expect.not.stringContaining('awk')] });
});
