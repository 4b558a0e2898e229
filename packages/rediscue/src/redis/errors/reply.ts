import { RedisError } from '../resp.ts';
import { phraseFinder } from './phrases.ts';
import type { ErrorRow, ReplyClass } from './row.ts';
import { providerRows } from './table/providers.ts';
import { replyRows } from './table/replies.ts';

const rows = [...providerRows, ...replyRows];
let find: ReturnType<typeof phraseFinder<ErrorRow>> | undefined;

/** The server repeats the arguments of a command that it doesn't know. They may be anything. */
export const withoutEcho = (text: string): string => text.replace(/(with args beginning with).*/g, '$1');

/** The same, for people to read. */
export const withoutArguments = (reply: string): string => reply.replace(/,? with args beginning with.*/s, '');

/** The row of a server's error reply; null for one that the table doesn't have. */
export function replyRow(reply: string): ErrorRow | null {
  find ??= phraseFinder(
    rows.flatMap((row) => [...(row.says ?? []), ...(row.shared ?? [])].map((phrase) => [phrase, row] as const)),
  );
  const text = withoutEcho(reply);
  const found = new Set(find(text).map(({ value }) => value));
  const fitting = rows.filter((row) => found.has(row) && row.when?.test(text) !== false);
  return fitting.find(({ level }) => level !== 'vague') ?? fitting[0] ?? null;
}

/** Classifies a server's error reply; null if the reply is unknown. */
export const replyClass = (reply: string): ReplyClass | null =>
  // Its text goes on with names of keys, which may be anything.
  reply.startsWith('NOPERM') ? 'no-right' : (replyRow(reply)?.class ?? null);

/** Whether a reply is an error of one of these classes. */
export const isErrorOf = (reply: unknown, ...classes: ReplyClass[]): boolean =>
  reply instanceof RedisError && classes.some((each) => each === replyClass(reply.text));

/** The command was renamed, is too new, or is missing in a managed service or a proxy. No user or right helps. */
export const isUnknownCommand = (reply: unknown): boolean => isErrorOf(reply, 'unknown-command');

/** An administrator's credentials would help. */
export const needsOtherUser = (reply: string): boolean => ['login', 'no-right'].includes(replyClass(reply) ?? '');

/** The server turns new connections away. */
export const isTooManyClients = (reply: string): boolean => replyRow(reply)?.id === 'reply/max-clients';
