import type { Contents } from './contents.ts';
import { Damage } from './damage.ts';
import { readInt32, readUint32 } from './integers.ts';
import type { KeyRecord } from './key-record.ts';
import { Listpack } from './listpack.ts';
import { endMark, PackedCursor, uncounted } from './packed-cursor.ts';
import type { StringReader } from './string-reader.ts';
import type { StringHead } from './strings.ts';
import { type Templates, templateOf } from './templates.ts';
import { Ziplist } from './ziplist.ts';

type PackedForm = 'listpack' | 'ziplist' | 'intset' | 'zipmap';

const headerSizes: Readonly<Record<PackedForm, number>> = { zipmap: 1, listpack: 6, intset: 8, ziplist: 10 };
/** Headers are at most this long. */
const headerBytes = 11;

/** An element of a hash is a field and its value, and with a TTL also that; of a sorted set a member and its score. */
function entriesPerElement({ type, encoding }: KeyRecord): number {
  if (type !== 'hash' && type !== 'zset') return 1;
  if (encoding === 'listpackex') return 3;
  // Its fields are in the template: only values follow.
  return encoding === 'template' ? 1 : 2;
}

/** A score as the server writes it where it is no whole number. */
export function scoreOf(text: string): number {
  if (text === 'inf' || text === '+inf') return Number.POSITIVE_INFINITY;
  return text === '-inf' ? Number.NEGATIVE_INFINITY : Number(text);
}

/** Small sets of whole numbers. */
class Intset extends PackedCursor {
  #width = 0;

  protected begin(start: number, end: number): void {
    if (end - start < 8) throw this.broken(start, 'integer set shorter than its header');
    const width = readUint32(this.blob, start);
    if (width !== 2 && width !== 4 && width !== 8) throw this.broken(start, `integer set of numbers of ${width} bytes`);
    if (readUint32(this.blob, start + 4) * width + 8 !== end - start)
      throw this.broken(start + 4, 'integer set with another size than its header says');
    this.#width = width;
    this.at = start + 8;
    this.limit = end;
  }

  next(): boolean {
    if (this.at >= this.limit) return false;
    if (this.#width === 2) this.number(this.blob.readInt16LE(this.at));
    else if (this.#width === 4) this.number(readInt32(this.blob, this.at));
    else this.number64(this.at);
    this.at += this.#width;
    this.taken++;
    return true;
  }
}

/** Hashes of Redis before 2.6, which newer ones still read. */
class Zipmap extends PackedCursor {
  protected begin(start: number, end: number): void {
    if (end - start < 2) throw this.broken(start, 'zipmap shorter than its header');
    this.at = start + 1;
    this.limit = end;
  }

  next(): boolean {
    const { blob, limit } = this;
    const begin = this.at;
    const isValue = this.taken % 2 === 1;
    if (begin >= limit) throw this.broken(limit - 1, 'zipmap without its end mark');
    const first = blob[begin] as number;
    if (first === endMark) {
      if (begin + 1 !== limit || isValue) throw this.broken(begin, 'zipmap that ends too early');
      return false;
    }
    let at = begin + 1;
    let length = first;
    if (first === 254) {
      if (at + 4 > limit) throw this.broken(begin, 'zipmap entry beyond the end');
      length = readUint32(blob, at);
      at += 4;
    }
    // The length of a value is followed by the number of unused bytes behind it.
    const free = isValue ? (blob[at++] ?? 0) : 0;
    if (at + length + free >= limit) throw this.broken(begin, 'zipmap entry beyond the end');
    this.text(at, length);
    this.at = at + length + free;
    this.taken++;
    return true;
  }
}

/** Values, and nodes of lists, that are stored as one packed string. */
export class PackedValues {
  readonly #strings: StringReader;
  readonly #templates: Templates;
  readonly #cursors = { listpack: new Listpack(), ziplist: new Ziplist(), intset: new Intset(), zipmap: new Zipmap() };

  constructor(strings: StringReader, templates: Templates) {
    this.#strings = strings;
    this.#templates = templates;
  }

  /** Reads a structure behind its head, and adds its contents to the record. */
  read(head: StringHead, form: PackedForm, record: KeyRecord): void {
    const strings = this.#strings;
    const { offset, stored, bytes: size } = head;
    const isTemplate = record.encoding === 'template';
    const entriesEach = entriesPerElement(record);
    if (strings.sink === null && !strings.isThorough) {
      strings.peekPacked(head, headerBytes);
      const entries = this.#count(form, offset);
      if (entries !== null) {
        strings.from.skip(stored);
        record.contentBytes += size;
        record.elements += isTemplate ? Math.max(0, entries - 1) : Math.floor(entries / entriesEach);
        return;
      }
    }
    strings.takePacked(head);
    const { bytes, start, end, isInFile } = strings.packed;
    // Offsets in the buffer become those in the file; in what was compressed only its begin can be named.
    const base = strings.from.offset - strings.from.at;
    try {
      const cursor = this.#cursors[form].open(bytes, start, end);
      if (isTemplate && strings.sink !== null) this.#giveTemplate(cursor, strings.sink, start);
      else give(cursor, strings.sink, record);
      if (cursor.taken % entriesEach !== 0)
        throw new Damage('structure', start, `${form} in which something is missing to its last element`);
      record.contentBytes += size;
      record.elements += isTemplate ? cursor.taken - 1 : cursor.taken / entriesEach;
    } catch (thrown) {
      if (thrown instanceof Damage)
        throw new Damage(thrown.kind, isInFile ? base + thrown.offset : offset, thrown.message);
      throw thrown;
    }
  }

  /** Values whose fields are in a template. The number of the template comes first. */
  #giveTemplate(cursor: PackedCursor, sink: Contents, offset: number): void {
    const fields = templateOf(this.#templates, cursor.next() && cursor.isInteger ? cursor.integer : -1, offset);
    for (const field of fields) {
      if (!cursor.next()) break;
      sink.text(field, 0, field.length, true);
      cursor.toText();
      sink.text(cursor.bytes, cursor.start, cursor.end, true);
      sink.element(null);
    }
    if (cursor.next() || cursor.taken !== fields.length + 1)
      throw new Damage('structure', offset, 'another number of values than its template has fields');
  }

  /** The number of entries in the structure's header; null if it has none. */
  #count(form: PackedForm, offset: number): number | null {
    const { bytes, start, end } = this.#strings.packed;
    if (end - start < headerSizes[form]) throw new Damage('structure', offset, `${form} shorter than its header`);
    if (form === 'intset') return readUint32(bytes, start + 4);
    if (form === 'zipmap') return (bytes[start] as number) < 254 ? 2 * (bytes[start] as number) : null;
    const count = bytes.readUInt16LE(start + (form === 'listpack' ? 4 : 8));
    return count === uncounted ? null : count;
  }
}

function give(cursor: PackedCursor, sink: Contents | null, { type, encoding }: KeyRecord): void {
  if (sink === null) {
    while (cursor.next());
    return;
  }
  const text = () => {
    cursor.toText();
    sink.text(cursor.bytes, cursor.start, cursor.end, true);
  };
  while (cursor.next()) {
    text();
    if (type === 'hash') {
      if (!cursor.next()) return;
      text();
      if (encoding === 'listpackex') {
        if (!cursor.next()) return;
        sink.element(cursor.isInteger && cursor.integer > 0 ? cursor.integer : null);
        continue;
      }
    } else if (type === 'zset') {
      if (!cursor.next()) return;
      sink.element(
        cursor.isInteger ? cursor.integer : scoreOf(cursor.bytes.toString('latin1', cursor.start, cursor.end)),
      );
      continue;
    }
    sink.element(null);
  }
}
