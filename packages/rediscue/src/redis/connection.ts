import type { Socket } from 'node:net';
import { type Deadline, deadline } from '../common/time/deadline.ts';
import { encodeCommands } from './encode.ts';
import { type Bounds, ProtocolError, Push, RedisError, type Reply, RespDecoder } from './resp.ts';
import { noteSent } from './sent-commands.ts';

/** The connection ended, or the time for an answer ran out, before the reply was there. */
export class ConnectionLost extends Error {
  readonly kind: 'closed' | 'reset' | 'timed-out' | 'protocol';
  /** First bytes that came since the connection began, at most 256. */
  readonly bytes: Buffer;
  /** How long was waited for the answer, where the time ran out. */
  readonly afterMs: number | null;
  constructor(
    kind: ConnectionLost['kind'],
    message: string,
    bytes: Buffer = Buffer.alloc(0),
    afterMs: number | null = null,
  ) {
    super(message);
    this.name = 'ConnectionLost';
    this.kind = kind;
    this.bytes = bytes;
    this.afterMs = afterMs;
  }
}

export interface CallOptions {
  timeoutMs: number;
  signal?: AbortSignal | undefined;
}

/** The words of one command. */
export type Command = readonly (string | Buffer)[];

export type Outcome = Reply | ConnectionLost;
type Settle = (outcome: Outcome) => void;

const headBytes = 256;
/** Beyond this Node fires a timer at once. */
const maxTimerMs = 2 ** 31 - 1;
/** How often `limitAll` looks for an answer within its limit. */
const looks = 10;

/**
 * Commands over a connected socket (TCP, TLS or unix), in order and pipelined. Error replies are values
 * (`RedisError`); only a lost connection or a passed deadline rejects, always with ConnectionLost.
 * After a rejection the connection is closed: a late answer could be taken for another command's.
 */
export class Connection {
  #socket: Socket;
  #decoder: RespDecoder;
  #bounds: Bounds | undefined;
  readonly #waiting: Settle[] = [];
  #lost: ConnectionLost | null = null;
  #head: Buffer = Buffer.alloc(0);
  #removeLimit: (() => void) | null = null;
  /** Commands sent so far: the cost that the server was asked to bear. */
  commands = 0;
  /** Error replies that came so far. */
  errors = 0;
  /** Bytes sent and received so far, without what TLS adds. */
  sentBytes = 0;
  receivedBytes = 0;

  constructor(socket: Socket, bounds?: Bounds) {
    this.#socket = socket;
    this.#bounds = bounds;
    this.#decoder = new RespDecoder(bounds);
    this.#listen('on');
  }

  get lost(): ConnectionLost | null {
    return this.#lost;
  }

  /** Our own end as the server's CLIENT LIST shows it where nothing translates addresses: `ip:port`. */
  get ownAddress(): string | null {
    const { localAddress, localPort } = this.#socket;
    if (localAddress === undefined || localPort === undefined) return null;
    return `${localAddress.includes(':') ? `[${localAddress}]` : localAddress}:${localPort}`;
  }

  /** Sends one command and waits for its reply. */
  async call(command: Command, options: CallOptions): Promise<Reply> {
    return (await this.pipeline([command], options))[0] as Reply;
  }

  /**
   * Sends commands in one write; replies come in their order. The time is for all of them together. Without options,
   * `limitAll` says how long to wait.
   */
  async pipeline(commands: readonly Command[], options?: CallOptions): Promise<Reply[]> {
    const outcomes = await this.ask(commands, options);
    const loss = this.#lost && outcomes.find((outcome) => outcome instanceof ConnectionLost);
    if (loss) throw loss;
    return outcomes as Reply[];
  }

  /** As `pipeline`, but never rejects: what was answered before the connection was lost is kept. */
  async ask(commands: readonly Command[], options?: CallOptions): Promise<Outcome[]> {
    if (options === undefined || this.#lost || commands.length === 0) return this.#send(commands);
    const { timeoutMs, signal } = options;
    const timer = deadline(Math.min(timeoutMs, maxTimerMs), () => this.#giveUp(timeoutMs));
    const stopListening = this.#endWith(signal);
    try {
      return await this.#send(commands);
    } finally {
      timer.clear();
      stopListening();
    }
  }

  /**
   * Ends the connection when the signal is aborted, or when commands wait and none is answered for so long. It is for
   * thousands of short calls a second, where a timer and a listener for each would take a sixth of the time.
   */
  limitAll({ timeoutMs, signal }: CallOptions): void {
    this.#removeLimit?.();
    if (this.#lost) return;
    let timer: Deadline;
    const look = (answeredBefore: number | null, silentLooks: number) => {
      timer = deadline(timeoutMs / looks, () => {
        const answered = this.#waiting.length === 0 ? null : this.commands - this.#waiting.length;
        const silent = answered !== null && answered === answeredBefore ? silentLooks + 1 : 0;
        if (silent === looks) this.#giveUp(timeoutMs);
        else look(answered, silent);
      });
      timer.unref();
    };
    const stopListening = this.#endWith(signal);
    if (this.#lost) return;
    look(null, 0);
    this.#removeLimit = () => {
      timer.clear();
      stopListening();
    };
  }

  /** Other limits for the replies from now on. All earlier replies must have arrived. */
  allow(bounds: Bounds): void {
    this.#bounds = bounds;
    this.#decoder = new RespDecoder(bounds);
  }

  close(): void {
    this.#end('closed', 'closed by us');
  }

  /**
   * Hands over the paused socket for another use, such as a replica. All replies must have arrived. This connection
   * can't be used any more.
   */
  release(): Socket {
    if (this.#lost) throw this.#lost;
    this.#removeLimit?.();
    this.#socket.pause();
    this.#listen('off');
    this.#lost = new ConnectionLost('closed', 'the socket was given away', this.#head);
    return this.#socket;
  }

  /** Takes a new socket in the place of the one that was lost. */
  protected continueOn(socket: Socket): void {
    this.#listen('off');
    this.#socket.on('error', () => undefined);
    this.#socket = socket;
    this.#decoder = new RespDecoder(this.#bounds);
    this.#lost = null;
    this.#listen('on');
    socket.resume();
  }

  /** Closes it. `lost` is this loss from now on. */
  protected giveUpWith(loss: ConnectionLost): void {
    this.#end(loss.kind, loss.message);
    this.#lost = loss;
  }

  #listen(method: 'on' | 'off'): void {
    this.#socket[method]('data', this.#onData);
    this.#socket[method]('error', this.#onError);
    this.#socket[method]('end', this.#onClosed);
    this.#socket[method]('close', this.#onClosed);
  }

  readonly #onData = (chunk: Buffer) => this.#receive(chunk);
  readonly #onError = (error: NodeJS.ErrnoException) =>
    this.#end(error.code === 'ECONNRESET' || error.code === 'EPIPE' ? 'reset' : 'closed', error.message);
  readonly #onClosed = () => this.#end('closed', 'the server closed the connection');

  #send(commands: readonly Command[]): Promise<Outcome[]> {
    const lost = this.#lost;
    if (lost) return Promise.resolve(commands.map(() => lost));
    if (commands.length === 0) return Promise.resolve([]);
    return new Promise((resolve) => {
      const bytes = encodeCommands(commands);
      const outcomes: Outcome[] = [];
      // Replies come in order: one promise is enough for all of them.
      const settle: Settle = (outcome) => {
        if (outcomes.push(outcome) === commands.length) resolve(outcomes);
      };
      for (let index = 0; index < commands.length; index++) this.#waiting.push(settle);
      this.commands += commands.length;
      noteSent(this.#socket, commands.length);
      this.sentBytes += bytes.length;
      this.#socket.write(bytes);
    });
  }

  /** Ends the connection once the signal is aborted. Returns how to stop listening. */
  #endWith(signal: AbortSignal | undefined): () => void {
    const began = performance.now();
    const onAbort = () => this.#end('timed-out', 'the time for the whole diagnosis is over', performance.now() - began);
    if (signal?.aborted) onAbort();
    else signal?.addEventListener('abort', onAbort, { once: true });
    return () => signal?.removeEventListener('abort', onAbort);
  }

  #giveUp(afterMs: number): void {
    this.#end('timed-out', `no answer after ${Math.round(afterMs)} ms`, afterMs);
  }

  #receive(chunk: Buffer): void {
    if (this.#head.length < headBytes)
      this.#head = joined(this.#head, chunk.subarray(0, headBytes - this.#head.length));
    if (this.#lost) return;
    this.receivedBytes += chunk.length;
    try {
      for (const reply of this.#decoder.push(chunk)) {
        if (reply instanceof Push) continue;
        if (reply instanceof RedisError) this.errors += 1;
        this.#waiting.shift()?.(reply);
      }
      if (this.#decoder.failure) this.#end('protocol', this.#decoder.failure.message);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      this.#end('protocol', error.message);
    }
  }

  #end(kind: ConnectionLost['kind'], message: string, afterMs: number | null = null): void {
    if (this.#lost) return;
    this.#lost = new ConnectionLost(kind, message, this.#head, afterMs);
    this.#removeLimit?.();
    this.#socket.destroy();
    for (const settle of this.#waiting.splice(0)) settle(this.#lost);
  }
}

/**
 * In memory of its own: a small part of Node's shared pool would keep 8 KiB of it for as long as the connection lasts.
 */
function joined(one: Buffer, other: Buffer): Buffer {
  const both = Buffer.allocUnsafeSlow(one.length + other.length);
  one.copy(both);
  other.copy(both, one.length);
  return both;
}
