import { expect, test } from 'vitest';
import { lossText } from './repair-log.ts';

const parts = [{ file: '/data/log/a.1.incr.aof' }, { file: '/data/log/a.2.incr.aof', zeroBytes: 4096 }];

test.each([
  ['log/a.2.incr.aof', 'damaged', 4096, 'Every write in these files is kept'],
  ['log/a.2.incr.aof', 'damaged', 4100, 'are lost'],
  ['log/a.1.incr.aof', 'damaged', 4096, 'are lost'],
  ['log/a.3.incr.aof', 'missing', 0, 'a.3.incr.aof is missing'],
  ['log/a.1.base.rdb', 'damaged', 0, 'Only 3 keys can be read'],
  ['log/a.manifest', 'manifest', 4096, 'Every write in these files is kept'],
] as const)('%s is %s, with %i bytes behind the damage: %s', (file, kind, lostBytes, text) => {
  expect(lossText({ file, kind, lostBytes }, '3 keys', parts)).toContain(text);
});
