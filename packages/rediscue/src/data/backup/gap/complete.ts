import { createReadStream } from 'node:fs';
import type { Target } from '../../../redis/target/index.ts';
import { replayedStream } from '../../archive/replay.ts';
import { usualNames } from '../../archive/usual-names.ts';
import { imageOf, verifyWithAnyProgram, withAnyProgram } from '../any-program.ts';
import { findBackup } from '../catalogue.ts';
import { type ContentTransform, encryptedEnding } from '../encryption/index.ts';
import { manifestOf, newId } from '../identity.ts';
import { type Manifest, type Shard, sealed } from '../manifest.ts';
import { discard, jsonContent } from '../objects.ts';
import { storeSnapshot } from '../of-snapshot.ts';
import type { ReadableStore } from '../shard-content.ts';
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
  const id = state.staysAsItIs ? newId(new Date(), true) : before.id;
  const { program, scratch } = await findScratch();
  const image = imageOf(target, signal);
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
      onStep,
      signal,
    });
    const file = `${id}/shard-${index + 1}-${latest}.rdb.zst${request.encrypt === null ? '' : encryptedEnding}`;
    const { server: _, ...stored } = await storeSnapshot(await server.save(), file, store, request);
    // Without the restore's own commands, it has no place in the server's history.
    return { ...shard, ...stored, replicationId: '', offset: 0 };
  };
  const shards: Shard[] = [];
  for (const [index, shard] of before.shards.entries()) {
    const replay = (each: string) => replayShard(each, shard, index);
    const isKept = id === before.id && !changed.includes(index);
    shards.push(isKept ? shard : await withAnyProgram(program, before.server.software, image, replay));
  }
  const manifest: Manifest = { ...before, id, shards, ...(id !== before.id && { extras: [] }) };
  await verifyWithAnyProgram(
    { readable, backup: { manifest, verified: null }, program, scratch, onStep, signal },
    image,
  );
  await store.put(manifestOf(id), jsonContent(sealed(manifest)), { signal });
  if (id === before.id) for (const index of changed) await discard(store, (before.shards[index] as Shard).file);
  return id;
}
