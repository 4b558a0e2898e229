import { z } from 'zod';
import { digestOf } from './manifest-digest.ts';

/** Hexadecimal SHA-256. */
const sha256 = z.string().regex(/^[0-9a-f]{64}$/);
const count = z.number().int().nonnegative();

/** The key counts of a database. */
const Database = z.object({
  database: count,
  keys: count,
  /** Keys with a TTL. */
  expiring: count,
  /** Keys by type: `{ "string": 3, "hash": 1 }`. */
  types: z.record(z.string(), count),
});

/** A file of a backup. `sha256sum` and `zstd -d` (after `age -d`, if it is encrypted) work on it. */
const StoredFile = z.object({ file: z.string(), bytes: count, sha256 });

/** The snapshot of one server. A cluster's backup has one of each primary's. */
const Shard = StoredFile.extend({
  /** The source server's `host:port` and role. */
  source: z.object({ server: z.string(), role: z.enum(['primary', 'replica']) }),
  /** Its place in the history of the server's writes. */
  replicationId: z.string(),
  offset: count,
  /** Version of the RDB format, and length of the snapshot before compression. */
  rdbVersion: count,
  sourceBytes: count,
  keys: count,
  /** Function libraries in the snapshot. */
  functions: count,
  databases: z.array(Database),
  /**
   * Set if the snapshot has data in a format newer than the Rediscue that saved it. All data was saved, but the counts
   * only cover the data before this point and the totals that the server announced.
   */
  notAnalysed: z.object({ from: count, why: z.string() }).optional(),
  /** Slots of a cluster that it held, as ranges that include both ends. */
  slots: z.array(z.tuple([count, count])).nullable(),
  /** Made for a point in time: `slots` are those of the backup before it, and may have moved since. */
  hasEarlierSlots: z.boolean().optional(),
});
export type Shard = z.infer<typeof Shard>;

/** A file that is saved in addition to the data. */
const Extra = StoredFile.extend({
  what: z.enum(['acl', 'configuration', 'sentinel', 'indexes']),
  /** The part of the backup that it belongs to, counted from 0; null for what is of all of them. */
  shard: count.nullable(),
});
export type Extra = z.infer<typeof Extra>;

/** A backup's metadata. It is written last: files without a manifest are not a backup. */
export const Manifest = z.object({
  schema: z.literal(1),
  id: z.string(),
  createdAt: z.iso.datetime(),
  durationMs: z.number().nonnegative(),
  /** Taken for an incident: never pruned by age. */
  incident: z.boolean(),
  /** It may have only half of the data. It counts as taken for an incident, so it is never `latest`. */
  isDuringRestore: z.literal(true).optional(),
  /** The address of the target, without credentials and database. */
  target: z.string(),
  server: z.object({ software: z.enum(['redis', 'valkey']), version: z.string().nullable() }),
  /** Version of Rediscue that wrote it. */
  writtenBy: z.string(),
  compression: z.literal('zstd'),
  encryption: z.literal('age').nullable(),
  shards: z.array(Shard).min(1),
  extras: z.array(Extra),
  /** The parts that couldn't be saved, and why. */
  notSaved: z.array(z.object({ what: z.string(), why: z.string() })),
});
export type Manifest = z.infer<typeof Manifest>;

/** Null for what is no manifest, or is not as it was written. */
export function unsealed(stored: unknown): Manifest | null {
  if (typeof stored !== 'object' || stored === null) return null;
  const { digest, ...manifest } = stored as { digest?: unknown };
  // The first backups have no digest, and no unknown keys. If the name of the digest itself was damaged, it is an
  // unknown key.
  const read = (digest === undefined ? z.strictObject(Manifest.shape) : Manifest).safeParse(manifest);
  return read.success && (digest === undefined || digest === digestOf(manifest)) ? read.data : null;
}

/** The proof that a backup can be restored, in a file beside the manifest. The latest one counts. */
export const Verification = z.object({
  schema: z.literal(1),
  verifiedAt: z.iso.datetime(),
  /** The server that loaded it. */
  server: z.string(),
  keys: count,
  durationMs: z.number().nonnegative(),
  /**
   * From the first byte out of the store until a server answered with all of it; the parts of a cluster one after the
   * other.
   */
  recoveryMs: z.number().nonnegative(),
  /** False if a server loaded data that Rediscue could not compare: it is newer, or belongs to a module. */
  isCompared: z.boolean().optional(),
});
export type Verification = z.infer<typeof Verification>;
