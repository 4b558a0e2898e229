import { createReadStream } from 'node:fs';
import { text } from 'node:stream/consumers';
import type { Target } from '../../../redis/target/index.ts';
import { usualNames } from '../../archive/commands/usual-names.ts';
import { replayedStream } from '../../archive/replay/index.ts';
import { manifestOf, newId } from '../catalogue/identity.ts';
import { findBackup } from '../catalogue/index.ts';
import { type ContentTransform, encryptedEnding } from '../encryption/index.ts';
import { type Manifest, type Shard, sealed } from '../format/manifest.ts';
import { discard, jsonContent } from '../format/objects.ts';
import { storeSnapshot } from '../format/of-snapshot.ts';
import type { ReadableStore } from '../format/shard-content.ts';
import { imageOf, verifyWithAnyProgram, withAnyProgram } from '../scratch/any-program.ts';
import { AppWrites } from './app-writes.ts';
import type { GapFiles, GapState } from './files.ts';

export interface CompleteRequest {
  readable: ReadableStore;
  encrypt: ContentTransform | null;
  target: Target;
  /** Asked only if there are writes to replay. */
  findScratch: () => Promise<{ program: string; scratch: string }>;
  signal: AbortSignal;
}

const latest = 'with-last-writes';
const onStep = (): void => undefined;

/**
 * Replays the recorded writes on their safety copy, in a temporary server. Returns the backup that has them; null if
 * there were none. It may be repeated after a crash.
 */
export async function completeCopy(files: GapFiles, state: GapState, request: CompleteRequest): Promise<string | null> {
  const { readable, target, findScratch, signal } = request;
  const { store } = readable;
  const writesOf = (index: number) => {
    const { from = null, changesFrom = null } = state.shards[index] ?? {};
    if (from === null || changesFrom === null) return null;
    const writes = new AppWrites(state.replaces, changesFrom - from);
    return { writes, stream: writes.read(createReadStream(files.streamOf(index), { signal })) };
  };
  const changed: number[] = [];
  for (const index of state.shards.keys()) {
    const recorded = writesOf(index);
    for await (const _ of recorded?.stream ?? []) if (recorded?.writes.hasWrites) break;
    if (recorded?.writes.hasWrites) changed.push(index);
  }
  if (changed.length === 0) return null;
  const { manifest: before } = await findBackup(store, state.id, signal);
  if (before.shards.some(({ file }) => file.includes(latest))) return before.id;
  let id = state.staysAsItIs ? newId(new Date(), true) : null;
  const { program, scratch } = await findScratch();
  const image = imageOf(target, signal);
  let software = before.server;
  const replayShard = async (each: string, shard: Shard, index: number): Promise<Shard> => {
    const stream = () => (changed.includes(index) ? (writesOf(index)?.stream ?? null) : null);
    const usualName = usualNames(null, target, signal);
    await using server = await replayedStream({
      readable,
      shard,
      stream,
      program: each,
      scratch,
      usualName,
      // After the restore has begun, the app's commands were for other data.
      mayRefuse: true,
      onStep,
      signal,
    });
    const saved = await server.save();
    // The server that the copy is of may not load a newer format.
    id ??= (await formatOf(saved)) === shard.rdbVersion ? before.id : newId(new Date(), true);
    const file = `${id}/shard-${index + 1}-${latest}.rdb.zst${request.encrypt === null ? '' : encryptedEnding}`;
    const { server: writer, ...stored } = await storeSnapshot(saved, file, store, request);
    if (id !== before.id) software = writer;
    // Without the restore's own commands, it has no place in the server's history.
    return { ...shard, ...stored, replicationId: '', offset: 0 };
  };
  const shards = [...before.shards];
  // The first result decides whether the others can stay as they are.
  for (const index of new Set([...changed, ...shards.keys()])) {
    const replay = (each: string) => replayShard(each, before.shards[index] as Shard, index);
    if (id !== before.id || changed.includes(index))
      shards[index] = await withAnyProgram(program, before.server.software, image, replay);
  }
  const extras = id === before.id ? before.extras : [];
  const manifest: Manifest = { ...before, id: id ?? before.id, server: software, shards, extras };
  await verifyWithAnyProgram(
    { readable, backup: { manifest, verified: null }, program, scratch, onStep, signal },
    image,
  );
  await store.put(manifestOf(manifest.id), jsonContent(sealed(manifest)), { signal });
  if (id === before.id) for (const index of changed) await discard(store, (before.shards[index] as Shard).file);
  return manifest.id;
}

/** A snapshot begins with `REDIS0011` or `VALKEY080`. */
const formatOf = async (file: string): Promise<number> =>
  Number(/\d+$/.exec(await text(createReadStream(file, { end: 8 })))?.[0]);
