import { ContentDigest, readDump } from '../../../redis/rdb/index.ts';
import { comparable } from './comparable.ts';

/**
 * The same for the value in a backup and for what any server makes of it, whatever its encoding and TTLs. Null if the
 * dump can't be read. Runs store it, so it must never change.
 */
export function valueDigest(dump: Buffer): string | null {
  const digest = new ContentDigest();
  try {
    Array.from(readDump(dump, comparable(digest, { losesFieldTtls: ({ type }) => type === 'hash' })));
  } catch {
    return null;
  }
  const { databases, modules } = digest.result();
  return modules ?? databases[0]?.digest ?? null;
}
