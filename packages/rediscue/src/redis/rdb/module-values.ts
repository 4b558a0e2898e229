import { Damage } from './damage.ts';
import type { KeyRecord, ModuleType } from './key-record.ts';
import { longLength, moduleTypeIn } from './module-types.ts';
import type { StringReader } from './string-reader.ts';
import { readNumber, readStringHead } from './strings.ts';
import { type ByteWindow, once, type Walk } from './window.ts';

/** Bytes behind the announcement of a part: 1 and 2 are numbers of any length, 5 a string. */
const floatBytes: Readonly<Record<number, number>> = { 3: 4, 4: 8 };
const numberBytes = 8;

/**
 * A module's value: parts that are each announced by what they are, until the end mark. No module is needed to read it.
 * Only the module knows how much memory the value takes: `record` gets the bytes of its strings and numbers.
 */
export function* readModuleValue(
  strings: StringReader,
  record?: KeyRecord,
  onString?: (beginning: string) => void,
): Walk {
  const { from } = strings;
  const count = (bytes: number) => {
    if (record === undefined) return;
    record.contentBytes += bytes;
    record.memoryBytes += bytes;
  };
  for (;;) {
    const isOver = yield* once(from, () => {
      from.arrive();
      const start = from.at;
      const offset = from.offset;
      const part = readNumber(from);
      if (part === 0) return true;
      if (part === 5) {
        const beginning = onString === undefined ? '' : peekString(strings);
        count(strings.read(false));
        onString?.(beginning);
        return false;
      }
      if (part === 1 || part === 2) readNumber(from);
      else {
        const bytes = floatBytes[part];
        if (bytes === undefined) throw new Damage('structure', offset, `no part ${part} in a module's value`);
        from.need(bytes);
        from.at += bytes;
      }
      count(numberBytes);
      strings.sink?.text(from.buffer, start, from.at, true);
      return false;
    });
    if (isOver) return;
  }
}

/** The first three bytes of the next string, in hexadecimal. */
function peekString(strings: StringReader): string {
  const { from, packed } = strings;
  const start = from.at;
  strings.peekPacked(readStringHead(from), 3);
  from.at = start;
  return packed.bytes.toString('hex', packed.start, packed.end).slice(0, 6);
}

/** How Valkey Search begins the section of an index: the type 1, then field 2 or 3. Source: `rdb_section.proto`. */
const indexSections = ['080110', '08011a'];

/** The value of a key: the module's identifier, then what it saved. */
export function* readModuleKey(strings: StringReader, record: KeyRecord): Walk {
  const { from } = strings;
  record.encoding = (yield* once(from, () => readModuleType(from))) ?? record.encoding;
  yield* readModuleValue(strings, record);
  strings.sink?.element(null);
}

/**
 * Data of a module beside the keys. Returns how many search indexes it defines: RediSearch begins with their number.
 * Source: its `Indexes_RdbSave`.
 */
export function* skipModuleData(strings: StringReader): Walk<number> {
  const { from } = strings;
  const { type, count } = yield* once(from, () => {
    const type = readModuleType(from);
    const offset = from.offset;
    if (readNumber(from) !== 2) throw new Damage('structure', offset, "a module's data without the time it is for");
    readNumber(from);
    const start = from.at;
    const count = type === 'ft_index0' && readNumber(from) === 2 ? readNumber(from) : 0;
    from.at = start;
    return { type, count };
  });
  let indexes = count;
  const onString = (beginning: string) => {
    if (indexSections.includes(beginning)) indexes += 1;
  };
  yield* readModuleValue(strings, undefined, type === 'Vk-Search' ? onString : undefined);
  return indexes;
}

/** Null if the identifier is too short to have a name. */
function readModuleType(from: ByteWindow): ModuleType | null {
  if (from.byte() === longLength) return moduleTypeIn(from.take(8).readBigUInt64BE(0)) as ModuleType;
  from.at--;
  readNumber(from);
  return null;
}
