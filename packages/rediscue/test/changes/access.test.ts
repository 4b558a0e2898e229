import { expect, test } from 'vitest';
import { type Access, gainedRights } from './access.ts';
import { isInBuild } from './reach.ts';

const serverWith = (users: Record<string, [rules: string, ...rights: string[]]>): Access[] => [
  {
    users: Object.fromEntries(Object.entries(users).map(([name, [rules]]) => [name, rules])),
    rights: Object.fromEntries(Object.entries(users).map(([name, [, ...rights]]) => [name, rights])),
  },
];

const before = serverWith({ default: ['on #aa', 'GET', 'SHUTDOWN'], app: ['on #bb', 'GET'], old: ['off #cc', 'GET'] });

test.each([
  ['an open default user', { default: ['on nopass', 'GET', 'SHUTDOWN'] }, 'anybody without a password may now run GET'],
  ["the app's password for the default user", { default: ['on #bb', 'SHUTDOWN'] }, 'the password #bb may now run SHUT'],
  ['a wider user', { app: ['on #dd', 'GET', 'SHUTDOWN'] }, 'the user app may now run SHUTDOWN'],
  ['a user that is on again', { old: ['on #cc', 'GET'] }, 'the user old may now run GET'],
] satisfies [string, Parameters<typeof serverWith>[0], string][])('%s is a gain', (_, users, text) => {
  expect(gainedRights(before, serverWith(users)).join()).toContain(text);
});

test('a new password is no gain', () => {
  expect(gainedRights(before, serverWith({ default: ['on #ee', 'GET', 'SHUTDOWN'] }))).toEqual([]);
});

test.each([
  ['.rediscue/runs/a/password', [], true],
  ['.rediscue/runs/a/password', ['.rediscue'], false],
  ['.rediscue/runs/a/password', ['*'], false],
  ['app/.rediscue/a', ['.rediscue'], true],
  ['app/.rediscue/a', ['**/.rediscue/'], false],
  ['backups/a', ['/backups', '!backups/a'], true],
])('%s with the rules %j is in a build: %s', (file, rules, isIn) => {
  expect(isInBuild(file, rules)).toBe(isIn);
});
