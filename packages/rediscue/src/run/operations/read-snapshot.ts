import { readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { z } from 'zod';
import { inTemporaryFolder } from '../../common/files/temporary-folder.ts';
import { plural } from '../../common/text/plural.ts';
import { quoted } from '../../common/text/quoted.ts';
import { manifestOf } from '../../data/backup/catalogue/identity.ts';
import type { Manifest } from '../../data/backup/format/manifest.ts';
import { sealed } from '../../data/backup/format/manifest.ts';
import { jsonContent } from '../../data/backup/format/objects.ts';
import { backupOfSnapshot } from '../../data/backup/format/of-snapshot.ts';
import { openStore } from '../../data/backup/stores/index.ts';
import { copyOut } from '../../diagnose/sources/probes/runtime/container-files.ts';
import { dropRebuilt, rebuiltFolder, rebuiltManifest } from '../keys/backup-source.ts';
import { defineOperation, losesNothing } from '../plan/operation.ts';
import { EngineClient } from '../runners/containers/engine-client.ts';
import { engineFailed, NamedContainer } from '../runners/containers/volume.ts';

const Input = z.object({
  file: z.string(),
  server: z.string(),
  keys: z.number(),
  /** The file is a path in this container. */
  container: NamedContainer.exactOptional(),
});

/** Copies a snapshot that a server has ignored into the run's folder: its next save would overwrite it. */
export const readSnapshotStep = defineOperation('read-snapshot', Input, {
  describe: ({ file, keys, container }) => ({
    title: `Copy ${file}${container ? ` of ${container.name}` : ''}, before the next save overwrites it`,
    changes: [],
    effect: 'safe',
    undo: container ? 'Keep the copy as a backup' : 'Delete the copy, unless a save has overwritten the snapshot',
    commands: [
      container
        ? `docker cp ${quoted(`${container.name}:${file}`)} ${quoted(`${posix.basename(file)}.keep`)}`
        : `cp -p ${quoted(file)} ${quoted(`${file}.keep`)}`,
    ],
    seconds: 1 + Math.round(keys / 500_000),
  }),
  loses: losesNothing,
  do: async ({ file, server, keys, container }, tools) => {
    await dropRebuilt(tools.folder);
    const store = await openStore(join(tools.folder, rebuiltFolder), {});
    const manifest = await inTemporaryFolder(async (here) => {
      if (container === undefined) return backupOfSnapshot(file, server, store, tools.signal);
      const engine = await EngineClient.open(container.engine, tools.signal);
      await copyOut(engine.container(container.id), file, here, tools.signal).catch(engineFailed);
      return backupOfSnapshot(join(here, posix.basename(file)), server, store, tools.signal);
    }, tools.folder);
    await writeFile(join(tools.folder, rebuiltManifest), JSON.stringify(manifest), { mode: 0o600 });
    return `Copied, with ${plural(keys, 'key')}`;
  },
  check: async () => null,
  undo: async ({ file, container }, tools) => {
    const [copy, original] = await Promise.all(
      [join(tools.folder, rebuiltManifest), file].map((path) => stat(path).catch(() => null)),
    );
    // An engine doesn't say when a file was replaced.
    if (copy && (container || !original || original.ctimeMs > copy.mtimeMs)) {
      const store = await openStore(join(tools.folder, rebuiltFolder), {});
      const manifest: Manifest = JSON.parse(await readFile(join(tools.folder, rebuiltManifest), 'utf8'));
      // With its manifest, the copy is an ordinary backup.
      await store.put(manifestOf(manifest.id), jsonContent(sealed(manifest)), tools);
      const has = container ? 'may have' : 'has';
      return `The copy stays, because ${file} ${has} changed: rediscue backup list --store ${quoted(store.address)}`;
    }
    await dropRebuilt(tools.folder);
    await rm(join(tools.folder, rebuiltManifest), { force: true });
    return 'The copy is deleted';
  },
});
