import { expect, test } from 'vitest';
import { isAboutToLink, type ServerState } from './observe.ts';

const pair = (masterauth: string): ServerState[] => [
  { port: 1, users: {}, rights: {}, isLinked: null, settings: { requirepass: 'right' } },
  { port: 2, users: {}, rights: {}, isLinked: false, settings: { masterauth } },
];

test.each([
  ['wrong', 'right', true],
  ['wrong', 'wrong', false],
  ['right', 'wrong', false],
  ['right', 'right', false],
])('a replica whose password was %s, and is %s after a restart, is waited for: %s', (before, after, isAwaited) => {
  expect(isAboutToLink(pair(before), pair(after))).toBe(isAwaited);
});
