/** Bytes that one call takes, a quarter of them in each lane. */
export const laneBytes = 16 * 1024;
export const lanes = [0, 1, 2, 3] as const;

// Layout of the memory: eight tables, the checksums of the lanes, and on the second page the bytes.
const tableBytes = 256 * 8;
const sumsAt = 8 * tableBytes;
const bytesAt = 64 * 1024;

/** The numbers that are needed here are positive: signed and unsigned ones are written alike. */
const number = (value: number): number[] =>
  value < 64 ? [value] : [(value & 127) | 128, ...number(Math.floor(value / 128))];
const section = (id: number, content: readonly number[]) => [id, ...number(content.length), ...content];

/** Instructions of WebAssembly that are used. Source: the binary format in its specification. */
const get = (local: number) => [0x20, local];
const set = (local: number) => [0x21, local];
const load = (offset: number) => [0x29, 3, ...number(offset)];
const store = (offset: number) => [0x37, 3, ...number(offset)];
const int32 = (value: number) => [0x41, ...number(value)];
const int64 = (value: number) => [0x42, ...number(value)];
const [xor, and, add, isLess, left, right, toInt32, loop, repeatIf, end] = [
  [0x85],
  [0x71],
  [0x6a],
  [0x49],
  [0x86],
  [0x88],
  [0xa7],
  [0x03, 0x40],
  [0x0d, 0],
  [0x0b],
] as const;

/** Locals: the position, the checksum of each lane, and a word. */
const at = 0;
const sumOf = (lane: number) => 1 + lane;
const word = 1 + lanes.length;

/** Looks up one byte of the word in its table, whose entries have eight bytes each. */
const entry = (byte: number) => [
  ...get(word),
  ...int64(Math.abs(8 * byte - 3)),
  ...(byte === 0 ? left : right),
  ...toInt32,
  ...int32(255 * 8),
  ...and,
  ...load((7 - byte) * tableBytes),
];

const code = [
  ...lanes.flatMap((lane) => [...int32(0), ...load(sumsAt + 8 * lane), ...set(sumOf(lane))]),
  ...loop,
  ...lanes.flatMap((lane) => [
    ...[...get(sumOf(lane)), ...get(at), ...load(bytesAt + lane * laneBytes), ...xor, ...set(word)],
    ...entry(0),
    ...[1, 2, 3, 4, 5, 6, 7].flatMap((byte) => [...entry(byte), ...xor]),
    ...set(sumOf(lane)),
  ]),
  ...[...get(at), ...int32(8), ...add, ...set(at), ...get(at), ...int32(laneBytes), ...isLess, ...repeatIf, ...end],
  ...lanes.flatMap((lane) => [...int32(0), ...get(sumOf(lane)), ...store(sumsAt + 8 * lane)]),
  ...end,
];
const [int32Type, int64Type] = [0x7f, 0x7e];
const body = [2, 1, int32Type, 1 + lanes.length, int64Type, ...code];

const program = Uint8Array.from([
  ...[0, 0x61, 0x73, 0x6d, 1, 0, 0, 0],
  // One function without parameters, and two pages of memory. Both are exported, as `f` and `m`.
  ...section(1, [1, 0x60, 0, 0]),
  ...section(3, [1, 0]),
  ...section(5, [1, 0, 2]),
  ...section(7, [2, 1, 0x66, 0, 0, 1, 0x6d, 2, 0]),
  ...section(10, [1, ...number(body.length), ...body]),
]);

export interface Crc64Lanes {
  /** Takes the bytes of all lanes into their checksums. */
  run(): void;
  /** Low and high halves in turn. */
  sums: Int32Array;
  bytes: Uint8Array;
}

/** The part that is used: only the types for browsers describe it. */
const { WebAssembly: machine } = globalThis as unknown as {
  WebAssembly?: {
    Module: new (program: Uint8Array) => object;
    Instance: new (module: object) => { exports: { f: () => void; m: { buffer: ArrayBuffer } } };
  };
};

/**
 * Computes four checksums at a time, with numbers of 64 bits: a processor waits for each step of a single one, and
 * JavaScript has only halves of such numbers. The tables are those for eight bytes at a time. Null where there is no
 * WebAssembly, as with `node --jitless`.
 */
export function crc64Lanes(low: Int32Array, high: Int32Array): Crc64Lanes | null {
  if (machine === undefined) return null;
  const { f, m } = new machine.Instance(new machine.Module(program)).exports;
  const tables = new Int32Array(m.buffer, 0, 2 * low.length);
  for (let index = 0; index < low.length; index++) {
    tables[2 * index] = low[index] as number;
    tables[2 * index + 1] = high[index] as number;
  }
  return {
    run: f,
    sums: new Int32Array(m.buffer, sumsAt, 2 * lanes.length),
    bytes: new Uint8Array(m.buffer, bytesAt, lanes.length * laneBytes),
  };
}
