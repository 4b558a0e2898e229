import { expect, test } from 'vitest';
import { parseTarget } from '../../redis/target/index.ts';
import { serverWords } from './server-words.ts';

test.each([
  ['db.example:6380', 'db.example:6380'],
  ['redis://app:example-secret@db.example:6380', 'redis://app@db.example:6380'],
  ['db.example:6380,password=example-secret,ssl=True', 'rediss://db.example:6380'],
])('%s is named %s', (text, words) => {
  expect(serverWords(text, parseTarget(text, { kind: 'argument', name: null, place: null }))(0)).toBe(words);
});
