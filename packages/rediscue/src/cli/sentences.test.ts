import { expect, test } from 'vitest';
import { sentences } from './sentences.ts';

const terminal = { isTerminal: true, width: 30 };

test.each([
  ['breaks between words', 'This deletes all the data of the server.', 'This deletes all the data of\nthe server.'],
  [
    'keeps a command whole',
    'Start it again with `rediscue up --dir shop`.',
    'Start it again with\n`rediscue up --dir shop`.',
  ],
  [
    'keeps a command at the end whole',
    'Restore it: rediscue backup restore latest --to .rediscue',
    'Restore it:\n  rediscue backup restore latest --to .rediscue',
  ],
  ['keeps tables', '  node-1  primary    127.0.0.1:6379', '  node-1  primary    127.0.0.1:6379'],
  ['keeps a diff', '+a line of a file that is longer than that', '+a line of a file that is longer than that'],
  ['keeps empty lines', 'Plan\n\nGo on?', 'Plan\n\nGo on?'],
])('%s', (_, text, shown) => expect(sentences(text, terminal)).toBe(shown));

test('other programs get whole lines', () => {
  const text = 'This deletes all the data of the server.';
  expect(sentences(text, { ...terminal, isTerminal: false })).toBe(text);
});
