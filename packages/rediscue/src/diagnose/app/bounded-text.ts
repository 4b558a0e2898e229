import { isFrame } from '../../redis/errors/read/entry.ts';

const roomOfKind = 32 * 1024;
/** So many frames are kept at each end of a stack trace. */
const endFrames = 12;
const maxLine = 4000;
const namesRedis = /redis|valkey|6379/i;
const namesError = /err|exception|fail|refused|fatal|panic|time.?out|\b500\b/i;
/** Lines that are worth keeping: errors, and those that say that one is over. */
const mayMatter = new RegExp(`${namesRedis.source}|${namesError.source}|connect`, 'i');

/** A text of any length in bounded memory: its end whole, and before that the lines that may matter. */
export class BoundedText {
  readonly #maxTail: number;
  #earlier: string[] = [];
  tail = '';
  /** How much has left the tail. */
  skippedBytes = 0;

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
      .filter((line) => line.length < maxLine && (mayMatter.test(line) || isFrame(line)));
    // Joined and split again, because each line would otherwise keep all of `dropped` in memory.
    this.#earlier = newest([...this.#earlier, ...lines])
      .join('\n')
      .split('\n')
      .filter(Boolean);
  }

  get text(): string {
    return [...this.#earlier, this.tail].join('\n');
  }
}

/** A stack trace is one part: without the app's own frames, its exception would look like one of a client. */
function partsOf(lines: readonly string[]): { lines: string[]; isTrace: boolean }[] {
  const parts: ReturnType<typeof partsOf> = [];
  for (const line of lines) {
    const [last, isTrace] = [parts.at(-1), isFrame(line)];
    if (!isTrace || !last?.isTrace) parts.push({ lines: [line], isTrace });
    else if (last.lines.push(line) > 2 * endFrames) last.lines.splice(endFrames, 1);
  }
  return parts;
}

/** The last parts that fit. Each kind has its own room, so that a debug log of commands pushes no error out. */
function newest(all: readonly string[]): string[] {
  const room = { redisError: roomOfKind, error: roomOfKind, trace: roomOfKind, other: roomOfKind };
  const kept = partsOf(all)
    .reverse()
    .flatMap(({ lines, isTrace }, fromEnd) => {
      const text = lines.join('\n');
      // The last trace may go on in the tail.
      if (isTrace && fromEnd > 0 && !namesRedis.test(text)) return [];
      const ofError = namesRedis.test(text) ? 'redisError' : 'error';
      const ofLine = namesError.test(text) ? ofError : 'other';
      const kind = isTrace ? 'trace' : ofLine;
      room[kind] -= text.length + 1;
      return room[kind] >= 0 ? text : [];
    });
  return kept.reverse();
}
