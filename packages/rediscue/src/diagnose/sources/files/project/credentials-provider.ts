import type { FilePlace } from '../../../../facts/index.ts';
import type { Files } from '../reading.ts';
import { isWithin } from './app-root.ts';
import type { Consumer } from './consumer.ts';

/**
 * Names of credential providers that only Redis clients have: Lettuce, Jedis, go-redis, StackExchange.Redis, GLIDE,
 * Entra.
 */
const ofRedis = new RegExp(
  'RedisCredentialsProvider|AuthXManager|(?:Streaming)?CredentialsProviderContext|' +
    String.raw`StreamingCredentialsProvider|ConfigureForAzure\w*Async|[iI]amAuthConfig|` +
    'iam_config|iamConfig|EntraIdCredentialsProvider|redis_entraid',
);
/** The SDKs of the clouds have this name too, so it counts only where the client is made. */
const common = /\b(?:credentialsProvider|credential_provider|CredentialsProvider)\b(?! *\(\))/;
const madeWith = /createC(?:lient|luster)|createSentinel|[Rr]edis|[Vv]alkey|ConnectionPool/;
/** Options of a client follow the line that makes it. */
const nearLines = 12;
const source = /\.(?:py|[cm]?[jt]sx?|java|kt|scala|go|cs)$/;
const notCode = /^\s*(?:\/\/|#|\*|\/\*|import\b|from\b|using\b)/;

/** Where its code gives a Redis client a function that fetches the credentials; null if it doesn't. */
export function credentialsProviderOf({ folder }: Consumer, files: Files): FilePlace | null {
  for (const file of files.paths) {
    const text = source.test(file) && isWithin(file, folder) ? files.text(file) : null;
    if (text === null || !(common.test(text) || ofRedis.test(text)) || !/redis|valkey/i.test(text)) continue;
    const lines = text.split('\n').map((line) => (notCode.test(line) ? '' : line));
    const index = lines.findIndex((line, at) => ofRedis.test(line) || (common.test(line) && isOption(lines, at)));
    if (index !== -1) return { file, line: index + 1 };
  }
  return null;
}

/** The call or the table that is still open at this line belongs to a Redis client. */
function isOption(lines: readonly string[], at: number): boolean {
  const own = lines[at] ?? '';
  const before = [...lines.slice(Math.max(0, at - nearLines), at), own.slice(0, own.search(common))].join('\n');
  let depth = 0;
  for (let index = before.length - 1; index >= 0; index -= 1) {
    const sign = before[index] ?? '';
    if (')}'.includes(sign)) depth += 1;
    else if ('({'.includes(sign) && depth > 0) depth -= 1;
    else if (
      '({'.includes(sign) &&
      madeWith.test(/[\w.]*\s*$/.exec(before.slice(Math.max(0, index - 60), index))?.[0] ?? '')
    )
      return true;
  }
  return false;
}
