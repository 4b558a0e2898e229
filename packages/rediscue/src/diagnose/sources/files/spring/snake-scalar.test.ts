import { expect, test } from 'vitest';
import { snakeScalar } from './snake-scalar.ts';

test.each([
  ['000415', '269'],
  ['0123456', '42798'],
  ['0726153402715362', '32312583232242'],
  ['1234_5678', '12345678'],
  ['0x1F4', '500'],
  ['0b101', '5'],
  ['-012', '-10'],
  ['12:30:45', '45045'],
  ['1.10', '1.1'],
  ['1e3', '1000.0'],
  ['12345678.5', '1.23456785E7'],
  ['no', 'false'],
  ['Yes', 'true'],
])('%s is read as %s', (text, expected) => {
  expect(snakeScalar(text)).toBe(expected);
});

test.each(['0899', '6379', '127.0.0.1', '2024-01-31', 'k3Qv9sWm', '1.2.3', '', '12:75', 'north', '00:11:22:33'])(
  '%s stays as it is',
  (text) => {
    expect(snakeScalar(text)).toBe(text);
  },
);
