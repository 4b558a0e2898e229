/** An object's metadata, available without reading it. */
export interface StoredObject {
  name: string;
  bytes: number;
  modifiedAt: Date;
  /** When the file came here or was last changed, where a copy can keep `modifiedAt` of its original. */
  changedAt?: Date;
}

/** The size and hash of the stored bytes, computed while they were written. */
export interface PutResult {
  bytes: number;
  /** Of the content, in lower-case hexadecimal digits. */
  sha256: string;
}

export interface PutOptions {
  signal: AbortSignal;
  /**
   * Throws `store/already-there` instead of replacing an object. If two put at the same moment, one wins; in a bucket
   * of a service that doesn't know conditional writes, both may believe so.
   */
  ifAbsent?: boolean;
  /**
   * About how long the content is, where it is known: a bucket takes an object in parts, and their size bounds that of
   * the whole.
   */
  expectedBytes?: number;
}

export interface ListOptions {
  signal: AbortSignal;
  /** Gets each folder in the store that this user may not read. Without it, the list fails there. */
  onDenied?: ((folder: string, error: Error) => void) | undefined;
}

export interface GetOptions {
  signal: AbortSignal;
  /** The first byte that is wanted; the beginning when absent. */
  from?: number;
  /** How many are wanted; all that follow when absent. */
  length?: number;
}

/**
 * A place that stores backups. Names are relative paths of letters, digits and `._=+-`, separated by `/`; no part
 * begins with a dot. Every method throws `store/…` errors, and the signal's reason when it is aborted.
 */
export interface BackupStore {
  /** As a person names it, without any secret: `/var/backups/redis`, `s3://bucket/prefix`. */
  readonly address: string;
  /** The same with its settings, such as `?endpoint=…`. Only this one opens the same store again. */
  readonly fullAddress: string;
  /**
   * Throws `store/missing` where the folder or bucket itself does not exist. To the other methods a folder that nothing
   * was put in yet is an empty one.
   */
  assertExists(options: { signal: AbortSignal }): Promise<void>;
  /**
   * The object is there whole when this resolves, on stable storage, and is not there at all, or is as it was, when it
   * rejects or the process dies.
   */
  put(name: string, content: AsyncIterable<Uint8Array>, options: PutOptions): Promise<PutResult>;
  /** Reads no faster than it is asked. Throws `store/not-there`. */
  get(name: string, options: GetOptions): AsyncIterable<Buffer>;
  /**
   * Everything whose name begins with the prefix, in the order of the names' characters. Unfinished objects are left
   * out.
   */
  list(prefix: string, options: ListOptions): AsyncIterable<StoredObject>;
  /** When this resolves, there is no object of that name. It may have been missing before. */
  remove(name: string, options: { signal: AbortSignal }): Promise<void>;
  /** If this folder is a symbolic link, removes the link. Its files stay where they are. */
  removeLink?(folder: string): Promise<void>;
  /**
   * Removes what interrupted puts left behind, for names that begin with the prefix, and returns how many there were:
   * others may also use the store. `before` has to be so long ago that no put from then still runs.
   */
  removeUnfinished(prefix: string, before: Date, options: { signal: AbortSignal }): Promise<number>;
}
