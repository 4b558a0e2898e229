import { appendFileSync, existsSync } from 'node:fs';
import { appendFile, open, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { KeyName, WriteEvent } from '../../data/backup/restore/key-names.ts';
import type { RestoredName } from '../../data/backup/restore/restored-names.ts';

/** A key that a restore has sent. `isSure`: the server answered that it wrote it. */
export interface SentKey extends RestoredName {
  isSure: boolean;
}

export const idOf = ({ db, key }: KeyName): string => `${db} ${key.toString('base64')}`;

/** Two files in the folder of a run: the keys that a restore means to write, and what became of each batch. */
export class RestoredKeys {
  readonly #planned: string;
  readonly #writes: string;

  constructor(folder: string) {
    this.#planned = join(folder, 'restored-keys.jsonl');
    this.#writes = join(folder, 'restored-writes.log');
  }

  /** A run of 0.2.0 has only the planned names: no digests, and no record of writes. */
  get hasWrites(): boolean {
    return existsSync(this.#writes);
  }

  async begin(): Promise<void> {
    for (const file of [this.#planned, this.#writes]) await writeFile(file, '', { mode: 0o600 });
  }

  plan(names: readonly RestoredName[]): Promise<void> {
    const rows = names.map(({ db, key, isThere, digest, bytes }) => [
      db,
      key.toString('base64'),
      isThere,
      digest,
      bytes,
    ]);
    return appendFile(this.#planned, rows.map((row) => `${JSON.stringify(row)}\n`).join(''));
  }

  /** A line ends with a full stop. One that a crash has cut off lacks it, and stays a line of its own. */
  note(event: WriteEvent, keys: readonly KeyName[]): void {
    if (keys.length > 0 && this.hasWrites) appendFileSync(this.#writes, `\n${event},${keys.map(idOf).join()}.`);
  }

  /** The keys that any attempt has written, or may have. */
  async sent(): Promise<SentKey[]> {
    const { hasWrites } = this;
    const written = new Set<string>();
    const unanswered = new Map<string, number>();
    for await (const line of hasWrites ? linesOf(this.#writes) : []) {
      const [event, ...ids] = line.endsWith('.') ? line.slice(0, -1).split(',') : [];
      for (const id of ids) {
        const count = (unanswered.get(id) ?? 0) + (event === 'sent' ? 1 : -1);
        if (count === 0) unanswered.delete(id);
        else unanswered.set(id, count);
        if (event === 'written') written.add(id);
      }
    }
    const keys: SentKey[] = [];
    for await (const line of linesOf(this.#planned)) {
      const [db, name, isThere, digest = null, bytes = 0] = JSON.parse(line) as [
        number,
        string,
        boolean,
        string?,
        number?,
      ];
      const key = Buffer.from(name, 'base64');
      const id = idOf({ db, key });
      const isSure = written.has(id);
      if (isSure || unanswered.has(id) || !hasWrites) keys.push({ db, key, isThere, digest, bytes, isSure });
    }
    return keys;
  }
}

async function* linesOf(path: string): AsyncGenerator<string> {
  await using file = await open(path);
  yield* file.readLines();
}
