const maxEarlier = 96 * 1024;
const maxLine = 4000;
const namesRedis = /redis|valkey|6379/i;
const namesError = /err|exception|fail|refused|fatal|panic|time.?out|\b500\b/i;
/** Lines that are worth keeping: errors, their frames in a client, and those that say that one is over. */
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
    const lines = dropped.split('\n').filter((line) => line.length < maxLine && mayMatter.test(line));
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

/** The last lines that fit. Each kind has its own room, so that a debug log of commands pushes no error out. */
function newest(lines: readonly string[]): string[] {
  const room = { redisError: maxEarlier / 3, error: maxEarlier / 3, other: maxEarlier / 3 };
  const kept = lines.toReversed().filter((line) => {
    const ofError = namesRedis.test(line) ? 'redisError' : 'error';
    const kind = namesError.test(line) ? ofError : 'other';
    room[kind] -= line.length + 1;
    return room[kind] >= 0;
  });
  return kept.reverse();
}
