import { RedisError, type Reply, text } from '../../../../redis/index.ts';

const maxLength = 200;

/**
 * A reply without secrets, and with a limited length. A server that does not know a command repeats its arguments, so
 * the echo of a refused AUTH would contain the password.
 */
export function replyText(reply: Reply | undefined, secrets: readonly (string | null)[]): string {
  let clean = shown(reply).replace(/,? with args beginning with:.*$/s, '');
  for (const secret of secrets) if (secret !== null && secret !== '') clean = clean.replaceAll(secret, '***');
  return clean.replace(/[\x00-\x1f\x7f]+/g, ' ').slice(0, maxLength);
}

function shown(reply: Reply | undefined): string {
  if (reply instanceof RedisError) return reply.text;
  if (reply === null) return '(nil)';
  if (Array.isArray(reply)) return `(${reply.length} elements)`;
  return text(reply) ?? String(reply);
}

export const errorCode = (reply: Reply | undefined): string | null => (reply instanceof RedisError ? reply.code : null);
