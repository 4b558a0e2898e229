import { type ChildProcess, fork } from 'node:child_process';
import { join } from 'node:path';
import type { World } from '../../../testbed/index.ts';
import type { FromWriter, Record, Target, WritePromise, WriterName } from './keep-writing.ts';

/** A writer in its own process. */
export class Writer {
  readonly name: WriterName;
  /** When its last write was acknowledged. Wall clock in ms, reported with a short delay. */
  lastAt: { [promise in WritePromise]: number } = { plain: 0, awaited: 0 };
  readonly #child: ChildProcess;
  readonly #records: Promise<{ [promise in WritePromise]: Record }>;

  constructor(world: World, name: WriterName, target: Target) {
    this.name = name;
    this.#child = fork(join(import.meta.dirname, `${name}.ts`), {
      execArgv: [],
      serialization: 'advanced',
    });
    world.defer(() => this.#child.kill('SIGKILL'));
    this.#records = new Promise((resolve, reject) => {
      this.#child.on('message', (message: FromWriter) => {
        if ('records' in message) resolve(message.records);
        else this.lastAt = message.lastAt;
      });
      this.#child.once('exit', (code, signal) => reject(new Error(`the ${name} writer ended (${code ?? signal})`)));
    });
    // Sent when the results are requested.
    this.#records.catch(() => undefined);
    this.#child.send({ target });
  }

  /** Stops it, and returns the acknowledged writes. */
  async end(): Promise<{ [promise in WritePromise]: Record }> {
    if (this.#child.connected) this.#child.send('end');
    return this.#records;
  }
}
