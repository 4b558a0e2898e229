import { restoreCommand } from '../../../common/redis/restore-commands.ts';
import { until } from '../../../common/time/wait.ts';
import { isErrorOf, isUnknownCommand } from '../../../redis/errors/reply.ts';
import {
  type Command,
  type Connection,
  findUsedDatabases,
  parseInfo,
  RedisError,
  type Reply,
} from '../../../redis/index.ts';
import { backupErrors } from '../errors.ts';

const { flushAll, flushOne, unlink, remove } = restoreCommand;
const answerMs = 60_000;
const pollMs = 50;
/** Few enough for others not to wait. */
const scannedAtOnce = '500';

/**
 * Removes all keys of a server while it keeps answering. If it were silent, its Sentinels would fail over to a replica
 * that still has everything. Throws `backup/not-cleared`. `first` is sent in one piece with the deletion, so that
 * no other client comes in between. `keepsIndexes`: a flush would delete search indexes, so the keys go one by one.
 */
export async function clear(
  connection: Connection,
  server: string,
  signal: AbortSignal,
  { first = [], keepsIndexes = false }: { first?: readonly Command[]; keepsIndexes?: boolean } = {},
): Promise<void> {
  const call = (command: Command) => connection.call(command, { timeoutMs: answerMs, signal });
  const must = async (command: Command): Promise<Reply> => {
    const reply = await call(command);
    if (reply instanceof RedisError) throw backupErrors.notCleared({ server, reply: reply.text });
    return reply;
  };
  // Kvrocks knows no ASYNC, and doesn't need it.
  const flush = async (name: string, before: readonly Command[] = []): Promise<Reply> => {
    const replies = await connection.pipeline([...before, [name, 'ASYNC']], { timeoutMs: answerMs, signal });
    return isErrorOf(replies.at(-1), 'bad-request') ? call([name]) : (replies.at(-1) ?? null);
  };
  const isFlushed = (reply: Reply): boolean => {
    // `rename-command` keeps people from emptying the server by mistake. This isn't one.
    if (reply instanceof RedisError && !isUnknownCommand(reply))
      throw backupErrors.notCleared({ server, reply: reply.text });
    return !(reply instanceof RedisError);
  };
  if (keepsIndexes) await connection.pipeline(first, { timeoutMs: answerMs, signal });
  else if (isFlushed(await flush(flushAll, first))) return;
  const used = await findUsedDatabases((commands) => connection.pipeline(commands, { timeoutMs: answerMs, signal }), 0);
  if (used === null) throw backupErrors.notCleared({ server, reply: "it doesn't say which databases have keys" });
  for (const { database } of used) {
    await must(['SELECT', String(database)]);
    if (!keepsIndexes && isFlushed(await flush(flushOne))) continue;
    await removeKeys(must, isUnknownCommand(await call([unlink])) ? remove : unlink);
  }
  await must(['SELECT', '0']);
}

async function removeKeys(must: (command: Command) => Promise<Reply>, name: string): Promise<void> {
  for (let cursor = ''; cursor !== '0';) {
    const [next, keys] = (await must(['SCAN', cursor || '0', 'COUNT', scannedAtOnce])) as [Buffer, Buffer[]];
    // A cluster's keys lie in many slots.
    await Promise.all(keys.map((key) => must([name, key])));
    cursor = String(next);
  }
}

/** Waits until a server has freed what was removed, as what comes needs the room. */
export async function hasRoom(connection: Connection, signal: AbortSignal): Promise<void> {
  const isFreed = async () => {
    const memory = parseInfo(await connection.call(['INFO', 'memory'], { timeoutMs: answerMs, signal }));
    return (memory?.get('lazyfree_pending_objects') ?? '0') === '0';
  };
  await until(isFreed, answerMs, { signal, everyMs: pollMs });
}
