import { ContentDigest, type ContentDigestResult, readDump } from '../../../redis/rdb/index.ts';
import { lengthOf } from '../sources/encode-rdb.ts';
import { comparable } from './comparable.ts';

/** The version of the format, and a checksum. */
const footerBytes = 10;
const selectDatabase = Buffer.of(0xfe);
const emptyName = Buffer.of(0);

/**
 * A digest for each of these dumps, which are of one format; null for one that can't be read. It is the same for the
 * value in a backup and for what any server makes of it, whatever its encoding and TTLs. Runs store it, so it must
 * never change.
 */
export function valueDigests(dumps: readonly Buffer[]): (string | null)[] {
  const all = dumps.length > 1 && dumps.every(({ length }) => length > footerBytes) ? digestOf(joined(dumps)) : null;
  if (all?.modules === null) return dumps.map((_, index) => all.databases[index]?.digest ?? null);
  return dumps.map(digestOf).map((one) => one?.modules ?? one?.databases[0]?.digest ?? null);
}

/** A reader costs more than a small value. So the first is followed by the others, each in a database of its own. */
function joined(dumps: readonly Buffer[]): Buffer {
  const parts: Buffer[] = [];
  for (const [index, dump] of dumps.entries()) {
    if (index === 0) parts.push(dump.subarray(0, 1));
    else parts.push(selectDatabase, lengthOf(index), dump.subarray(0, 1), emptyName);
    parts.push(dump.subarray(1, index === dumps.length - 1 ? undefined : -footerBytes));
  }
  return Buffer.concat(parts);
}

function digestOf(dump: Buffer): ContentDigestResult | null {
  const digest = new ContentDigest();
  try {
    Array.from(readDump(dump, comparable(digest, { losesFieldTtls: ({ type }) => type === 'hash' })));
    return digest.result();
  } catch {
    return null;
  }
}
