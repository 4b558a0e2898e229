import { CheckFailed } from '../../redis/checks/check.ts';
import { type Connection, keyPattern, RedisError } from '../../redis/index.ts';
import type { Endpoint } from '../../redis/target/index.ts';
import { parseRights } from '../../run/acl/index.ts';
import type { Subject } from '../subject.ts';
import type { UsedRedis } from '../used-redis.ts';

const timeoutMs = 5000;
/** One for each type. Servers refuse a key before they look for it. */
const reads = ['GET', 'HGETALL', 'SMEMBERS', 'LRANGE 0 -1', 'ZRANGE 0 -1', 'XRANGE - +', 'DUMP'];

/** A part of the app that logs in with its own ACL user. */
interface AppPart {
  user: string;
  redis: UsedRedis;
  at: Endpoint;
}

/**
 * Parts of the app that log in to one server as different ACL users can't read each other's keys and channels. Throws
 * CheckFailed. Returns what was proved, in sentences.
 */
export async function separateParts({ redis, signal }: Subject): Promise<string[]> {
  const parts = await Promise.all(
    redis.map(async (each): Promise<AppPart> => {
      const [at] = await each.writable();
      return { user: each.target.credentials.username ?? 'default', redis: each, at };
    }),
  );
  const proved: string[] = [];
  for (const [index, owner] of parts.entries())
    for (const other of parts.slice(index + 1)) {
      // `default` is for whoever may do everything.
      const isPair = owner.at.subject === other.at.subject && owner.user !== other.user;
      if (!isPair || [owner.user, other.user].includes('default')) continue;
      proved.push(...(await checkSeparation(owner, other, signal)), ...(await checkSeparation(other, owner, signal)));
    }
  return proved;
}

/** Throws CheckFailed if `other` can read what belongs to `owner`. Returns what it can't, as a sentence. */
async function checkSeparation(owner: AppPart, other: AppPart, signal: AbortSignal): Promise<string[]> {
  const refused: string[] = [];
  const [own, others] = [await patternsOf(owner), await patternsOf(other)];
  const [writer, reader] = [await owner.redis.asApp(owner.at), await other.redis.asApp(other.at)];
  try {
    for (const { kind, pattern } of own) {
      // Parts may share a pattern on purpose, but `*` never counts as that.
      const isShared = pattern !== '*' && others.some((each) => each.kind === kind && each.pattern === pattern);
      const name = isShared ? null : exampleOf(pattern);
      if (name === null) continue;
      const isOpen =
        kind === 'key' ? await canRead(reader, name, signal) : await receivesMessage(reader, writer, name, signal);
      if (isOpen)
        throw new CheckFailed(
          `The ACL user ${other.user} can read ${kind}s of ${owner.user}, such as ${name}.`,
          `Give ${other.user} only the ${kind}s that it needs: \`rediscue acl propose\` finds them.`,
        );
      refused.push(`the ${kind} ${name}`);
    }
  } finally {
    writer.close();
    reader.close();
  }
  return refused.length === 0 ? [] : [`The ACL user ${other.user} can't read ${refused.join(' and ')}.`];
}

async function patternsOf({ user, redis, at }: AppPart): Promise<{ kind: 'key' | 'channel'; pattern: string }[]> {
  const rights = parseRights(await redis.ask(at, ['ACL', 'GETUSER', user]));
  if (rights == null)
    throw new CheckFailed(
      `It isn't known which keys belong to the ACL user ${user}.`,
      'Set REDIS_ADMIN_URL to the login of a user that may run ACL GETUSER.',
    );
  // Selectors are rules in parentheses.
  return rights.rules
    .flatMap((rule) => rule.replace(/^\(|\)$/g, '').split(' '))
    .flatMap((rule) => {
      const [, sign, pattern] = /^(?:%R?W?)?([~&])(.+)$/.exec(rule) ?? [];
      return pattern === undefined ? [] : [{ kind: sign === '~' ? ('key' as const) : ('channel' as const), pattern }];
    });
}

/** A name that the pattern allows. Null: it isn't obvious. */
function exampleOf(pattern: string): string | null {
  const name = pattern.replace(/\\(.)|\*|\?|\[(\w)[^\]]*\]/g, (part, escaped, member) => {
    if (part === '*') return 'rediscue:verify';
    return escaped ?? member ?? 'x';
  });
  return keyPattern(pattern).matches(Buffer.from(name)) ? name : null;
}

async function canRead(connection: Connection, key: string, signal: AbortSignal): Promise<boolean> {
  for (const command of reads) {
    const [name = '', ...more] = command.split(' ');
    const reply = await connection.call([name, key, ...more], { timeoutMs, signal });
    // Some users lack this command, and have another one.
    if (!(reply instanceof RedisError) || reply.code !== 'NOPERM') return true;
  }
  return false;
}

/** Whether a message of `writer` arrives. */
async function receivesMessage(
  reader: Connection,
  writer: Connection,
  channel: string,
  signal: AbortSignal,
): Promise<boolean> {
  const options = { timeoutMs, signal };
  const reply = await reader.call(['SUBSCRIBE', channel], options);
  if (reply instanceof RedisError) return false;
  const receivers = await writer.call(['PUBLISH', channel, 'rediscue verify'], options);
  await reader.call(['UNSUBSCRIBE', channel], options);
  return typeof receivers === 'number' && receivers > 0;
}
