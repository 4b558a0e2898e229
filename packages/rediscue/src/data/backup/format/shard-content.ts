import { createHash } from 'node:crypto';
import { type FileHandle, open } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import { encryptionErrors } from '../encryption/errors.ts';
import { type ContentTransform, encryptedEnding } from '../encryption/index.ts';
import { backupErrors } from '../errors.ts';
import type { BackupStore } from '../stores/index.ts';
import { decompressed } from './compression.ts';
import { Examination } from './examination.ts';
import type { Manifest, Shard } from './manifest.ts';

/** A store, and the decryption needed to read its backups. */
export interface ReadableStore {
  store: BackupStore;
  /** Opens what is encrypted; null where no key was given. */
  decrypt: ContentTransform | null;
}

/**
 * The snapshot of a shard as the server sent it, or another file of a backup. Throws `backup/unreadable` where a bit of
 * the object is not as it was put, at the latest at its end.
 */
export async function* shardContent(
  { store, decrypt }: ReadableStore,
  shard: Pick<Shard, 'file' | 'sha256'>,
  signal: AbortSignal,
): AsyncGenerator<Buffer> {
  const isEncrypted = shard.file.endsWith(encryptedEnding);
  if (isEncrypted && decrypt === null) throw encryptionErrors.noKey({});
  const unreadable = (why: string, cause?: Error) => backupErrors.unreadable({ file: shard.file, why }, { cause });
  const hash = createHash('sha256');
  async function* hashed(): AsyncGenerator<Buffer> {
    for await (const chunk of store.get(shard.file, { signal })) {
      hash.update(chunk);
      yield chunk;
    }
  }
  yield* decompressed(isEncrypted && decrypt !== null ? decrypt(hashed()) : hashed(), (cause) =>
    unreadable(`it can't be unpacked (${cause.message})`, cause),
  );
  if (hash.digest('hex') !== shard.sha256) throw unreadable('its SHA-256 is not the one in the manifest');
}

/**
 * Reads the beginning of an encrypted backup, as only this shows whether the key is the right one. Throws
 * `encryption/wrong-key`.
 */
export async function assertOpens(readable: ReadableStore, { shards }: Manifest, signal: AbortSignal): Promise<void> {
  const shard = shards.find(({ file }) => file.endsWith(encryptedEnding));
  if (shard === undefined) return;
  const content = shardContent(readable, shard, signal);
  try {
    await content.next();
  } finally {
    await content.return(undefined);
  }
}

/** The snapshot of a shard. Throws at its end, at the latest, where it does not hold what was saved. */
export async function* provenContent(
  readable: ReadableStore,
  shard: Shard,
  signal: AbortSignal,
  examination: Examination = new Examination(shard.sourceBytes),
): AsyncGenerator<Buffer> {
  for await (const chunk of shardContent(readable, shard, signal)) {
    examination.write(chunk);
    yield chunk;
  }
  const found = examination.end();
  if (found.damage !== null) throw backupErrors.unreadable({ file: shard.file, why: found.damage });
  // Another version may have analysed more of it, or less.
  if (!shard.notAnalysed && !found.notAnalysed) assertSame(shard, found);
}

/**
 * Writes a shard's snapshot into a file on stable storage, and checks that it holds what was saved.
 * `examination` takes its contents.
 */
export async function extractShard(
  readable: ReadableStore,
  shard: Shard,
  file: string,
  signal: AbortSignal,
  examination?: Examination,
): Promise<void> {
  await using handle = await open(file, 'wx', 0o600);
  for await (const chunk of provenContent(readable, shard, signal, examination)) await writeWhole(handle, chunk);
  await handle.sync();
}

async function writeWhole(handle: FileHandle, chunk: Buffer): Promise<void> {
  for (let at = 0; at < chunk.length;) at += (await handle.write(chunk, at)).bytesWritten;
}

type Contents = Pick<Shard, 'keys' | 'functions' | 'databases'>;

/** Throws `backup/different` with the first thing that is not equal. */
export function assertSame(saved: Contents, found: Contents): void {
  const differ = (what: string, before: unknown, after: unknown) => {
    if (!isDeepStrictEqual(before, after))
      throw backupErrors.different({ what: `${what}: ${shown(before)} saved, ${shown(after)} found` });
  };
  differ('keys', saved.keys, found.keys);
  differ('function libraries', saved.functions, found.functions);
  const databases = new Set([...saved.databases, ...found.databases].map(({ database }) => database));
  for (const number of databases) {
    const [before, after] = [saved, found].map(({ databases: all }) => all.find(({ database }) => database === number));
    differ(`keys of database ${number}`, before?.keys, after?.keys);
    differ(`keys with a TTL in database ${number}`, before?.expiring, after?.expiring);
    differ(`types in database ${number}`, before?.types, after?.types);
  }
}

function shown(value: unknown): string {
  if (value === undefined) return 'none';
  return typeof value === 'string' ? value.slice(0, 12) : JSON.stringify(value);
}
