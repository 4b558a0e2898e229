import { type Command, RedisError, type Reply, slotOf } from '../../../redis/index.ts';
import type { LiveServer } from '../live/server.ts';
import { bytesOf, isFullBatch } from '../pace/batches.ts';
import { commandWeight, Pacer } from '../pace/pacer.ts';
import { type FileCommand, nameOf, readCommands } from './commands.ts';
import { ExistingKeys } from './existing-keys.ts';

export interface LoadResult {
  commands: number;
  failed: number;
  /** Keys that exist, and that their saved copies haven't replaced. */
  left: number;
  /** The first failures, with the number of the command or line. */
  failures: { number: number; command: string; why: string }[];
}

/** Part of a cluster that takes keys of these slots; null: all keys. */
export interface LoadTarget {
  server: LiveServer;
  slots: readonly (readonly [number, number])[] | null;
}

interface Failure {
  command: FileCommand;
  why: string;
}

/**
 * Commands between MULTI and EXEC on one server: each is only queued at first, and its result is in the reply to EXEC.
 */
class Transaction {
  #queued: FileCommand[] = [];
  /** Whatever is sent now would become a part of it. */
  isOpen = false;

  /** Handles the reply to a command; returns the failures that it shows. */
  onReply(command: FileCommand, reply: Reply): Failure[] {
    const name = nameOf(command.words);
    if (name === 'MULTI' || name === 'EXEC' || name === 'DISCARD') this.isOpen = name === 'MULTI';
    if (reply === 'QUEUED') this.#queued.push(command);
    else if (reply instanceof RedisError) return [{ command, why: reply.text }, ...(name === 'EXEC' ? this.end() : [])];
    else if (name === 'DISCARD' && command.fault !== null) return this.end();
    else if (name === 'DISCARD') this.#queued = [];
    else if (name === 'EXEC' && Array.isArray(reply)) {
      const queued = this.#queued.splice(0);
      return reply.flatMap((each, index) =>
        each instanceof RedisError ? { command: queued[index] ?? command, why: each.text } : [],
      );
    } else if (name === 'EXEC') return this.end();
    return [];
  }

  /** Commands that are still queued will not run. */
  end(): Failure[] {
    return this.#queued.splice(0).map((command) => ({ command, why: 'its transaction was aborted' }));
  }
}

interface Part extends LoadTarget {
  transaction: Transaction;
  pacer: Pacer;
}

/** Its pacer never opens another connection, which would lack what the file has selected or watched. */
function partFor({ server, slots }: LoadTarget, signal: AbortSignal): Part {
  const transaction = new Transaction();
  const pacer = new Pacer(
    {
      ask: (commands) => server.once(commands),
      sent: () => server.commands,
      isInTransaction: () => transaction.isOpen,
    },
    signal,
  );
  return { server, slots, transaction, pacer };
}

/** The users that the server has, or null if it doesn't say. Without this, commands may lock clients out. */
export type Lockout = { users: readonly string[] | null } | null;

const shownFailures = 10;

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

/** These have no key, and each shard of a cluster needs them. */
const forEveryShard = new Set(['MULTI', 'EXEC', 'DISCARD', 'UNWATCH', 'FLUSHALL', 'FLUSHDB', 'FUNCTION', 'SCRIPT']);
/** Where the first key is, if it doesn't follow the name. */
const keyPositions: Record<string, number> = { XGROUP: 2, BITOP: 2, EVAL: 3, EVALSHA: 3, FCALL: 3 };

/** Settings that decide who gets in, and whether writes are accepted. */
const accessSettings = /^(requirepass|bind|port|protected-mode|maxclients|min-(replicas|slaves)-to-write|tls-.*)$/i;
/** ACL rules that only allow more. */
const addingRules = /^([+~&%(]|(on|allkeys|allchannels|allcommands|nopass)$)/i;

/**
 * Whether a command of a file may keep clients from logging in or writing. `users`: those that exist; null
 * if the server doesn't say.
 */
function locksOut(words: Command, users: readonly string[] | null): boolean {
  const name = nameOf(words);
  if (name === 'FAILOVER') return true;
  if (!['ACL', 'CONFIG', 'REPLICAOF', 'SLAVEOF'].includes(name)) return false;
  const [subcommand = '', first = '', ...rest] = words.slice(1).map(String);
  const exists = (user: string) => users?.includes(user) ?? true;
  switch (`${name} ${subcommand.toUpperCase()}`) {
    case 'ACL SETUSER':
      return exists(first) && !rest.every((rule) => addingRules.test(rule));
    case 'ACL DELUSER':
      return [first, ...rest].some(exists);
    case 'ACL LOAD':
      return true;
    case 'CONFIG SET':
      return [first, ...rest].some((word, index) => index % 2 === 0 && accessSettings.test(word));
    default:
      return name.endsWith('OF') && subcommand.toUpperCase() !== 'NO';
  }
}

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
  { lockout = null, overwrite = false }: { lockout?: Lockout; overwrite?: boolean } = {},
): Promise<LoadResult> {
  const done: Omit<LoadResult, 'left'> = { commands: 0, failed: 0, failures: [] };
  const existing = new ExistingKeys();
  // Several shards may refuse the same command.
  const counted = new WeakSet<FileCommand>();
  const fail = ({ command, why }: Failure) => {
    if (counted.has(command) || existing.countLeft(command, why)) return;
    counted.add(command);
    const { number, words } = command;
    done.failed++;
    if (done.failures.length < shownFailures) done.failures.push({ number, command: nameOf(words), why });
  };
  const parts = targets.map((target) => partFor(target, signal)) as [Part, ...Part[]];
  /** Sends commands to one shard, and reports failures. */
  const sendTo = ({ pacer, transaction }: Part, commands: readonly FileCommand[]): Promise<Failure[]> =>
    pacer.map(commands, { kind: 'load', weigh: ({ words }) => commandWeight(words) }, async (slice, ask) => {
      const replies = await ask(slice.map(({ words }) => words));
      return replies.flatMap((reply, index) => transaction.onReply(slice[index] as FileCommand, reply));
    });
  const send = async (batch: readonly FileCommand[]) => {
    const owners = batch.map(({ words }) => (forEveryShard.has(nameOf(words)) ? null : partOf(words, parts)));
    await Promise.all(
      parts.map(async (part) => {
        const share = batch.filter((_, index) => (owners[index] ?? part) === part);
        if (share.length > 0) (await sendTo(part, share)).forEach(fail);
      }),
    );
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
  let faultSinceMulti: string | null = null;
  for await (const commands of readCommands(content))
    for (const command of commands) {
      signal.throwIfAborted();
      done.commands++;
      const name = nameOf(command.words);
      // `keys delete` marks keys with it. It changes nothing, and the user may lack the right.
      if (name === 'EXISTS' && command.words.length === 2) continue;
      if (name === 'MULTI') faultSinceMulti = null;
      const isSelection = name === 'SELECT';
      const fault = faultOf(command, lockout) ?? (isAstray && !isSelection ? "its database can't be selected" : null);
      if (fault !== null) {
        fail({ command, why: fault });
        faultSinceMulti = fault;
        continue;
      }
      if (isSelection) {
        // It is for every part of a cluster, and what follows a refused one would land in another database.
        await sendBatch();
        const [refusal] = (await Promise.all(parts.map((part) => sendTo(part, [command])))).flat();
        existing.select(String(command.words[1]));
        isAstray = refusal !== undefined;
        if (refusal !== undefined) fail(refusal);
        continue;
      }
      const sent = overwrite ? command : await existing.spare(command, sendBatch);
      if (sent === null) continue;
      // The server doesn't know that a command is missing, and would run the rest of the transaction.
      const isIncomplete = name === 'EXEC' && faultSinceMulti !== null;
      batch.push(isIncomplete ? { ...command, words: ['DISCARD'], fault: faultSinceMulti } : sent);
      bytes += bytesOf(command.words);
      if (isFullBatch(batch.length, bytes)) await sendBatch();
    }
  await sendBatch();
  for (const { transaction } of parts) transaction.end().forEach(fail);
  // Commands that are never sent fail before the replies arrive, so restore the order.
  done.failures.sort((one, other) => one.number - other.number);
  return { ...done, left: existing.left };
}

/** In a cluster, the part that holds the first key; commands that begin otherwise are refused there and counted. */
export function partOf<Part extends LoadTarget>(words: Command, parts: readonly [Part, ...Part[]]): Part {
  const [first] = parts;
  if (parts.length === 1 || words[1] === undefined) return first;
  const slot = slotOf(words[keyPositions[nameOf(words)] ?? 1] ?? '');
  return parts.find(({ slots }) => slots?.some(([from, to]) => slot >= from && slot <= to)) ?? first;
}

/** Previews a file: its commands by name, the most frequent first, and how many cannot be loaded. */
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
