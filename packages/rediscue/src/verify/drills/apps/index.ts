import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { ClientWait } from '../../../stack/contract.ts';
import { environmentOfPrograms } from '../../../stack/processes/environment.ts';
import type { AppSetup } from './client.ts';

/** In a checkout it is beside this file; in the published package it is a file in `dist/`. */
const program = fileURLToPath(new URL(import.meta.url.endsWith('.ts') ? './main.ts' : './app.mjs', import.meta.url));
/** For starting a process on a busy machine. The app itself gives up sooner. */
const startMs = 30_000;

/**
 * Apps with node-redis, one for each kind of connection, to measure what they notice of a failover. Each has its own
 * process: in ours, it would also wait for us.
 */
export class Apps implements Disposable {
  readonly #processes: readonly ChildProcess[];
  readonly #started: readonly Promise<unknown>[];
  #measured: readonly ChildProcess[] = [];

  constructor(setups: readonly AppSetup[]) {
    this.#processes = setups.map((setup) => {
      const app = fork(program, [], {
        env: environmentOfPrograms(),
        execArgv: [],
        stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
      });
      // It may exit before it has read everything.
      app.on('error', () => undefined);
      app.send(setup);
      return app;
    });
    this.#started = this.#processes.map((app) => answerOf(app));
  }

  /** Waits until they write. Those that can't are not measured. */
  async start(signal: AbortSignal): Promise<void> {
    const late = () => sleep(startMs, null, { signal, ref: false });
    const started = await Promise.all(this.#started.map((answer) => Promise.race([answer, late()])));
    this.#measured = this.#processes.filter((_, index) => started[index] !== null);
  }

  /** Call it after the failover: waits until they write again, and says how long they waited meanwhile. */
  async recover(signal: AbortSignal): Promise<ClientWait[]> {
    const waits = this.#measured.map((app) => {
      const answer = answerOf(app, signal) as Promise<ClientWait | null>;
      app.send('recover');
      return answer;
    });
    return (await Promise.all(waits)).filter((wait) => wait !== null);
  }

  [Symbol.dispose](): void {
    for (const app of this.#processes) app.kill();
  }
}

/** Its next message; null if it has exited, or the signal is aborted. */
async function answerOf(app: ChildProcess, signal?: AbortSignal): Promise<unknown> {
  if (!app.connected) return null;
  const answer = once(app, 'message', { signal }).then(([message]) => message);
  return Promise.race([answer, once(app, 'disconnect').then(() => null)]).catch(() => null);
}
