import { expect, test } from 'vitest';
import { mayHavePassword } from './without-password.ts';

test('a password may be in any option of a typed target, but not in a name', () => {
  const options = ['?password=x', '?auth=x', '?db=1&auth[]=x', '?auth%5Bpass%5D=x', ',Password=x'];
  expect(options.filter((option) => !mayHavePassword(`tcp://cache:6379${option}`))).toEqual([]);
  expect(['password-resets', 'redis://auth:6379?db=1'].filter(mayHavePassword)).toEqual([]);
});
