import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { isRediscueError, RediscueError } from '../../common/errors/errors.ts';
import { isSystemError, reason } from '../../common/errors/system-error.ts';
import { ContentDigest } from '../../redis/rdb/index.ts';
import { damageOf, verificationOf } from './catalogue/identity.ts';
import { encryptionErrors } from './encryption/errors.ts';
import { backupErrors } from './errors.ts';
import { Examination } from './format/examination.ts';
import type { Extra, KeptBackup, Shard, Verification } from './format/manifest.ts';
import { discard, jsonContent } from './format/objects.ts';
import { assertSame, extractShard, type ReadableStore, shardContent } from './format/shard-content.ts';
import { SnapshotServer } from './scratch/snapshot-server.ts';
import { storeErrors } from './stores/errors.ts';
import { assertScratchTakes, fullDisk } from './stores/no-room.ts';

/** Errors that mean the backup itself is damaged, not just that this machine can't read it. */
const disproofs: readonly string[] = [
  backupErrors.table.unreadable,
  backupErrors.table.different,
  encryptionErrors.table.damaged,
  storeErrors.table.notThere,
].map(({ code }) => code);

export interface VerifyRequest {
  readable: ReadableStore;
  backup: KeptBackup;
  /** The server program that loads it. */
  program: string;
  /** Folder in which the scratch server gets one of its own, as large as the snapshot. */
  scratch: string;
  onStep: (step: string) => void;
  signal: AbortSignal;
}

/**
 * Loads a backup into a scratch server, lets that server write down what it holds, and compares. The proof is put
 * beside the backup.
 */
export async function verifyBackup({
  readable,
  backup: { manifest },
  program,
  scratch,
  onStep,
  signal,
}: VerifyRequest): Promise<Verification> {
  const started = performance.now();
  let server = '';
  let recoveryMs = 0;
  let keys = 0;
  let isCompared = true;
  const files = [...manifest.extras, ...manifest.shards];
  let proven = 0;
  try {
    for (const extra of manifest.extras) {
      await readThrough(shardContent(readable, extra, signal));
      proven += 1;
    }
    // One after the other: each needs the memory of its data.
    for (const [index, shard] of manifest.shards.entries()) {
      const of = manifest.shards.length === 1 ? '' : ` ${index + 1} of ${manifest.shards.length}`;
      const verified = await verifyShard(readable, shard, program, scratch, (step) => onStep(`${step}${of}`), signal);
      proven += 1;
      server = verified.server;
      recoveryMs += verified.recoveryMs;
      keys += verified.keys;
      isCompared &&= verified.isCompared;
    }
  } catch (thrown) {
    if (isSystemError(thrown))
      throw backupErrors.notWritten({ folder: scratch, why: reason(thrown), isScratch: true }, { cause: thrown });
    const error = await orDamage(thrown, readable, files[proven], proven > 0, signal);
    if (isRediscueError(error) && disproofs.includes(error.code)) {
      const damage = { at: new Date().toISOString(), code: error.code, why: error.message };
      await readable.store.put(damageOf(manifest.id), jsonContent(damage), { signal }).catch(() => undefined);
      // An earlier proof is none any more.
      await discard(readable.store, verificationOf(manifest.id));
    }
    throw error;
  }
  const verification: Verification = {
    schema: 1,
    verifiedAt: new Date().toISOString(),
    server,
    keys,
    durationMs: Math.round(performance.now() - started),
    recoveryMs: Math.round(recoveryMs),
    ...(!isCompared && { isCompared }),
  };
  await readable.store
    .put(verificationOf(manifest.id), jsonContent(verification), { signal })
    .catch((error: unknown) => {
      if (!isRediscueError(error) || error.code !== storeErrors.table.failed.code || signal.aborted) throw error;
      const message = `the backup passed the check, but that can't be recorded: ${error.message}`;
      const hint =
        fullDisk(error) === null
          ? "You can restore this backup. `list` and `prune` won't know of this check until you repeat it with a " +
            'store that can be written to.'
          : 'You can restore this backup, but `prune` needs the record. Free some space, or move the folder of the ' +
            'oldest backup to another disk. Then verify again.';
      throw new RediscueError(error.code, error.exit, message, hint, { cause: error });
    });
  // Only if it is there: many accounts for backups may not delete.
  for await (const { name } of readable.store.list(damageOf(manifest.id), { signal }))
    await readable.store.remove(name, { signal });
  return verification;
}

/**
 * If the beginning of a file was changed, no key opens it. It is damaged if the same key has opened another file, or if
 * its bytes are not those that were stored.
 */
async function orDamage(
  error: unknown,
  { store }: ReadableStore,
  file: Extra | Shard | undefined,
  isRightKey: boolean,
  signal: AbortSignal,
): Promise<unknown> {
  if (!isRediscueError(error) || error.code !== encryptionErrors.table.wrongKey.code || file === undefined)
    return error;
  const hash = createHash('sha256');
  if (!isRightKey) for await (const chunk of store.get(file.file, { signal })) hash.update(chunk);
  return !isRightKey && hash.digest('hex') === file.sha256
    ? error
    : backupErrors.unreadable(
        { file: file.file, why: "it has the right key, but the backup can't be decrypted with it" },
        { cause: error },
      );
}

async function readThrough(content: AsyncIterable<Buffer>): Promise<void> {
  for await (const _ of content);
}

async function verifyShard(
  readable: ReadableStore,
  shard: Shard,
  program: string,
  scratch: string,
  onStep: (step: string) => void,
  signal: AbortSignal,
): Promise<Pick<Verification, 'server' | 'recoveryMs' | 'keys'> & { isCompared: boolean }> {
  const started = performance.now();
  await assertScratchTakes(scratch, shard.sourceBytes);
  await using server = await SnapshotServer.prepare(program, scratch, signal);
  onStep('reading the snapshot');
  const [saved, loaded] = [new ContentDigest(), new ContentDigest()];
  const source = new Examination(shard.sourceBytes, saved);
  await extractShard(readable, shard, server.snapshotFile, signal, source);
  onStep('loading it into a scratch server');
  await server.load(databasesFor(shard));
  const recoveryMs = performance.now() - started;
  onStep('comparing what the server holds');
  const examination = new Examination(null, loaded);
  for await (const chunk of createReadStream(await server.save(), { highWaterMark: 256 * 1024, signal }))
    examination.write(chunk as Buffer);
  const found = examination.end();
  const isCompared = !source.end().notAnalysed && !found.notAnalysed;
  if (isCompared && !shard.notAnalysed) assertSame(shard, found);
  const [{ modules, ...before }, { modules: modulesAfter, ...after }] = [saved.result(), loaded.result()];
  if (isCompared && !isDeepStrictEqual(before, after)) throw backupErrors.different({ what: 'some values differ' });
  // Awaited here: the server ends with this block.
  return {
    server: await server.describe(),
    recoveryMs,
    keys: isCompared ? found.keys : await server.keys(),
    // Only the module knows whether other bytes mean other data.
    isCompared: isCompared && modules === modulesAfter,
  };
}

/** Data that was not analysed may be in any database. */
const databasesFor = ({ databases, notAnalysed }: Shard): number =>
  Math.max(notAnalysed ? 10_000 : 1, ...databases.map(({ database }) => database + 1));
