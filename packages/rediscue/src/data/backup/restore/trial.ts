import { randomUUID } from 'node:crypto';
import { restoreCommand } from '../../../common/redis/restore-commands.ts';
import { mebibyte } from '../../../common/text/bytes.ts';
import { isErrorOf, isUnknownCommand } from '../../../redis/errors/reply.ts';
import { type Ask, type Command, type Connection, parseConfig, RedisError, slotOf } from '../../../redis/index.ts';
import { DumpReader, type KeyRecord, moduleTypeOf, moduleWith, type ValueType } from '../../../redis/rdb/index.ts';
import { backupErrors } from '../errors.ts';
import type { Shard } from '../format/manifest.ts';
import { provenContent } from '../format/shard-content.ts';
import { whyOtherDump } from '../scratch/other-format.ts';
import type { BackupToRead } from './dumps.ts';
import { isIn } from './stray-keys.ts';

const answerMs = 60_000;
/** The TTL of a key that the trial writes. It is deleted at once. */
const trialKeyMs = '5000';
/** Beside the value, a dump has its type, the version of the format, and a checksum. */
const frameBytes = 11;
/** `proto-max-bulk-len`, unless it was changed. Managed services often don't say. */
const usualBulkBytes = 512 * mebibyte;

/** A server knows all values of one kind, or none: those of a type in the format, or of a module. */
export const kindOf = ({ type, encoding, rdbType }: KeyRecord): string =>
  type === 'module' ? encoding : String(rdbType);

export const dumpBytesOf = ({ valueBytes }: KeyRecord): number => valueBytes + frameBytes;

/** Samples that a server must accept for all keys to be restored. `wants` and `onDump` belong to a reader of dumps. */
export class Samples {
  /** The smallest value of each kind. */
  readonly kinds = new Map<string, { type: ValueType; dump: Buffer }>();
  /** The code of the function libraries, in latin1. Each shard of a cluster has all of them. */
  readonly libraries = new Set<string>();
  searchIndexes = 0;
  /** The length of the largest value. */
  maxElementBytes = 0;

  wants(key: KeyRecord): boolean {
    const bytes = dumpBytesOf(key);
    this.maxElementBytes = Math.max(this.maxElementBytes, bytes);
    return bytes < (this.kinds.get(kindOf(key))?.dump.length ?? Number.POSITIVE_INFINITY);
  }

  onDump(key: KeyRecord, dump: Buffer): void {
    this.kinds.set(kindOf(key), { type: key.type, dump });
  }
}

/**
 * Checks that the whole backup is as it was saved, and takes samples of it. Throws `backup/unreadable`,
 * `backup/different` and `backup/newer-data`.
 */
export async function proveAndSample({ readable, manifest, signal }: BackupToRead): Promise<Samples> {
  const samples = new Samples();
  for (const shard of manifest.shards) {
    const reader = new DumpReader(shard.rdbVersion, {
      wants: (key) => samples.wants(key),
      onDump: (key, dump) => samples.onDump(key, dump),
      onLibrary: (code) => samples.libraries.add(code.toString('latin1')),
    });
    for await (const chunk of provenContent(readable, shard, signal)) reader.write(chunk);
    const { damage, searchIndexes } = reader.end();
    samples.searchIndexes = Math.max(samples.searchIndexes, searchIndexes);
    if (damage !== null) throw backupErrors.newerData({ why: damage.reason });
  }
  return samples;
}

/** The commands that a restore may need beside RESTORE, by what they are for. */
const commandsFor = (key: Buffer) =>
  ({
    string: [
      ['SET', key, ''],
      ['APPEND', key, ''],
    ],
    list: [['RPUSH', key, '']],
    set: [['SADD', key, '']],
    zset: [['ZADD', key, '0', '']],
    hash: [['HSET', key, '', '']],
    stream: [
      ['XADD', key, '1-1', '', ''],
      ['XSETID', key, '1-1'],
      ['XGROUP', 'CREATECONSUMER', key, '', ''],
      ['XCLAIM', key, '', '', '0', '1-1'],
      ['XDEL', key, '1-1'],
      ['XTRIM', key, 'MAXLEN', '0'],
    ],
    anyKey: [
      ['DEL', key],
      ['PEXPIREAT', key, '1'],
    ],
    someKeys: [
      ['PEXPIRE', key, '1'],
      ['PERSIST', key],
      ['RENAME', key, key],
      ['RENAMENX', key, key],
    ],
    fieldTtls: [['HPEXPIREAT', key, '1', 'FIELDS', '1', '']],
    streamCounters: [['XSETID', key, '1-1', 'ENTRIESADDED', '1', 'MAXDELETEDID', '0-0']],
    functions: [['FUNCTION', 'LOAD', 'REPLACE', '']],
  }) satisfies Record<string, Command[]>;
type Purpose = keyof ReturnType<typeof commandsFor>;

/** The dumps and commands that at least one primary of a target refuses. */
export interface Refusals {
  /** Kinds of values whose dumps they refuse, with the reason: `it lacks the module RediSearch`. */
  dumps: Map<string, string>;
  /** Only tried if something may need them. */
  commands: Map<Purpose, string>;
  /** No argument may be longer. */
  bulkBytes: number;
  /** A full server refuses everything, so the trial has to be repeated when it has room. */
  isFull: boolean;
}

export interface TriedServer {
  server: string;
  connection: Connection;
  slots: Shard['slots'];
}

export const askOf =
  ({ connection }: TriedServer, signal: AbortSignal): Ask =>
  (commands) =>
    connection.pipeline(commands, { timeoutMs: answerMs, signal });

/**
 * Tries the samples on the servers before anything is removed for them, without a write: an expired value is read like
 * any other, and not kept. Source: `restoreCommand` of the server. Throws `backup/not-taken` if one takes no writes.
 */
export async function trySamples(
  servers: readonly TriedServer[],
  { kinds, libraries, maxElementBytes }: Samples,
  signal: AbortSignal,
): Promise<Refusals> {
  const options = { timeoutMs: answerMs, signal };
  const found: Refusals = { dumps: new Map(), commands: new Map(), bulkBytes: Number.POSITIVE_INFINITY, isFull: false };
  for (const { server, connection, slots } of servers) {
    const limits = parseConfig(await connection.call(['CONFIG', 'GET', 'proto-max-bulk-len'], options));
    found.bulkBytes = Math.min(found.bulkBytes, Number(limits?.get('proto-max-bulk-len') ?? usualBulkBytes));
    // Kvrocks doesn't read a value that has expired, so it accepts even nonsense. There the trial has to write.
    const control = ['RESTORE', unusedKey(slots), '1', 'no dump', 'ABSTTL'];
    const mustWrite = kinds.size > 0 && !((await connection.call(control, options)) instanceof RedisError);
    for (const [kind, { dump }] of kinds) {
      // The server would close the connection.
      if (dump.length > found.bulkBytes) continue;
      const key = unusedKey(slots);
      const trial: Command[] = mustWrite
        ? [
            ['RESTORE', key, trialKeyMs, dump],
            ['DEL', key],
          ]
        : [['RESTORE', key, '1', dump, 'ABSTTL']];
      const [reply] = await connection.pipeline(trial, options);
      if (!(reply instanceof RedisError)) continue;
      if (reply.code === 'OOM') found.isFull = true;
      else if (isRefusal(reply) && (reply.code !== 'NOPERM' || (await mayTryCommands(connection, signal))))
        found.dumps.set(kind, reasonFor(reply, dump));
      else throw backupErrors.notTaken({ server, reply: reply.text });
    }
  }
  const needsCommands = found.dumps.size > 0 || maxElementBytes > found.bulkBytes;
  for (const { connection, slots } of servers)
    for (const [purpose, commands] of Object.entries(commandsFor(unusedKey(slots)))) {
      if (purpose === 'functions' ? libraries.size === 0 : !needsCommands) continue;
      const why = await whyRefused(connection, commands, signal);
      if (why !== null) found.commands.set(purpose as Purpose, why);
    }
  return found;
}

/** Other codes are about the state of the server, such as NOREPLICAS or MISCONF. No other command would help. */
const isRefusal = (reply: RedisError): boolean =>
  (reply.code === 'ERR' || reply.code === 'NOPERM') &&
  !isErrorOf(reply, 'quota', 'busy', 'unavailable', 'writes-blocked');

/**
 * FLUSHALL ignores a user's key patterns, and each cluster node has its own users. So a restore could delete keys that
 * it can't write again, or empty only some shards. Throws `backup/not-cleared`.
 */
export async function assertMayReplace(servers: readonly TriedServer[], signal: AbortSignal): Promise<void> {
  const options = { timeoutMs: answerMs, signal };
  for (const { server, connection, slots } of servers) {
    // Only `~*` allows a random name without a prefix.
    const deleted = await connection.call(['DEL', unusedKey(slots, '')], options);
    if (deleted instanceof RedisError && deleted.code === 'NOPERM' && /to access/.test(deleted.text))
      throw backupErrors.notCleared({ server, reply: 'the user may write only some of its keys' });
    if (servers.length === 1 || !(await beginTransaction(connection, signal))) continue;
    const [queued] = await connection.pipeline([[restoreCommand.flushAll], ['DISCARD']], options);
    if (queued instanceof RedisError && queued.code === 'NOPERM')
      throw backupErrors.notCleared({ server, reply: queued.text });
  }
}

/** Without a transaction, only a write shows whether the user may run other commands, and that comes too late. */
async function mayTryCommands(connection: Connection, signal: AbortSignal): Promise<boolean> {
  const canQueue = await beginTransaction(connection, signal);
  if (canQueue) await connection.call(['DISCARD'], { timeoutMs: answerMs, signal });
  return canQueue;
}

/** Begins a transaction, but only if it can be discarded. */
async function beginTransaction(connection: Connection, signal: AbortSignal): Promise<boolean> {
  const options = { timeoutMs: answerMs, signal };
  const discarded = await connection.call(['DISCARD'], options);
  return (
    discarded instanceof RedisError &&
    /without MULTI/i.test(discarded.text) &&
    !((await connection.call(['MULTI'], options)) instanceof RedisError)
  );
}

/** A transaction checks each command as it is queued, and runs none if it is discarded. */
async function whyRefused(connection: Connection, commands: Command[], signal: AbortSignal): Promise<string | null> {
  const options = { timeoutMs: answerMs, signal };
  // Without a transaction that can be left, only the names are tried: each of these commands needs arguments.
  const canQueue = await beginTransaction(connection, signal);
  const tried = canQueue ? [...commands, ['DISCARD']] : commands.map((command) => command.slice(0, 1));
  const replies = await connection.pipeline(tried, options);
  for (const [index, [name]] of commands.entries()) {
    const reply = replies[index];
    if (!(reply instanceof RedisError)) continue;
    if (isUnknownCommand(reply)) return `it has no ${name}`;
    if (reply.code === 'NOPERM') return `the user may not run ${name}`;
    if (canQueue && isRefusal(reply)) return `it refuses ${name} (${reply.text})`;
  }
  return null;
}

function reasonFor(reply: RedisError, dump: Buffer): string {
  const { text } = reply;
  if (isUnknownCommand(reply)) return 'it has no RESTORE';
  if (reply.code === 'NOPERM') return 'the user may not run RESTORE on all keys';
  if (/syntax/i.test(text)) return 'it is older than Redis 5.0, and its RESTORE has no ABSTTL';
  if (/payload version/i.test(text)) return whyOtherDump(dump);
  const type = moduleTypeOf(dump);
  return type !== null && /bad data format/i.test(text) ? `it lacks ${moduleWith(type)}, or has an older one` : text;
}

function unusedKey(slots: Shard['slots'], prefix = 'rediscue:trial:'): Buffer {
  for (;;) {
    const key = Buffer.from(`${prefix}${randomUUID()}`);
    if (slots === null || isIn(slots, slotOf(key))) return key;
  }
}
