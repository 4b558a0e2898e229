import { hasConsent, type Questions } from '../../common/command/consent.ts';
import type { Context, Progress } from '../../common/command/context.ts';
import { bytes } from '../../common/text/bytes.ts';
import { milliseconds } from '../../common/text/layout.ts';
import { backupTarget } from '../../stack/backup-target.ts';
import { conditionOf, recordFailure } from '../backup/catalogue/condition.ts';
import { findFullerBackup, fullerDocument } from '../backup/catalogue/emptied.ts';
import { originOf } from '../backup/catalogue/identity.ts';
import { listBackups } from '../backup/catalogue/index.ts';
import { isUnknownServer } from '../backup/catalogue/unknown-server.ts';
import { createBackup } from '../backup/create/index.ts';
import { letServerGoFirst } from '../backup/create/server-first.ts';
import { createEncryption, type EncryptionKeys } from '../backup/encryption/index.ts';
import { explainInterruption } from '../backup/explain-interruption.ts';
import { total } from '../backup/format/contents.ts';
import type { Manifest } from '../backup/format/manifest.ts';
import { findSources } from '../backup/sources/find.ts';
import { assertNoneLost } from '../backup/sources/own-snapshot.ts';
import { chosenStore } from '../backup/stores/chosen-store.ts';
import { storeErrors } from '../backup/stores/errors.ts';
import { type GoneFolder, goneFolder, rememberFolder } from '../backup/stores/known-folder.ts';
import { explainRights } from '../group/missing-right.ts';

export interface CreateRequest extends EncryptionKeys, Progress, Questions<GoneFolder> {
  /** A URL, or a name of rediscue.yaml. Default: the Redis that the project uses. */
  target?: string | undefined;
  store?: string | undefined;
  /** `prune` never deletes it. */
  incident?: boolean;
  /** Bytes that it reads from the servers. */
  maxPerSecond?: number | undefined;
}

export type CreateDocument = ReturnType<typeof documentOf>;

interface CreatedBackup {
  document: CreateDocument;
  manifest: Manifest;
  /** The address of the store. */
  store: string;
  /** An older backup with far more data. */
  fuller: Manifest | null;
  /** The server seems to have lost that data, and didn't just shrink as caches and queues do. */
  isEmptied: boolean;
}

/** `rediscue backup create` */
export async function backUp(request: CreateRequest, context: Context): Promise<CreatedBackup> {
  const { incident = false, maxPerSecond } = request;
  const target = await backupTarget(request.target, context, async (found) => {
    const { backups } = await listBackups(await chosenStore(request.store, context), context.signal);
    return backups.length > 0 && backups.every(({ manifest }) => manifest.target !== originOf(found));
  });
  const store = await chosenStore(request.store, context);
  // Backups also work for a user without a home folder.
  const gone = await goneFolder(store.address, context).catch(() => null);
  if (gone !== null) {
    const refusal = storeErrors.gone(gone);
    if (!(await hasConsent(gone, {}, refusal, request))) throw refusal;
  }
  const encrypt = await createEncryption(request);
  const started = performance.now();
  let seen = { bytes: 0, expectedBytes: null as number | null };
  using _ = request.progress?.(() => `Backing up ${target.fact.name}: ${transfer(seen, performance.now() - started)}`);
  const onProgress = (progress: typeof seen) => {
    seen = progress;
  };
  const { signal } = context;
  const create = async () => {
    const groups = await findSources(target, signal);
    await assertNoneLost(target, groups, signal);
    letServerGoFirst(groups);
    return createBackup({ target, groups, store, encrypt, incident, maxPerSecond, onProgress, signal });
  };
  const manifest = await explainInterruption(signal, 'no backup was saved', () =>
    create().catch(async (error: unknown) => {
      if (!(await isUnknownServer(target, store, signal).catch(() => false)))
        await recordFailure(store, error, signal, originOf(target));
      return explainRights(target)(error);
    }),
  );
  await rememberFolder(store.address, manifest.id, context).catch(() => undefined);
  // The backup is there, whether or not others can be read.
  const fuller = manifest.incident ? null : await findFullerBackup(store, manifest, signal).catch(() => null);
  const condition = fuller && (await conditionOf(store, signal).catch(() => null));
  const isEmptied = condition?.emptied.some(({ id }) => id === manifest.id) ?? false;
  return { document: documentOf(manifest, fuller), manifest, store: store.address, fuller, isEmptied };
}

/** What the contract promises, and each part of a cluster. */
function documentOf(manifest: Manifest, fuller: Manifest | null) {
  const { keys, stored, source } = total(manifest);
  const [first] = manifest.shards;
  return {
    schema: 1,
    id: manifest.id,
    bytes: stored,
    sourceBytes: source,
    keys,
    sha256: first?.sha256,
    server: manifest.server,
    replicationId: first?.replicationId,
    offset: first?.offset,
    durationMs: manifest.durationMs,
    shards: manifest.shards,
    notSaved: manifest.notSaved,
    ...(manifest.isDuringRestore && { isDuringRestore: true }),
    fullerBackup: fullerDocument(fuller),
  };
}

/** Bytes so far, their rate, and the time that is left where the whole is known. */
function transfer(
  { bytes: done, expectedBytes }: { bytes: number; expectedBytes: number | null },
  elapsedMs: number,
): string {
  if (done === 0) return 'waiting for the snapshot';
  const perMs = done / elapsedMs;
  const rate = `${bytes(Math.round(perMs * 1000))}/s`;
  if (expectedBytes === null) return `${bytes(done)}, ${rate}`;
  return (
    `${bytes(done)} of ${bytes(expectedBytes)}, ${rate}, ` +
    `${milliseconds(Math.max(0, expectedBytes - done) / perMs)} left`
  );
}
