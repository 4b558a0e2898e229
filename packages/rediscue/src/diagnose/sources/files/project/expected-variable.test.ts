import { describe, expect, test } from 'vitest';
import type { Use } from '../reading.ts';
import { expectedVariable } from './expected-variable.ts';

const use = (variable: string, means: string, fallback: string | null = null): Use => ({
  variable,
  means,
  fallback,
  place: { file: 'app.js', line: 1 },
  library: null,
});
const url = use('REDIS_URL', 'REDIS_URL', 'redis://localhost:6379');
const host = use('REDIS_HOST', 'REDIS_HOST', 'localhost');

/** What is read in the place of the first variable. */
function insteadIn(uses: readonly Use[], values: Record<string, string>) {
  const variables = Object.entries(values).map(([name, value]) => ({ name, value }));
  const [first = { name: '', value: '' }] = variables;
  const found = expectedVariable(first, [{ variables }], uses);
  return found && [found.name, found.change?.replace];
}

describe('a variable that is not read', () => {
  test.each([
    ['a host, where a URL is read', [url], { REDIS_HOST: 'cache' }, ['REDIS_URL', 'redis://cache:6379']],
    ['with its port', [url], { REDIS_HOST: 'cache', REDIS_PORT: '6380' }, ['REDIS_URL', 'redis://cache:6380']],
    ['a URL, where a host is read', [host], { REDIS_URL: 'redis://cache:6379/0' }, ['REDIS_HOST', 'cache']],
    [
      'a password is not shown',
      [url],
      { REDIS_HOST: 'cache', REDIS_PASSWORD: 'u8Zr2Kq0pLw5' },
      ['REDIS_URL', undefined],
    ],
    [
      'the word of the product is no use of its own',
      [use('PAPERLESS_REDIS', 'REDIS_URL')],
      { PAPERLESS_REDIS_HOST: 'cache' },
      ['PAPERLESS_REDIS', 'redis://cache:6379'],
    ],
  ] as const)('%s', (_, uses, values, expected) => {
    expect(insteadIn(uses, values)).toEqual(expected);
  });

  test.each([
    [
      'the default is the same server',
      [use('REDIS_URL', 'REDIS_URL', 'redis://cache:6379/0')],
      { REDIS_HOST: 'cache' },
    ],
    ['the address is set', [url], { REDIS_HOST: 'cache', REDIS_URL: 'redis://queue:6379' }],
    ['another Redis', [url], { SESSION_REDIS_HOST: 'cache' }],
    ['no part of an address', [url], { REDIS_DB: '1' }],
  ] as const)('makes no difference: %s', (_, uses, values) => {
    expect(insteadIn(uses, values)).toBeNull();
  });
});
