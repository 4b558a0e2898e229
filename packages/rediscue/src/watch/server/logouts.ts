import { mkdir, open, readdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';

/**
 * The sessions that were logged out, by the time at which they would expire. Each is an empty file: it outlives the
 * agent, can't be half written, and counts for all agents that share the token.
 */
export class Logouts {
  readonly #folder: string;
  /** They count even if the file could not be written. */
  readonly #own = new Set<number>();

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Rejects with the system's error: then the session would be valid again after a restart. */
  async add(expiry: number, now: number): Promise<void> {
    this.#own.add(expiry);
    await mkdir(this.#folder, { recursive: true, mode: 0o700 });
    await using file = await open(join(this.#folder, String(expiry)), 'w', 0o600);
    await file.sync();
    for (const name of await readdir(this.#folder))
      if (Number(name) < now) await rm(join(this.#folder, name), { force: true });
  }

  /** Also true if the folder can't be read, so that an error never lets anyone in. */
  async has(expiry: number): Promise<boolean> {
    if (this.#own.has(expiry)) return true;
    return stat(join(this.#folder, String(expiry))).then(
      () => true,
      (error: NodeJS.ErrnoException) => error.code !== 'ENOENT',
    );
  }
}
