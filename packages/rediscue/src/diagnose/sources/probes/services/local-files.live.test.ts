import { execFileSync } from 'node:child_process';
import { chmodSync, lchownSync, symlinkSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { isRoot } from '../../../../common/os/root.ts';
import { folderWith } from './folder.fixture.ts';
import { LocalFiles } from './local-files.ts';
import { inEtc } from './settings-files.ts';

const found = async (folder: string, files = new LocalFiles(60_000)) =>
  (await files.filesIn(files.find(folder), inEtc)).map(({ path }) => relative(folder, path));

test('a search passes over pipes, loops, keys, copies and sites that are not enabled', async () => {
  const names = ['a.conf', 'a.conf.dpkg-old', 'a.sample.conf', 'tls.key', 'sites-available/on', 'sites-available/off'];
  const folder = folderWith(Object.fromEntries([...names, 'sites-enabled/.keep.bak'].map((name) => [name, 'x'])));
  execFileSync('mkfifo', [join(folder, 'pipe.conf')]);
  symlinkSync('loop', join(folder, 'loop'));
  symlinkSync('../sites-available/on', join(folder, 'sites-enabled/on'));
  expect(await found(folder)).toEqual(['a.conf', 'sites-available/on']);
});

test("a mount that may hang isn't touched, also behind a link, and is named", async () => {
  const folder = folderWith({ 'etc/a.conf': 'x', 'nfs/b.conf': 'x' });
  symlinkSync(join(folder, 'nfs/b.conf'), join(folder, 'etc/b.conf'));
  const files = new LocalFiles(60_000, [{ point: join(folder, 'nfs'), type: 'nfs4', readOnly: false }]);
  expect(await found(folder, files)).toEqual(['etc/a.conf']);
  expect([...files.remote]).toEqual([join(folder, 'nfs')]);
});

test('a search that has no time left says so', async () => {
  const files = new LocalFiles(-1);
  expect(await found(folderWith({ 'a.conf': 'x' }), files)).toEqual([]);
  expect(files.isCutShort).toBe(true);
});

test.runIf(isRoot())("root follows a user's link only to what that user may read", async () => {
  const folder = folderWith({ 'etc/a.conf': 'x', 'private/b.conf': 'x', 'public/c.conf': 'x' });
  chmodSync(folder, 0o755);
  chmodSync(join(folder, 'private'), 0o700);
  for (const name of ['private', 'private/b.conf', 'public']) {
    const link = join(folder, 'etc', name.replace('/', '-'));
    symlinkSync(join(folder, name), link);
    lchownSync(link, 65534, 65534);
  }
  expect(await found(join(folder, 'etc'))).toEqual(['a.conf', '../public/c.conf']);
});
