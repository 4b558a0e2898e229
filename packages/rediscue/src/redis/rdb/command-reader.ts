import { type LoggedCommand, newCommands, walkCommands } from './aof-commands.ts';
import { ByteWalker } from './byte-walker.ts';
import type { SnapshotDamage } from './read-snapshot.ts';
import { ByteWindow } from './window.ts';

/**
 * Reads the commands of a replication stream that is pushed into it. The stream has to begin with a command. All
 * offsets count from its first byte.
 */
export class CommandReader {
  readonly #progress = newCommands(0);
  readonly #walker: ByteWalker;

  /** Without `onCommand` no argument is kept in memory. */
  constructor(onCommand?: (command: LoggedCommand) => void) {
    const window = new ByteWindow(Number.POSITIVE_INFINITY, false);
    this.#walker = new ByteWalker(window, walkCommands(window, this.#progress, onCommand));
  }

  /** A chunk has to stay as it is until the next one was written. */
  write(chunk: Buffer): void {
    this.#walker.write(chunk);
  }

  /** Behind the last command that has an effect by itself: inside a transaction, before its MULTI. */
  get boundary(): number {
    return this.#progress.boundary;
  }

  /** The first position at which the bytes aren't valid commands; null while all are valid. */
  get damage(): SnapshotDamage | null {
    const { damage } = this.#walker;
    return damage && { kind: damage.kind, offset: damage.offset, reason: damage.message };
  }
}
