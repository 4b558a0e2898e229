import type { Words } from '../clients/adapter.ts';
import { isBatch } from '../clients/batches.ts';

const names = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

/** Redis may answer these only after a time that the caller chooses. */
const blocking = names('blpop brpop brpoplpush blmove blmpop bzpopmin bzpopmax bzmpop wait waitaof monitor');

const subscribing = names('subscribe psubscribe ssubscribe');

/** They change what later commands on the same connection mean. */
const stateful = names('watch unwatch multi exec discard select reset');

/** They change nothing, so it doesn't matter how often Redis executes them. */
const reads =
  names(`bitcount bitfield_ro bitpos dbsize echo eval_ro evalsha_ro exists expiretime fcall_ro geodist geohash
geopos georadius_ro georadiusbymember_ro geosearch get getbit getrange hexists hget hgetall hkeys hlen hmget hpttl
hrandfield hscan hstrlen httl hvals keys lcs lindex llen lpos lrange memory mget object pexpiretime pfcount ping pttl
randomkey scan scard sdiff sinter sintercard sismember smembers smismember sort_ro srandmember sscan strlen sunion time
ttl type xinfo xlen xpending xrange xread xrevrange zcard zcount zdiff zinter zintercard zlexcount zmscore zrandmember
zrange zrangebylex zrangebyscore zrank zrevrange zrevrangebylex zrevrangebyscore zrevrank zscan zscore zunion
dump bf.exists bf.mexists ft.search json.get json.mget ts.get ts.mrange ts.range vsim`);

/** They lead to the same data if Redis executes them twice. */
const repeatable =
  names(`del expireat hdel hset hmset mset pexpireat persist pfadd psetex sadd setex setrange srem unlink
zrem`);

/** They free memory or need none, so a full server accepts them. Workers need them to empty a queue. */
const freeing = names(`del expire expireat hdel lpop ltrim pexpire pexpireat rpop spop srem unlink xdel xtrim zpopmax
zpopmin zrem zremrangebylex zremrangebyrank zremrangebyscore blmpop blpop brpop bzmpop bzpopmax bzpopmin lmpop zmpop
lrem getdel getex hgetdel json.del xack xautoclaim xclaim xreadgroup flushall flushdb config publish spublish`);

/** They set up a connection, or end it. */
const connection = names(`auth client hello info quit readonly reset role select watch unwatch subscribe psubscribe
ssubscribe unsubscribe punsubscribe sunsubscribe`);

export const nameOf = ([name]: Words): string => String(name).toLowerCase();

/** Names as the application writes them: this is asked for every command. */
const quick = new Set<unknown>();

/** Whether a command needs nothing but a deadline. */
export function isOrdinary(words: Words): boolean {
  if (quick.has(words[0])) return true;
  const name = nameOf(words);
  if (isBatch(words) || isBlocking(words) || subscribing.has(name) || stateful.has(name)) return false;
  if (quick.size < 500 && !name.startsWith('xread')) quick.add(words[0]);
  return true;
}

export function isBlocking(words: Words): boolean {
  const name = nameOf(words);
  if (name === 'xread' || name === 'xreadgroup') return words.some((word) => /^block$/i.test(String(word)));
  return blocking.has(name);
}

export const isSubscribing = (words: Words): boolean => subscribing.has(nameOf(words));

export const isRead = (words: Words): boolean => reads.has(nameOf(words));

export function isRepeatable(words: Words): boolean {
  const name = nameOf(words);
  // With some options, SET depends on the value before it.
  if (name === 'set') return !words.slice(3).some((word) => /^(nx|xx|get|if\w+)$/i.test(String(word)));
  return reads.has(name) || repeatable.has(name);
}

export const isWrite = (words: Words): boolean => !isRead(words) && !connection.has(nameOf(words));

export const freesMemory = (words: Words): boolean => freeing.has(nameOf(words));
