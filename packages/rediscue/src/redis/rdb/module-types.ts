/** 64 signs with 6 bits each; nine of them name a data type, and 10 bits are its version. Source: `module.c`. */
const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';
const nameLength = 9;
const versionBits = 10n;

/** A length of 64 bits follows. Source: `RDB_64BITLEN`. */
export const longLength = 0x81;
const moduleValue = 7;

/** The data type of a module's value, by what DUMP gives: `ReJSON-RL`. Null for any other value. */
export function moduleTypeOf(dump: Buffer): string | null {
  if (dump[0] !== moduleValue || dump[1] !== longLength) return null;
  return moduleTypeIn(dump.readBigUInt64BE(2));
}

/** The data type that the identifier before a module's value names. */
export function moduleTypeIn(identifier: bigint): string {
  const id = identifier >> versionBits;
  return Array.from(
    { length: nameLength },
    (_, index) => letters[Number((id >> BigInt(6 * (nameLength - 1 - index))) & 63n)],
  ).join('');
}

/**
 * The type that a server misses when it loads a snapshot. A damaged byte can also read as the start of a module's
 * value. The number after it then rarely has more than 32 bits, so the name starts with five A's, as no module's does.
 */
export const missingModuleType = /no matching module(?: type)? '(?!A{5})(?<module>[^']*)'/;

/** Which module has a data type. Source: the names that each module registers. */
const modules: Readonly<Record<string, string>> = {
  'ReJSON-RL': 'RedisJSON',
  ft_index0: 'RediSearch',
  scdtype00: 'RediSearch',
  'Vk-Search': 'Valkey Search',
  'TSDB-TYPE': 'RedisTimeSeries',
  'MBbloom--': 'RedisBloom',
  MBbloomCF: 'RedisBloom',
  'CMSk-TYPE': 'RedisBloom',
  'TopK-TYPE': 'RedisBloom',
  'TDIS-TYPE': 'RedisBloom',
  graphdata: 'RedisGraph',
  vectorset: 'vectorset (part of Redis 8)',
};

/** `the module RediSearch`, or what is known of one that few people have: `the module with the data type doctype00`. */
export const moduleWith = (type: string): string =>
  modules[type] === undefined ? `the module with the data type ${type}` : `the module ${modules[type]}`;
