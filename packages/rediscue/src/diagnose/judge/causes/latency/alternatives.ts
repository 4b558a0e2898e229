/** Alternatives to commands that process everything at once. */
const better: Readonly<Record<string, string>> = {
  keys: 'SCAN with MATCH and COUNT',
  smembers: 'SSCAN, or SRANDMEMBER with a count',
  hgetall: 'HSCAN, or HMGET of the fields that are needed',
  hkeys: 'HSCAN',
  hvals: 'HSCAN',
  lrange: 'a shorter range',
  lrem: 'a set or a sorted set, which finds a member without walking all of them',
  linsert: 'a sorted set',
  lpos: 'a set or a sorted set',
  lindex: 'a hash or a sorted set',
  zrange: 'a shorter range',
  sort: 'a sorted set, or sorting in the application (or SORT_RO on a replica)',
  sunion: 'a smaller set, or SUNION on a replica',
  sinter: 'a smaller set, or SINTERCARD with LIMIT',
  sdiff: 'a smaller set',
  del: 'UNLINK',
  save: 'BGSAVE',
  eval: 'a script that does less in each call',
  evalsha: 'a script that does less in each call',
  fcall: 'a function that does less in each call',
};

/** Its name alone: `CONFIG|GET` and `config get` are `config`. */
export const nameOf = (command: string): string => command.toLowerCase().split(/[|\s]/)[0] ?? '';

/** Null: nothing better is known. */
export const fasterAlternative = (command: string): string | null => better[nameOf(command)] ?? null;
