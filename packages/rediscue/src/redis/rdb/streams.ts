import type { Contents, StreamId } from './contents.ts';
import { Damage } from './damage.ts';
import type { KeyRecord } from './key-record.ts';
import { Listpack } from './listpack.ts';
import type { StreamMemory } from './stream-memory.ts';
import { giveNode } from './stream-node.ts';
import type { StringReader } from './string-reader.ts';
import { readCount, readNumber, readString, readStringHead, readTime, type StringHead } from './strings.ts';
import { type ByteWindow, once, repeat, type Walk } from './window.ts';

const idBytes = 16;

/** Reads half of an identifier, which may use all 64 bits. */
function readHalf(from: ByteWindow, id: StreamId, at: number): void {
  if (from.byte() === 0x81) {
    from.take(8).copy(id, at);
    return;
  }
  from.at--;
  id.writeBigUInt64BE(BigInt(readNumber(from)), at);
}

function readId(from: ByteWindow): StreamId {
  const id = Buffer.alloc(idBytes);
  readHalf(from, id, 0);
  readHalf(from, id, 8);
  return id;
}

/** A counter that is -1 when it is not known. */
function readCounter(from: ByteWindow): number | null {
  const half = Buffer.alloc(8);
  readHalf(from, half, 0);
  const value = half.readBigInt64BE(0);
  return value < 0 ? null : Number(value);
}

/** Value types of streams and what each adds. They came with Redis 5.0, 7.0, 7.2, 8.6 and 8.8. */
const generations: Readonly<Record<number, number>> = { 15: 1, 19: 2, 21: 3, 26: 4, 27: 5 };

/** Reads a stream: nodes of entries, counters, consumer groups with their pending entries. */
export function* readStream(strings: StringReader, record: KeyRecord, memory: StreamMemory): Walk {
  const { from } = strings;
  const { sink } = strings;
  const generation = generations[record.rdbType] ?? 3;
  const cursor = new Listpack();

  const nodes = yield* once(from, () => readCount(from));
  record.memoryBytes += memory.stream(nodes);
  yield* repeat(from, nodes, () => {
    const offset = from.offset;
    const id = readString(from);
    if (id.length !== idBytes)
      throw new Damage('structure', offset, 'a stream node whose identifier is not 16 bytes long');
    const head = readStringHead(from);
    const { bytes } = head;
    if (sink === null && !strings.isThorough) from.skip(head.stored);
    else readNode(strings, head, cursor, id);
    record.contentBytes += bytes;
    record.memoryBytes += memory.entries(bytes);
  });

  record.elements = yield* once(from, () => {
    from.arrive();
    const length = readNumber(from);
    const lastId = readId(from);
    const isNewer = generation >= 2;
    if (isNewer) readId(from);
    const maxDeletedId = isNewer ? readId(from) : null;
    const entriesAdded = isNewer ? readNumber(from) : null;
    sink?.stream({ length, lastId, maxDeletedId, entriesAdded });
    return length;
  });

  for (let groups = yield* once(from, () => readCount(from)); groups > 0; groups--)
    yield* readGroup(strings, record, generation, memory);
  if (generation >= 4) yield* skipProducers(from, sink);
}

function* readGroup(strings: StringReader, record: KeyRecord, generation: number, memory: StreamMemory): Walk {
  const { from, sink } = strings;
  const pending = yield* once(from, () => {
    const name = Buffer.from(readString(from));
    const lastId = readId(from);
    const entriesRead = generation >= 2 ? readCounter(from) : null;
    const count = readCount(from);
    sink?.group({ name, lastId, entriesRead });
    return count;
  });
  record.memoryBytes += memory.group(pending);
  yield* repeat(from, pending, () => {
    from.need(idBytes + 8);
    const id = from.take(idBytes);
    const deliveredAt = readTime(from);
    const deliveries = readNumber(from);
    sink?.pending(id, deliveredAt, deliveries);
  });
  for (let consumers = yield* once(from, () => readCount(from)); consumers > 0; consumers--) {
    const owned = yield* once(from, () => {
      const name = Buffer.from(readString(from));
      const seenAt = readTime(from);
      const activeAt = generation >= 3 ? readTime(from) : null;
      const offset = from.offset;
      const count = readCount(from);
      if (count * idBytes > from.remaining)
        throw new Damage('cut', offset, 'a count points beyond the end of the file');
      sink?.consumer({ name, seenAt, activeAt });
      record.memoryBytes += memory.consumer(name.length, count);
      return count;
    });
    yield* repeat(from, owned, () => {
      const id = from.take(idBytes);
      sink?.owns(id);
    });
  }
  if (generation < 5) return;
  // Entries that were given back and belong to no consumer.
  const returned = yield* once(from, () => readCount(from));
  yield* repeat(from, returned, () => {
    from.take(idBytes);
  });
}

/** Skips the records with which a stream detects duplicate messages from producers. */
function* skipProducers(from: ByteWindow, sink: Contents | null): Walk {
  const producers = yield* once(from, () => {
    readNumber(from);
    readNumber(from);
    return readCount(from);
  });
  sink?.producers?.(producers);
  for (let left = producers; left > 0; left--) {
    const sent = yield* once(from, () => {
      readString(from);
      return readCount(from);
    });
    yield* repeat(from, sent, () => {
      readString(from);
      readId(from);
    });
  }
  yield* once(from, () => readId(from));
}

/** Reads one node: a listpack. */
function readNode(strings: StringReader, head: StringHead, cursor: Listpack, base: StreamId): void {
  const { from, sink, packed } = strings;
  const { offset } = head;
  strings.takePacked(head);
  const fileBase = from.offset - from.at;
  try {
    cursor.open(packed.bytes, packed.start, packed.end);
    if (sink === null) while (cursor.next());
    else giveNode(cursor, base, sink);
  } catch (thrown) {
    if (thrown instanceof Damage)
      throw new Damage(
        thrown.kind,
        packed.isInFile && thrown.offset > 0 ? fileBase + thrown.offset : offset,
        `stream node: ${thrown.message}`,
      );
    throw thrown;
  }
}
