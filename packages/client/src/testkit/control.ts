import { once } from 'node:events';
import { connect, type Socket } from 'node:net';

const answersWithinMs = 30_000;

/**
 * Sends commands to a test server. Its connection stays open while the server accepts no others. It is for commands
 * that can be repeated, and whose reply is a single value.
 */
export class Control {
  readonly #port: number;
  readonly #password: string | undefined;
  #socket: Socket | null = null;
  #last: Promise<unknown> = Promise.resolve();

  constructor(port: number, password?: string) {
    this.#port = port;
    this.#password = password;
  }

  /** One after the other. */
  call(...words: (string | number)[]): Promise<string> {
    const reply = this.#last.then(() => this.#call(words));
    this.#last = reply.catch(() => undefined);
    return reply;
  }

  async #call(words: readonly (string | number)[]): Promise<string> {
    const isNew = !this.#socket || this.#socket.destroyed;
    const socket = isNew ? await this.#connect() : (this.#socket as Socket);
    const reply = await exchange(socket, words);
    // A Sentinel closes all connections of a server that it makes a replica.
    if (reply === null && !isNew) return this.#call(words);
    if (reply === null) throw new Error(`The test server on port ${this.#port} doesn't answer. Is it frozen?`);
    if (reply.startsWith('-')) throw new Error(`${words[0]}: ${reply.slice(1).trim()}`);
    return reply.slice(reply.startsWith('$') ? reply.indexOf('\n') + 1 : 1).trimEnd();
  }

  async #connect(): Promise<Socket> {
    const socket = connect(this.#port, '127.0.0.1');
    await once(socket, 'connect');
    socket.setEncoding('latin1').on('error', () => undefined);
    if (this.#password) await exchange(socket, ['AUTH', this.#password]);
    this.#socket = socket;
    return socket;
  }

  close(): void {
    this.#socket?.destroy();
  }
}

/** The whole reply; null if the connection is closed before. */
function exchange(socket: Socket, words: readonly (string | number)[]): Promise<string | null> {
  return new Promise((resolve) => {
    let text = '';
    const timer = setTimeout(() => socket.destroy(), answersWithinMs);
    const settle = (reply: string | null) => {
      clearTimeout(timer);
      socket.off('data', read).off('close', closed);
      // A test that forgets to close its server still exits.
      socket.unref();
      resolve(reply);
    };
    const closed = () => settle(null);
    const read = (chunk: string) => {
      text += chunk;
      if (isWhole(text)) settle(text);
    };
    socket.on('data', read).on('close', closed).ref();
    socket.write(
      `*${words.length}\r\n${words.map((word) => `$${Buffer.byteLength(`${word}`)}\r\n${word}\r\n`).join('')}`,
    );
  });
}

function isWhole(reply: string): boolean {
  const end = reply.indexOf('\r\n') + 2;
  return end > 1 && (!reply.startsWith('$') || reply.length >= end + Number(reply.slice(1, end)) + 2);
}
