import { createHash } from 'node:crypto';
import { type Command, RedisError, type Reply, slotOf } from '../../../redis/index.ts';
import type { LiveServer } from '../live/server.ts';
import { weightOf } from '../pace/governor.ts';
import type { Ask } from '../pace/pacer.ts';
import { type CopiedKey, dumpOf } from './copies.ts';
import { restoring } from './restoring.ts';

/** In place of UNLINK's reply: the key differs from its copy, and stays. */
export const hasChanged = -1;
/** In place of UNLINK's reply: the key was gone before its script ran. */
export const wasGone = -2;

/** ARGV: the SHA-1 of the copy, and the lowest and highest PTTL. It also runs on a server whose memory is full. */
const script = `
local value = redis.call('DUMP', KEYS[1])
if not value then return 0 end
local left = redis.call('PTTL', KEYS[1])
if redis.sha1hex(value) ~= ARGV[1] or left < tonumber(ARGV[2]) or left > tonumber(ARGV[3]) then return ${hasChanged} end
return redis.call('UNLINK', KEYS[1])`;

const callsOfScript = (reply: number): number => ({ 0: 1, [hasChanged]: 2 })[reply] ?? 3;

/** Allows for the time that a command takes to reach the server. */
const ttlSlackMs = 1000;

/** What PTTL may answer now, if nobody has set another TTL. */
const ttlRange = ({ leftMs, askedAt }: CopiedKey): [number, number] =>
  leftMs < 0 ? [leftMs, leftMs] : [Math.max(0, leftMs - Math.ceil(performance.now() - askedAt) - ttlSlackMs), leftMs];

function scriptFor(copy: CopiedKey): Command {
  const checksum = createHash('sha1').update(copy.value).digest('hex');
  return ['EVAL', script, '1', copy.key, checksum, ...ttlRange(copy).map(String)];
}

/** The script's comparison, made here. Null: the key may be deleted. */
function objectionTo(copy: CopiedKey, leftMs: Reply | undefined, value: Reply | undefined): Reply {
  if (!Buffer.isBuffer(value)) return value ?? 0;
  const [least, most] = ttlRange(copy);
  return value.equals(copy.value) && Number(leftMs) >= least && Number(leftMs) <= most ? null : hasChanged;
}

const isError = (reply: Reply | undefined): reply is RedisError => reply instanceof RedisError;

/** A key is serialized and hashed, and a script's calls cost more than a client's. */
const weigh = ({ bytes }: CopiedKey): number => weightOf(8, 2 * bytes);

type OnSend = (slice: readonly CopiedKey[]) => void;
type OnReply = (key: Buffer, reply: Reply) => void;

/**
 * Deletes keys only if they still equal their copies: in a script, or else under WATCH. If the server refuses both, it
 * compares and deletes in two steps.
 */
export class UnchangedDeleter {
  /** Keys that were deleted in two steps. */
  unguarded = 0;
  /** Commands that bring back those of them that were written between the two, for the caller to take. */
  readonly late: Command[] = [];
  readonly #server: LiveServer;
  #hasScripts: boolean | undefined;
  readonly #isCluster: boolean;
  #hasWatch: boolean | undefined;

  constructor(server: LiveServer) {
    this.#server = server;
    this.#isCluster = server.info.get('cluster_enabled') === '1';
  }

  /** Keys are sent in their order. `onReply` gets UNLINK's reply for each key, `hasChanged` or `wasGone`. */
  async delete(copies: readonly CopiedKey[], onSend: OnSend, onReply: OnReply): Promise<void> {
    // One key goes first, so that a user without scripts is refused only once.
    const batches = this.#hasScripts === undefined ? [copies.slice(0, 1), copies.slice(1)] : [copies];
    for (const batch of batches) {
      const rest = this.#hasScripts === false ? batch : await this.#withScript(batch, onSend, onReply);
      if (rest.length < batch.length) this.#hasScripts = true;
      // A connection has only one set of watched keys.
      await this.#server.pacer.each(rest, { kind: 'watch', weigh, inTurn: true }, async (slice, ask) => {
        onSend(slice);
        for (const some of Map.groupBy(slice, ({ key }) => (this.#isCluster ? slotOf(key) : 0)).values())
          await this.#withoutScript(some, ask, (key, reply) => {
            if (reply === 1) this.#hasScripts ??= false;
            onReply(key, reply);
          });
      });
    }
  }

  /** Returns the keys for which the script was refused. */
  #withScript(copies: readonly CopiedKey[], onSend: OnSend, onReply: OnReply): Promise<CopiedKey[]> {
    return this.#server.pacer.map(copies, { kind: 'script', weigh }, async (slice, ask) => {
      onSend(slice);
      const { repeats } = this.#server;
      const replies = await ask(slice.map(scriptFor));
      // A script that is sent again misses the key that it has deleted itself.
      const ranOnce = repeats === this.#server.repeats;
      return slice.filter(({ key }, index) => {
        const reply = replies[index];
        if (typeof reply !== 'number') return true;
        this.#server.pacer.countCalls(callsOfScript(reply));
        onReply(key, reply === 0 && ranOnce ? wasGone : reply);
        return false;
      });
    });
  }

  async #withoutScript(copies: readonly CopiedKey[], ask: Ask, onReply: OnReply): Promise<void> {
    const keys = copies.map(({ key }) => key);
    this.#hasWatch ??= !(await ask([['WATCH', ...keys.slice(0, 1)], ['MULTI'], ['EXEC']])).some(
      (reply) => isError(reply) && ['NOPERM', 'ERR', 'EXECABORT'].includes(reply.code),
    );
    const watch: Command[] = this.#hasWatch ? [['WATCH', ...keys]] : [];
    const dumps = await ask([...watch, ...keys.flatMap(dumpOf)]);
    const [watched] = dumps.splice(0, watch.length);
    const same: CopiedKey[] = [];
    for (const [index, copy] of copies.entries()) {
      const objection = objectionTo(copy, dumps[2 * index], dumps[2 * index + 1]);
      if (objection === null) same.push(copy);
      else onReply(copy.key, objection);
    }
    const outcome = isError(watched) ? watched : await this.#unlink(same, ask);
    if (Array.isArray(outcome)) for (const [index, { key }] of same.entries()) onReply(key, outcome[index] ?? 0);
    else if (copies.length === 1) for (const { key } of same) onReply(key, outcome ?? hasChanged);
    // One hot key aborts the transaction for all, and a proxy may refuse keys of several slots.
    else for (const copy of same) await this.#withoutScript([copy], ask, onReply);
  }

  /** A reply for each key, an error, or null if a watched key was written. */
  async #unlink(copies: readonly CopiedKey[], ask: Ask): Promise<Reply> {
    const unlinks = copies.map(({ key }): Command => ['UNLINK', key]);
    if (this.#hasWatch) {
      // A new connection would watch nothing, so this is never sent again.
      const replies = await this.#server.once([['MULTI'], ...unlinks, ['EXEC']]);
      const error = replies.find(isError);
      // A full server queues no command, not even one that frees memory.
      if (error?.code !== 'OOM') return error ?? replies.at(-1) ?? null;
    }
    // A server runs what it reads in one piece without another client in between.
    const all = await ask(copies.flatMap(({ key }) => [...dumpOf(key), ['UNLINK', key]]));
    const replies = copies.map((copy, index) => {
      const [leftMs, value, deleted = null] = all.slice(3 * index, 3 * index + 3);
      if (deleted === 1 && Buffer.isBuffer(value) && objectionTo(copy, leftMs, value) !== null)
        this.late.push(...restoring(copy.key, value, Number(leftMs), Date.now(), copy.restores.length === 1));
      return deleted;
    });
    this.unguarded += replies.filter((reply) => reply === 1).length;
    return replies;
  }
}
