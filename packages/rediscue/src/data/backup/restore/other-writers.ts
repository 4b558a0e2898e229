import { setTimeout as sleep } from 'node:timers/promises';
import { replicatedCommands } from '../../../common/redis/replicated-commands.ts';
import { infoNumber, isAbove } from '../../../facts/servers/info.ts';
import { type Ask, type Connection, parseInfo } from '../../../redis/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import { askPrimaries } from '../sources/ask-primaries.ts';

const answerMs = 5000;
/** Long enough for an application that writes now and then. */
const watchedMs = 500;
/** What a restore sends itself, and commands that write no key. */
const ignored = new Set(
  (
    'RESTORE FLUSHALL FLUSHDB FUNCTION SCRIPT SELECT PING REPLCONF MULTI EXEC DISCARD EVAL EVALSHA FCALL PUBLISH ' +
    'SPUBLISH PFCOUNT XGROUP CLUSTER'
  ).split(' '),
);

/** Whether `WriteCounts` counts a command. */
export const isCounted = (name: string): boolean => replicatedCommands.has(name) && !ignored.has(name);

/** What a server says of all that was written to it since it started. */
export interface WriteCounts {
  /** Commands that change keys, without RESTORE. */
  commands: number;
  /** Keys that it removed because its memory was full. */
  evicted: number;
  /** Clients that wait now, as in BRPOP. Redis 7.0 has already counted their commands. */
  blocked: number | undefined;
}

/** Null if the user may not ask, or the server doesn't count them. */
export async function writeCountsOf(connection: Connection, signal: AbortSignal): Promise<WriteCounts | null> {
  const ask: Ask = (commands) => connection.pipeline(commands, { timeoutMs: answerMs, signal });
  const info = async (section: string) => parseInfo((await ask([['INFO', section]]))[0] ?? null);
  const commands = await countIn(await info('commandstats'), ask);
  const blocked = infoNumber(await info('clients'), 'blocked_clients');
  const evicted = infoNumber(await info('stats'), 'evicted_keys');
  return commands === null || evicted === undefined ? null : { commands, evicted, blocked };
}

/** `additions` leaves out deleted keys: a copy that still has them has lost nothing. */
type Counted = 'all' | 'additions';

/** `cmdstat_set:calls=12,usec=30,…` */
async function countIn(
  info: ReadonlyMap<string, string> | undefined,
  ask: Ask,
  what: Counted = 'all',
): Promise<number | null> {
  if (info === undefined) return null;
  // Only the server knows which commands of its modules write.
  const isWrite = async (name: string) =>
    (await ask([['COMMAND', 'INFO', name]])).flat(3).map(String).includes('write');
  let count = 0;
  for (const [field, value] of info) {
    const name = /^cmdstat_([^|]+)$/.exec(field)?.[1]?.toUpperCase() ?? '';
    if (what === 'additions' && (name === 'DEL' || name === 'UNLINK')) continue;
    if (name.includes('.') ? await isWrite(name) : isCounted(name))
      count += Number(/^calls=(\d+)/.exec(value)?.[1] ?? 0);
  }
  return count;
}

/** How many writes the primaries of a target have counted. Null if one doesn't say. */
export async function countWrites(target: Target, signal: AbortSignal, what: Counted = 'all'): Promise<number | null> {
  let sum = 0;
  for await (const { replies, ask } of askPrimaries(target, [['INFO', 'commandstats']], signal)) {
    const info = parseInfo(replies[0] ?? null);
    // Our own connection has sent commands, so a server that lists none doesn't count them.
    const isCounting = [...(info?.keys() ?? [])].some((field) => field.startsWith('cmdstat_'));
    sum += (isCounting ? await countIn(info, ask, what) : null) ?? Number.NaN;
  }
  return Number.isNaN(sum) ? null : sum;
}

/** Whether programs are writing to the servers of a target right now. False if it isn't known. */
export async function isWrittenTo(target: Target, signal: AbortSignal): Promise<boolean> {
  const before = await countWrites(target, signal);
  await sleep(watchedMs, undefined, { signal });
  return before !== null && isAbove((await countWrites(target, signal)) ?? undefined, before);
}
