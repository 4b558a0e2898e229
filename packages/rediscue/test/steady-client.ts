import { createClient } from '@redis/client';
import { Redis } from 'ioredis';

/** What an application logs in with. It is asked each time that a client connects. */
type Login = () => { username: string; password: string };

const pauseMs = 10;

/** An application that writes all the time, and tries what fails once more. */
export class SteadyClient implements AsyncDisposable {
  /** Writes that failed twice. */
  readonly failures: string[] = [];
  done = 0;
  retried = 0;
  readonly #write: (key: string) => Promise<unknown>;
  readonly #close: () => unknown;
  readonly #working: Promise<void>;
  #isOver = false;

  private constructor(write: (key: string) => Promise<unknown>, close: () => unknown) {
    this.#write = write;
    this.#close = close;
    this.#working = this.#work();
  }

  /** Without a login for a server that has no password. */
  static async nodeRedis(port: number, login?: Login): Promise<SteadyClient> {
    const credentials = login && { type: 'async-credentials-provider' as const, credentials: async () => login() };
    const client = createClient({
      socket: { host: '127.0.0.1', port },
      ...(credentials && { credentialsProvider: credentials }),
    });
    client.on('error', () => undefined);
    await client.connect();
    return new SteadyClient(
      (key) => client.incr(key),
      () => client.destroy(),
    );
  }

  static async ioredis(port: number, login: Login): Promise<SteadyClient> {
    const client = new Redis({ host: '127.0.0.1', port, ...login(), lazyConnect: true });
    client.on('error', () => undefined);
    client.on('reconnecting', () => Object.assign(client.options, login()));
    await client.connect();
    return new SteadyClient(
      (key) => client.incr(key),
      () => client.disconnect(),
    );
  }

  async #work(): Promise<void> {
    while (!this.#isOver) {
      try {
        await this.#write('app:count').catch(() => {
          this.retried += 1;
          return this.#write('app:count');
        });
        this.done += 1;
      } catch (error) {
        if (!this.#isOver) this.failures.push(String(error));
      }
      await new Promise((resolve) => setTimeout(resolve, pauseMs));
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isOver = true;
    await this.#close();
    await this.#working;
  }
}
