import { keyPattern } from '../../../../common/key-pattern.ts';
import type { KeyRow } from './rows.ts';

const mostFrequent = (names: readonly string[]): [string, string[]] | undefined =>
  [...Map.groupBy(names, (name) => name)].sort((a, b) => b[1].length - a[1].length)[0];

/** Measured keys by pattern, the most bytes first. */
export function patternsOf(rows: readonly KeyRow[]): { pattern: string; keys: number; bytes: number }[] {
  const measured = rows.flatMap(({ key, bytes }) => (bytes === null ? [] : [{ key, bytes }]));
  return [...Map.groupBy(measured, ({ key }) => keyPattern(key))]
    .map(([pattern, same]) => ({ pattern, keys: same.length, bytes: same.reduce((sum, { bytes }) => sum + bytes, 0) }))
    .sort((a, b) => b.bytes - a.bytes);
}

const togetherMs = 2000;

/** The most keys that expire within two seconds of each other. Undefined if they are fewer than ten. */
export function expireTogether(
  rows: readonly KeyRow[],
): { pattern: string; keys: number; of: number; inMs: number } | undefined {
  const expiring = rows.flatMap(({ key, ttlMs }) => (ttlMs === undefined ? [] : [{ key, ttlMs }]));
  const [most] = expiring
    .map(({ ttlMs: inMs }) => ({
      inMs,
      keys: expiring.filter(({ ttlMs }) => ttlMs >= inMs && ttlMs < inMs + togetherMs).map(({ key }) => key),
    }))
    .sort((a, b) => b.keys.length - a.keys.length || a.inMs - b.inMs);
  if (most === undefined || most.keys.length < 10) return undefined;
  const pattern = mostFrequent(most.keys.map(keyPattern))?.[0] ?? '*';
  return { pattern, keys: most.keys.length, of: rows.length, inMs: most.inMs };
}

/** A cluster hashes only what is between the first `{` and the next `}`, unless that is empty. */
export function hashTagOf(names: readonly string[]): { tag: string; keys: number; of: number } | undefined {
  const [tag, same] = mostFrequent(names.flatMap((name) => /^[^{]*\{([^}]+)\}/.exec(name)?.[1] ?? [])) ?? [];
  return tag === undefined || same === undefined ? undefined : { tag, keys: same.length, of: names.length };
}
