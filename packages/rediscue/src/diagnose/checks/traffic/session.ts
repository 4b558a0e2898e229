import { clean } from '../../../common/text/layout.ts';
import type { NotChecked } from '../../../facts/index.ts';
import { withoutArguments } from '../../../redis/errors/reply.ts';
import {
  type Command,
  type Connection,
  ConnectionLost,
  nameCommand,
  parseInfo,
  RedisError,
  type Reply,
} from '../../../redis/index.ts';
import { trafficErrors } from './errors.ts';

export interface SessionOptions {
  server: string;
  /** A new connection that is logged in. */
  open(): Promise<Connection>;
  signal: AbortSignal;
}

const answerMs = 15_000;

/** The information that is missing if a command is refused. */
const sources = {
  'CLIENT LIST': 'the names of clients',
  MONITOR: 'the keys of commands',
  'HOTKEYS GET': 'hot keys',
  'HOTKEYS START': 'hot keys',
} as const;

/** The server takes no commands at the moment. */
const isWaiting = (reply: string): boolean => /^(?:BUSY|LOADING)\b/.test(reply);

/** Asks one server about its traffic. It counts what it sends, and remembers what the server refuses. */
export class Session implements Disposable {
  /** Commands that were sent so far. */
  sent = 0;
  /** The addresses of our latest connections. */
  readonly ownAddresses = new Set<string>();
  readonly signal: AbortSignal;
  readonly #options: SessionOptions;
  #connection: Connection | null = null;
  /** With the reply. Such a command is not sent again: each refusal is logged as an error. */
  readonly #refused = new Map<string, string>();
  #ownCalls = new Map<string, number>();
  #ownBytes = { sent: 0, received: 0 };

  constructor(options: SessionOptions) {
    this.#options = options;
    this.signal = options.signal;
  }

  /** Connects, unless it is connected. Throws `server/unusable`. */
  async connect(): Promise<void> {
    // Another client may get the port of a connection that we have closed.
    this.ownAddresses.clear();
    this.#connection ??= await this.open();
    this.ownAddresses.add(this.#connection.ownAddress ?? '');
  }

  /** A further connection, which the caller closes. */
  async open(): Promise<Connection> {
    const connection = await this.#options.open();
    this.sent += connection.commands;
    this.ownAddresses.add(connection.ownAddress ?? '');
    return connection;
  }

  [Symbol.dispose](): void {
    this.#connection?.close();
    this.#connection = null;
  }

  isRefused(command: string): boolean {
    return this.#refused.has(command);
  }

  /** The information that is missing because commands were refused. */
  notChecked(): NotChecked[] {
    return Object.entries(sources).flatMap(([command, what]) =>
      this.isRefused(command) ? { what, why: `${command} is refused: ${this.#refused.get(command)}` } : [],
    );
  }

  /** Undefined for a command that the server refuses. */
  async ask(commands: readonly (Command | null)[]): Promise<(Reply | undefined)[]> {
    const connection = this.#connection;
    if (connection === null) throw new ConnectionLost('closed', 'closed by us');
    const nameOf = (command: Command) => nameCommand(command.map(String)).command;
    const sent = commands.filter((each): each is Command => each !== null && !this.#refused.has(nameOf(each)));
    const { sentBytes, receivedBytes } = connection;
    const replies = await connection.pipeline(sent, { timeoutMs: answerMs, signal: this.#options.signal });
    this.#count(sent.map(nameOf), connection.sentBytes - sentBytes, connection.receivedBytes - receivedBytes);
    return commands.map((command) => {
      const reply = command === null ? undefined : replies[sent.indexOf(command)];
      if (command === null || !(reply instanceof RedisError)) return reply;
      if (isWaiting(reply.text)) throw new ConnectionLost('closed', clean(reply.text));
      if (!/^(?:MOVED|ASK)\b|in progress/.test(reply.text)) this.refuse(nameOf(command), reply.text);
      return undefined;
    });
  }

  refuse(command: string, reply: string): void {
    this.#refused.set(command, clean(withoutArguments(reply)).slice(0, 160));
  }

  #count(commands: readonly string[], sent: number, received: number): void {
    this.sent += commands.length;
    for (const command of commands) this.#ownCalls.set(command, (this.#ownCalls.get(command) ?? 0) + 1);
    this.#ownBytes = { sent: this.#ownBytes.sent + sent, received: this.#ownBytes.received + received };
  }

  /** Our own traffic since the last call. */
  takeOwn(): { ownCalls: Map<string, number>; ownBytes: { sent: number; received: number } } {
    const own = { ownCalls: this.#ownCalls, ownBytes: this.#ownBytes };
    this.#ownCalls = new Map();
    this.#ownBytes = { sent: 0, received: 0 };
    return own;
  }

  noInfo(): Error {
    return trafficErrors.noInfo({
      server: this.#options.server,
      why: this.#refused.get('INFO') ?? 'there was no answer',
    });
  }

  /** It comes alone: a proxy closes the connection, and the version says what else there is. */
  async firstInfo(): Promise<ReadonlyMap<string, string>> {
    const [reply] = await this.ask([['INFO']]).catch((error: unknown) => {
      if (error instanceof ConnectionLost && ['closed', 'reset'].includes(error.kind) && !isWaiting(error.message))
        return [];
      throw error;
    });
    const info = parseInfo(reply ?? null);
    if (info === undefined) throw this.noInfo();
    return info;
  }
}
