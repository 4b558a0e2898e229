import { Crc64 } from './crc64.ts';
import type { KeyRecord } from './key-record.ts';
import { SnapshotReader, type SnapshotReport } from './read-snapshot.ts';
import { TemplateHashes } from './template-hashes.ts';

interface DumpSinks {
  /** Whether a key is wanted; the record is valid as long as the call. */
  wants?: (key: KeyRecord) => boolean;
  /**
   * A key with its value as DUMP gives and RESTORE takes it. The record is valid as long as the call, the value may be
   * kept.
   */
  onDump: (key: KeyRecord, dump: Buffer) => void;
  onLibrary?: (code: Buffer) => void;
}

/**
 * The format versions that brought new types of values, the newest first. A server takes a dump of any version up to
 * its own, so that an older one, or Valkey, takes whatever it knows. Source: `rdb.h` of each release.
 */
const typesSince: readonly (readonly [type: number, version: number])[] = [
  [22, 12],
  [20, 11],
  [16, 10],
  [15, 9],
];

/** Valkey's own formats begin here. */
const firstOfValkey = 80;
/** Behind these types come those of later versions, or of Valkey alone. */
const newestKnown = { redis: 25, valkey: 21 };

/** The oldest version that knows a type of value. */
const versionOf = (type: number, version: number): number =>
  type > newestKnown[version < firstOfValkey ? 'redis' : 'valkey']
    ? version
    : Math.min(version, typesSince.find(([first]) => type >= first)?.[1] ?? 8);

/** Redis 8.10 */
const firstWithTemplates = 15;

/** The footer of a dump: version of the format and checksum. Source: `createDumpPayload` of the server. */
const footerBytes = 10;

/**
 * Cuts a snapshot that is pushed into it into dumps of single keys. Memory holds the value that is being read, and no
 * other.
 */
export class DumpReader {
  readonly #reader: SnapshotReader;
  /** Pushed chunks that may still be needed, and the offset of their first byte. */
  #kept: Buffer[] = [];
  #base = 0;
  #needed = 0;
  readonly #templateHashes: TemplateHashes | null;

  /** `version` is that of the snapshot's format. */
  constructor(version: number, { wants, onDump, onLibrary }: DumpSinks) {
    this.#templateHashes = version >= firstWithTemplates && version < firstOfValkey ? new TemplateHashes() : null;
    this.#reader = new SnapshotReader({
      onLibrary,
      ...(this.#templateHashes && { contents: this.#templateHashes }),
      onKey: (key) => {
        if (wants === undefined || wants(key)) onDump(key, this.#dump(key, version));
        this.#needed = key.valueOffset + key.valueBytes;
      },
    });
  }

  write(chunk: Buffer): void {
    this.#kept.push(chunk);
    this.#reader.write(chunk);
    if (this.#reader.isPassingOver) this.#kept = [];
    for (
      let first = this.#kept[0];
      first !== undefined && this.#base + first.length <= this.#needed;
      first = this.#kept[0]
    ) {
      this.#base += first.length;
      this.#kept.shift();
    }
  }

  end(): SnapshotReport {
    return this.#reader.end();
  }

  #dump({ rdbType, encoding, valueOffset, valueBytes }: KeyRecord, version: number): Buffer {
    if (encoding === 'template' && this.#templateHashes !== null) {
      const value = this.#templateHashes.plain();
      return sealed(Buffer.concat([value, Buffer.alloc(footerBytes)]), version);
    }
    const dump = Buffer.allocUnsafe(1 + valueBytes + footerBytes);
    dump[0] = rdbType;
    let to = 1;
    let start = this.#base;
    for (const piece of this.#kept) {
      const from = Math.max(0, valueOffset - start);
      const until = Math.min(piece.length, valueOffset + valueBytes - start);
      if (until > from) to += piece.copy(dump, to, from, until);
      start += piece.length;
      if (start >= valueOffset + valueBytes) break;
    }
    return sealed(dump, version);
  }
}

/** Writes the footer. */
function sealed(dump: Buffer, version: number): Buffer {
  const at = dump.length - footerBytes;
  dump.writeUInt16LE(versionOf(dump[0] as number, version), at);
  const checksum = new Crc64();
  checksum.update(dump, 0, at + 2);
  checksum.writeTo(dump, at + 2);
  return dump;
}
