import type { Socket } from 'node:net';
import type { Connection } from '../connection.ts';
import { encodeCommand } from '../encode.ts';
import { replicationErrors } from './errors.ts';
import { type GreetingOptions, greet, type Position } from './greeting.ts';
import type { Inflow } from './inflow.ts';
import { type Framing, snapshotFrom } from './snapshot.ts';

/** Bytes of the command stream. */
export interface StreamChunk {
  bytes: Buffer;
  /** The server's position in its history after them. */
  offset: number;
  /** The server had the first of them at this time or soon after it: Unix time in milliseconds of our clock. */
  since: number;
}

/**
 * The server drops a replica from which it has heard nothing for `repl-timeout`, 60 s by default; others see its lag by
 * the second.
 */
const acknowledgeEveryMs = 1000;
/** As long as a server's own replica waits by default (`repl-timeout`). */
const defaultSilenceMs = 60_000;

const askingEnd = 'GETACK\r\n$1\r\n*\r\n';

/** A connection on which the server treats us as one of its replicas. */
export class Replica implements Disposable {
  /** The place of the snapshot, or the one that was asked for. */
  readonly start: Position;
  /**
   * Length of the snapshot where the server says it beforehand; null where it writes straight to the socket, or sends
   * none.
   */
  readonly snapshotBytes: number | null;
  readonly #socket: Socket;
  readonly #inflow: Inflow;
  #snapshot: Framing | null;
  #acknowledged: number;
  #acknowledging: NodeJS.Timeout | null = null;
  /** Null: not known. */
  #isServerStopping: boolean | null = null;
  #isRelayed = false;
  /** The last thing that the server sent is a request for an acknowledgement. */
  #isAsked = false;

  private constructor(socket: Socket, inflow: Inflow, start: Position, snapshot: Framing | null) {
    this.#socket = socket;
    this.#inflow = inflow;
    this.#snapshot = snapshot;
    this.#acknowledged = start.offset;
    this.start = start;
    this.snapshotBytes = snapshot !== null && 'bytes' in snapshot ? snapshot.bytes : null;
  }

  /**
   * Takes over a connection that is logged in, whose account may PING, REPLCONF and PSYNC, and needs no key. The server
   * first saves a snapshot, which may take long. Throws `replication/…`.
   */
  static async attach(
    connection: Connection,
    options: Partial<GreetingOptions> & { signal: AbortSignal },
  ): Promise<Replica> {
    const { inflow, position, snapshot, socket } = await greet(connection, {
      from: null,
      snapshotOnly: false,
      shownPort: 0,
      silenceMs: defaultSilenceMs,
      ...options,
    });
    return new Replica(socket, inflow, position, snapshot);
  }

  /** False if the server continues with the stream at once. */
  get hasSnapshot(): boolean {
    return this.#snapshot !== null;
  }

  /**
   * An RDB file, once, in pieces as they are asked for. Each stays as it is until the next but one is asked for: copy
   * what you keep.
   */
  async *snapshot(): AsyncGenerator<Buffer, void, undefined> {
    if (this.#snapshot === null) return;
    yield* snapshotFrom(this.#inflow, this.#snapshot);
    this.#snapshot = null;
  }

  /**
   * The endless stream of writes since the snapshot, as commands in the server's order. Read it after the snapshot.
   * Chunks end anywhere, also within a command. Throws `replication/cut`: another connection may continue from the last
   * offset.
   */
  async *stream(): AsyncGenerator<StreamChunk, never, undefined> {
    // The first one is what lets a server begin that wrote its snapshot straight to the socket.
    this.#sendAcknowledgement();
    this.#acknowledging = setInterval(() => this.#sendAcknowledgement(), acknowledgeEveryMs);
    this.#acknowledging.unref();
    let { offset } = this.start;
    try {
      for (;;) {
        const bytes = await this.#inflow.read();
        if (bytes === null) throw replicationErrors.cut({ during: 'stream', received: offset - this.start.offset });
        offset += bytes.length;
        this.#isAsked = bytes.subarray(-askingEnd.length).toString('latin1') === askingEnd;
        yield { bytes, offset, since: this.#inflow.since };
      }
    } finally {
      this[Symbol.dispose]();
    }
  }

  /**
   * Everything up to this offset is safe with us. The server then answers clients that WAIT for replicas. Nothing is
   * acknowledged by itself.
   */
  acknowledge(offset: number): void {
    this.#acknowledged = offset;
    // Before the stream is asked for, the server would take it for the sign to begin.
    if (this.#acknowledging !== null) this.#sendAcknowledgement();
  }

  /** Whether the server waits for its replicas in order to shut down, as its INFO says. */
  setServerStopping(isStopping: boolean): void {
    this.#isServerStopping = isStopping;
    if (isStopping) this.acknowledge(this.#acknowledged);
  }

  /** The server is a replica itself. It can't promote us, and its shutdown waits for the last byte too. */
  setRelayed(): void {
    this.#isRelayed = true;
  }

  /** Whether the server has announced a shutdown. Without INFO, any request for an acknowledgement may be that. */
  get isServerStopping(): boolean {
    return this.#isServerStopping ?? this.#isAsked;
  }

  /**
   * FAILOVER promotes the first replica that has acknowledged every byte, so we stay one byte short. WAIT still works,
   * because its request follows the write in the stream. Only a shutdown needs the last byte.
   */
  #sendAcknowledgement(): void {
    const offset = this.isServerStopping || this.#isRelayed ? this.#acknowledged : Math.max(0, this.#acknowledged - 1);
    if (this.#socket.writable) this.#socket.write(encodeCommand(['REPLCONF', 'ACK', String(offset)]));
  }

  [Symbol.dispose](): void {
    if (this.#acknowledging !== null) clearInterval(this.#acknowledging);
    this.#socket.destroy();
  }
}
