import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { pipeline } from 'node:stream/promises';
import { type Reply, RespDecoder } from '../../../redis/index.ts';
import type { Position } from '../../../redis/replication/index.ts';

/**
 * Acts as the primary of one replica that continues from a position. This applies a stream exactly: expired keys stay
 * until the stream deletes them, transactions take effect as a whole or not at all, and a command that is cut off never
 * happened.
 */
export class ReplayingPrimary implements AsyncDisposable {
  /** No other program on this machine gets the data. */
  readonly password = randomBytes(24).toString('hex');
  readonly #server: Server;
  readonly #from: Position;
  readonly #sockets = new Set<Socket>();
  readonly #replica = Promise.withResolvers<Socket>();

  private constructor(from: Position) {
    this.#from = from;
    this.#server = createServer((socket) => this.#greet(socket));
    // It may be refused before anybody waits for it.
    this.#replica.promise.catch(() => undefined);
  }

  static async listen(from: Position): Promise<ReplayingPrimary> {
    const primary = new ReplayingPrimary(from);
    primary.#server.listen(0, '127.0.0.1');
    await once(primary.#server, 'listening');
    return primary;
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  /** Whether the replica is still there. */
  get isFollowed(): boolean {
    return this.#sockets.size > 0;
  }

  /**
   * Sends the stream to the replica, no faster than it reads. Throws if the replica doesn't continue from the position,
   * or disconnects.
   */
  async send(stream: AsyncIterable<Buffer>, signal: AbortSignal): Promise<void> {
    const replica = await Promise.race([
      this.#replica.promise,
      once(signal, 'abort').then(() => Promise.reject(signal.reason)),
    ]);
    await pipeline(stream, replica, { signal, end: false });
  }

  #greet(socket: Socket): void {
    this.#sockets.add(socket);
    socket.on('error', () => socket.destroy()).on('close', () => this.#sockets.delete(socket));
    const decoder = new RespDecoder();
    let isKnown = false;
    const onData = (chunk: Buffer) => {
      for (const command of commandsIn(decoder, chunk)) {
        const [name, ...words] = command;
        if (name === 'AUTH') isKnown = words.at(-1) === this.password;
        if (!isKnown) socket.write('-NOAUTH Authentication required.\r\n');
        else if (name !== 'PSYNC') socket.write(name === 'PING' ? '+PONG\r\n' : '+OK\r\n');
        else {
          // From now on the replica sends only acknowledgements.
          socket.off('data', onData).resume();
          this.#goOn(socket, words);
          return;
        }
      }
    };
    socket.on('data', onData);
  }

  #goOn(socket: Socket, [replicationId, next]: readonly string[]): void {
    if (replicationId === this.#from.replicationId && Number(next) === this.#from.offset + 1) {
      socket.write('+CONTINUE\r\n');
      this.#replica.resolve(socket);
    } else {
      socket.destroy();
      this.#replica.reject(
        new Error(
          `its snapshot says ${replicationId} ${next}, and not ${this.#from.replicationId} ${this.#from.offset + 1}`,
        ),
      );
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const socket of this.#sockets) socket.destroy();
    await new Promise((resolve) => this.#server.close(resolve));
  }
}

/** A peer that doesn't speak the protocol gets no answer. */
function commandsIn(decoder: RespDecoder, chunk: Buffer): string[][] {
  if (decoder.failure !== null) return [];
  try {
    return decoder.push(chunk).map((command: Reply) => (Array.isArray(command) ? command.map(String) : []));
  } catch {
    return [];
  }
}
