import { readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { plural } from '../../common/plural.ts';
import { quoted } from '../../common/quoted.ts';
import { manifestOf } from '../../data/backup/identity.ts';
import type { Manifest } from '../../data/backup/manifest.ts';
import { sealed } from '../../data/backup/manifest.ts';
import { jsonContent } from '../../data/backup/objects.ts';
import { backupOfSnapshot } from '../../data/backup/of-snapshot.ts';
import { openStore } from '../../data/backup/stores/index.ts';
import { dropRebuilt, rebuiltFolder, rebuiltManifest } from '../backup-source.ts';
import { defineOperation, losesNothing } from '../operation.ts';

const Input = z.object({ file: z.string(), server: z.string(), keys: z.number() });

/** Copies a snapshot that a server has ignored into the run's folder: its next save would overwrite it. */
export const readSnapshotStep = defineOperation('read-snapshot', Input, {
  describe: ({ file, keys }) => ({
    title: `Copy ${file}, before the next save overwrites it`,
    changes: [],
    effect: 'safe',
    undo: 'Delete the copy, unless a save has overwritten the snapshot',
    commands: [`cp -p ${quoted(file)} ${quoted(`${file}.keep`)}`],
    seconds: 1 + Math.round(keys / 500_000),
  }),
  loses: losesNothing,
  do: async ({ file, server, keys }, tools) => {
    await dropRebuilt(tools.folder);
    const store = await openStore(join(tools.folder, rebuiltFolder), {});
    const manifest = await backupOfSnapshot(file, server, store, tools.signal);
    await writeFile(join(tools.folder, rebuiltManifest), JSON.stringify(manifest), { mode: 0o600 });
    return `Copied, with ${plural(keys, 'key')}`;
  },
  check: async () => null,
  undo: async ({ file }, tools) => {
    const [copy, original] = await Promise.all(
      [join(tools.folder, rebuiltManifest), file].map((path) => stat(path).catch(() => null)),
    );
    if (copy && (!original || original.ctimeMs > copy.mtimeMs)) {
      const store = await openStore(join(tools.folder, rebuiltFolder), {});
      const manifest: Manifest = JSON.parse(await readFile(join(tools.folder, rebuiltManifest), 'utf8'));
      // With its manifest, the copy is an ordinary backup.
      await store.put(manifestOf(manifest.id), jsonContent(sealed(manifest)), tools);
      return `The copy stays, because ${file} has changed: rediscue backup list --store ${quoted(store.address)}`;
    }
    await dropRebuilt(tools.folder);
    await rm(join(tools.folder, rebuiltManifest), { force: true });
    return 'The copy is deleted';
  },
});
