/** The hash slot of a command. Undefined if it has no key, or if its client is no cluster client. */
export type Slot = number | undefined;

/** CRC16 (XMODEM) of the key, or of its part in braces, as Redis Cluster computes it. */
export function slotOf(key: unknown): Slot {
  if (typeof key !== 'string' && !Buffer.isBuffer(key)) return undefined;
  const isAscii = typeof key === 'string' && Buffer.byteLength(key) === key.length;
  const bytes = isAscii ? key : Buffer.from(key).toString('latin1');
  const open = bytes.indexOf('{');
  const close = open === -1 ? -1 : bytes.indexOf('}', open);
  const hashed = close > open + 1 ? bytes.slice(open + 1, close) : bytes;
  let crc = 0;
  for (let index = 0; index < hashed.length; index += 1) {
    let byte = (crc >> 8) ^ hashed.charCodeAt(index);
    byte ^= byte >> 4;
    crc = ((crc << 8) ^ (byte << 12) ^ (byte << 5) ^ byte) & 0xffff;
  }
  return crc % 16_384;
}
