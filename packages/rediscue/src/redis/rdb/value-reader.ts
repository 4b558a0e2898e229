import {
  ArrayCells,
  type Collection,
  Items,
  ListNodes,
  Pairs,
  Scores,
  TemplateValues,
  TimedFields,
} from './collections.ts';
import type { Contents } from './contents.ts';
import type { KeyRecord } from './key-record.ts';
import { embeddedBytes, integerMemory, keyMemory, packedMemory, stringMemory, valueStringMemory } from './memory.ts';
import { readModuleKey } from './module-values.ts';
import { PackedValues } from './packed-values.ts';
import { serverMemory, type Writer } from './server-memory.ts';
import { readStream } from './streams.ts';
import type { StringReader } from './string-reader.ts';
import { readCount, readString, readStringHead, readTime } from './strings.ts';
import type { Templates } from './templates.ts';
import type { Form, RdbType } from './value-types.ts';
import { type ByteWindow, once, repeat, type Walk } from './window.ts';

/** Hashes of Valkey 9.2 with fields under paths. An element is the path, the field and the value. */
function* readPathHash(strings: StringReader, record: KeyRecord): Walk {
  const { from } = strings;
  for (let paths = yield* once(from, () => readCount(from)); paths > 0; paths--) {
    let path = Buffer.alloc(0);
    const fields = yield* once(from, () => {
      path = Buffer.from(readString(from));
      return readCount(from);
    });
    record.elements += fields;
    record.memoryBytes += stringMemory(path.length);
    yield* repeat(from, 3 * fields, (index) => {
      if (index % 3 === 0) {
        strings.sink?.text(path, 0, path.length, true);
        return;
      }
      const bytes = strings.read(index % 3 === 2);
      record.contentBytes += bytes;
      record.memoryBytes += stringMemory(bytes);
    });
  }
}

/**
 * Reads keys with their values into one record, and gives contents to a sink that wants them. A key is begun, then gone
 * on with until it is whole: each step may throw `starved` and is then called again.
 */
export class ValueReader {
  readonly #strings: StringReader;
  readonly #packed: PackedValues;
  readonly #contents: Contents | null;
  readonly #record: KeyRecord;
  readonly #from: ByteWindow;
  readonly #snapshot: Writer;
  /** Known when the first key comes: then the snapshot has said who wrote it. */
  #memory: ReturnType<typeof serverMemory> | null = null;
  readonly #collections: Partial<Record<Form, Collection>>;
  #collection: Collection | null = null;
  /** To be filled as the file gives them. */
  readonly templates: Templates = new Map();
  #part = 0;
  #parts = 0;
  #isKeyKept = false;
  /** A key was begun and is not whole yet. */
  isOpen = false;

  constructor(strings: StringReader, record: KeyRecord, contents: Contents | null, snapshot: Writer) {
    this.#snapshot = snapshot;
    this.#strings = strings;
    this.#packed = new PackedValues(strings, this.templates);
    this.#contents = contents;
    this.#record = record;
    this.#from = strings.from;
    this.#collections = {
      items: new Items(strings, record),
      pairs: new Pairs(strings, record),
      scores: new Scores(strings, record),
      nodes: new ListNodes(strings, record, this.#packed, snapshot),
      template: new TemplateValues(strings, record, this.templates),
      array: new ArrayCells(strings, record),
      'timed-fields': new TimedFields(strings, record, false),
      'timed-fields-valkey': new TimedFields(strings, record, true),
    };
  }

  /**
   * Reads a key and the beginning of its value. Returns a walk for values that need one: streams and those of modules.
   */
  begin(type: RdbType): Walk | null {
    const walk = this.#begin(type);
    this.isOpen = true;
    return walk;
  }

  #begin({ type, form, encoding }: RdbType): Walk | null {
    const from = this.#from;
    const record = this.#record;
    const strings = this.#strings;
    this.#memory ??= serverMemory(this.#snapshot);
    this.#readKey();
    record.valueOffset = from.offset;
    record.type = type;
    record.encoding = encoding;
    record.elements = 0;
    record.contentBytes = 0;
    record.memoryBytes = keyMemory(record.keyBytes);
    strings.sink = this.#contents;
    this.#collection = null;
    this.#part = this.#parts = 0;
    switch (form) {
      case 'string':
        this.#readString();
        break;
      case 'template-listpack':
      case 'listpack':
      case 'ziplist':
      case 'intset':
      case 'zipmap': {
        // Hashes whose fields have times begin with the earliest of them.
        if (record.rdbType === 25) readTime(from);
        const head = readStringHead(from);
        if (strings.sink !== null || strings.isThorough) from.need(head.stored);
        this.#open();
        record.memoryBytes += packedMemory(head.bytes);
        this.#packed.read(head, form === 'template-listpack' ? 'listpack' : form, record);
        break;
      }
      case 'stream':
        this.#open();
        return readStream(strings, record, this.#memory.stream);
      case 'path-hash':
        this.#open();
        return readPathHash(strings, record);
      case 'module':
        this.#open();
        return readModuleKey(strings, record);
      default: {
        const collection = this.#collections[form] as Collection;
        this.#parts = collection.begin();
        this.#collection = collection;
        this.#open();
      }
    }
    return null;
  }

  /** Reads the parts that are left. Afterwards the key is whole. */
  goOn(): void {
    const from = this.#from;
    const collection = this.#collection;
    from.mark();
    if (collection !== null) {
      for (const parts = this.#parts; this.#part < parts; this.#part++) {
        from.mark();
        collection.part(this.#part);
      }
      from.mark();
    }
    from.arrive();
    collection?.end();
  }

  end(): void {
    this.isOpen = false;
    this.#strings.sink = null;
    if (this.#memory?.less) this.#record.memoryBytes -= this.#memory.less(this.#record);
    this.#contents?.end(this.#record);
  }

  #readString(): void {
    const from = this.#from;
    const record = this.#record;
    const head = readStringHead(from);
    this.#strings.expect(head);
    const isInteger = head.kind === 'integer' || (head.bytes <= 20 && isLongInteger(from, head.bytes));
    record.elements = 1;
    this.#open();
    const bytes = this.#strings.give(head, true);
    record.contentBytes = bytes;
    if (isInteger) {
      record.encoding = 'int';
      record.memoryBytes += integerMemory;
      return;
    }
    record.encoding = bytes <= embeddedBytes ? 'embstr' : 'raw';
    record.memoryBytes += valueStringMemory(bytes);
  }

  #readKey(): void {
    const from = this.#from;
    const record = this.#record;
    const length = from.byte();
    if (length < 0x40) {
      from.need(length);
      record.keyBuffer = from.buffer;
      record.keyStart = from.at;
      from.at += length;
      record.keyEnd = from.at;
      this.#isKeyKept = false;
      return;
    }
    from.at--;
    record.keyBuffer = readString(from);
    record.keyStart = 0;
    record.keyEnd = record.keyBuffer.length;
    this.#isKeyKept = false;
  }

  /** To be called before more bytes come: those of the key must outlive the buffer that they came in. */
  keepKey(): void {
    const record = this.#record;
    if (!this.isOpen || this.#isKeyKept) return;
    this.#isKeyKept = true;
    record.keyBuffer = Buffer.from(record.key);
    record.keyStart = 0;
    record.keyEnd = record.keyBuffer.length;
  }

  #open(): void {
    if (this.#contents !== null && !this.#contents.begin(this.#record)) this.#strings.sink = null;
  }
}

const zero = 0x30;

/**
 * Whether the next bytes are a whole number that a server holds as one: up to 64 bits, written without anything
 * needless.
 */
function isLongInteger(from: ByteWindow, length: number): boolean {
  from.need(length);
  const { buffer } = from;
  const isNegative = buffer[from.at] === 0x2d;
  const start = from.at + (isNegative ? 1 : 0);
  const end = from.at + length;
  const first = (buffer[start] as number) - zero;
  if (start === end || first > 9 || first < (length === 1 ? 0 : 1)) return false;
  for (let at = start; at < end; at++) {
    const digit = (buffer[at] as number) - zero;
    if (digit < 0 || digit > 9) return false;
  }
  if (end - start < 19) return true;
  const value = BigInt(buffer.toString('latin1', from.at, end));
  return BigInt.asIntN(64, value) === value;
}
