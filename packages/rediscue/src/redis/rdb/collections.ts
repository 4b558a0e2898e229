import { Damage } from './damage.ts';
import type { KeyRecord } from './key-record.ts';
import {
  arrayMemory,
  arraySliceCells,
  arraySliceMemory,
  arrayStringMemory,
  keyMemory,
  listMemory,
  listNodeMemory,
  packedMemory,
  skipListMemory,
  skipListNodeMemory,
  stringMemory,
  tableEntryMemory,
  tableMemory,
} from './memory.ts';
import { type PackedValues, scoreOf } from './packed-values.ts';
import type { StringReader } from './string-reader.ts';
import { readCount, readNumber, readStringHead, readTime } from './strings.ts';
import { type Templates, templateOf } from './templates.ts';
import type { ByteWindow } from './window.ts';

/**
 * Values that are stored as many parts, one after the other. If the bytes run out in a part, it is read again from its
 * start. So a part reads at most one string, at its end, and changes nothing before.
 */
export abstract class Collection {
  protected readonly strings: StringReader;
  protected readonly from: ByteWindow;
  protected readonly record: KeyRecord;

  constructor(strings: StringReader, record: KeyRecord) {
    this.strings = strings;
    this.from = strings.from;
    this.record = record;
  }

  /** Reads what comes before the parts. Returns their number. */
  begin(): number {
    const count = readCount(this.from);
    this.record.elements = count;
    return count;
  }

  abstract part(index: number): void;

  /** All parts were read: adds what the server's structure takes beside them. */
  abstract end(): void;

  /** Reads a string that has an allocation of its own in the server. */
  protected string(closes: boolean): void {
    const bytes = this.strings.read(closes);
    this.record.contentBytes += bytes;
    this.record.memoryBytes += stringMemory(bytes);
  }
}

/** Items of a list, or members of a set. */
export class Items extends Collection {
  part(): void {
    this.string(true);
  }
  end(): void {
    const { record } = this;
    record.memoryBytes +=
      record.type === 'list'
        ? listMemory + 32 * record.elements
        : tableMemory(record.elements) + tableEntryMemory * record.elements;
  }
}

/** Fields and values in turn. */
export class Pairs extends Collection {
  override begin(): number {
    return 2 * super.begin();
  }
  part(index: number): void {
    this.string(index % 2 === 1);
  }
  end(): void {
    const { elements } = this.record;
    this.record.memoryBytes += tableMemory(elements) + tableEntryMemory * elements;
  }
}

/** Members and scores in turn. */
export class Scores extends Collection {
  override begin(): number {
    return 2 * super.begin();
  }
  part(index: number): void {
    if (index % 2 === 0) this.string(false);
    else {
      const score = this.record.rdbType === 3 ? readTextScore(this.from) : readDouble(this.from);
      this.strings.sink?.element(score);
    }
  }
  end(): void {
    const { elements } = this.record;
    this.record.memoryBytes +=
      tableMemory(elements) + skipListMemory + (tableEntryMemory + skipListNodeMemory) * elements;
  }
}

function readDouble(from: ByteWindow): number {
  from.need(8);
  const value = from.buffer.readDoubleLE(from.at);
  from.at += 8;
  return value;
}

/** Scores as text behind a length byte; 253 to 255 mean NaN and the infinities. */
function readTextScore(from: ByteWindow): number {
  const length = from.byte();
  if (length < 253) return scoreOf(from.take(length).toString('latin1'));
  if (length === 253) return Number.NaN;
  return length === 254 ? Number.POSITIVE_INFINITY : Number.NEGATIVE_INFINITY;
}

/** Lists as nodes of many items each; since Redis 7.0 also of one large item. */
export class ListNodes extends Collection {
  readonly #packed: PackedValues;
  readonly #snapshot: { version: number | null };
  #nodes = 0;
  #isLarge = false;

  /** Of the snapshot only the version is asked. */
  constructor(strings: StringReader, record: KeyRecord, packed: PackedValues, snapshot: { version: number | null }) {
    super(strings, record);
    this.#packed = packed;
    this.#snapshot = snapshot;
  }

  override begin(): number {
    this.#nodes = readCount(this.from);
    return this.#nodes;
  }

  part(): void {
    const { from, record } = this;
    const offset = from.offset;
    const isOld = record.rdbType === 14;
    const container = isOld ? 2 : readNumber(from);
    this.#isLarge = container === 1;
    let bytes: number;
    if (this.#isLarge) {
      bytes = this.strings.read(true);
      record.contentBytes += bytes;
      record.elements++;
    } else {
      if (container !== 2) throw new Damage('structure', offset, `no list node of kind ${container}`);
      const head = readStringHead(from);
      bytes = head.bytes;
      this.#packed.read(head, isOld ? 'ziplist' : 'listpack', record);
    }
    record.memoryBytes += listNodeMemory(bytes);
  }

  end(): void {
    const { record } = this;
    record.memoryBytes += listMemory;
    // Since Redis 7.2 (format 11) a list of one small node is that node alone.
    if (this.#nodes !== 1 || this.#isLarge || (this.#snapshot.version ?? 0) < 11) return;
    record.encoding = 'listpack';
    record.memoryBytes = keyMemory(record.keyBytes) + packedMemory(record.contentBytes);
  }
}

/** Hashes whose fields may expire: time, field, value in Redis since 7.4; field, value, time in Valkey since 9. */
export class TimedFields extends Collection {
  readonly #isValkey: boolean;
  /** Released versions write each time as its distance from the earliest one, plus one. */
  #earliest: number | null = null;
  #expiresAt: number | null = null;

  constructor(strings: StringReader, record: KeyRecord, isValkey: boolean) {
    super(strings, record);
    this.#isValkey = isValkey;
  }

  override begin(): number {
    this.#earliest = this.record.rdbType === 24 ? readTime(this.from) : null;
    return (this.#isValkey ? 3 : 4) * super.begin();
  }

  part(index: number): void {
    const { from } = this;
    const part = this.#isValkey ? (index % 3) + 1 : index % 4;
    if (part === 0) {
      const time = readNumber(from);
      this.#expiresAt = time === 0 ? null : this.#absolute(time);
    } else if (part < 3) this.string(false);
    else {
      if (this.#isValkey) {
        const time = readTime(from);
        this.#expiresAt = time < 0 ? null : time;
      } else from.arrive();
      this.strings.sink?.element(this.#expiresAt);
    }
  }

  #absolute(time: number): number {
    return this.#earliest === null ? time : this.#earliest + time - 1;
  }

  end(): void {
    const { elements } = this.record;
    this.record.memoryBytes += tableMemory(elements) + (tableEntryMemory + 8) * elements;
  }
}

/** Hashes of Redis 8.10 that name a template and hold values alone. */
export class TemplateValues extends Collection {
  readonly #templates: Templates;
  #fields: readonly Buffer[] = [];

  constructor(strings: StringReader, record: KeyRecord, templates: Templates) {
    super(strings, record);
    this.#templates = templates;
  }

  override begin(): number {
    const { offset } = this.from;
    this.#fields = templateOf(this.#templates, readNumber(this.from), offset);
    this.record.elements = this.#fields.length;
    return 2 * this.#fields.length;
  }
  part(index: number): void {
    const field = this.#fields[index >> 1] as Buffer;
    if (index % 2 === 0) this.strings.sink?.text(field, 0, field.length, true);
    else this.string(true);
  }
  end(): void {
    this.record.memoryBytes += 8 * this.record.elements;
  }
}

/** Arrays of Redis 8.8: indexes and values, with numbers stored as numbers. */
export class ArrayCells extends Collection {
  #slice = -1;
  override begin(): number {
    this.#slice = -1;
    const count = super.begin();
    // The next insertion index, if one is stored.
    if (readNumber(this.from) === 1) readNumber(this.from);
    return 2 * count;
  }
  part(index: number): void {
    const { from, strings } = this;
    if (index % 2 === 0) {
      const position = readNumber(from);
      const slice = Math.floor(position / arraySliceCells);
      this.record.memoryBytes += arraySliceMemory(this.#slice, slice);
      this.#slice = slice;
      strings.giveText(String(position));
      return;
    }
    const offset = from.offset;
    const kind = readNumber(from);
    if (kind === 0 || kind === 3) {
      const bytes = strings.read(true);
      this.record.contentBytes += bytes;
      this.record.memoryBytes += arrayStringMemory(bytes);
      return;
    }
    if (kind > 3) throw new Damage('structure', offset, `no array value of kind ${kind}`);
    const bytes = from.take(8);
    strings.giveText(String(kind === 1 ? bytes.readBigInt64LE(0) : bytes.readDoubleLE(0)));
    strings.sink?.element(null);
  }
  end(): void {
    this.record.memoryBytes += arrayMemory(this.record.elements);
  }
}
