import { randomUUID } from 'node:crypto';
import { dayMs } from '../../../common/time/duration.ts';
import { type Command, type Connection, encodeCommands, RedisError, type Reply, slotOf } from '../../../redis/index.ts';
import type { KeyRecord } from '../../../redis/rdb/index.ts';
import { dumpOf } from '../../keys/change/copies.ts';
import { restoring } from '../../keys/change/restoring.ts';
import { bytesOf, isFullBatch } from '../../keys/pace/batches.ts';
import { type Ask, commandWeight, Pacer } from '../../keys/pace/pacer.ts';
import { backupErrors } from '../errors.ts';
import { exactTime } from '../sources/encode-rdb.ts';
import { wholeValues } from '../sources/scan.ts';
import { type Dialect, valueCommands } from './commands/value.ts';
import type { KeyName, OnKeys, WriteEvent } from './key-names.ts';
import { isCounted } from './other-writers.ts';
import { type LateWrites, type Overwrite, Overwriter } from './overwriter.ts';

/**
 * Bytes and commands that are sent in one piece. A server answers others between two commands, so that none waits
 * longer than for one of them.
 */
const batch = { bytes: 1024 * 1024, commands: 500 };
/** Batches that may be unanswered, so that the server never waits for us. */
const maxInFlight = 4;
/** Drafts that wait on the server for the end of their batch. */
const maxDrafts = 50;
const smallDumpBytes = 32 * 1024;
const answerMs = 120_000;
/** A draft that an interrupted restore leaves behind expires after a day. */
const draftMs = String(dayMs);

/** The destination of a key. */
export interface Placement {
  name: Buffer;
  database: number;
  /** `emptied`: the server was emptied for the restore. Otherwise, what happens to a key of that name. */
  mode: 'emptied' | 'overwrite' | 'keep';
}

/** A command, and the reader of its reply if that says more than whether it worked. */
type Step = [command: Command, read?: (reply: Reply) => void];

/** Writes keys to one server, in order and in batches. */
export class KeyWriter {
  readonly #connection: Connection;
  readonly #server: string;
  readonly #signal: AbortSignal;
  #commands: Command[] = [];
  /** For commands of the batch whose reply says more than whether they worked, by their index. */
  #readers = new Map<number, (reply: Reply) => void>();
  /** The commands of the batch that make a key appear beside other data, by their index. */
  #keys = new Map<number, KeyName>();
  /** These follow the commands of the batch. */
  readonly #overwrites: Overwrite[] = [];
  #overwriter: Overwriter | null = null;
  /** Replaces what programs have written to an emptied server, once it is saved. */
  #collider: Overwriter | null = null;
  readonly #collisions: Overwrite[] = [];
  #late: LateWrites | null = null;
  #hasDump = true;
  /** Commands that bring back what programs had written to keys that were then built with ordinary commands. */
  readonly #cleared: Command[] = [];
  #drafts = 0;
  #bytes = 0;
  #database = 0;
  #pacer: Pacer | null = null;
  readonly #underWay: Promise<void>[] = [];
  /** Keys that the server has taken. */
  written = 0;
  /** Keys that were there already, and were not to be overwritten. */
  left = 0;
  /** Commands that the server's statistics can't distinguish from the writes of other programs. */
  ordinaryWrites = 0;
  /** So many such values are gone, because the server refuses DUMP. */
  lostWrites = 0;
  onKeys: OnKeys | undefined;

  constructor(connection: Connection, server: string, signal: AbortSignal) {
    this.#connection = connection;
    this.#server = server;
    this.#signal = signal;
  }

  /** For a server that apps use meanwhile. One that was emptied is of no use to them until all is written. */
  shareServer(late: LateWrites | null): void {
    this.#pacer = Pacer.on(this.#connection, { timeoutMs: answerMs, signal: this.#signal });
    this.#overwriter = late && new Overwriter(this.#pacer, this.#server, late, this.onKeys);
  }

  /** For a server that was emptied. A program may write a key before the backup's value arrives. */
  saveCollisions(late: LateWrites): void {
    const pacer = Pacer.on(this.#connection, { timeoutMs: answerMs, signal: this.#signal });
    this.#connection.allow(wholeValues);
    this.#late = late;
    this.#collider = new Overwriter(pacer, this.#server, late);
  }

  get isFull(): boolean {
    if (this.#pacer) return isFullBatch(this.#commands.length + this.#overwrites.length, this.#bytes);
    return this.#bytes >= batch.bytes || this.#commands.length >= batch.commands;
  }

  add({ expiresAt, idleSeconds, frequency }: KeyRecord, dump: Buffer, { name, database, mode }: Placement): void {
    this.#select(database);
    let usage: string[] = [];
    if (idleSeconds !== null) usage = ['IDLETIME', String(idleSeconds)];
    else if (frequency !== null) usage = ['FREQ', String(frequency)];
    const replace = mode === 'keep' || this.#collider ? [] : ['REPLACE'];
    const command = ['RESTORE', name, String(exactTime(expiresAt ?? 0)), dump, 'ABSTTL', ...replace, ...usage];
    this.#bytes += dump.length;
    if (this.#overwriter) this.#complete(name, dump, [[command, this.#countWritten]]);
    else {
      this.#noteKey(name);
      this.#commands.push(command);
    }
  }

  /**
   * The same with ordinary commands. Beside the data of a running app, the value is built under another name, so that
   * the app never sees half of it, and a key that the app writes meanwhile is not mixed with it.
   */
  async addByCommands(
    { type, expiresAt }: Pick<KeyRecord, 'type' | 'expiresAt'>,
    dump: Buffer,
    { name, database, mode }: Placement,
    dialect: Dialect,
  ): Promise<void> {
    this.#select(database);
    const isDraft = mode !== 'emptied';
    const key = isDraft ? draftName(name) : name;
    if (!isDraft) this.#clearKey({ db: database, key });
    let count = 0;
    let hasFieldTtls = false;
    const commands = valueCommands(type, key, dump, dialect);
    const few = this.#overwriter !== null && dump.length <= smallDumpBytes ? [...commands] : null;
    // Overwrites come at the end of a batch. A draft of one command is whole or absent, so it can wait with them.
    const waits = few?.length === 1;
    const build: Step[] = [];
    const push = (command: Command): unknown => (waits ? build.push([command]) : this.#push(command));
    for (const command of few ?? commands) {
      push(command);
      if (count === 0 && isDraft) push(['PEXPIRE', key, draftMs]);
      count += 1;
      hasFieldTtls ||= command[0] === 'HPEXPIREAT';
      if (this.isFull) await this.flush();
    }
    // All of its fields have expired.
    if (count === 0) return;
    const expiry: Step[] = expiresAt === null ? [] : [[['PEXPIREAT', key, String(exactTime(expiresAt))]]];
    if (!isDraft) {
      for (const step of expiry) this.#push(...step);
      return;
    }
    const onPersist = (reply: Reply): void => {
      this.#assertTaken(reply);
      // Without its TTL, the draft was evicted and has only its last pieces. A hash also goes with its last field.
      if (reply === 0 && !hasFieldTtls) throw backupErrors.memoryFull({ server: this.#server, deleted: 1 });
    };
    const onRename = (reply: Reply): void => {
      // It has just expired, which RESTORE accepts too.
      if (!(reply instanceof RedisError && /no such key/i.test(reply.text))) this.#assertTaken(reply);
      if (reply === 0) this.left += 1;
      else this.written += 1;
    };
    const rename = [mode === 'keep' ? 'RENAMENX' : 'RENAME', key, name];
    for (const [command] of build) this.#bytes += bytesOf(command);
    this.#complete(name, dump, [...build, [['PERSIST', key], onPersist], ...expiry, [rename, onRename]]);
    if (mode === 'keep') this.#push(['DEL', key]);
    if (this.#overwriter && !waits && ++this.#drafts % maxDrafts === 0) await this.flush();
  }

  /** Sends what was added, and waits while enough is unanswered. Throws `backup/refused` and `backup/memory-full`. */
  async flush(): Promise<void> {
    // A pacer takes one batch at a time.
    if (this.#pacer) await this.#underWay.shift();
    if (this.#commands.length + this.#overwrites.length > 0) {
      const overwrites = this.#overwrites.splice(0);
      const sent = this.#send(this.#commands, this.#readers, this.#keys).then(() =>
        this.#overwriter?.write(overwrites),
      );
      // Its outcome is read later.
      sent.catch(() => undefined);
      this.#underWay.push(sent);
      // The overwriter may leave another database selected, and a collision needs to know its own.
      const isSelected = overwrites.length === 0 && (this.#collider === null || this.#database === 0);
      this.#commands = isSelected ? [] : [['SELECT', String(this.#database)]];
      this.#readers = new Map();
      this.#keys = new Map();
      this.#bytes = 0;
    }
    while (this.#underWay.length >= maxInFlight) await this.#underWay.shift();
    if (this.#collisions.length >= batch.commands || this.#cleared.length > 0) await this.#settle();
  }

  async finish(): Promise<void> {
    await this.flush();
    await this.#settle();
  }

  /** Replaces the values of programs that couldn't be saved one by one. */
  async replaceUnsaved(): Promise<void> {
    for (const { db, commands } of this.#collider?.left.splice(0) ?? []) {
      this.#select(db);
      this.#commands.push(...commands);
      if (this.isFull) await this.flush();
    }
    await this.finish();
  }

  /** Waits for all replies, and replaces the keys that programs have written first. */
  async #settle(): Promise<void> {
    for (let next = this.#underWay.shift(); next !== undefined; next = this.#underWay.shift()) await next;
    if (this.#cleared.length > 0) await this.#late?.keep(encodeCommands(this.#cleared.splice(0)), 'unsent');
    if (this.#collisions.length === 0) return;
    await this.#collider?.write(this.#collisions.splice(0));
    this.#commands.unshift(['SELECT', String(this.#database)]);
  }

  /** Before a value is built in an emptied server. A program may have written that key first. */
  #clearKey({ db, key }: KeyName): void {
    const old: Reply[] = [];
    const late = this.#late;
    if (late && this.#hasDump) for (const command of dumpOf(key)) this.#push(command, (reply) => old.push(reply));
    this.#push(['DEL', key], (reply) => {
      this.#countWritten(reply);
      const [leftMs, value] = old;
      if (value instanceof RedisError) this.#hasDump = false;
      if (late === null || reply !== 1) return;
      if (!Buffer.isBuffer(value)) this.lostWrites += 1;
      else this.#cleared.push(['SELECT', String(db)], ...restoring(key, value, Number(leftMs) || -1, Date.now(), true));
    });
  }

  #noteCollision(commands: readonly Command[], index: number): void {
    const command = commands[index] as [string, Buffer, string, Buffer];
    const db = Number(commands.findLast(([name], at) => at < index && name === 'SELECT')?.[1] ?? 0);
    const read = ([reply = null]: Reply[]) => this.#countWritten(reply);
    this.#collisions.push({ db, key: command[1], dump: command[3], commands: [[...command, 'REPLACE']], read });
  }

  #select(database: number): void {
    if (database !== this.#database) this.#commands.push(['SELECT', String(database)]);
    this.#database = database;
  }

  /** Adds the commands of which the last gives a key its new value. */
  #complete(key: Buffer, dump: Buffer, steps: readonly Step[]): void {
    if (this.#overwriter === null) {
      for (const step of steps) {
        if (step === steps.at(-1)) this.#noteKey(key);
        this.#push(...step);
      }
      return;
    }
    const read = (replies: Reply[]): void => {
      for (const [index, reply] of replies.entries()) (steps[index]?.[1] ?? this.#assertTaken).call(this, reply);
    };
    this.#overwrites.push({ db: this.#database, key, dump, commands: steps.map(([command]) => command), read });
  }

  readonly #countWritten = (reply: Reply): void => {
    this.#assertTaken(reply);
    this.written += 1;
  };

  #noteKey(key: Buffer): void {
    if (this.onKeys) this.#keys.set(this.#commands.length, { db: this.#database, key });
  }

  #push(command: Command, read?: (reply: Reply) => void): void {
    if (read !== undefined) this.#readers.set(this.#commands.length, read);
    this.#commands.push(command);
    for (const { length } of command) this.#bytes += length;
    if (isCounted(String(command[0]))) this.ordinaryWrites += 1;
  }

  async #send(
    commands: readonly Command[],
    readers: ReadonlyMap<number, (reply: Reply) => void>,
    keys: ReadonlyMap<number, KeyName>,
  ): Promise<void> {
    let next = 0;
    const send = async (slice: readonly Command[], ask: Ask): Promise<void> => {
      const from = next;
      next += slice.length;
      await this.#sendSlice(slice, ask, within(readers, from, next), within(keys, from, next));
    };
    if (this.#pacer) await this.#pacer.each(commands, { kind: 'restore', weigh: commandWeight }, send);
    else await send(commands, (all) => this.#connection.pipeline(all, { timeoutMs: answerMs, signal: this.#signal }));
  }

  async #sendSlice(
    commands: readonly Command[],
    ask: Ask,
    readers: ReadonlyMap<number, (reply: Reply) => void>,
    keys: ReadonlyMap<number, KeyName>,
  ): Promise<void> {
    this.onKeys?.('sent', [...keys.values()]);
    const replies = await ask(commands);
    const eventOf = (reply: Reply | undefined): WriteEvent =>
      reply === 0 || reply instanceof RedisError ? 'refused' : 'written';
    for (const [event, some] of Map.groupBy(keys, ([index]) => eventOf(replies[index])))
      this.onKeys?.(
        event,
        some.map(([, key]) => key),
      );
    for (const [index, reply] of replies.entries()) {
      const read = readers.get(index);
      if (read !== undefined) read(reply);
      else if (reply instanceof RedisError && reply.code === 'BUSYKEY') {
        if (this.#collider) this.#noteCollision(commands, index);
        else this.left += 1;
      } else {
        this.#assertTaken(reply);
        if (commands[index]?.[0] === 'RESTORE') this.written += 1;
      }
    }
  }

  #assertTaken(reply: Reply): void {
    if (!(reply instanceof RedisError)) return;
    if (reply.code === 'OOM') throw backupErrors.memoryFull({ server: this.#server, deleted: 0 });
    throw backupErrors.refused({ server: this.#server, reply: reply.text });
  }
}

/** The entries for a slice of a batch, by their index in the slice. */
function within<Value>(all: ReadonlyMap<number, Value>, from: number, end: number): Map<number, Value> {
  const some = new Map<number, Value>();
  for (let index = from; index < end; index++) {
    const value = all.get(index);
    if (value !== undefined) some.set(index - from, value);
  }
  return some;
}

/** An unused name in the same slot, which RENAME needs in a cluster. */
export function draftName(name: Buffer): Buffer {
  const ending = `:rediscue-draft:${randomUUID()}`;
  const slot = slotOf(name);
  const open = name.indexOf('{');
  const hasTag = open !== -1 && name.indexOf('}', open) > open + 1;
  if (hasTag) return Buffer.concat([name, Buffer.from(ending)]);
  if (name.length > 0 && !name.includes('}')) return Buffer.concat([Buffer.from('{'), name, Buffer.from(`}${ending}`)]);
  // This name can't be a tag.
  let tag = 0;
  while (slotOf(String(tag)) !== slot) tag += 1;
  return Buffer.from(`{${tag}}${ending}`);
}
