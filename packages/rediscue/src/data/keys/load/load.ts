import { type Command, slotOf } from '../../../redis/index.ts';
import type { LiveServer } from '../live/server.ts';
import { type FileCommand, nameOf, readCommands } from './commands.ts';
import { locksOut } from './lockout.ts';
import { type Failure, Transaction } from './transaction.ts';

export interface LoadResult {
  commands: number;
  failed: number;
  /** The first failures, with the number of the command or line. */
  failures: { number: number; command: string; why: string }[];
}

/** Part of a cluster that takes keys of these slots; null: all keys. */
export interface LoadTarget {
  server: LiveServer;
  slots: readonly (readonly [number, number])[] | null;
}

interface Part extends LoadTarget {
  transaction: Transaction;
}

/** The users that the server has, or null if it doesn't say. Without this, commands may lock clients out. */
export type Lockout = { users: readonly string[] | null } | null;

const shownFailures = 10;
/** Unanswered commands: enough to keep the network busy, and few enough to keep in memory. */
const batchBytes = 256 * 1024;
const batchCommands = 500;

/** After these, replies no longer follow commands one by one, or the connection is another. */
const unfit = new Set([
  'SUBSCRIBE',
  'PSUBSCRIBE',
  'SSUBSCRIBE',
  'MONITOR',
  'SYNC',
  'PSYNC',
  'QUIT',
  'RESET',
  'HELLO',
  'AUTH',
  'SHUTDOWN',
  'CLIENT',
  'BLPOP',
  'BRPOP',
  'BRPOPLPUSH',
  'BLMOVE',
  'BZPOPMIN',
  'BZPOPMAX',
  'BLMPOP',
  'BZMPOP',
  'WAIT',
  'WAITAOF',
]);

/** Why a command cannot be loaded; null: it can. */
function faultOf({ fault, words }: FileCommand, lockout: Lockout): string | null {
  if (fault !== null) return fault;
  if (unfit.has(nameOf(words))) return "it can't run from a file";
  return lockout !== null && locksOut(words, lockout.users)
    ? 'it may lock clients out. To run it, add --break-clients'
    : null;
}

/**
 * Sends the commands of a file and counts those that are refused; the others run all the same. A cut connection ends
 * it, since it is unknown which commands ran.
 */
export async function loadCommands(
  content: AsyncIterable<Buffer>,
  targets: readonly [LoadTarget, ...LoadTarget[]],
  signal: AbortSignal,
  onProgress: (commands: number) => void,
  lockout: Lockout = null,
): Promise<LoadResult> {
  const done: LoadResult = { commands: 0, failed: 0, failures: [] };
  const fail = ({ command: { number, words }, why }: Failure) => {
    done.failed++;
    if (done.failures.length < shownFailures) done.failures.push({ number, command: nameOf(words), why });
  };
  const parts = targets.map((target) => ({ ...target, transaction: new Transaction() })) as [Part, ...Part[]];
  /** Sends commands to one shard, and reports failures. */
  const sendTo = async ({ server, transaction }: Part, commands: readonly FileCommand[]): Promise<Failure[]> => {
    const replies = await server.once(commands.map(({ words }) => words));
    return replies.flatMap((reply, index) => transaction.onReply(commands[index] as FileCommand, reply));
  };
  const send = async (batch: readonly FileCommand[]) => {
    const shares = Map.groupBy(batch, ({ words }) => partOf(words, parts));
    await Promise.all([...shares].map(async ([part, commands]) => (await sendTo(part, commands)).forEach(fail)));
    onProgress(done.commands);
  };
  let batch: FileCommand[] = [];
  let bytes = 0;
  const sendBatch = async () => {
    await send(batch);
    batch = [];
    bytes = 0;
  };
  let isAstray = false;
  for await (const commands of readCommands(content))
    for (const command of commands) {
      signal.throwIfAborted();
      done.commands++;
      const isSelection = nameOf(command.words) === 'SELECT';
      const fault = faultOf(command, lockout) ?? (isAstray && !isSelection ? "its database can't be selected" : null);
      if (fault !== null) {
        fail({ command, why: fault });
        continue;
      }
      if (isSelection) {
        // It is for every part of a cluster, and what follows a refused one would land in another database.
        await sendBatch();
        const [refusal] = (await Promise.all(parts.map((part) => sendTo(part, [command])))).flat();
        isAstray = refusal !== undefined;
        if (refusal !== undefined) fail(refusal);
        continue;
      }
      batch.push(command);
      bytes += command.words.reduce((sum, word) => sum + word.length, 0);
      if (batch.length < batchCommands && bytes < batchBytes) continue;
      await sendBatch();
    }
  await sendBatch();
  for (const { transaction } of parts) transaction.end().forEach(fail);
  // What is not sent at all is known before the replies are.
  done.failures.sort((one, other) => one.number - other.number);
  return done;
}

/** In a cluster, the part that holds the first key; commands that begin otherwise are refused there and counted. */
export function partOf<Part extends LoadTarget>(words: Command, parts: readonly [Part, ...Part[]]): Part {
  const [first] = parts;
  if (parts.length === 1 || words[1] === undefined) return first;
  const slot = slotOf(words[1]);
  return parts.find(({ slots }) => slots?.some(([from, to]) => slot >= from && slot <= to)) ?? first;
}

/** What a file would do: its commands by name, the most frequent first, and how many cannot be loaded. */
export async function planOf(
  content: AsyncIterable<Buffer>,
  signal: AbortSignal,
  lockout: Lockout = null,
): Promise<{ commands: number; names: [string, number][]; unfit: number }> {
  const names = new Map<string, number>();
  let count = 0;
  let faults = 0;
  for await (const commands of readCommands(content))
    for (const command of commands) {
      signal.throwIfAborted();
      count++;
      if (faultOf(command, lockout) !== null) faults++;
      else names.set(nameOf(command.words), (names.get(nameOf(command.words)) ?? 0) + 1);
    }
  return { commands: count, names: [...names].toSorted((a, b) => b[1] - a[1]), unfit: faults };
}
