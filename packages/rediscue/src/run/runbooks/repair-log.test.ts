import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { bytes } from '../../common/text/bytes.ts';
import { examineLog } from '../../data/backup/repair/log.ts';
import { checkAof, lossOfLog } from '../../redis/rdb/index.ts';
import { lossText } from './repair-log.ts';

const write = '*3\r\n$3\r\nSET\r\n$1\r\na\r\n$1\r\n1\r\n';
const [zeros, damage] = ['\0'.repeat(4096), '?'.repeat(100)];
const whole = {
  'a.manifest': ['1.base.aof seq 1 type b', '1.incr.aof seq 1 type i', '2.incr.aof seq 2 type i']
    .map((part) => `file a.${part}\n`)
    .join(''),
  'a.1.base.aof': write,
  'a.1.incr.aof': write,
  'a.2.incr.aof': write,
};

/** What the plan and the report make of a log in which these files are different, or missing (null). */
async function examineChanged(changes: Partial<Record<keyof typeof whole, string | null>>) {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'rediscue-repair-log-'));
  mkdirSync(join(folder.path, 'log'));
  for (const [name, text] of Object.entries({ ...whole, ...changes }))
    if (text !== null) writeFileSync(join(folder.path, 'log', name), text);
  const names = { snapshot: 'dump.rdb', log: 'a', logFolder: 'log', usesLog: true };
  const log = await examineLog(folder.path, names, new AbortController().signal);
  if (log === null) throw new Error('the log is whole');
  const { parts } = await checkAof({ directory: folder.path, fileName: 'a', folderName: 'log' });
  return { text: lossText(log, '3 keys'), reported: lossOfLog(parts) };
}

const onlyZeros = 'Every write in these files is kept. Zeros may have replaced 4.0 KiB';

test.each([
  ['zeros end the last part', { 'a.2.incr.aof': write + zeros }, onlyZeros],
  ['nothing else follows them', { 'a.1.incr.aof': write + zeros, 'a.2.incr.aof': '' }, onlyZeros],
  ['the manifest is damaged too', { 'a.manifest': '?', 'a.2.incr.aof': write + zeros }, onlyZeros],
  ['only the manifest is damaged', { 'a.manifest': '?' }, 'Every write in these files is kept.'],
  ['a part is missing', { 'a.1.incr.aof': null }, 'a.1.incr.aof is missing'],
  ['a part behind zeros is missing', { 'a.1.incr.aof': write + zeros, 'a.2.incr.aof': null }, '2.incr.aof is missing'],
  [
    'zeros end the base of a damaged manifest',
    { 'a.manifest': '?', 'a.1.base.aof': write + zeros, 'a.1.incr.aof': '', 'a.2.incr.aof': '' },
    'are lost',
  ],
  ['the base is damaged', { 'a.1.base.aof': write + zeros }, 'Only 3 keys can be read'],
])('the plan reads the loss from the files: %s', async (_, changes, text) => {
  expect((await examineChanged(changes)).text).toContain(text);
});

test.each([
  ['zeros at the end were writes', { 'a.2.incr.aof': write + damage + zeros }, 4196],
  ['later parts are lost too', { 'a.1.incr.aof': write + damage }, 100 + write.length],
  ['also behind zeros', { 'a.1.incr.aof': write + zeros }, 4096 + write.length],
])('the plan has the size of the report: %s', async (_, changes, size) => {
  const { text, reported } = await examineChanged(changes);
  expect(reported).toBe(size);
  expect(text).toContain(`${bytes(size)} after the damage are lost`);
});
