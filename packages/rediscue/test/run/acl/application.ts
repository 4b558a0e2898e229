import { setTimeout as sleep } from 'node:timers/promises';
import type { Client, Server } from '../../../../../testbed/index.ts';

/** An application that uses Redis all the time, over one connection, and tries each command a second time. */
export class Application {
  #isStopped = false;
  #work: Promise<void> = Promise.resolve();
  readonly client: Client;
  done = 0;
  readonly failed: string[] = [];

  private constructor(client: Client) {
    this.client = client;
  }

  /** `commands` are sent again and again. */
  static async start(
    server: Server,
    login: { username: string; password: string },
    name: string,
    commands: readonly string[][],
  ): Promise<Application> {
    const client = await server.client(login);
    await client.call('CLIENT', 'SETNAME', name);
    const application = new Application(client);
    application.#work = application.#run(commands);
    // `stop` throws it, if the test comes that far.
    application.#work.catch(() => undefined);
    return application;
  }

  async #run(commands: readonly string[][]): Promise<void> {
    while (!this.#isStopped) {
      for (const command of commands) {
        const refusal = (await this.client.refusal(...command)) && (await this.client.refusal(...command));
        if (refusal !== null) this.failed.push(refusal);
        this.done += 1;
      }
      await sleep(20);
    }
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#work;
    this.client.close();
  }
}
