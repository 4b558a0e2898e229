import { statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { filesBesideMount } from './full-mount.ts';

test('a disk of this machine is searched only if it has the size that the container sees', async () => {
  const { blocks, bsize } = statfsSync(tmpdir());
  const mounts = [{ source: join(tmpdir(), 'hidden-volume'), destination: '/data' }];
  const search = (totalBytes: number) =>
    filesBesideMount(mounts, { directory: '/data', totalBytes }, AbortSignal.abort());
  expect(await search(blocks * bsize)).toMatchObject({ isCutShort: true });
  expect(await search(4096)).toBeNull();
});
