import { isFrame } from '../../../redis/errors/read/entry.ts';

const roomOfKind = 32 * 1024;
/** So many frames are kept at each end of a stack trace. */
const endFrames = 12;
/** Longer lines, such as JSON with a stack trace, are only kept if they look like errors. */
const maxShortLine = 4000;
const namesRedis = /redis|valkey|6379/i;
const namesError = /err|exception|fail|refused|fatal|panic|time.?out|\b500\b/i;
/** Lines that are worth keeping: errors, and those that say that one is over. */
const mayMatter = new RegExp(`${namesRedis.source}|${namesError.source}|connect`, 'i');

const isLong = (line: string): boolean => line.length >= maxShortLine;
const isShortFrame = (line: string): boolean => !isLong(line) && isFrame(line);

/** A text of any length in bounded memory: its end whole, and before that the lines that may matter. */
export class BoundedText {
  readonly #maxTail: number;
  #earlier: string[] = [];
  tail = '';
  /** How much has left the tail. */
  skippedBytes = 0;
  /** Text that looks like an error was left out. */
  mayLackErrors = false;

  constructor(maxTail: number) {
    this.#maxTail = maxTail;
  }

  add(text: string): void {
    this.tail += text;
    if (this.tail.length <= this.#maxTail) return;
    const half = this.tail.length - this.#maxTail / 2;
    const cut = this.tail.indexOf('\n', half) + 1 || half;
    const dropped = this.tail.slice(0, cut);
    this.tail = this.tail.slice(cut);
    this.skippedBytes += Buffer.byteLength(dropped);
    const lines = dropped
      .split('\n')
      .filter((line) => (isLong(line) ? namesError : mayMatter).test(line) || isShortFrame(line));
    // Joined and split again, because each line would otherwise keep all of `dropped` in memory.
    this.#earlier = newest([...this.#earlier, ...lines], (part) => this.leaveOut(part))
      .join('\n')
      .split('\n')
      .filter(Boolean);
  }

  /** Notes a part of the text for which there is no room. */
  leaveOut(text: string): void {
    this.mayLackErrors ||= namesError.test(text);
  }

  get text(): string {
    return [...this.#earlier, this.tail].join('\n');
  }
}

/** A stack trace is one part: without the app's own frames, its exception would look like one of a client. */
function partsOf(lines: readonly string[]): { lines: string[]; isTrace: boolean }[] {
  const parts: ReturnType<typeof partsOf> = [];
  for (const line of lines) {
    const [last, isTrace] = [parts.at(-1), isShortFrame(line)];
    if (!isTrace || !last?.isTrace) parts.push({ lines: [line], isTrace });
    else if (last.lines.push(line) > 2 * endFrames) last.lines.splice(endFrames, 1);
  }
  return parts;
}

/** The last parts that fit. Each kind has its own room, so that a debug log of commands pushes no error out. */
function newest(all: readonly string[], leaveOut: (part: string) => void): string[] {
  const room = {
    redisError: roomOfKind,
    error: roomOfKind,
    trace: roomOfKind,
    other: roomOfKind,
    long: 4 * roomOfKind,
  };
  const kept = partsOf(all)
    .reverse()
    .flatMap(({ lines, isTrace }, fromEnd) => {
      const text = lines.join('\n');
      // The last trace may go on in the tail.
      if (isTrace && fromEnd > 0 && !namesRedis.test(text)) return [];
      const ofError = namesRedis.test(text) ? 'redisError' : 'error';
      const ofLine = namesError.test(text) ? ofError : 'other';
      const ofShort = isTrace ? 'trace' : ofLine;
      const kind = lines.some(isLong) ? 'long' : ofShort;
      room[kind] -= text.length + 1;
      if (room[kind] >= 0) return text;
      leaveOut(text);
      return [];
    });
  return kept.reverse();
}
