import { restoreCommand } from '../../../common/redis/restore-commands.ts';
import type { Command } from '../../../redis/index.ts';
import { recopyBytes } from '../change/newest-copies.ts';
import { bytesOf } from '../pace/batches.ts';
import { type FileCommand, nameOf } from './commands.ts';

const isReplace = (word: Command[number], index: number): boolean => index >= 4 && /^REPLACE$/i.test(String(word));

/**
 * Keeps the saved copies in a file from replacing keys that exist: those were written later. A key that changed while
 * it was saved has several copies, and the last one does replace the first.
 */
export class ExistingKeys {
  /** How many keys stay as they are. */
  left = 0;
  /** The first copy of each recent key. */
  #older = new Map<string, FileCommand>();
  #newer = new Map<string, FileCommand>();
  #bytes = 0;
  #database = '';
  readonly #harmless = new WeakSet<FileCommand>();
  readonly #refused = new WeakSet<FileCommand>();

  /** The command to send instead; null for none. `flush` sends all earlier commands, and awaits their replies. */
  async spare(command: FileCommand, flush: () => Promise<void>): Promise<FileCommand | null> {
    const { words } = command;
    const name = nameOf(words);
    const isCopy = name === 'RESTORE' && words.some(isReplace);
    // Before Redis 5.0, a copy has a second record, for its expiry.
    // It says that the key was missing when it was to be saved.
    const isAbsence = String(words[0]) === restoreCommand.unlink;
    if (!isCopy && !isAbsence && name !== 'PEXPIREAT') return command;
    const key = `${this.#database} ${Buffer.from(words[1] ?? '').toString('latin1')}`;
    const first = this.#newer.get(key) ?? this.#older.get(key);
    if (first !== undefined) {
      await flush();
      return this.#refused.has(first) ? null : command;
    }
    if (!isCopy) return isAbsence ? null : command;
    const harmless = { ...command, words: words.filter((word, index) => !isReplace(word, index)) };
    this.#harmless.add(harmless);
    this.#newer.set(key, harmless);
    this.#bytes += bytesOf(words);
    if (this.#bytes >= recopyBytes) [this.#older, this.#newer, this.#bytes] = [this.#newer, new Map(), 0];
    return harmless;
  }

  /** Another database has other keys. A file may select the same one again between two copies of a key. */
  select(database: string): void {
    this.#database = database;
  }

  /** Counts a refusal if it only says that the key of a copy exists. That is no error. */
  countLeft(command: FileCommand, why: string): boolean {
    if (!this.#harmless.has(command) || !why.startsWith('BUSYKEY')) return false;
    this.#refused.add(command);
    this.left++;
    return true;
  }
}
