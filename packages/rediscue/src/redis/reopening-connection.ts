import type { Socket } from 'node:net';
import { type CallOptions, type Command, Connection, ConnectionLost, type Outcome } from './connection.ts';
import { RedisError } from './resp.ts';

/** Opens another socket to the same server, with its certificate verified. Null if that fails. */
export type Reopen = (options: CallOptions) => Promise<Socket | null>;

/** They change no data, so they may be sent again. A proxy may not pass them on. */
const questions = new Set(
  `ACL|CAT ACL|GETUSER ACL|LIST ACL|LOG ACL|USERS ACL|WHOAMI CLIENT|ID CLIENT|INFO CLIENT|LIST CLIENT|NO-EVICT
  CLIENT|NO-TOUCH CLIENT|SETNAME CLUSTER|INFO CLUSTER|NODES CLUSTER|SHARDS CLUSTER|SLOTS COMMAND CONFIG|GET DBSIZE DUMP
  FUNCTION|DUMP FUNCTION|LIST FUNCTION|STATS HELLO INFO LASTSAVE LATENCY|HISTORY LATENCY|LATEST MEMORY|STATS
  MEMORY|USAGE MODULE|LIST OBJECT PEXPIRETIME PUBSUB RANDOMKEY READONLY REPLCONF RESET ROLE SCAN SELECT SLOWLOG|GET
  SLOWLOG|LEN TIME`.split(/\s+/),
);
/** They may be sent again too, but every proxy passes them on: a connection that closes at one is lost. */
const basics = new Set(['PING', 'GET', 'EXISTS', 'TYPE', 'PTTL']);
/** A new connection needs the last of each. */
const settings = new Set(['AUTH', 'SELECT', 'READONLY', 'CLIENT|SETNAME']);
/** These commands start a state that can't be continued on another connection. */
const binding = new Set(['MULTI', 'WATCH', 'SUBSCRIBE', 'PSUBSCRIBE', 'MONITOR']);
const withSubcommands = new Set([...questions].filter((name) => name.includes('|')).map((name) => name.split('|')[0]));

const nameOf = ([first, second]: Command): string =>
  withSubcommands.has(first as string) ? `${first}|${String(second).toUpperCase()}` : String(first);

/** Stands in for the reply that never came. The table of replies has a row for it. */
const hungUp = (name: string): RedisError =>
  new RedisError(`the connection is closed at ${name.replace('|', ' ')}, as by a proxy that doesn't pass it on`);

const isHangUp = (outcome: Outcome): boolean =>
  outcome instanceof ConnectionLost && (outcome.kind === 'closed' || outcome.kind === 'reset');

interface LostCall {
  commands: readonly Command[];
  outcomes: Outcome[];
  options: CallOptions;
}

/**
 * A connection that survives a proxy such as twemproxy, which hangs up at each command that it doesn't pass on. The
 * unanswered commands are sent again, one at a time. One at which the connection closes again, while the next
 * connection answers PING, gets an error reply and isn't sent any more. Any other loss stays a loss, and a command that
 * changes something is never repeated.
 */
export class ReopeningConnection extends Connection {
  readonly #reopen: Reopen;
  readonly #refused = new Set<string>();
  readonly #session = new Map<string, Command>();
  #lostCalls: LostCall[] = [];
  #recovery: Promise<void> | null = null;
  #isBound = false;
  #isClosed = false;
  #limits: CallOptions | null = null;

  constructor(socket: Socket, reopen: Reopen) {
    super(socket);
    this.#reopen = reopen;
  }

  override limitAll(options: CallOptions): void {
    this.#limits = options;
    super.limitAll(options);
  }

  override close(): void {
    this.#isClosed = true;
    super.close();
  }

  override async ask(commands: readonly Command[], options?: CallOptions): Promise<Outcome[]> {
    while (this.#recovery !== null) await this.#recovery;
    if (this.lost !== null) return super.ask(commands, options);
    const outcomes = await this.#askAllowed(commands, options);
    const limits = options ?? this.#limits;
    if (this.lost !== null && outcomes.some(isHangUp) && limits !== null) {
      this.#lostCalls.push({ commands, outcomes, options: limits });
      this.#recovery ??= this.#recover().finally(() => {
        this.#recovery = null;
      });
      await this.#recovery;
    }
    return outcomes;
  }

  async #askAllowed(commands: readonly Command[], options: CallOptions | undefined): Promise<Outcome[]> {
    const sent = this.#refused.size === 0 ? commands : commands.filter((each) => !this.#refused.has(nameOf(each)));
    const outcomes = await super.ask(sent, options);
    for (const [index, command] of sent.entries()) this.#note(command, outcomes[index]);
    if (sent.length === commands.length) return outcomes;
    return commands.map((each) => (sent.includes(each) ? (outcomes.shift() ?? null) : hungUp(nameOf(each))));
  }

  #note(command: Command, outcome: Outcome | undefined): void {
    if (outcome instanceof RedisError || outcome instanceof ConnectionLost) return;
    const name = nameOf(command);
    if (settings.has(name)) this.#session.set(name, command);
    else if (binding.has(name)) this.#isBound = true;
    else if (name === 'RESET') this.#session.clear();
  }

  /** Puts replies in the place of the losses, if a hang-up explains them. Otherwise the connection stays lost. */
  async #recover(): Promise<void> {
    // All calls that waited together are lost together, and any of them may be the reason.
    await new Promise((resolve) => setImmediate(resolve));
    const unanswered = this.#lostCalls
      .splice(0)
      .flatMap(({ commands, outcomes, options }) =>
        commands.flatMap((command, index) =>
          outcomes[index] instanceof ConnectionLost
            ? [{ command, name: nameOf(command), outcomes, index, options }]
            : [],
        ),
      );
    const [first] = unanswered;
    const loss = this.lost;
    const isRepeatable = unanswered.every(({ name }) => questions.has(name) || basics.has(name));
    if (first === undefined || loss === null || this.#isBound || !isRepeatable) return;
    if (!unanswered.some(({ name }) => questions.has(name))) return;
    const known = this.#refused.size;
    const replies: Outcome[] = [];
    let isOpen = await this.#resume(first.options);
    for (const { command, name, options } of unanswered) {
      if (!isOpen) break;
      let [reply = null] = await this.#askAllowed([command], options);
      if (reply instanceof ConnectionLost) {
        isOpen = isHangUp(reply) && questions.has(name) && (await this.#resume(options));
        if (isOpen) this.#refused.add(name);
        reply = hungUp(name);
      }
      replies.push(reply);
    }
    if (!isOpen || this.#refused.size === known) return this.giveUpWith(loss);
    for (const [at, { outcomes, index }] of unanswered.entries()) outcomes[index] = replies[at] ?? null;
    if (this.#limits !== null) super.limitAll(this.#limits);
  }

  /** Goes on with a new socket, logged in and in the same database. False if it doesn't answer as before. */
  async #resume(options: CallOptions): Promise<boolean> {
    const socket = this.#isClosed || options.signal?.aborted ? null : await this.#reopen(options);
    if (socket === null || this.#isClosed) {
      socket?.destroy();
      return false;
    }
    this.continueOn(socket);
    // Another program may use the port now: only Redis gets a password.
    const [pong] = await super.ask([['PING']], options);
    if (pong !== 'PONG' && !(pong instanceof RedisError && ['NOAUTH', 'NOPERM'].includes(pong.code))) return false;
    const replies = await super.ask([...this.#session.values()], options);
    return replies.every((reply) => !(reply instanceof RedisError || reply instanceof ConnectionLost));
  }
}
