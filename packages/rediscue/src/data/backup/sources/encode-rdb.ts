/** A length in 6, 14, 32 or 64 bits, as the snapshot format writes it. */
export function lengthOf(length: number | bigint): Buffer {
  const small = Number(length);
  if (small < 0x40) return Buffer.from([small]);
  if (small < 0x4000) return Buffer.from([0x40 | (small >> 8), small & 0xff]);
  const isLong = small > 0xffff_ffff;
  const bytes = Buffer.alloc(isLong ? 9 : 5, isLong ? 0x81 : 0x80);
  if (isLong) bytes.writeBigUInt64BE(BigInt(length), 1);
  else bytes.writeUInt32BE(small, 1);
  return bytes;
}

export const stringOf = (bytes: Buffer): Buffer => Buffer.concat([lengthOf(bytes.length), bytes]);

/** As a number, the latest expiry is rounded up beyond 64 bits. */
export const exactTime = (ms: number): bigint => (ms >= 2 ** 63 ? 2n ** 63n - 1n : BigInt(ms));

/** A time in ms since 1970. */
export function timeOf(ms: number): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64LE(exactTime(ms));
  return bytes;
}

/** A listpack of texts and integers, each in its longest encoding. Source: listpack.c of the server. */
export function listpackOf(items: readonly (Buffer | bigint)[]): Buffer {
  const entries = items.flatMap((item) => {
    const isText = typeof item !== 'bigint';
    const head = Buffer.alloc(isText ? 5 : 9, isText ? 0xf0 : 0xf4);
    if (isText) head.writeUInt32LE(item.length, 1);
    else head.writeBigInt64LE(BigInt.asIntN(64, item), 1);
    return isText ? [head, item, backwards(head.length + item.length)] : [head, backwards(head.length)];
  });
  const listpack = Buffer.concat([Buffer.alloc(6), ...entries, Buffer.from([0xff])]);
  listpack.writeUInt32LE(listpack.length, 0);
  listpack.writeUInt16LE(Math.min(items.length, 0xffff), 4);
  return listpack;
}

/** The length of an entry in groups of seven bits, for reading from the end. The limits are the server's own. */
function backwards(length: number): Buffer {
  const size = 1 + [128, 16_383, 2_097_151, 268_435_455].filter((limit) => length >= limit).length;
  return Buffer.from(
    Array.from({ length: size }, (_, at) => ((length >> (7 * (size - 1 - at))) & 0x7f) | (at === 0 ? 0 : 0x80)),
  );
}
