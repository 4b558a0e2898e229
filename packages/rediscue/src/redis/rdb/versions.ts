/** The highest RDB version with `REDIS` in its header that a server loads, and the highest with `VALKEY`. */
export interface Loadable {
  redis: number;
  valkey: number;
}

/**
 * First version of a server and the RDB version that it brought, newest first. Sources: `rdb.h` of each release; from
 * 8.6 on, other programs that read its files.
 */
const redisVersions: readonly (readonly [major: number, minor: number, rdb: number])[] = [
  [8, 12, 17],
  [8, 10, 15],
  [8, 8, 14],
  [8, 6, 13],
  [7, 4, 12],
  [7, 2, 11],
  [7, 0, 10],
  [5, 0, 9],
  [4, 0, 8],
  [3, 2, 7],
  [2, 6, 6],
];

/** Whether a version is this one or a later one. */
const isFrom = (major: number, minor: number, [own, ownMinor]: readonly [number, number]): boolean =>
  own > major || (own === major && ownMinor >= minor);

/**
 * Formats of which this reader was never tried on files of real servers. What looks like damage may be an unknown part,
 * unless the checksum is wrong, too.
 */
export const isBeyondReader = ({ version, valkey }: { version: number | null; valkey: boolean }): boolean =>
  version !== null && version > (valkey ? 80 : 14);

/** The formats that a server of this name and version can load; null if unknown. */
export function loadableBy(name: 'redis' | 'valkey', version: string): Loadable | null {
  const match = /^(\d+)\.(\d+)/.exec(version);
  if (!match) return null;
  const number = [Number(match[1]), Number(match[2])] as const;
  // Nothing is said about releases whose format is not known.
  if (name === 'valkey') {
    if (isFrom(9, 2, number)) return null;
    return isFrom(9, 0, number) ? { redis: 11, valkey: 80 } : { redis: 11, valkey: 0 };
  }
  if (isFrom(8, 13, number)) return null;
  const known = redisVersions.find(([major, minor]) => isFrom(major, minor, number));
  return known ? { redis: known[2], valkey: 0 } : null;
}

/** The first release of Redis that loads this version of a snapshot; null when no release is known to. */
export function firstRedisFor(version: number): string | null {
  const release = redisVersions.findLast(([, , rdb]) => rdb >= version);
  return release ? `${release[0]}.${release[1]}` : null;
}
