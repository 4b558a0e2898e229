import { expect, test } from 'vitest';
import { readManifest } from './rdb/index.ts';
import { splitWords } from './words.ts';

test('letters that a server has written as escaped bytes are read as letters', () => {
  const line = String.raw`dir "/home/j\xc3\xb6rg"`;
  expect(splitWords(line)?.[1]?.text).toBe('/home/jörg');
  expect(splitWords(line, 'latin1')?.[1]?.text).toBe('/home/j\xc3\xb6rg');
  expect(readManifest('file "caf\\xc3\\xa9.aof" seq 1 type i\n').parts).toMatchObject([{ name: 'café.aof' }]);
});
