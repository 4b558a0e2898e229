import { closeSync, openSync, rmSync, writeSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { uptime } from 'node:os';

const bootSeconds = (): number => Math.round(Date.now() / 1000 - uptime());
/** For rounding, and a clock that drifts. */
const sameBootSeconds = 3;
const lineLength = 40;

/**
 * A file that says how many bytes of a copy belong to keys that the server may have changed. It outlasts `kill -9`.
 * It changes too often to be synced, so it isn't trusted after the machine has restarted.
 */
export class UsedLength {
  readonly #path: string;
  readonly #boot = bootSeconds();
  #file: number | null = null;
  /** Null: all of the copy counts. */
  bytes: number | null = null;

  constructor(path: string) {
    this.#path = path;
  }

  static async read(path: string): Promise<number | null> {
    const [, boot, bytes] = /^(\d+) (\d+) *\n$/.exec(await readFile(path, 'utf8').catch(() => '')) ?? [];
    return Math.abs(Number(boot) - bootSeconds()) <= sameBootSeconds ? Number(bytes) : null;
  }

  set(bytes: number): void {
    this.#file ??= openSync(this.#path, 'w', 0o600);
    writeSync(this.#file, `${`${this.#boot} ${bytes}`.padEnd(lineLength)}\n`, 0);
    this.bytes = bytes;
  }

  remove(): void {
    if (this.#file === null) return;
    closeSync(this.#file);
    rmSync(this.#path, { force: true });
  }
}
