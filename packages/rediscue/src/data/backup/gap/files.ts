import { readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';

/** What a run's folder says about the writes after one safety copy, so that another process can finish it. */
const GapState = z.object({
  /** The safety copy. */
  id: z.string(),
  /** `all`: the servers are emptied, which ends the gap. `some`: keys are replaced one by one. */
  replaces: z.enum(['all', 'some']),
  /** The undo of some keys needs the copy as it is, so its writes go into another backup. */
  staysAsItIs: z.boolean(),
  shards: z.array(
    z.object({
      /** The offset of the snapshot, and so of the file's first byte. Null: nothing was recorded. */
      from: z.number().nullable(),
      /** Only after this offset has anything been replaced. Null: nothing has been. */
      changesFrom: z.number().nullable(),
    }),
  ),
  /** Nothing is left to do: this backup has the recorded writes, or (null) none has to. */
  savedIn: z.string().nullable().optional(),
});
export type GapState = z.infer<typeof GapState>;

/** The files of one gap. */
export class GapFiles {
  readonly #stem: string;

  private constructor(folder: string, number: number) {
    this.#stem = join(folder, `gap-${number}`);
  }

  /** The oldest first. */
  static async list(folder: string): Promise<GapFiles[]> {
    return (await numbersIn(folder)).map((number) => new GapFiles(folder, number));
  }

  static async next(folder: string): Promise<GapFiles> {
    return new GapFiles(folder, 1 + Math.max(0, ...(await numbersIn(folder))));
  }

  streamOf(shard: number): string {
    return `${this.#stem}-shard-${shard + 1}.resp`;
  }

  /** Null: its safety copy was never finished. */
  async read(): Promise<GapState | null> {
    const text = await readFile(`${this.#stem}.json`, 'utf8').catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOENT') throw error;
    });
    return text === undefined ? null : GapState.parse(JSON.parse(text));
  }

  async write(state: GapState): Promise<void> {
    await writeFile(`${this.#stem}.new`, JSON.stringify(state), { mode: 0o600, flush: true });
    await rename(`${this.#stem}.new`, `${this.#stem}.json`);
  }

  /** They aren't encrypted, so they go as soon as nobody needs them. */
  async removeStreams(): Promise<void> {
    const folder = join(this.#stem, '..');
    for (const name of await readdir(folder))
      if (join(folder, name).startsWith(`${this.#stem}-shard-`)) await rm(join(folder, name));
  }
}

async function numbersIn(folder: string): Promise<number[]> {
  const numbers = (await readdir(folder)).flatMap((name) => /^gap-(\d+)\b/.exec(name)?.[1] ?? []).map(Number);
  return [...new Set(numbers)].toSorted((a, b) => a - b);
}
