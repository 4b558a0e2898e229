import { convertToUtf8 } from '../../../common/files/text-stream.ts';
import { type Command, ProtocolError, type Reply, RespDecoder, splitWords } from '../../../redis/index.ts';

/** One command of a file, or an error in its place. */
export interface FileCommand {
  /** Which one it is in the protocol's form, or its line in the other; from 1. */
  number: number;
  words: Command;
  /** Why it is none. */
  fault: string | null;
}

/** The command's own name, in capitals. */
export const nameOf = ([name]: Command): string =>
  (typeof name === 'string' ? name : (name?.toString('latin1') ?? '')).toUpperCase().slice(0, 40);

/** A server takes no longer value either. */
const bounds = { replyBytes: 600 * 1024 * 1024, replyValues: 2 ** 21, depth: 2 };
const maxLineLength = 64 * 1024 * 1024;
const newline = 10;
const beforeGap = /(^|\r)\n(?=[#\r\n])/g;

/**
 * Commands in the protocol's form, as `redis-cli --pipe` takes them and an append-only file has them, or one a line, as
 * a person types them.
 */
export async function* readCommands(content: AsyncIterable<Buffer>): AsyncGenerator<FileCommand[]> {
  let reader: ProtocolReader | LineReader | null = null;
  // Editors put a mark before the first command, and PowerShell writes UTF-16.
  for await (const chunk of convertToUtf8(content)) {
    if (chunk.length === 0) continue;
    reader ??= /^(#TS:\d+\r\n|[\r\n]*)\*/.test(chunk.toString('latin1', 0, 32))
      ? new ProtocolReader()
      : new LineReader();
    const commands = reader.read(chunk);
    if (commands.length > 0) yield commands;
    if (reader.isBroken) return;
  }
  const last = reader?.end() ?? [];
  if (last.length > 0) yield last;
}

class ProtocolReader {
  readonly #decoder = new RespDecoder(bounds);
  #count = 0;
  #bytes = 0;
  #isInAnnotation = false;
  isBroken = false;

  read(chunk: Buffer): FileCommand[] {
    const commands: FileCommand[] = [];
    this.#bytes += chunk.length;
    try {
      for (const value of this.#values(chunk)) {
        const isCommand = Array.isArray(value) && value.length > 0 && value.every((word) => Buffer.isBuffer(word));
        this.#count++;
        commands.push({
          number: this.#count,
          words: isCommand ? (value as Buffer[]) : [],
          fault: isCommand ? null : "it isn't a command",
        });
      }
      if (this.#decoder.failure) throw this.#decoder.failure;
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      // The beginning of the next command is unknown.
      this.isBroken = true;
      commands.push({ number: this.#count + 1, words: [], fault: `the file is damaged: ${error.message}` });
    }
    return commands;
  }

  /** Between commands there may be blank lines, and with `aof-timestamp-enabled` lines that begin with `#`. */
  *#values(chunk: Buffer): Generator<Reply> {
    const text = chunk.toString('latin1');
    for (let from = 0; from < chunk.length;) {
      if (this.#decoder.isIdle && (this.#isInAnnotation || '#\r\n'.includes(text.charAt(from)))) {
        this.#isInAnnotation = text[from] === '#' || (this.#isInAnnotation && text[from] !== '\n');
        from++;
        continue;
      }
      beforeGap.lastIndex = from;
      const end = beforeGap.test(text) ? beforeGap.lastIndex : chunk.length;
      yield* this.#decoder.push(chunk.subarray(from, end));
      from = end;
    }
  }

  end(): FileCommand[] {
    return this.#decoder.isIdle
      ? []
      : [{ number: this.#count + 1, words: [], fault: `the file ends inside a command, after ${this.#bytes} bytes` }];
  }
}

class LineReader {
  #rest: Buffer[] = [];
  #restBytes = 0;
  #line = 0;
  isBroken = false;

  read(chunk: Buffer): FileCommand[] {
    const commands: FileCommand[] = [];
    let from = 0;
    for (let end = chunk.indexOf(newline); end !== -1; end = chunk.indexOf(newline, from)) {
      commands.push(...this.#command(chunk.subarray(from, end)));
      from = end + 1;
    }
    this.#rest.push(Buffer.from(chunk.subarray(from)));
    this.#restBytes += chunk.length - from;
    if (this.#restBytes > maxLineLength) {
      this.isBroken = true;
      commands.push({ number: this.#line + 1, words: [], fault: 'the line is longer than 64 MiB' });
    }
    return commands;
  }

  end(): FileCommand[] {
    return this.#command(Buffer.alloc(0));
  }

  #command(last: Buffer): FileCommand[] {
    const text = Buffer.concat([...this.#rest, last]).toString('latin1');
    this.#rest = [];
    this.#restBytes = 0;
    this.#line++;
    // Not JavaScript's white space, which contains bytes that end letters in UTF-8.
    if (/^[ \t]*#/.test(text)) return [];
    const words = splitWords(text, 'latin1');
    if (words === null)
      return [{ number: this.#line, words: [], fault: 'a quotation mark is missing, or has text after it' }];
    if (words.length === 0) return [];
    return [{ number: this.#line, words: words.map((word) => Buffer.from(word.text, 'latin1')), fault: null }];
  }
}
