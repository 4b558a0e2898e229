/**
 * Facts about one key, from a snapshot or a live server. The object is reused for the next key, and the bytes of the
 * name don't stay valid.
 */
export interface KeyFacts {
  db: number;
  /** The name is `keyBuffer` from `keyStart` to `keyEnd`. */
  keyBuffer: Buffer;
  keyStart: number;
  keyEnd: number;
  /** As `TYPE` says it. */
  type: string;
  /** As `OBJECT ENCODING` says it; null: not asked. */
  encoding: string | null;
  /** Unix time in milliseconds; null: it never expires; NaN: the server doesn't say. */
  expiresAt: number | null;
  /** Items, members, fields or entries; null: not counted. */
  elements: number | null;
  /** The key's size in the server's memory. */
  memoryBytes: number;
}
