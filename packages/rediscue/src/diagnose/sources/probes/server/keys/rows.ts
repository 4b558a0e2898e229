import { numberOf, type Reply, text } from '../../../../../redis/index.ts';

/** One measured key. Missing numbers are null. */
export interface KeyRow {
  key: string;
  type: string;
  bytes: number | null;
  /** Whether it expires; null when unknown. */
  expires: boolean | null;
  /** When it expires, if that is known. */
  ttlMs?: number;
}

const maxNameLength = 256;

/** Names as reports show them. A key can be any bytes, up to 512 MB. */
export const shownKey = (key: Buffer): string =>
  key
    .subarray(0, maxNameLength * 4)
    .toString()
    .slice(0, maxNameLength);

/** Reply of the measuring script. */
export function readRows(reply: Reply | undefined): KeyRow[] | undefined {
  if (!Array.isArray(reply)) return undefined;
  return reply.slice(0, 1000).flatMap((row) => {
    const [name, type, bytes, ttl] = Array.isArray(row)
      ? [row[0], text(row[1]), numberIn(row[2]), numberIn(row[3])]
      : [];
    if (!Buffer.isBuffer(name) || type === undefined) return [];
    return {
      key: shownKey(name),
      type,
      bytes: bytes === undefined || bytes < 0 ? null : bytes,
      expires: ttl === undefined || ttl === -3 ? null : ttl >= 0,
      ...(ttl !== undefined && ttl >= 0 && { ttlMs: ttl }),
    };
  });
}

/** Reply of the script that searches for signs of attacks. */
export function readSigns(reply: Reply): { key: string; sign: string }[] | undefined {
  if (!Array.isArray(reply)) return undefined;
  return reply.slice(0, 1000).flatMap((row) => {
    const [name, sign] = Array.isArray(row) ? [row[0], text(row[1])] : [];
    return Buffer.isBuffer(name) && sign !== undefined ? [{ key: shownKey(name), sign }] : [];
  });
}

export interface SearchResult {
  cursor: string;
  checked: number;
  top: KeyRow[];
}

/** Reply of the search script. */
export function readSearched(reply: Reply): SearchResult | undefined {
  if (!Array.isArray(reply)) return undefined;
  const [cursor, checked, top] = [text(reply[0]), numberIn(reply[1]), readRows(reply[2])];
  return cursor === undefined || checked === undefined || top === undefined ? undefined : { cursor, checked, top };
}

/** Reply of SCAN: the keys, and the next cursor (`0`: finished). */
export function readScan(reply: Reply): { cursor: string; keys: Buffer[] } | undefined {
  const [cursor, keys] = Array.isArray(reply) ? [text(reply[0]), reply[1]] : [];
  if (cursor === undefined || !Array.isArray(keys)) return undefined;
  return { cursor, keys: keys.slice(0, 200).filter((key) => Buffer.isBuffer(key)) };
}

export const numberIn = (reply: Reply | undefined): number | undefined =>
  typeof reply === 'number' ? reply : numberOf(text(reply));
