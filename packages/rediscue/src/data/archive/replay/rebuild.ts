import { join } from 'node:path';
import type { Manifest, Shard } from '../../backup/format/manifest.ts';
import { storeSnapshot } from '../../backup/format/of-snapshot.ts';
import type { ReadableStore } from '../../backup/format/shard-content.ts';
import { SnapshotServer } from '../../backup/scratch/snapshot-server.ts';
import { type BackupStore, openStore } from '../../backup/stores/index.ts';
import { ofScratch } from '../../backup/stores/no-room.ts';
import type { Route } from '../format/lineage.ts';
import { namesOf, replayed, type UsualName } from './index.ts';
import { keepMovingKeys } from './moving-keys.ts';

export interface RebuildRequest {
  readable: ReadableStore;
  manifest: Manifest;
  routes: readonly Route[];
  /** The server program that replays. */
  program: string;
  /** Folder with room for the unpacked snapshot, in which the scratch server gets one of its own. */
  scratch: string;
  /** Asks elsewhere for the usual name of a command that was renamed, if the archive doesn't know it. */
  usualName?: UsualName;
  onStep: (step: string) => void;
  signal: AbortSignal;
}

/**
 * A moment as the backup that it was made from would be then, in a store of its own that goes when this is disposed of
 * or the process ends.
 */
export interface RebuiltBackup extends AsyncDisposable {
  readable: ReadableStore;
  manifest: Manifest;
}

/**
 * Lets a scratch server load the snapshot and follow the stream to the moment, as a replica would have, and takes a
 * snapshot of that.
 */
export async function rebuild({
  readable,
  manifest,
  routes,
  program,
  scratch,
  usualName = async () => null,
  onStep,
  signal,
}: RebuildRequest): Promise<RebuiltBackup> {
  const servers: SnapshotServer[] = [];
  const end = async () => {
    for (const server of servers) await server[Symbol.asyncDispose]();
  };
  try {
    const usual = await namesOf(readable, manifest, usualName, signal);
    const holder = await SnapshotServer.prepare(program, scratch, signal);
    servers.push(holder);
    const rebuilt = await openStore(join(holder.folder, 'rebuilt'), {});
    const shards: Shard[] = [];
    for (const [index, route] of (await keepMovingKeys(readable, routes, signal)).entries()) {
      await using server = await replayed({ readable, route, program, scratch, usualName: usual, onStep, signal });
      onStep('saving the result');
      shards.push(await saveAs(`${manifest.id}/shard-${index + 1}.rdb.zst`, server, route, rebuilt, signal));
    }
    return {
      readable: { store: rebuilt, decrypt: null },
      manifest: { ...manifest, encryption: null, shards },
      [Symbol.asyncDispose]: end,
    };
  } catch (error) {
    await end();
    throw ofScratch(error, scratch);
  }
}

async function saveAs(
  file: string,
  server: SnapshotServer,
  { shard }: Route,
  to: BackupStore,
  signal: AbortSignal,
): Promise<Shard> {
  const { server: _, ...stored } = await storeSnapshot(await server.save(), file, to, { signal });
  return { ...shard, ...stored, ...(shard.slots !== null && { hasEarlierSlots: true }) };
}
