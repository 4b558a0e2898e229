import { createReadStream } from 'node:fs';
import { version } from '../../../common/version.ts';
import { newId } from '../catalogue/identity.ts';
import type { ContentTransform } from '../encryption/index.ts';
import { backupErrors } from '../errors.ts';
import type { BackupStore, PutResult } from '../stores/store.ts';
import { compressed } from './compression.ts';
import { Examination } from './examination.ts';
import type { Manifest } from './manifest.ts';

interface StoreOptions {
  /** Who wrote it, for an error. */
  server?: string;
  encrypt?: ContentTransform | null;
  signal: AbortSignal;
}

/** Puts a snapshot file into a store, and says what it holds. Throws `backup/snapshot-damaged`. */
export async function storeSnapshot(
  path: string,
  file: string,
  store: BackupStore,
  { server = 'the temporary server', encrypt, signal }: StoreOptions,
): Promise<PutResult & { file: string } & Omit<ReturnType<Examination['end']>, 'damage'>> {
  const examination = new Examination();
  async function* examined(): AsyncGenerator<Buffer> {
    for await (const chunk of createReadStream(path, { highWaterMark: 256 * 1024, signal })) {
      examination.write(chunk as Buffer);
      yield chunk as Buffer;
    }
  }
  const packed = compressed(examined());
  const { bytes, sha256 } = await store.put(file, encrypt ? encrypt(packed) : packed, { signal });
  const { damage, ...contents } = examination.end();
  if (damage !== null) throw backupErrors.snapshotDamaged({ server, why: damage, isFile: server === path });
  return { file, bytes, sha256, ...contents };
}

/** Makes a backup of a snapshot file. The manifest is returned, not stored, so no list of backups has it. */
export async function backupOfSnapshot(
  file: string,
  server: string,
  store: BackupStore,
  signal: AbortSignal,
): Promise<Manifest> {
  const at = new Date();
  const started = performance.now();
  const id = newId(at, true);
  const name = `${id}/shard-1.rdb.zst`;
  const { server: software, ...stored } = await storeSnapshot(file, name, store, { server, signal });
  const source = { server, role: 'primary' } as const;
  return {
    schema: 1,
    id,
    createdAt: at.toISOString(),
    durationMs: performance.now() - started,
    incident: true,
    target: `redis://${server}`,
    server: software,
    writtenBy: version,
    compression: 'zstd',
    encryption: null,
    extras: [],
    notSaved: [],
    shards: [{ ...stored, source, replicationId: '', offset: 0, slots: null }],
  };
}
