import type { RedisClient } from '../clients/index.ts';
import { keyPrefixOf } from './key-prefix.ts';
import { connectionOf } from './redis.ts';
import { scanPattern } from './scan.ts';

export interface CopyOptions {
  /** What to copy: `state`, and the option `name` of sessions and histories. Default: `session`, `history`, `state`. */
  names?: readonly string[];
}

/** Both count sessions, conversations and states. */
export interface CopyResult {
  readonly copied: number;
  /** They exist with the prefix, have ended there, or were copied before. */
  readonly skipped: number;
}

/** The keys of one value: its data, the record of a logout, and that of a cleared conversation. */
const endings = ['', ':ended', ':cleared'];

const keyParts = /^((?:tenant:[^:{}]+:)?([^{}]+):\{[^{}]+\})(?::ended|:cleared)?$/;

/** So many values are on their way at a time. */
const stepSize = 100;

/** Needs no DUMP and RESTORE, which the user of an application rarely has. */
const read = `
local found = {}
for index, key in ipairs(KEYS) do
  local kind = redis.call('TYPE', key).ok
  local entry = {index = index, ttl = string.format('%.0f', redis.call('PTTL', key))}
  if kind == 'string' then entry.text = redis.call('GET', key) end
  if kind == 'zset' then entry.members = redis.call('ZRANGE', key, 0, -1, 'WITHSCORES') end
  if entry.text or entry.members then found[#found + 1] = entry end
end
return #found > 0 and cjson.encode(found)`;

/**
 * The last key records the copy for as long as the original lives. Without it, a second call would bring back what was
 * logged out or deleted since the first.
 */
const write = `
local isNew = redis.call('EXISTS', unpack(KEYS)) == 0
local longest = 1
for _, entry in ipairs(cjson.decode(ARGV[1])) do
  local key, members = KEYS[entry.index], entry.members or {}
  local ttl = entry.ttl == '-1' and math.huge or tonumber(entry.ttl)
  longest = math.max(longest, ttl)
  if isNew then
    if entry.text then redis.call('SET', key, entry.text) end
    for at = 1, #members, 2 do redis.call('ZADD', key, members[at + 1], members[at]) end
    if ttl < math.huge then redis.call('PEXPIRE', key, string.format('%.0f', ttl - ARGV[2])) end
  end
end
redis.call('SET', KEYS[#KEYS], '')
if longest < math.huge then redis.call('PEXPIRE', KEYS[#KEYS], string.format('%.0f', longest)) end
return isNew and 1 or 0`;

/**
 * Copies sessions, conversations and states that lack the client's `keyPrefix` to their names with it, also those of
 * tenants. It keeps their TTLs, overwrites and deletes nothing, and can be repeated.
 */
export async function copyUnprefixedKeys(
  client: RedisClient,
  { names = ['session', 'history', 'state'] }: CopyOptions = {},
): Promise<CopyResult> {
  const keys = await findUnprefixed(client, names);
  const result = { copied: 0, skipped: 0 };
  for (let from = 0; from < keys.length; from += stepSize)
    for (const outcome of await Promise.all(keys.slice(from, from + stepSize).map((key) => copyValue(client, key))))
      if (outcome !== 'gone') result[outcome] += 1;
  return result;
}

/** Each value once, by its key without an ending. */
async function findUnprefixed(client: RedisClient, names: readonly string[]): Promise<string[]> {
  const prefix = keyPrefixOf(client).text;
  if (prefix === '') return [];
  const baseOf = (key: string): string | undefined => {
    const [, base, name = ''] = keyParts.exec(key) ?? [];
    return names.includes(name) ? base : undefined;
  };
  const found = new Set<string>();
  for await (const bytes of scanPattern(client, '*:{*}*', 'copied:')) {
    const key = String(bytes);
    const base = baseOf(key);
    // With a prefix like `tenant:a:`, the client's own keys look like those of a tenant.
    const isOwn = key.startsWith(prefix) && baseOf(key.slice(prefix.length)) !== undefined;
    if (base !== undefined && !isOwn) found.add(base);
  }
  return [...found];
}

/** Two steps, because a prefix with braces moves a key to another node of a cluster. */
async function copyValue(client: RedisClient, base: string): Promise<keyof CopyResult | 'gone'> {
  const keys = endings.map((ending) => base + ending);
  const since = performance.now();
  const found = await connectionOf(client, { isUnprefixed: true, asBytes: true }).optional().script(read, keys, []);
  if (!Buffer.isBuffer(found)) return 'gone';
  const elapsedMs = String(Math.ceil(performance.now() - since));
  const targets = [...keys, `copied:${base}`];
  const words = ['EVAL', write, String(targets.length), ...targets, found, elapsedMs];
  return Number(await connectionOf(client).optional().send(words)) === 1 ? 'copied' : 'skipped';
}
