import { chown, mkdir, mkdtemp, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { defaultNames, replaceData } from './data-folder.ts';

it('leaves no part of a log without a manifest, and keeps the owner of the data', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'data-folder-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const [log, file] = [join(folder, 'appendonlydir'), join(folder, 'prepared')];
  await mkdir(log);
  if (process.getuid?.() === 0) await chown(log, 65534, 65534);
  const { uid } = await stat(log);
  for (const path of [file, join(log, 'appendonly.aof.1.incr.aof'), join(log, 'other.aof.1.incr.aof')])
    await writeFile(path, '');

  const { aside } = await replaceData(folder, { file, rdbVersion: 10 }, defaultNames, new Date(), ['appendonlydir']);
  expect(await readdir(log)).toEqual(['appendonly.aof.1.base.rdb', 'appendonly.aof.manifest', 'other.aof.1.incr.aof']);
  expect(await readdir(join(aside ?? '', 'appendonlydir'))).toContain('appendonly.aof.1.incr.aof');
  for (const path of [log, join(folder, 'dump.rdb')]) expect((await stat(path)).uid).toBe(uid);
});
