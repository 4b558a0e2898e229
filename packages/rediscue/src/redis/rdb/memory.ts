/**
 * Estimates of a server's memory use: the sizes of its 64-bit structures, each allocation rounded up as jemalloc does.
 * Source: `objectComputeSize` in Redis 7's `object.c`, `sds.h`, and the size classes of jemalloc as Redis builds it.
 */

/** Bytes that an allocation takes: steps of 8 up to 64, then four classes for each doubling. */
export function allocated(bytes: number): number {
  if (bytes <= 8) return 8;
  if (bytes <= 64) return (bytes + 7) & ~7;
  if (bytes > 0x40000000) return bytes;
  const step = 1 << (29 - Math.clz32(bytes - 1));
  return (bytes + step - 1) & -step;
}

/** A string with its header (length and capacity) and closing zero. */
export const stringMemory = (bytes: number): number => allocated(bytes + headerAndZero(bytes));

/** Of a string. */
export function headerAndZero(bytes: number): number {
  if (bytes < 32) return 2;
  if (bytes < 256) return 4;
  return bytes < 65536 ? 6 : 10;
}

const objectBytes = 16;
const entryBytes = 24;

/** The key's own string and its entry in the database. */
export const keyMemory = (bytes: number): number => stringMemory(bytes) + entryBytes;

/** Up to this length a string is in the same allocation as its object. */
export const embeddedBytes = 44;

export const valueStringMemory = (bytes: number): number =>
  bytes <= embeddedBytes ? allocated(objectBytes + 4 + bytes) : objectBytes + stringMemory(bytes);

/** An integer is in its object. */
export const integerMemory = objectBytes;

/** Listpacks, ziplists and integer sets are one piece. */
export const packedMemory = (bytes: number): number => objectBytes + allocated(bytes);

/** The frame of a list, to which each node adds `listNodeMemory`. */
export const listMemory = objectBytes + 40;
export const listNodeMemory = (bytes: number): number => 32 + allocated(bytes);

/**
 * Frame and buckets of a hash table, to which each element adds its entry and strings. The number of buckets is a power
 * of two: `**` would take longer than all else here.
 */
export const tableMemory = (elements: number): number =>
  objectBytes + 56 + 8 * (elements <= 4 ? 4 : 2 * ((1 << (31 - Math.clz32(elements - 1))) >>> 0));
export const tableEntryMemory = entryBytes;

/** A sorted set has a skip list beside its table, whose nodes have 1.33 levels of 16 bytes on average. */
export const skipListMemory = 16 + 32 + 640;
export const skipListNodeMemory = 24 + 21;

/** An array has slices of cells. Numbers and short strings are in their cell. Measured with Redis 8.8. */
export const arrayMemory = (elements: number): number => 96 + 10 * elements;
export const arrayStringMemory = (bytes: number): number => (bytes <= 7 ? 0 : allocated(bytes + 2));
export const arraySliceCells = 4096;
const slicesOfBlock = 2048;

/**
 * The memory that a cell in `slice` adds after one in `before`: the slice, and pointers to slices, which are allocated
 * in blocks.
 */
export function arraySliceMemory(before: number, slice: number): number {
  if (slice === before) return 0;
  if (slice < slicesOfBlock) return 56 + 8 * Math.max(0, slice - before);
  const isNewBlock = Math.floor(slice / slicesOfBlock) !== Math.floor(before / slicesOfBlock);
  return 56 + (isNewBlock ? 8 * slicesOfBlock : 0);
}
