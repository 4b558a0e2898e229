import { randomUUID } from 'node:crypto';
import type { Breaker } from '../breaker/breaker.ts';
import { ClusterBreaker } from '../breaker/cluster.ts';
import { breakerFor } from '../breaker/index.ts';
import { RedisUnavailable } from '../breaker/unavailable.ts';
import type { ClientAdapter, Words } from '../clients/adapter.ts';
import { adapterOf, type RedisClient } from '../clients/index.ts';
import { type Slot, slotOf } from '../clients/slot.ts';
import { TimeOver, within } from '../common/within.ts';
import { faultOf } from '../faults/of-error.ts';
import { isReply } from '../faults/origin.ts';
import { firstKey, type KeyPrefix, keyPrefixOf, withPrefix } from './key-prefix.ts';
import {
  type Command,
  denialOf,
  isDenial,
  isRefusal,
  placeOfDenial,
  type Refusals,
  refusalsOf,
  refusesWrites,
} from './refusals.ts';

/** The keys of one tenant. `tenant()` makes it. */
export interface TenantKeys {
  readonly client: RedisClient;
  readonly tenantPrefix: string;
}

/** A client, or one tenant of it, for a block to work with. */
export type Redis = RedisClient | TenantKeys;

const replyMs = 2000;

/** Redis also refuses writes briefly during a failover. */
const briefRefusalMs = 5000;

/** A receipt is deleted when the first attempt is answered. This is for the others. */
const receiptMs = 86_400_000;

const withReceipt = (source: string): string => `
local result = redis.call('GET', KEYS[#KEYS])
if result then return result end
result = (function() ${source}
end)()
if type(result) == 'string' then redis.call('SET', KEYS[#KEYS], result, 'PX', ${receiptMs}) end
return result`;

/** Runs a Lua script, which no other command interrupts. */
export type RunScript = (
  source: string,
  keys: readonly string[],
  words: readonly (string | number)[],
) => Promise<unknown>;

const evalWords = (...[source, keys, words]: Parameters<RunScript>): Words => [
  'EVAL',
  source,
  String(keys.length),
  ...keys,
  ...words.map(String),
];

interface ConnectionOptions {
  /** It isn't a fault if the user may not run the command. */
  readonly isOptional?: boolean;
  /** Keys don't get the client's `keyPrefix`. */
  readonly isUnprefixed?: boolean;
  /** The strings of replies are buffers. */
  readonly asBytes?: boolean;
}

/**
 * Sends the commands of the blocks. They have something better to do than to wait in the client's queue, so a command
 * fails at once while Redis is away.
 */
export class Connection {
  readonly #client: RedisClient;
  readonly #adapter: ClientAdapter;
  readonly #breaker: Breaker;
  readonly #refusals: Refusals;
  readonly #keyPrefix: KeyPrefix;
  readonly #prefix: string;
  readonly #options: ConnectionOptions;

  constructor(client: RedisClient, options: ConnectionOptions = {}) {
    this.#client = client;
    this.#adapter = adapterOf(client);
    this.#breaker = breakerFor(client);
    this.#refusals = refusalsOf(client);
    this.#keyPrefix = keyPrefixOf(client);
    this.#prefix = options.isUnprefixed ? '' : this.#keyPrefix.text;
    this.#options = options;
  }

  /** For commands that a block can do without. */
  optional(): Connection {
    return new Connection(this.#client, { ...this.#options, isOptional: true });
  }

  get isCluster(): boolean {
    return this.#breaker instanceof ClusterBreaker;
  }

  /** `prefix`: what the key still lacks of the name that Redis sees. */
  slotOf(key: string, prefix = this.#prefix): Slot {
    return this.isCluster && key !== '' ? slotOf(prefix + key) : undefined;
  }

  /** Whether commands for this slot fail at once. */
  isAway(slot: Slot): boolean {
    return this.#breaker.of(slot).isAway;
  }

  /** For a command whose keys already have the prefix. */
  #breakerOf(words: Words): Breaker {
    return this.#breaker.of(this.slotOf(firstKey(words), ''), words);
  }

  /** Ends when the client has its first connection, or can't get it soon. */
  started(): Promise<void> {
    return this.#breaker.started();
  }

  /** Whether an error may be over soon, so that a block can go on without Redis. A persistent refusal isn't. */
  readonly isOutage = (error: unknown): error is RedisUnavailable => {
    if (!(error instanceof RedisUnavailable) || isDenial(error)) return false;
    const { since } = this.#breaker.state;
    return !isRefusal(error) || since === null || Date.now() - since.getTime() < briefRefusalMs;
  };

  /** Fails with `RedisUnavailable`, or with what Redis says about a wrong command. */
  async send(words: Words): Promise<unknown> {
    return this.#ask(withPrefix(this.#prefix, words));
  }

  /** For a script that does no harm if it runs twice: clients send a command again when its answer is lost. */
  readonly script: RunScript = (...script) => this.send(evalWords(...script));

  /**
   * For one write that Redis must make only once, however often the client or the caller sends it. Its script returns a
   * string if it has written, and anything else if it hasn't. Redis keeps that string as a receipt beside `key`, and
   * answers further attempts with it.
   */
  once(key: string): RunScript {
    const receipt = `${key}:receipt:${randomUUID()}`;
    /** Attempts that may still reach Redis: from the client's queue, or on a connection that has been given up. */
    let unanswered = 0;
    return async (source, keys, words) => {
      const sent = withPrefix(this.#prefix, evalWords(withReceipt(source), [...keys, receipt], words));
      const result = await this.#ask(sent, async () => {
        const { resends } = this.#adapter;
        const answered = (): void => {
          if (this.#adapter.resends === resends) unanswered -= 1;
        };
        unanswered += 1;
        try {
          const reply = await this.#pass(sent);
          answered();
          return reply;
        } catch (error) {
          if (isReply(error)) answered();
          throw error;
        }
      });
      if (unanswered === 0 && hasWritten(result)) this.#discard(['DEL', this.#prefix + receipt]);
      return result;
    };
  }

  #discard(words: Words): void {
    this.#pass(words).catch((error) => {
      if (placeOfDenial(error) !== null)
        warnOnce(this.#client, 'The user of this client may not run DEL, so each write leaves a key for a day.');
    });
  }

  async #ask(words: Words, send = () => this.#pass(words)): Promise<unknown> {
    await this.started();
    const breaker = this.#breakerOf(words);
    const outage = this.#breaker.refusal(breaker);
    if (outage) throw outage;
    const command = { words, key: firstKey(words) };
    const since = performance.now();
    const { resends } = this.#adapter;
    try {
      const reply = await within(replyMs, send());
      this.#refusals.remove(command);
      return reply;
    } catch (error) {
      if (error instanceof TimeOver) throw breaker.late(since);
      throw this.#explain(breaker, error as Error, command, this.#adapter.resends !== resends);
    }
  }

  /**
   * While Redis refuses writes, `protect` holds back all scripts. But Redis still runs those that only read or that
   * free memory, such as a logout or the release of a lock.
   */
  #pass(words: Words): Promise<unknown> {
    const { tester } = this.#breaker;
    const { trouble } = this.#breakerOf(words);
    tester.isSending = trouble !== null && refusesWrites(trouble.fault);
    try {
      return this.#keyPrefix.send(words, this.#options.asBytes);
    } finally {
      tester.isSending = false;
    }
  }

  #explain(breaker: Breaker, error: Error, command: Command, wasResent: boolean): Error {
    const place = placeOfDenial(error);
    if (place !== null) {
      const fault = denialOf(command, place, breaker.tester.subject.name);
      if (!this.#options.isOptional || place === 'script') this.#refusals.add(command, fault);
      const mayHaveRun = wasResent || place === 'script';
      return new RedisUnavailable({ fault, since: performance.now(), cause: error, mayHaveRun });
    }
    if (isWrongCommand(error)) return error;
    const explained = breaker.explain(error, wasResent);
    if (isReply(error) && isRefusal(explained)) this.#refusals.add(command, explained.fault);
    return explained;
  }
}

const warnings = new WeakMap<RedisClient, Set<string>>();

function warnOnce(client: RedisClient, text: string): void {
  const given = warnings.get(client) ?? new Set();
  if (!given.has(text)) process.emitWarning(text, 'RediscueWarning');
  warnings.set(client, given.add(text));
}

/** For the error of a read that comes before a write: the write has not been sent. */
export const withoutEffect = (error: unknown): unknown =>
  error instanceof RedisUnavailable && error.mayHaveRun
    ? new RedisUnavailable({ fault: error.fault, since: performance.now(), cause: error.cause })
    : error;

/** For the result of a script of `once`. A client may be set to return strings as buffers. */
export const hasWritten = (result: unknown): boolean => typeof result === 'string' || Buffer.isBuffer(result);

/**
 * Whether Redis would refuse the command again, whatever its state. Any other error passes: a broken connection, a
 * server that loads its data or has no memory left, a missing right.
 */
const isWrongCommand = (error: Error): boolean =>
  isReply(error) && /^(ERR|WRONGTYPE) /.test(error.message) && faultOf(error) === null;

export const clientOf = (redis: Redis): RedisClient => ('tenantPrefix' in redis ? redis.client : redis);

export const connectionOf = (redis: Redis, options?: ConnectionOptions): Connection =>
  new Connection(clientOf(redis), options);

/** Begins the names of a block's keys. */
export const prefixOf = (redis: Redis, block: string): string =>
  `${'tenantPrefix' in redis ? redis.tenantPrefix : ''}${block}:`;
