import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import { ContentDigest, type KeyRecord, readSnapshot } from '../../../redis/rdb/index.ts';
import { total } from '../format/contents.ts';
import { shardContent } from '../format/shard-content.ts';
import type { FilesBackup } from './backup-of-files.ts';
import type { DataFiles } from './data-files.ts';

/** A snapshot begins with the server's metadata. */
const headBytes = 4096;

/** The time of the data. A snapshot says when it was saved: the time of its file may be that of a copy. */
export async function savedAt(files: DataFiles): Promise<Date | null> {
  const file = files.kind === 'snapshot' ? files.file : files.files.at(-1);
  if (file === undefined) return null;
  if (files.kind === 'snapshot') {
    const { auxiliary } = await readSnapshot(createReadStream(file, { end: headBytes }));
    const own = new Date(1000 * Number(auxiliary.get('ctime')));
    if (own.getTime() > 0) return own;
  }
  return (await stat(file)).mtime;
}

/** A snapshot that may have the data that is wanted, beside the append-only file that was read. */
export interface OtherSnapshot {
  file: string;
  keys: number;
  at: Date;
}

/**
 * The append-only file of a folder may be left over from when it was on, or be an empty one that a server began instead
 * of loading its snapshot. `loaded`: its data.
 */
export async function otherSnapshot(
  files: DataFiles,
  loaded: Pick<FilesBackup, 'readable' | 'manifest'>,
  signal: AbortSignal,
): Promise<OtherSnapshot | null> {
  if (files.kind !== 'log' || files.beside === undefined) return null;
  const file = files.beside;
  const snapshot = await readSnapshot(file, { signal }).catch(() => null);
  signal.throwIfAborted();
  if (snapshot === null || snapshot.damage !== null || snapshot.keys === 0) return null;
  const [at, logAt] = [await savedAt({ kind: 'snapshot', file }), await savedAt(files)];
  if (at === null || logAt === null) return null;
  const { keys } = total(loaded.manifest);
  // While the append-only file is on, a newer snapshot has the same data.
  const isOther =
    at > logAt ? snapshot.keys !== keys || !(await hasSameValues(file, loaded, signal)) : snapshot.keys > 10 * keys;
  return isOther ? { file, keys: snapshot.keys, at } : null;
}

/** Leaves out what a replay may change: expiry by a millisecond, and streams with their delivery times. */
class ValueDigest extends ContentDigest {
  override begin(key: KeyRecord): boolean {
    return super.begin(Object.create(key, { expiresAt: { value: null } }) as KeyRecord);
  }

  override end(key: KeyRecord): void {
    if (key.type !== 'stream') super.end(key);
  }
}

async function hasSameValues(
  file: string,
  {
    readable,
    manifest: {
      shards: [shard],
    },
  }: Pick<FilesBackup, 'readable' | 'manifest'>,
  signal: AbortSignal,
): Promise<boolean> {
  const digestOf = async (source: string | AsyncIterable<Buffer>) => {
    const contents = new ValueDigest();
    await readSnapshot(source, { contents, signal });
    return contents.result().databases;
  };
  if (shard === undefined) return false;
  return isDeepStrictEqual(await digestOf(file), await digestOf(shardContent(readable, shard, signal)));
}
