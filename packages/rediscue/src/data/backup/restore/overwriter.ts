import { createHash } from 'node:crypto';
import { isRediscueError } from '../../../common/errors/errors.ts';
import { restoreCommand } from '../../../common/redis/restore-commands.ts';
import { type Command, encodeCommands, RedisError, type Reply } from '../../../redis/index.ts';
import { copiesOf, dumpOf, maxCopyBytes } from '../../keys/change/copies.ts';
import { restoring } from '../../keys/change/restoring.ts';
import { hasChanged } from '../../keys/change/unchanged.ts';
import { weightOf } from '../../keys/pace/governor.ts';
import type { Ask, Pacer } from '../../keys/pace/pacer.ts';
import { backupErrors } from '../errors.ts';
import type { KeyName, OnKeys, WriteEvent } from './key-names.ts';
import { valueDigests } from './value-digest.ts';
import type { ValueIndex } from './value-index.ts';

/** What became of a key's new value before an interruption. `unconfirmed`: it was sent, and no answer came. */
export type Delivery = 'unsent' | 'unconfirmed' | 'written';

/** Takes what an app writes between the backup of a key and its replacement. */
export interface LateWrites {
  backup: ValueIndex;
  /** What attempts before an interruption did with a key: saved it, or sent its new value. */
  earlier(name: KeyName): { isSaved: boolean; delivery: Delivery };
  /** Takes commands that bring keys back, and resolves once they are on the disk. */
  keep(commands: Buffer, delivery: Delivery): Promise<void>;
  /** Keys that couldn't be compared: they are too large to copy, or the server refuses it. */
  uncompared: number;
  /** Those stay as they are. Otherwise they are replaced all the same. */
  leavesUncompared?: true;
}

/** Commands of which the last replaces or deletes one key. */
export interface Overwrite extends KeyName {
  commands: readonly Command[];
  /** The new value. Null: the key is deleted. */
  dump: Buffer | null;
  read(replies: Reply[]): void;
}

/** A key's replies to DUMP and PTTL. */
interface OldValue {
  write: Overwrite;
  value: Buffer | null;
  leftMs: number;
}

interface ReadyWrite {
  write: Overwrite;
  /** Of the old value, which is on the disk. Null: it couldn't be read. */
  checksum: string | null;
  bytes: number;
}

/** ARGV of both: the checksum, and the command. */
const scripts = {
  ifSame: `local old = redis.call('DUMP', KEYS[1])
if (old and redis.sha1hex(old) or '') ~= ARGV[1] then return ${hasChanged} end
return redis.call(unpack(ARGV, 2))`,
  swap: "return {redis.call('PTTL', KEYS[1]), redis.call('DUMP', KEYS[1]), redis.call(unpack(ARGV, 2))}",
};

/** `swap` and `pipeline` answer with the value that they have replaced. */
type Method = keyof typeof scripts | 'pipeline' | 'uncompared';

/** A key that keeps changing is swapped in the last of these. */
const maxAttempts = 4;

const checksumOf = (value: Buffer | null): string => (value ? createHash('sha1').update(value).digest('hex') : '');

const weigh = ({ write, bytes }: ReadyWrite): number =>
  weightOf(7 + write.commands.length, 2 * bytes + (write.dump?.length ?? 0));

function commandsFor({ write: { key, commands }, checksum }: ReadyWrite, method: Method): readonly Command[] {
  if (method === 'uncompared') return commands;
  if (method === 'pipeline') return commands.toSpliced(-1, 0, ...dumpOf(key));
  return commands.map((words) => ['EVAL', scripts[method], '1', key, checksum ?? '', ...words]);
}

/** Replaces keys on one server. A value that the backup lacks is saved first. */
export class Overwriter {
  /** The writes that `leavesUncompared` has held back. */
  readonly left: Overwrite[] = [];
  readonly #onKeys: OnKeys | undefined;
  readonly #pacer: Pacer;
  readonly #server: string;
  readonly #late: LateWrites;
  readonly #kept = new WeakSet<Overwrite>();
  #hasScripts = true;
  #hasCopies = true;
  #isTried = false;

  constructor(pacer: Pacer, server: string, late: LateWrites, onKeys?: OnKeys) {
    this.#onKeys = onKeys;
    this.#pacer = pacer;
    this.#server = server;
    this.#late = late;
  }

  /** Takes one batch, and selects its databases. Throws `backup/refused`. */
  async write(writes: readonly Overwrite[]): Promise<void> {
    for (const [db, all] of Map.groupBy(writes, (each) => each.db)) {
      const [selected] = await this.#pacer.ask([['SELECT', String(db)]]);
      if (selected instanceof RedisError) throw backupErrors.refused({ server: this.#server, reply: selected.text });
      // One key goes first, so that a user without scripts or DUMP is refused only once.
      for (let rest of this.#isTried ? [all] : [all.slice(0, 1), all.slice(1)])
        for (let attempt = 1; rest.length > 0; attempt++)
          rest = await this.#pacer.map(
            this.#replaceable(await this.#save(rest)),
            { kind: 'overwrite', weigh },
            (slice, ask) => this.#send(slice, ask, attempt >= maxAttempts),
          );
      this.#isTried = true;
    }
  }

  #replaceable(all: ReadyWrite[]): ReadyWrite[] {
    if (!this.#late.leavesUncompared) return all;
    for (const { write } of all.filter(({ checksum }) => checksum === null)) {
      this.left.push(write);
      this.#late.uncompared += 1;
    }
    return all.filter(({ checksum }) => checksum !== null);
  }

  async #save(writes: readonly Overwrite[]): Promise<ReadyWrite[]> {
    const uncompared = (write: Overwrite): ReadyWrite => ({ write, checksum: null, bytes: 0 });
    if (!this.#hasCopies) return writes.map(uncompared);
    const ready = new Map(writes.map((write): [Buffer, ReadyWrite] => [write.key, { write, checksum: '', bytes: 0 }]));
    const update = (key: Buffer, seen: Partial<ReadyWrite>) => Object.assign(ready.get(key) as ReadyWrite, seen);
    const onTooBig = (key: Buffer): void => void update(key, { checksum: null });
    const onRefused = (_: RedisError, key: Buffer): void => {
      this.#hasCopies = false;
      update(key, { checksum: null });
    };
    const server = { pacer: this.#pacer, name: this.#server, version: null, isValkey: false };
    try {
      for await (const { keys } of copiesOf(server, [...ready.keys()], { onTooBig, onRefused })) {
        const values = keys.map(({ key, value, leftMs, bytes }) => {
          const { write } = update(key, { checksum: checksumOf(value), bytes });
          return { write, value, leftMs };
        });
        await this.#keepLate(values);
      }
    } catch (error) {
      if (!isRediscueError(error) || error.code !== 'keys/refused') throw error;
      this.#hasCopies = false;
      return writes.map(uncompared);
    }
    const all = [...ready.values()];
    await this.#keepLate(
      all.flatMap(({ write, checksum }) => (checksum === '' ? { write, value: null, leftMs: -1 } : [])),
    );
    return all;
  }

  /** Saves those of these values, which are of one database, that the backup lacks. */
  async #keepLate(values: readonly OldValue[]): Promise<void> {
    const present = values.flatMap(({ value }) => value ?? []);
    const digests = new Map(valueDigests(present).map((digest, index) => [present[index], digest]));
    const late = values.filter((old) => this.#isLate(old, (old.value && digests.get(old.value)) ?? null));
    for (const { write } of late) this.#kept.add(write);
    const now = Date.now();
    for (const [delivery, some] of Map.groupBy(late, ({ write }) => this.#late.earlier(write).delivery)) {
      const commands = some.flatMap(({ write: { key }, value, leftMs }) =>
        value === null ? [[restoreCommand.unlink, key]] : restoring(key, value, leftMs, now, true),
      );
      await this.#late.keep(encodeCommands([['SELECT', String(some[0]?.write.db)], ...commands]), delivery);
    }
  }

  #isLate({ write, value, leftMs }: OldValue, digest: string | null): boolean {
    const { backup } = this.#late;
    const { isSaved, delivery } = this.#late.earlier(write);
    const isSent = delivery !== 'unsent';
    const { dump } = write;
    if (isSent && value && dump && (value.equals(dump) || (digest && digest === valueDigests([dump])[0]))) return false;
    // The newest copy of a key counts, even if it is back at the backup's value.
    if (isSaved || this.#kept.has(write)) return true;
    if (value === null) return dump !== null && backup.hasKey(write);
    return digest === null || !backup.hasValue(write, digest, leftMs >= 0);
  }

  #methodFor({ write: { commands, dump }, checksum }: ReadyWrite, isLast: boolean): Method {
    if (checksum === null) return 'uncompared';
    // A script would hold two more copies of a large value.
    if (!this.#hasScripts || commands.length > 1 || (dump?.length ?? 0) > maxCopyBytes) return 'pipeline';
    return isLast ? 'swap' : 'ifSame';
  }

  /** Returns the writes that need another attempt. */
  async #send(slice: readonly ReadyWrite[], ask: Ask, isLast: boolean): Promise<Overwrite[]> {
    const sent = slice.map((ready) => {
      const method = this.#methodFor(ready, isLast);
      return { ...ready, method, commands: commandsFor(ready, method) };
    });
    const writes = slice.map(({ write }) => write);
    this.#onKeys?.('sent', writes);
    const all = await ask(sent.flatMap(({ commands }) => commands));
    const answered = new Map<Overwrite, Reply[]>();
    const swapped: OldValue[] = [];
    for (const { write, checksum, method, commands } of sent) {
      const own = all.splice(0, commands.length);
      const replies = method === 'swap' ? own.flat() : own;
      if (method === 'ifSame' || method === 'swap') {
        // Sent without a script, the command shows whether the error is its own.
        if (replies[0] instanceof RedisError) this.#hasScripts = false;
        if (replies[0] instanceof RedisError || (method === 'ifSame' && replies[0] === hasChanged)) continue;
        this.#pacer.countCalls(2);
      }
      const [left, value] = method === 'swap' || method === 'pipeline' ? replies.splice(-3, 2) : [];
      if (method === 'uncompared' || value instanceof RedisError) this.#late.uncompared += 1;
      else if ((value === null || Buffer.isBuffer(value)) && checksumOf(value) !== checksum)
        swapped.push({ write, value, leftMs: typeof left === 'number' ? left : -1 });
      answered.set(write, replies);
    }
    const eventOf = (write: Overwrite): WriteEvent =>
      answered.has(write) && !(answered.get(write)?.at(-1) instanceof RedisError) ? 'written' : 'refused';
    for (const [event, some] of Map.groupBy(writes, eventOf)) this.#onKeys?.(event, some);
    await this.#keepLate(swapped);
    for (const [write, replies] of answered) write.read(replies);
    return writes.filter((write) => !answered.has(write));
  }
}
