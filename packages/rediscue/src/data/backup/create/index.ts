import { version } from '../../../common/version.ts';
import type { Target } from '../../../redis/target/index.ts';
import { manifestOf, newId, originOf } from '../catalogue/identity.ts';
import { type ContentTransform, encryptedEnding } from '../encryption/index.ts';
import { type Manifest, sealed } from '../format/manifest.ts';
import { notDumped } from '../format/not-dumped.ts';
import { discard, jsonContent, sweep } from '../format/objects.ts';
import { isBeingRestored } from '../restore/in-progress.ts';
import { findSources, type SourceGroup } from '../sources/find.ts';
import { Pace } from '../sources/pace.ts';
import { guardSpace } from '../sources/server-disk.ts';
import type { BackupStore } from '../stores/index.ts';
import { watchSlots } from './moved-slots.ts';
import { type Follow, openShard, saveShard } from './shard.ts';

export interface CreateRequest {
  target: Target;
  /** Those that `findSources` found, if it was asked before. */
  groups?: readonly SourceGroup[];
  store: BackupStore;
  /** Null: it is not encrypted. */
  encrypt: ContentTransform | null;
  /** Taken for an incident: it is never pruned by age. */
  incident: boolean;
  /** For a safety copy: how the server of each shard is followed after its snapshot. */
  follow?: ((shard: number) => Follow) | undefined;
  /** Bytes that are taken from the servers in a second, all of them together; as fast as they come when absent. */
  maxPerSecond?: number | undefined;
  /**
   * Called with the bytes of all snapshots together. The total is null until every server has said how much it sends.
   */
  onProgress: (progress: { bytes: number; expectedBytes: number | null }) => void;
  signal: AbortSignal;
}

/**
 * Saves everything that the servers of a target hold. The manifest is written last: until then there is no backup, and
 * what was put is taken away again when anything fails.
 */
export async function createBackup({
  target,
  groups: known,
  store,
  encrypt,
  incident: isForIncident,
  follow,
  maxPerSecond,
  onProgress,
  signal,
}: CreateRequest): Promise<Manifest> {
  const createdAt = new Date();
  const started = performance.now();
  const sources = known ?? (await findSources(target, signal));
  const isHalfRestored = async () => !isForIncident && (await isBeingRestored(target, sources, store, signal));
  const wasRestoring = await isHalfRestored();
  const id = newId(createdAt, isForIncident || wasRestoring);
  const assertSpace = await guardSpace(store.address, target, signal, { groups: sources });
  const { groups, assertStill } = await watchSlots(sources, target, signal);
  // When one part fails, the others are not waited for.
  const failed = new AbortController();
  const working = AbortSignal.any([signal, failed.signal]);
  const pace = maxPerSecond === undefined ? null : new Pace(maxPerSecond);
  const progress = groups.map(() => ({ bytes: 0, expected: null as number | null }));
  const files = groups.map(
    (_, index) =>
      `${id}/${groups.length === 1 ? 'data' : `shard-${index + 1}`}.rdb.zst${encrypt === null ? '' : encryptedEnding}`,
  );
  let swept: Promise<void> = Promise.resolve();
  try {
    const opened = groups.map((group, index) => openShard(group, target, working, follow?.(index)));
    const shards = opened.map((shard, index) =>
      saveShard(shard, {
        store,
        file: files[index] as string,
        encrypt,
        pace,
        assertSpace,
        onBytes: (bytes, expected) => {
          const own = progress[index] as (typeof progress)[number];
          own.bytes += bytes;
          own.expected = expected;
          const isKnown = progress.every((each) => each.expected !== null);
          onProgress({
            bytes: sum(progress.map((each) => each.bytes)),
            expectedBytes: isKnown ? sum(progress.map((each) => each.expected ?? 0)) : null,
          });
        },
        signal: working,
      }),
    );
    // The snapshots take longest: everything else waits until they were asked for.
    const extras = Promise.allSettled(opened).then(async () => {
      const { saveExtras } = await import('../extras/index.ts');
      return saveExtras({ groups, target, store, id, encrypt, signal: working });
    });
    // Nothing else is in its way now, and nobody has to wait for it at the end. If the clock was set meanwhile, our own
    // files must not seem old.
    swept = Promise.allSettled(opened).then(() =>
      sweep(store, working, new Date(Math.min(createdAt.getTime(), Date.now()))).catch(() => undefined),
    );
    // A server may take seconds until it begins its snapshot.
    const restoring = Promise.allSettled(opened).then(() => wasRestoring || isHalfRestored());
    const [beside, wasBegunInRestore, ...saved] = await allOrNone([extras, restoring, ...shards], failed);
    const isScanned = saved.some(({ shard }) => shard.replicationId === '');
    const isDuringRestore = wasBegunInRestore || (isScanned && (await isHalfRestored()));
    const unchecked = await assertStill();
    const manifest: Manifest = {
      schema: 1,
      id,
      createdAt: createdAt.toISOString(),
      durationMs: Math.round(performance.now() - started),
      incident: isForIncident || isDuringRestore,
      ...(isDuringRestore && { isDuringRestore }),
      target: originOf(target),
      server: saved[0]?.server ?? { software: 'redis', version: null },
      writtenBy: version,
      compression: 'zstd',
      encryption: encrypt === null ? null : 'age',
      shards: saved.map(({ shard }) => shard),
      ...beside,
      notSaved: [...unchecked, ...beside.notSaved, ...withoutRepeats(saved.flatMap(({ notSaved }) => notSaved))],
    };
    await store.put(manifestOf(id), jsonContent(sealed(manifest)), { signal, ifAbsent: true });
    await swept;
    return manifest;
  } catch (error) {
    failed.abort();
    await swept;
    await discard(store, `${id}/`);
    throw error;
  }
}

/** Each shard has time series of its own. All else that shards lack is said once. */
const withoutRepeats = (all: Manifest['notSaved']): Manifest['notSaved'] =>
  all.filter(({ what }, index) => what === notDumped.rules || all.findIndex((each) => each.what === what) === index);

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);

/** Waits until all have ended, so that nothing runs on after the first failure, which is thrown. */
async function allOrNone<T extends readonly Promise<unknown>[]>(
  work: readonly [...T],
  failed: AbortController,
): Promise<{ -readonly [K in keyof T]: Awaited<T[K]> }> {
  let first: { error: unknown } | null = null;
  await Promise.all(
    work.map((each) =>
      each.catch((error: unknown) => {
        first ??= { error };
        failed.abort();
      }),
    ),
  );
  if (first !== null) throw (first as { error: unknown }).error;
  return Promise.all(work);
}
