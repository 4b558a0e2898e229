import { restoreCommandNames } from '../../../common/redis/restore-commands.ts';
import { encodedBytes } from '../../../redis/encode.ts';
import { type Command, encodeCommands, RespDecoder } from '../../../redis/index.ts';
import { wholeValues } from '../sources/scan.ts';
import type { GapState } from './files.ts';

const chatter = new Set(['PING', 'SELECT', 'REPLCONF', 'PUBLISH', 'SPUBLISH', 'MULTI', 'EXEC']);

/** A recorded stream without what the restore itself has done. */
export class AppWrites {
  /** Whether any of the commands so far changes data. */
  hasWrites = false;
  readonly #replaces: GapState['replaces'];
  #untouchedBytes: number;
  #isOver = false;

  /** `untouchedBytes`: the restore had changed nothing before so many bytes of the stream. */
  constructor(replaces: GapState['replaces'], untouchedBytes: number) {
    this.#replaces = replaces;
    this.#untouchedBytes = untouchedBytes;
  }

  /** Whole commands. One that is cut off at the end never happened. */
  async *read(stream: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    const decoder = new RespDecoder(wholeValues);
    for await (const chunk of stream) {
      const commands = (decoder.push(chunk) as Buffer[][]).filter((command) => this.#isOfApp(command));
      if (commands.length > 0) yield encodeCommands(commands);
      if (this.#isOver) return;
    }
  }

  #isOfApp(command: Command): boolean {
    const name = String(command[0]).toUpperCase();
    const isLate = this.#untouchedBytes <= 0;
    this.#untouchedBytes -= encodedBytes([command]);
    this.#isOver ||= isLate && this.#replaces === 'all' && name === 'FLUSHALL';
    if (this.#isOver || (isLate && this.#isOfRestore(name, command))) return false;
    this.hasWrites ||= !chatter.has(name);
    return true;
  }

  #isOfRestore(name: string, [spelt, key]: Command): boolean {
    const isDraft = key?.includes(':rediscue-draft:') ?? false;
    return restoreCommandNames.has(String(spelt)) || name === 'RESTORE' || isDraft;
  }
}
