import { RedisUnavailable } from '../breaker/unavailable.ts';
import { isScript, type Words } from '../clients/adapter.ts';
import type { RedisClient } from '../clients/index.ts';
import { within } from '../common/within.ts';
import type { Fault } from '../faults/fault.ts';
import { isReply } from '../faults/origin.ts';
import { keyPrefixOf } from './key-prefix.ts';

/** The user of the client lacks a right, or the server lacks a command. Waiting doesn't help. */
export const isDenial = (error: unknown): boolean =>
  error instanceof RedisUnavailable && error.code === 'auth/command-denied';

/** Redis refuses this command, but answers others. So other processes keep using the value in Redis. */
export const isRefusal = (error: unknown): boolean =>
  isDenial(error) || (error instanceof RedisUnavailable && refusesWrites(error.fault));

/** A replica that has lost its primary refuses reads, too. */
export const refusesWrites = ({ meaning, code }: Fault): boolean =>
  meaning === 'full' || code === 'replication/write-to-replica';

/** Where Redis has denied a command: before it ran, or in a script, which may have written before. */
export function placeOfDenial(error: unknown): 'command' | 'script' | null {
  if (!isReply(error)) return null;
  const { message } = error as Error;
  if (/^(NOPERM|ERR unknown command)/.test(message)) return 'command';
  return /^ERR .*(ACL failure in script|The user executing the script can't|Unknown \w+ command called from)/s.test(
    message,
  )
    ? 'script'
    : null;
}

/** With these words after its key, a command changes nothing if the key doesn't exist. */
const harmless: Record<string, readonly string[]> = {
  GET: [],
  PTTL: [],
  ZRANGE: ['0', '0'],
  DEL: [],
  SET: ['', 'XX'],
  PEXPIRE: ['1'],
  ZADD: ['XX', '0', ''],
  ZREMRANGEBYRANK: ['0', '0'],
  ZREMRANGEBYSCORE: ['0', '0'],
};

/** A command as it is sent, with its first key. */
export interface Command {
  readonly words: Words;
  readonly key: string;
}

/** The keys of a block, without the part that may be a secret, such as a session ID. */
const patternOf = (key: string): string => `${key.replace(/\{[^{]*$/, '')}*`;

const namesIn = ([name, source]: Words): string[] => [
  ...new Set([String(name), ...(isScript([String(name)]) ? (String(source).match(/(?<=call\(')\w+/g) ?? []) : [])]),
];

export function denialOf({ words, key }: Command, place: 'command' | 'script', server: string): Fault {
  const names = namesIn(words);
  const what = place === 'script' ? `one of ${names.slice(1).join(', ')}` : names[0];
  const keys = key === '' ? '' : ` on \`${patternOf(key)}\``;
  return {
    code: 'auth/command-denied',
    step: 'write',
    meaning: 'settings',
    cause: `${server} doesn't let this client run ${what}${keys}.`,
    publicCause: `The server doesn't let this client run ${what}${keys}.`,
    fix: `Allow ${names.join(', ')}${keys} for the user of this client: \`ACL SETUSER\`.`,
  };
}

/** Each tenant may have refusals of its own. */
const maxKept = 100;

/** The commands of one client's blocks that Redis has refused, and hasn't accepted since. */
export class Refusals {
  readonly #client: RedisClient;
  readonly #open = new Map<string, { command: Command; fault: Fault }>();

  constructor(client: RedisClient) {
    this.#client = client;
  }

  add(command: Command, fault: Fault): void {
    // The caller of anything else, such as an export, gets the error itself.
    if (command.key === '' || !(isScript(command.words) || String(command.words[0]) in harmless)) return;
    const id = idOf(command);
    const known = this.#open.get(id);
    if (!known && this.#open.size >= maxKept) return;
    const isNew = ![...this.#open.values()].some((other) => other.fault.cause === fault.cause);
    if (isNew && fault.meaning === 'settings') process.emitWarning(`${fault.cause} ${fault.fix}`, 'RediscueWarning');
    this.#open.set(id, { command, fault });
  }

  remove(command: Command): void {
    if (this.#open.size > 0) this.#open.delete(idOf(command));
  }

  /**
   * The first refusal that still holds. It is tested here, because an application that fails its readiness check gets
   * no requests that would show the end of it.
   */
  async current(limitMs: number): Promise<Fault | null> {
    const until = performance.now() + limitMs;
    for (const [id, { command, fault }] of this.#open) {
      if (!(await within(until - performance.now(), this.#isOver(command, fault)).catch(() => false))) return fault;
      this.#open.delete(id);
    }
    return null;
  }

  async #isOver({ words, key }: Command, fault: Fault): Promise<boolean> {
    const unused = `${key}:probe`;
    // Any other command would fail for ever, for lack of arguments.
    const names = namesIn(words).filter((name) => isScript([name]) || name in harmless);
    const tests = names.map((name) =>
      isScript([name]) ? [name, 'return 1', '1', unused] : [name, unused, ...(harmless[name] ?? [])],
    );
    const results = await Promise.allSettled(tests.map((test) => keyPrefixOf(this.#client).send(test)));
    // A script has commands that it rarely needs. If one is denied, that doesn't mean that the memory is still full.
    const isOther = (error: unknown): boolean => refusesWrites(fault) && placeOfDenial(error) !== null;
    return results.every((result) => result.status === 'fulfilled' || isOther(result.reason));
  }
}

const idOf = ({ words, key }: Command): string => `${patternOf(key)} ${words[isScript(words) ? 1 : 0]}`;

const all = new WeakMap<RedisClient, Refusals>();

export function refusalsOf(client: RedisClient): Refusals {
  const refusals = all.get(client) ?? new Refusals(client);
  all.set(client, refusals);
  return refusals;
}
