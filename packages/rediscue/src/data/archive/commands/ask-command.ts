import { type Connection, RedisError, type Reply, text } from '../../../redis/index.ts';

const answerMs = 5000;

/**
 * The usual name, in upper case, of a command that a server may have under another one. Null if the server doesn't know
 * the command. Its refusal if the user isn't allowed to ask.
 */
export async function usualNameOf(
  connection: Connection,
  name: string,
  signal: AbortSignal,
): Promise<string | RedisError | null> {
  const reply = await connection.call(['COMMAND', 'INFO', name], { timeoutMs: answerMs, signal });
  return reply instanceof RedisError ? reply : usualNameIn(reply);
}

export function usualNameIn(reply: Reply): string | null {
  const [entry] = Array.isArray(reply) ? reply : [];
  return Array.isArray(entry) ? (text(entry[0] ?? null)?.toUpperCase() ?? null) : null;
}
