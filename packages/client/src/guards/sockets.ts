import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import type { Breaker } from '../breaker/breaker.ts';
import { breakerFor } from '../breaker/index.ts';
import { adapterOf, type RedisClient } from '../clients/index.ts';
import type { Fault } from '../faults/fault.ts';
import { acceptHandshake, refuseHandshake, sendClose } from './close-frame.ts';
import { reasonFor, tryAgainLater } from './retry-reason.ts';

/** The parts that this package uses of a `WebSocketServer` of `ws`. */
export interface WsServer {
  readonly clients: Iterable<WsSocket>;
  on(event: 'connection', listener: (socket: WsSocket) => void): unknown;
}

export interface WsSocket {
  close(code: number, reason: string): void;
}

export interface SocketGuardOptions {
  /** A server of `ws`. Its sockets are closed without more code. */
  server?: WsServer;
  /** Redis is missing if it hasn't answered for this time. Default: 2,000. */
  awayAfterMs?: number;
  /** The shortest time after which clients come back. Default: 2,000. It grows with the outage, to 30 s. */
  retryMs?: number;
}

const maxRetryMs = 30_000;
const everyMs = 500;

/**
 * While Redis is missing, closes web sockets with code 1013, and says why and when to come back. Each client gets
 * another time, so that they don't all return at once.
 */
export function guardSockets(client: RedisClient, options: SocketGuardOptions = {}): SocketGuard {
  return new SocketGuard(client, options);
}

export class SocketGuard {
  readonly #breaker: Breaker;
  readonly #awayAfterMs: number;
  readonly #timer: NodeJS.Timeout;
  /** The first check without an answer. A busy application may have been late with it, so older times don't count. */
  #awaySince: number | null;
  #isAsking = false;
  #fault: Fault | null = null;
  readonly #retryMs: number;
  readonly #server: WsServer | undefined;
  readonly #sockets = new Set<Duplex>();

  constructor(client: RedisClient, { server, awayAfterMs = 2000, retryMs = 2000 }: SocketGuardOptions) {
    this.#retryMs = retryMs;
    this.#server = server;
    this.#awayAfterMs = awayAfterMs;
    this.#breaker = breakerFor(client);
    this.#awaySince = adapterOf(client).isReady ? null : performance.now() - awayAfterMs;
    this.#check();
    this.#timer = setInterval(() => this.#check(), Math.min(everyMs, awayAfterMs / 3)).unref();
    // A listener of the application may already have been called. It sees a socket that is closing.
    server?.on('connection', (socket) => {
      if (this.fault) this.#close(socket, this.fault);
    });
  }

  /** Why Redis is missing; null while it answers. */
  get fault(): Fault | null {
    return this.#fault;
  }

  /**
   * For the event `upgrade` of `node:http`, before the handshake. Returns false while Redis answers. Browsers see only
   * close frames, so the handshake is done first; with `http`, the answer is 503 with `Retry-After`.
   */
  refuse(request: IncomingMessage, socket: Duplex, how: 'close' | 'http' = 'close'): boolean {
    const { fault } = this;
    if (!fault) return false;
    const waitMs = this.#waitMs();
    const reason = reasonFor(fault.code, waitMs);
    if (how === 'http') refuseHandshake(socket, reason, waitMs);
    else {
      acceptHandshake(request, socket);
      sendClose(socket, reason);
    }
    return true;
  }

  /** After the handshake: this socket is closed when Redis goes missing. */
  add(socket: Duplex): void {
    this.#sockets.add(socket);
    socket.once('close', () => this.#sockets.delete(socket));
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  #check(): void {
    const refusal = this.#breaker.refusal();
    if (refusal === null && !this.#isAsking) {
      this.#awaySince = null;
      this.#fault = null;
      void this.#ask();
      return;
    }
    this.#awaySince ??= performance.now();
    if (performance.now() - this.#awaySince < this.#awayAfterMs) return;
    const isNew = this.#fault === null;
    this.#fault = (refusal ?? this.#breaker.late(this.#awaySince)).fault;
    if (isNew) this.#closeAll(this.#fault);
  }

  /** The breaker asks only after an error or a late answer. An application with open sockets may send nothing. */
  async #ask(): Promise<void> {
    this.#isAsking = true;
    await this.#breaker.ping().catch((error) => this.#breaker.suspect(error));
    this.#isAsking = false;
  }

  #closeAll(fault: Fault): void {
    for (const socket of this.#server?.clients ?? []) this.#close(socket, fault);
    for (const socket of this.#sockets) sendClose(socket, reasonFor(fault.code, this.#waitMs()));
    this.#sockets.clear();
  }

  #close(socket: WsSocket, { code }: Fault): void {
    socket.close(tryAgainLater, reasonFor(code, this.#waitMs()));
  }

  /** Between one and two pauses. */
  #waitMs(): number {
    const awayMs = performance.now() - (this.#awaySince ?? performance.now());
    const pauseMs = Math.min(maxRetryMs / 2, Math.max(this.#retryMs, awayMs / 4));
    return pauseMs * (1 + Math.random());
  }
}
