import { expect, it } from 'vitest';
import { refusalBy } from './evaluate.ts';
import { parseRights } from './rights.ts';

it.each([
  ['db=1,2', '(+get db=1,2)'],
  ['', '(+get resetdbs)'],
  ['alldbs', '(+get)'],
])('keeps the databases "%s" of a selector', (databases, rule) => {
  const reply = ['flags', ['on'], 'selectors', [['commands', '+get', 'databases', databases]]];
  expect(parseRights(reply)?.rules).toEqual([rule]);
});

it('judges a command by the database of its client', () => {
  const use = { name: 'get', keys: ['a'], channels: [], words: ['get', 'a'], database: 3 };
  const refused = (rule: string) => refusalBy({ rules: ['~*', '+@all', rule] }, use, new Map())?.object;
  expect(['alldbs', 'db=1,3', 'db=0'].map(refused)).toEqual([undefined, undefined, 'db=3']);
});
