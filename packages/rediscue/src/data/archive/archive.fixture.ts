import { join } from 'node:path';
import { eventually, type Server, serverBinary, type World } from '../../../../../testbed/index.ts';
import { ContentDigest, type ContentDigestResult, readSnapshot } from '../../redis/rdb/index.ts';
import { Replica } from '../../redis/replication/index.ts';
import { parseTarget } from '../../redis/target/index.ts';
import { findServerProgram } from '../../stack/files/server-program.ts';
import { listBackups } from '../backup/catalogue/index.ts';
import { shardContent } from '../backup/format/shard-content.ts';
import { backupOfFiles } from '../backup/from-files/backup-of-files.ts';
import { dataFilesAt } from '../backup/from-files/data-files.ts';
import { type BackupStore, openStore } from '../backup/stores/index.ts';
import { type ArchiveEvent, keepArchive } from './index.ts';
import type { RebuiltBackup } from './replay/rebuild.ts';
import { type PointInTime, planReplay, rebuild } from './restore.ts';

const never = new AbortController().signal;

let serverProgram: string | undefined;
/** Searched once, because that starts it. */
async function programPath(): Promise<string> {
  serverProgram ??= (await findServerProgram(serverBinary)).path;
  return serverProgram;
}

const targetAt = (where: number | string) =>
  parseTarget(
    typeof where === 'string' ? where : `redis://127.0.0.1:${where}`,
    { kind: 'argument', name: null, place: null },
    {},
  );

/** What a server holds, and how many bytes of its stream made that. */
export async function contentsOf(server: Server): Promise<{ offset: number; contents: ContentDigestResult }> {
  using replica = await Replica.attach((await server.client()).connection, { snapshotOnly: true, signal: never });
  const digest = new ContentDigest();
  await readSnapshot(replica.snapshot(), { contents: digest, onLibrary: digest.library });
  return { offset: replica.start.offset, contents: digest.result() };
}

/** What a restore to a point in time brings back. */
export async function restored(world: World, store: BackupStore, point: PointInTime): Promise<ContentDigestResult> {
  const found = await planReplay({ store, decrypt: null }, (await listBackups(store, never)).backups, point, never);
  const program = await programPath();
  await using rebuilt = await rebuild({
    readable: { store, decrypt: null },
    ...found,
    program,
    scratch: world.folder,
    onStep: () => undefined,
    signal: never,
  });
  return await contentsIn(rebuilt);
}

/** What a restore from the files of a server brings back. */
export async function restoredFromFiles(world: World, server: Server): Promise<ContentDigestResult> {
  const files = await dataFilesAt(join(server.folder, 'data'));
  if (files === null) throw new Error('the server has no files');
  const request = { program: await programPath(), scratch: world.folder, onStep: () => undefined, signal: never };
  await using made = await backupOfFiles({ ...request, files, beforeCommand: null });
  return await contentsIn(made);
}

async function contentsIn(rebuilt: RebuiltBackup): Promise<ContentDigestResult> {
  const digest = new ContentDigest();
  for (const shard of rebuilt.manifest.shards)
    await readSnapshot(shardContent(rebuilt.readable, shard, never), { contents: digest, onLibrary: digest.library });
  return digest.result();
}

/**
 * An archive of a port or a URL, in a folder of the world or another store. `end` resolves when everything is
 * stored.
 */
export async function startArchive(
  world: World,
  where: number | string,
  elsewhere?: BackupStore,
  { testEveryMs }: { testEveryMs?: number } = {},
) {
  const ending = new AbortController();
  const store = elsewhere ?? (await openStore(join(world.folder, 'store'), {}));
  const events: ArchiveEvent[] = [];
  const kept = keepArchive({
    target: targetAt(where),
    store,
    encrypt: null,
    everyMs: 100,
    backupEveryMs: 3_600_000,
    test:
      testEveryMs === undefined
        ? null
        : {
            everyMs: testEveryMs,
            server: async () => ({ program: await programPath(), scratch: world.folder }),
          },
    reportEveryMs: 100,
    onEvent: (event) => events.push(event),
    signal: ending.signal,
  });
  let failure: unknown = null;
  kept.catch((error: unknown) => {
    failure = error;
  });
  const seen = async (event: ArchiveEvent['event'], count = 1): Promise<void> => {
    await eventually(
      `the archive tells ${event} ${count} times`,
      () => failure !== null || events.filter((each) => each.event === event).length >= count,
    );
    if (failure !== null) throw failure;
  };
  await seen('following');
  // An archive that continues another one makes no backup of its own.
  await eventually('there is a backup', async () => (await listBackups(store, never)).backups.length > 0);
  /** Waits until everything up to an offset is stored. */
  const holds = (offset: number) =>
    eventually(`the archive holds offset ${offset}`, () =>
      events.findLast((each) => each.event === 'stored')?.offsets.every((stored) => stored >= offset),
    );
  const end = async () => {
    ending.abort();
    await kept;
  };
  return { store, events, seen, holds, end };
}
