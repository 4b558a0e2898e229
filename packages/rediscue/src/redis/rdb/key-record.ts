export type ValueType = 'string' | 'list' | 'set' | 'zset' | 'hash' | 'stream' | 'module' | 'array' | 'pathhash';

/** The encoding of a value in the server's memory, as far as the file shows it: the words of `OBJECT ENCODING`. */
export type Encoding =
  | 'int'
  | 'embstr'
  | 'raw'
  | 'listpack'
  | 'listpackex'
  | 'ziplist'
  | 'zipmap'
  | 'intset'
  | 'quicklist'
  | 'linkedlist'
  | 'hashtable'
  | 'skiplist'
  | 'stream'
  | 'module'
  | 'template'
  | 'array'
  | 'pathhash';

/** The name that a module gave its data type, as `TYPE` prints it: `vectorset`. */
export type ModuleType = string & { readonly isModuleType: true };

/** The details of one key. The object is reused for the next key: copy what you keep. */
export class KeyRecord {
  db = 0;
  type: ValueType = 'string';
  encoding: Encoding | ModuleType = 'raw';
  /** Value type of the file's format. */
  rdbType = 0;
  /** Unix time in milliseconds; null: it never expires. */
  expiresAt: number | null = null;
  /** Seconds since it was last used, where the server kept that (an LRU policy). */
  idleSeconds: number | null = null;
  /** Logarithmic counter of its use, 0 to 255, where the server kept that (an LFU policy). */
  frequency: number | null = null;
  /** Items, members, fields or entries; 1 for a string, 0 for a module's value, which only the module can count. */
  elements = 0;
  /** Bytes of the value as it is unpacked: for a string its length, for packed encodings the structure's. */
  contentBytes = 0;
  /** Bytes in the file: key, value, and the fields before them about this key. */
  fileBytes = 0;
  /** Offset in the file of the value, behind the key, and its length there. */
  valueOffset = 0;
  valueBytes = 0;
  /** Estimate of what `MEMORY USAGE key SAMPLES 0` says on a 64-bit server with jemalloc. */
  memoryBytes = 0;

  /** The buffer with the key's bytes; valid only during the call that receives this record. */
  keyBuffer: Buffer = Buffer.alloc(0);
  keyStart = 0;
  keyEnd = 0;

  /** The key's bytes, as a view that is valid as long as the call that was given this record. */
  get key(): Buffer {
    return this.keyBuffer.subarray(this.keyStart, this.keyEnd);
  }

  get keyBytes(): number {
    return this.keyEnd - this.keyStart;
  }
}
