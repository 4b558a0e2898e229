import { replicatedCommands } from '../../../common/redis/replicated-commands.ts';

/** A command of the stream that somebody asked for. */
export interface ScannedCommand {
  /** As the server sent it. */
  name: string;
  /** Where the element with the name is in `bytes`, its length included. */
  from: number;
  to: number;
  /** The first ones, each cut to what is wanted. */
  arguments: Buffer[];
  /** How many there are in all. */
  count: number;
  /** Offset in the stream: where it begins, or the MULTI of its transaction. */
  offset: number;
}

export interface ScannerOptions {
  /** Gets a name in upper case: how many arguments are kept; null for a command that is of no interest. */
  wants: (name: string) => number | null;
  /** Bytes that are kept of an argument. */
  argumentBytes?: number;
  /** The offset of the first byte. */
  offset?: number;
  /** False if the stream may begin inside a command. If it does, it is read from the next usual command on. */
  isWhole?: boolean;
}

const [star, dollar, carriageReturn, zero] = [0x2a, 0x24, 0x0d, 0x30];
/** `*12\r\n` with as many digits as any number here has. */
const maxLineLength = 16;
const maxNameLength = 128;

/** Finds some commands in a stream of any length, and skips everything else: values are never kept. */
export class CommandScanner {
  readonly #wants: ScannerOptions['wants'];
  readonly #argumentBytes: number;
  /** What was read in the latest call, up to `end`. The rest comes again in the next one. */
  bytes: Buffer = Buffer.alloc(0);
  end = 0;
  /** Offset of the first of `bytes`. */
  #offset: number;
  readonly #firstOffset: number;
  #isInStep: boolean;
  /** Bytes of an argument that are left to skip. */
  #skip = 0;
  /** Elements of the command that are still to come. */
  #left = 0;
  #isName = false;
  #startedAt = 0;
  #transaction: number | null = null;
  #found: ScannedCommand | null = null;
  #wanted = 0;

  constructor({ wants, argumentBytes = 256, offset = 0, isWhole = true }: ScannerOptions) {
    this.#wants = wants;
    this.#argumentBytes = argumentBytes;
    this.#offset = offset;
    this.#firstOffset = offset;
    this.#isInStep = isWhole;
  }

  /** The commands that are found in these bytes, one after the other. All of them have to be asked for. */
  *scan(chunk: Buffer): Generator<ScannedCommand> {
    this.#offset += this.end;
    this.bytes = this.end === this.bytes.length ? chunk : Buffer.concat([this.bytes.subarray(this.end), chunk]);
    this.end = 0;
    while (this.end < this.bytes.length) {
      if (this.#skip > 0) {
        const skipped = Math.min(this.#skip, this.bytes.length - this.end);
        this.#skip -= skipped;
        this.end += skipped;
        continue;
      }
      if (!this.#isInStep && !this.#findStep()) return;
      const next = this.#left === 0 ? this.#readStart() : this.#readElement();
      if (next === 'more') return;
      if (next === 'lost') this.#loseStep();
      else if (next !== null) yield next;
    }
  }

  #loseStep(): void {
    this.#isInStep = false;
    this.#left = 0;
    this.#found = null;
    this.#transaction = null;
    this.end += 1;
  }

  /** Goes on to the next usual command. False: more bytes are needed. */
  #findStep(): boolean {
    for (;;) {
      const at = this.bytes.indexOf(star, this.end);
      if (at < 0) {
        this.end = this.bytes.length;
        return false;
      }
      this.end = at;
      const count = lineAt(this.bytes, at, star);
      const length = typeof count === 'object' ? lineAt(this.bytes, count.next, dollar) : count;
      if (length === 'more') return false;
      if (length !== 'lost' && length.value <= maxNameLength) {
        if (length.next + length.value + 2 > this.bytes.length) return false;
        const name = this.bytes.toString('latin1', length.next, length.next + length.value);
        // Most streams begin with a whole command, and that may be a renamed one.
        const isFirst =
          this.#offset + at === this.#firstOffset && this.bytes[length.next + length.value] === carriageReturn;
        if (isFirst || replicatedCommands.has(name.toUpperCase())) {
          this.#isInStep = true;
          return true;
        }
      }
      this.end += 1;
    }
  }

  #readStart(): 'more' | 'lost' | null {
    const line = lineAt(this.bytes, this.end, star);
    if (typeof line === 'string') return line;
    if (line.value === 0) return 'lost';
    this.#startedAt = this.#offset + this.end;
    this.#left = line.value;
    this.#isName = true;
    this.end = line.next;
    return null;
  }

  #readElement(): ScannedCommand | 'more' | 'lost' | null {
    const line = lineAt(this.bytes, this.end, dollar);
    if (typeof line === 'string') return line;
    const end = line.next + line.value + 2;
    if (this.#isName) {
      if (line.value > maxNameLength) return 'lost';
      if (end > this.bytes.length) return 'more';
      this.#isName = false;
      this.#left -= 1;
      const name = this.bytes.toString('latin1', line.next, line.next + line.value);
      this.#begin(name, end);
      this.end = end;
    } else {
      if (this.#found !== null) {
        const kept = line.next + Math.min(line.value, this.#argumentBytes);
        if (kept > this.bytes.length) return 'more';
        this.#found.arguments.push(Buffer.from(this.bytes.subarray(line.next, kept)));
      }
      this.#left -= 1;
      this.#skip = end - this.end;
    }
    const found = this.#found;
    if (found === null || (this.#left > 0 && found.arguments.length < this.#wanted)) return null;
    this.#found = null;
    return found;
  }

  #begin(name: string, end: number): void {
    const upper = name.toUpperCase();
    if (upper === 'MULTI') this.#transaction = this.#startedAt;
    const wanted = this.#wants(upper);
    const offset = this.#transaction ?? this.#startedAt;
    if (upper === 'EXEC' || upper === 'DISCARD') this.#transaction = null;
    if (wanted === null) return;
    this.#wanted = wanted;
    this.#found = { name, from: this.end, to: end, arguments: [], count: this.#left, offset };
  }
}

/** Reads `*12\r\n` or `$5\r\n`. */
function lineAt(bytes: Buffer, at: number, mark: number): { value: number; next: number } | 'more' | 'lost' {
  if (at >= bytes.length) return 'more';
  if (bytes[at] !== mark) return 'lost';
  let value = 0;
  for (let next = at + 1; next < at + maxLineLength; next += 1) {
    const byte = bytes[next];
    if (byte === undefined) return 'more';
    if (byte === carriageReturn && next > at + 1) return next + 1 < bytes.length ? { value, next: next + 2 } : 'more';
    const digit = byte - zero;
    if (digit < 0 || digit > 9) return 'lost';
    value = value * 10 + digit;
  }
  return 'lost';
}
