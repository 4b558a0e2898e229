/** Why a walk over a file ended early. Internal to this folder: the checks turn it into a `FileCheck`. */
export class Damage extends Error {
  /**
   * `cut`: something reaches beyond the end of the file. `unknown`: a type or opcode that this reader does not know.
   */
  readonly kind: 'structure' | 'cut' | 'unknown';
  /** Offset in the file at which it shows. */
  readonly offset: number;
  constructor(kind: Damage['kind'], offset: number, reason: string) {
    super(reason);
    this.name = 'Damage';
    this.kind = kind;
    this.offset = offset;
  }
}

/** The result of a check, in the form of the fact. */
export interface FileCheck {
  file: string;
  bytes: number;
  modifiedAt: string | null;
  state: 'ok' | 'damaged' | 'truncated' | 'format-too-new' | 'unreadable' | 'not-checked' | 'missing';
  /** The offset of the damage; null if only the checksum shows it, or there is none. */
  offset: number | null;
  /** Bytes behind the last whole item before the damage: what a cut there would lose. */
  lossBytes: number | null;
  reason: string | null;
  /** RDB version, or the kind of an append-only part. */
  version: string | null;
  /** Keys of a snapshot, commands of an append-only part; up to the damage when there is one. */
  keys: number | null;
  /** A snapshot with `VALKEY` in its header: no Redis loads it. */
  isValkey?: boolean;
  /** Its snapshot has a newer version than Rediscue knows fully, or is compressed. Rediscue doesn't repair it. */
  newerFormat?: 'version' | 'compressed';
  /** A key that a snapshot names twice. */
  repeatedKey?: string;
  /** The file ends in so many zero bytes, as after a power cut: they are no loss. */
  zeroBytes?: number;
  /** A part of a log is cut inside the snapshot that it begins with: no server loads it, even as the last part. */
  isInSnapshot?: true;
  /** Damage in a log that a server takes for a torn end: with aof-load-truncated, it drops all later writes. */
  looksTorn?: true;
}

export interface CheckOptions {
  signal?: AbortSignal | undefined;
  /** Ends with `not-checked` after this time. */
  deadlineMs?: number | undefined;
  /** Larger files are `not-checked`. */
  maxBytes?: number | undefined;
}
