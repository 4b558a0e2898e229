import { once } from 'node:events';
import { connect as connectPlain, isIP, type NetConnectOpts, type Socket } from 'node:net';
import { type ConnectionOptions, connect as connectTls } from 'node:tls';
import type { Access, ServerAddress, Words } from '../clients/adapter.ts';
import { ignoreTimeOver, within } from '../common/within.ts';
import type { Attempt } from './attempt.ts';
import { parseReply, type Reply, ReplyError } from './reply.ts';

/** The server has closed the connection without an answer. */
class ConnectionClosed extends Error {}

/** A connection of our own for a few commands, one after another. */
export class Connection {
  readonly #socket: Socket;
  #bytes: Buffer = Buffer.alloc(0);
  #failure: unknown;
  #settle: () => void = () => undefined;

  constructor(socket: Socket) {
    this.#socket = socket;
    const fail = (error: unknown) => {
      this.#failure ??= error;
      this.#settle();
    };
    socket
      .on('data', (chunk: Buffer) => {
        this.#bytes = Buffer.concat([this.#bytes, chunk]);
        this.#settle();
      })
      .on('error', fail)
      .on('close', () => fail(new ConnectionClosed()));
  }

  /** Rejects with the server's error, too. */
  async send(words: Words, limitMs: number): Promise<Reply> {
    this.#socket.write(
      Buffer.concat([
        Buffer.from(`*${words.length}\r\n`),
        ...words.flatMap((word) => [
          Buffer.from(`$${Buffer.byteLength(word)}\r\n`),
          Buffer.from(word as string),
          Buffer.from('\r\n'),
        ]),
      ]),
    );
    const reply = await within(limitMs, this.#reply());
    if (reply instanceof ReplyError) throw reply;
    return reply;
  }

  async #reply(): Promise<Reply> {
    for (;;) {
      const parsed = parseReply(this.#bytes);
      if (parsed !== null) {
        this.#bytes = this.#bytes.subarray(parsed.end);
        return parsed.reply;
      }
      // A full server sends its reason, and closes.
      if (this.#failure !== undefined) throw this.#failure;
      await new Promise<void>((resolve) => {
        this.#settle = resolve;
      });
    }
  }

  close(): void {
    this.#socket.destroy();
  }
}

/**
 * Connects as the client would. A server without TLS doesn't answer a handshake. So when none has come after a while,
 * `otherwise` finds out more, and rejects if the handshake can't succeed.
 */
export async function open(
  { host, port, path }: ServerAddress,
  { tls, network }: Pick<Access, 'tls' | 'network'>,
  attempt: Attempt,
  otherwise: () => Promise<unknown> = async () => undefined,
): Promise<Connection> {
  const options = { ...network, ...tls, timeout: undefined, ...(path === undefined ? { host, port } : { path }) };
  attempt.next(path !== undefined || isIP(host) ? 'connect' : 'resolve');
  const socket = tls === null ? connectPlain(options as NetConnectOpts) : connectTls(options as ConnectionOptions);
  socket.on('lookup', (error) => error === null && attempt.next('connect'));
  // Without a listener, a late error would end the process.
  socket.on('error', () => undefined);
  try {
    await within(attempt.limitMs, once(socket, 'connect'));
    if (tls !== null) {
      attempt.next('tls');
      const secured = once(socket, 'secureConnect');
      await within(attempt.limitMs / 4, secured).catch((error) => {
        ignoreTimeOver(error);
        return within(attempt.limitMs, Promise.race([secured, otherwise().then(() => secured)]));
      });
    }
    attempt.next('speak');
    return new Connection(socket);
  } catch (error) {
    socket.destroy();
    throw error;
  }
}
