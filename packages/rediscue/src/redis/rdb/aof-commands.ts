import { Damage } from './damage.ts';
import { type ByteWindow, once, repeat, starved, type Walk } from './window.ts';

/**
 * A command in an append-only file or a replication stream. The object and its arguments are only valid during the
 * call.
 */
export interface LoggedCommand {
  /** The name, then the arguments. */
  arguments: readonly Buffer[];
  /** The offsets of this command and of the next one. */
  offset: number;
  end: number;
  /** Unix time in seconds of the latest `#TS:` line before it; null without one. */
  at: number | null;
  /**
   * Offset of the MULTI of its transaction, also for MULTI and EXEC themselves: the file must not be cut between there
   * and the end of EXEC.
   */
  transaction: number | null;
}

/** The results of reading the commands; also valid if reading stopped at damage. */
export interface Commands {
  commands: number;
  /** Offset at which the latest command begins. */
  start: number;
  /** Offset behind the last whole command; inside a transaction: before its MULTI. */
  boundary: number;
}

export const newCommands = (start: number): Commands => ({ commands: 0, start, boundary: start });

const hash = 0x23;
const newline = 0x0a;
const carriageReturn = 0x0d;
const zero = 0x30;
const largestCount = 0xffffffff;
/** Longest annotation line that is taken for one. */
const maxAnnotationLength = 4096;

const insideCommand = 'the file ends inside a command';
const cut = (from: ByteWindow, reason = insideCommand) => new Damage('cut', from.size, reason);

/** An argument is longer than the rest of the file: the file is cut, or that length is damaged. */
export class LengthBeyondEnd extends Damage {
  /** The offset at which the argument begins. */
  readonly valueAt: number;
  constructor(from: ByteWindow) {
    super('cut', from.size, insideCommand);
    this.valueAt = from.offset;
  }
}

/** The next byte. At the end of the file, the error is worded for a log. */
function nextByte(from: ByteWindow): number {
  if (from.at >= from.end && from.remaining < 1) throw cut(from);
  return from.byte();
}

/** Reads `*12\r\n` or `$5\r\n`. Servers read the number up to the first other character; digits are asked for here. */
function readCountLine(from: ByteWindow, mark: number, what: string): number {
  const offset = from.offset;
  if (nextByte(from) !== mark) throw new Damage('structure', offset, `${what} expected`);
  let number = 0;
  let digits = 0;
  for (;;) {
    const byte = nextByte(from);
    const digit = byte - zero;
    if (digit >= 0 && digit <= 9) {
      number = number * 10 + digit;
      digits++;
      if (number > largestCount) throw new Damage('structure', offset, `${what} without a number`);
      continue;
    }
    if (digits === 0 || byte !== carriageReturn) throw new Damage('structure', offset, `${what} without a number`);
    if (nextByte(from) !== newline) throw new Damage('structure', offset, `${what} without an end of line`);
    return number;
  }
}

function readLength(from: ByteWindow): number {
  const length = readCountLine(from, 0x24, 'the length of an argument');
  if (length + 2 > from.remaining) throw new LengthBeyondEnd(from);
  // Also for commands that are skipped: damage does not depend on the reader.
  from.checkPiece(length);
  return length;
}

function readArgument(from: ByteWindow): Buffer {
  const bytes = from.take(readLength(from));
  endArgument(from);
  return bytes;
}

function endArgument(from: ByteWindow): void {
  const offset = from.offset;
  if (nextByte(from) !== carriageReturn || nextByte(from) !== newline)
    throw new Damage('structure', offset, 'an argument of another length than it says');
}

/**
 * Reads a line that begins with `#`: servers since 7.0 skip it, time stamps are written so. Returns the time, if it is
 * one.
 */
function readAnnotation(from: ByteWindow): number | null {
  const here = Math.min(from.end, from.at + maxAnnotationLength);
  const end = from.buffer.subarray(from.at, here).indexOf(newline);
  if (end < 0) {
    if (here - from.at === maxAnnotationLength)
      throw new Damage('structure', from.offset, 'an annotation without an end');
    if (from.remaining <= here - from.at) throw cut(from, 'the file ends inside an annotation');
    from.need(here - from.at + 1);
  }
  const line = from.take(end + 1).toString('latin1', 0, 40);
  const time = /^#TS:(\d{1,15})\r?\n$/.exec(line);
  return time ? Number(time[1]) : null;
}

const isNamed = (name: Buffer | undefined, text: string) =>
  name?.length === text.length && name.toString('latin1').toUpperCase() === text;

/**
 * Reads commands to the end of the source. Throws Damage where they break. `onCommand` gets each of them when it is
 * whole.
 */
export function* walkCommands(
  from: ByteWindow,
  progress: Commands,
  onCommand?: (command: LoggedCommand) => void,
): Walk {
  const command = {
    arguments: [] as readonly Buffer[],
    offset: 0,
    end: 0,
    at: null as number | null,
    transaction: null as number | null,
  };

  const finish = (parts: readonly Buffer[]) => {
    const isFirst = isNamed(parts[0], 'MULTI');
    if (isFirst) command.transaction = progress.start;
    command.arguments = parts;
    command.offset = progress.start;
    command.end = from.offset;
    onCommand?.(command);
    progress.commands++;
    if (isNamed(parts[0], 'EXEC') || isNamed(parts[0], 'DISCARD')) command.transaction = null;
    progress.boundary = command.transaction ?? from.offset;
  };

  /** Reads commands that are here as a whole. Returns false when there are none left, true when one is only begun. */
  const readWhole = (): boolean => {
    try {
      for (;;) {
        from.mark();
        if (from.remaining === 0) return false;
        from.need(1);
        progress.start = from.offset;
        if (from.buffer[from.at] === hash) {
          command.at = readAnnotation(from) ?? command.at;
          progress.boundary = command.transaction ?? from.offset;
          continue;
        }
        const parts: Buffer[] = [];
        for (let left = readPartCount(from); left > 0; left--) parts.push(readArgument(from));
        finish(parts);
      }
    } catch (thrown) {
      if (thrown !== starved) throw thrown;
      from.rewind();
      return true;
    }
  };

  /** Reads a command part by part, so that of a long one nothing is read twice. */
  function* readLong(): Walk {
    // The bytes before it may have ended with the last command.
    progress.start = from.offset;
    const count = yield* once(from, () => readPartCount(from));
    const parts: Buffer[] = [];
    yield* repeat(from, 2 * count, (index) => {
      if (index % 2 === 1) return endArgument(from);
      const length = readLength(from);
      // Without a receiver, only the name matters.
      if (onCommand !== undefined || index === 0) parts.push(Buffer.from(from.take(length)));
      else from.skip(length);
    });
    finish(parts);
  }

  while (readWhole()) {
    yield;
    if (from.end > from.at && from.buffer[from.at] !== hash) yield* readLong();
  }
  if (command.transaction !== null) throw cut(from, 'the file ends inside a transaction: its EXEC is missing');
}

function readPartCount(from: ByteWindow): number {
  const offset = from.offset;
  const count = readCountLine(from, 0x2a, 'a command');
  if (count < 1) throw new Damage('structure', offset, 'a command without a name');
  return count;
}
