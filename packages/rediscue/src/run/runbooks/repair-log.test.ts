import { expect, test } from 'vitest';
import { bytes } from '../../common/text/bytes.ts';
import { lossOfLog } from '../../redis/rdb/index.ts';
import { lossText } from './repair-log.ts';

const part = { state: 'not-checked', bytes: 8192, lossBytes: null };
const [first, second] = [
  { ...part, file: '/data/log/a.1.incr.aof' },
  { ...part, file: '/data/log/a.2.incr.aof', zeroBytes: 4096 },
];
const parts = [first, second];

test.each([
  ['log/a.2.incr.aof', 'damaged', 4096, 'Every write in these files is kept'],
  ['log/a.2.incr.aof', 'damaged', 4100, 'are lost'],
  ['log/a.2.incr.aof', 'damaged', 4096, 'Zeros may have replaced 4.0 KiB'],
  ['log/a.1.incr.aof', 'damaged', 4096, 'are lost'],
  ['log/a.3.incr.aof', 'missing', 0, 'a.3.incr.aof is missing'],
  ['log/a.1.base.rdb', 'damaged', 0, 'Only 3 keys can be read'],
  ['log/a.manifest', 'manifest', 4096, 'Every write in these files is kept'],
] as const)('%s is %s, with %i bytes behind the damage: %s', (file, kind, lostBytes, text) => {
  expect(lossText({ file, kind, lostBytes }, '3 keys', parts)).toContain(text);
});

test.each([
  ['zeros at the end were writes', [first, { ...second, state: 'damaged', lossBytes: 100 }], 4196, 4196],
  ['later parts are lost too', [{ ...first, state: 'damaged', lossBytes: 100 }, second], 8292, 8292],
  ['also behind zeros', [{ ...first, state: 'damaged', lossBytes: 0, zeroBytes: 50 }, second], 8242, 8242],
])('the plan has the size of the report: %s', (_, checked, lostBytes, size) => {
  const file = checked.find(({ state }) => state === 'damaged')?.file ?? '';
  expect(lossOfLog(checked)).toBe(size);
  expect(lossText({ file, kind: 'damaged', lostBytes }, '3 keys', checked)).toContain(`${bytes(size)} after the`);
});
