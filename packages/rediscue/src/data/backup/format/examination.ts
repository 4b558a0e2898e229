import { type ContentDigest, isNewerThanReader, SnapshotReader } from '../../../redis/rdb/index.ts';
import { backupErrors } from '../errors.ts';
import type { Shard } from './manifest.ts';

interface ShardSummary
  extends Pick<Shard, 'rdbVersion' | 'sourceBytes' | 'keys' | 'functions' | 'databases' | 'notAnalysed'> {
  server: { software: 'redis' | 'valkey'; version: string | null };
  /** Why the snapshot cannot be trusted; null when it is whole and its checksum fits. */
  damage: string | null;
}

/** Collects statistics about a snapshot while it is streamed. */
export class Examination {
  readonly #reader: SnapshotReader;
  /** Keys by type, for each database. */
  readonly #types = new Map<number, Record<string, number>>();

  /**
   * `bytes`: the length of the snapshot, where it is known. `digest` takes every element of every value, which costs
   * several times what all else does: the checksum alone proves that the bytes are those that the server wrote.
   */
  constructor(bytes: number | null = null, digest: ContentDigest | null = null) {
    let database = Number.NaN;
    let types: Record<string, number> = {};
    this.#reader = new SnapshotReader({
      ...(bytes === null ? {} : { size: bytes }),
      ...(digest === null ? {} : { contents: digest, onLibrary: digest.library }),
      onKey: ({ db, type }) => {
        if (db !== database) {
          database = db;
          types = this.#types.get(db) ?? {};
          this.#types.set(db, types);
        }
        types[type] = (types[type] ?? 0) + 1;
      },
    });
  }

  get isImportingSlots(): boolean {
    return this.#reader.snapshot.isImportingSlots;
  }

  write(chunk: Buffer): void {
    this.#reader.write(chunk);
  }

  end(): ShardSummary {
    const report = this.#reader.end();
    const { version, valkey, auxiliary, bytes, libraries, damage } = report;
    // Not even its checksum can be compared, so it must not pass for a backup.
    if (report.isCompressed && damage !== null) throw backupErrors.newerFormat({ what: damage.reason });
    const isNewer = isNewerThanReader(report);
    const databases = [...report.databases].map(([database, { keys, announced, expiring }]) => ({
      database,
      keys: isNewer ? Math.max(keys, announced ?? 0) : keys,
      expiring,
      types: this.#types.get(database) ?? {},
    }));
    const valkeyVersion = auxiliary.get('valkey-ver');
    return {
      rdbVersion: version ?? 0,
      sourceBytes: bytes,
      keys: databases.reduce((sum, { keys }) => sum + keys, 0),
      functions: libraries,
      databases,
      ...(isNewer && damage !== null && { notAnalysed: { from: damage.offset, why: damage.reason } }),
      server: {
        software: valkey || valkeyVersion !== undefined ? 'valkey' : 'redis',
        version: valkeyVersion ?? auxiliary.get('redis-ver') ?? null,
      },
      damage: damage === null || isNewer ? null : `${damage.reason}, at byte ${damage.offset}`,
    };
  }
}
