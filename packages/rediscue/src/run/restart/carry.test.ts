import { expect, test } from 'vitest';
import { rulesIn } from './carry.ts';

test('only the order of rules with different signs makes another user', () => {
  const user = (rules: string) => rulesIn(`user metrics on nopass -@all ${rules}`);
  expect(user('+ping +info +client|list')).toBe(user('+client|list +ping +info'));
  expect(user('+client -client|kill')).not.toBe(user('-client|kill +client'));
});
