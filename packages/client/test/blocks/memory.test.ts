import { expect, test } from 'vitest';
import { Memory } from '../../src/blocks/memory.ts';

test('a value that is too large to keep pushes out no others', () => {
  const memory = new Memory<string>(100);
  for (const key of ['small', 'growing']) memory.set(key, key, 10);
  memory.set('growing', 'large', 101);
  expect(memory.keys()).toEqual(['small']);
});
