import { chmodSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { Client } from './client.ts';
import type { BoxOfDouble, Order } from './engine-double.ts';
import { eventually } from './eventually.ts';
import { type Server, startServer } from './server.ts';
import type { World } from './world.ts';

/** Somebody else's Redis with a password. It detects who sends credentials. */
export class Stranger {
  readonly server: Server;
  #client: Client;
  #last: Promise<unknown> = Promise.resolve();

  private constructor(server: Server, client: Client) {
    this.server = server;
    this.#client = client;
  }

  static async start(world: World, password = world.secret('stranger')): Promise<Stranger> {
    const server = await startServer(world, { config: { requirepass: password }, login: { password } });
    const stranger = new Stranger(server, await server.client());
    world.defer(() => stranger.#client.close());
    await stranger.logins();
    return stranger;
  }

  /** The number of logins since the last call, successful or not. Also reports that the server has stopped. */
  logins(): Promise<string[]> {
    const answer = this.#last.then(() =>
      this.#client.connection.lost ? this.#again() : this.#logins().catch(() => this.#again()),
    );
    this.#last = answer.catch(() => undefined);
    return answer;
  }

  async #again(): Promise<string[]> {
    const { child } = this.server;
    const isEnded = child === null || child.exitCode !== null || child.signalCode !== null;
    if (isEnded) await this.server.start();
    this.#client = await this.server.client();
    await this.#logins();
    return [isEnded ? `its server was ended (${child?.signalCode ?? child?.exitCode})` : 'its connections were cut'];
  }

  async #logins(): Promise<string[]> {
    const commands = ['MULTI', 'ACL LOG', 'INFO commandstats', 'ACL LOG RESET', 'CONFIG RESETSTAT', 'EXEC'].map(
      (command) => command.split(' '),
    );
    const replies = await this.#client.connection.pipeline(commands, { timeoutMs: 30_000 });
    const [log, stats] = replies.at(-1) as [unknown[], unknown];
    // ACL LOG contains refused logins. Accepted ones are counted by the command's statistics.
    const calls = [...String(stats).matchAll(/^cmdstat_(auth|hello):calls=(\d+)/gm)].map(
      ([, name, count]) => `${name?.toUpperCase()} came ${count} times`,
    );
    return [...log.map((entry) => `ACL LOG: ${String(entry)}`), ...calls];
  }
}

let count = 0;
/** One thread for all engines of this process: starting a process for each would take longer than what they do. */
let engines: Worker | undefined;

function order(what: Order): void {
  if (engines === undefined) {
    engines = new Worker(new URL('./engine-double.ts', import.meta.url), {
      execArgv: [],
    });
    engines.unref();
  }
  engines.postMessage(what);
}

/** Starts an engine that only has these containers, and returns its `DOCKER_HOST`. */
export async function startEngineDouble(world: World, boxes: readonly BoxOfDouble[]): Promise<string> {
  count += 1;
  const socket = join(world.folder, `engine-double-${count}.sock`);
  order({ start: socket, boxes });
  world.defer(() => order({ stop: socket }));
  await eventually(
    'the engine answers',
    () =>
      new Promise<boolean>((resolve) => {
        const client = connect(socket, () => resolve(true));
        client.on('error', () => resolve(false)).on('connect', () => client.destroy());
      }),
  );
  chmodSync(socket, 0o666);
  return `unix://${socket}`;
}
