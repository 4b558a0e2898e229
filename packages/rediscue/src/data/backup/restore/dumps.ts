import { DumpReader, type KeyRecord } from '../../../redis/rdb/index.ts';
import { backupErrors } from '../errors.ts';
import type { Manifest } from '../format/manifest.ts';
import { type ReadableStore, shardContent } from '../format/shard-content.ts';
import { findStrays } from './stray-keys.ts';

export interface BackupToRead {
  readable: ReadableStore;
  manifest: Manifest;
  signal: AbortSignal;
}

interface Sinks {
  wants: (key: KeyRecord) => boolean;
  onDump: (key: KeyRecord, dump: Buffer) => void;
  /** Is awaited after each piece of the backup. */
  onPause?: () => Promise<void>;
}

/** Gives the keys of a backup with their values, each key once. Throws `backup/newer-data`. */
export async function readDumps(
  { readable, manifest, signal }: BackupToRead,
  { wants, onDump, onPause }: Sinks,
): Promise<void> {
  const strays = await findStrays(readable, manifest, signal);
  for (const shard of manifest.shards) {
    const reader = new DumpReader(shard.rdbVersion, {
      wants: (key) => !strays.isSkipped(shard, key) && wants(key),
      onDump,
    });
    for await (const chunk of shardContent(readable, shard, signal)) {
      reader.write(chunk);
      await onPause?.();
    }
    const { damage } = reader.end();
    if (damage !== null) throw backupErrors.newerData({ why: damage.reason });
  }
}
