import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { FolderSizes, hasTextLines } from './large-files.ts';

test('a cache of many small files counts as one folder, and the folder of one large file does not count', () => {
  const sizes = new FolderSizes();
  for (let n = 0; n < 90; n++) sizes.add(`/srv/shop/.cache/yarn/${n}/a.tgz`, 10);
  sizes.add('/var/log/syslog', 5000);
  sizes.add('/var/log/auth.log', 10);
  expect(sizes.largest()).toEqual([{ path: '/srv/shop/.cache', bytes: 900 }]);
});

test.each([
  ['coloured lines', '\x1b[31mFehler: Größe\x1b[0m\r\n'.repeat(9000), true],
  ['records with lengths', '\0\0\0\x09order 17\n'.repeat(9000), false],
  ['records after a header of text', `${'# header\n'.repeat(9000)}\x01\x02`, false],
  ['no lines', 'a'.repeat(9000), false],
])('a log of %s', async (_, content, isText) => {
  const folder = await mkdtemp(join(tmpdir(), 'rediscue-log-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, 'a.log'), content);
  expect(await hasTextLines(join(folder, 'a.log'))).toBe(isText);
});
