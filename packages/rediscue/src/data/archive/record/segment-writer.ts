import { retry } from '../../../common/time/wait.ts';
import type { StreamChunk } from '../../../redis/replication/index.ts';
import type { ContentTransform } from '../../backup/encryption/index.ts';
import type { BackupStore } from '../../backup/stores/index.ts';
import type { KeyCounts } from '../format/key-counts.ts';
import { encodeSegment, type Mark, maxSegmentBytes, once, type SegmentContent } from '../format/segment.ts';
import type { OffsetHistory } from './offset-history.ts';

/** How exactly a time can be found again. */
const markEveryMs = 20;
/** A server sends one every ten seconds when there are no writes. */
const pingBytes = 14;
/** Segments that are being compressed or stored while the next one grows. */
const maxInFlight = 2;
const backoff = { everyMs: 250, maxEveryMs: 15_000 };

export interface WriterOptions {
  store: BackupStore;
  timeline: string;
  /** Null: segments are not encrypted. */
  encrypt: ContentTransform | null;
  /** The offset at which the timeline begins. */
  offset: number;
  /** A segment is in the store so long after its first byte came, where the store is fast enough. */
  everyMs: number;
  /** The offsets that the server has reported. */
  history: () => OffsetHistory;
  /** Up to which time that server is known to have been the primary. Its word on later times proves nothing. */
  ledUntil: () => number;
  keys: KeyCounts;
  /** Called when a segment is in the store: everything up to that offset is. */
  onStored: (offset: number) => void;
  /** Called with the reason each time the store doesn't accept a segment. */
  onTrouble: (error: unknown) => void;
  /** Gives up what is not stored yet. */
  signal: AbortSignal;
}

/**
 * Cuts the stream into segments and stores them one after the other, so that there is never a gap before a stored one.
 * A segment that the store refuses is kept and tried again. `add` waits meanwhile, so that memory is bounded.
 */
export class SegmentWriter {
  readonly #options: WriterOptions;
  #pieces: Buffer[] = [];
  #marks: Mark[] = [];
  #from: number;
  #to: number;
  /** The time of the latest mark. */
  #at = 0;
  #timer: NodeJS.Timeout | null = null;
  #isDue = false;
  #underWay = 0;
  /** How long it took lately until a segment was in the store. */
  #tookMs = 0;
  /** When the first byte of each segment came that is not stored, the oldest first. */
  readonly #waitingSince: number[] = [];
  /** Resolves when all that was begun is stored, or given up. */
  #storing: Promise<void> = Promise.resolve();
  #failure: { error: unknown } | null = null;
  #hasEnded = false;

  constructor(options: WriterOptions) {
    this.#options = options;
    this.#from = options.offset;
    this.#to = options.offset;
    this.#sealAfter(options.everyMs);
  }

  /** Resolves when there is room for more. Throws when it was given up. */
  async add({ bytes, offset, since }: StreamChunk): Promise<void> {
    const { everyMs, history } = this.#options;
    // The clock may have been set back since they were read.
    const cameAt = Math.min(since, Date.now());
    for (const part of history().timed(this.#to, offset, cameAt)) this.#mark(part.offset, part.at);
    if (this.#pieces.length === 0) {
      const firstAt = this.#marks[0]?.at ?? this.#at;
      this.#waitingSince.push(firstAt);
      const storingMs = Math.min(Math.max(2 * this.#tookMs, everyMs / 10), everyMs / 2);
      const waitedMs = Math.max(0, Date.now() - firstAt);
      this.#sealAfter(Math.max(0, everyMs - storingMs - waitedMs));
    }
    this.#pieces.push(bytes);
    this.#to = offset;
    this.#goOn();
    while (this.#isFull && this.#failure === null) await this.#storing;
    if (this.#failure !== null) throw this.#failure.error;
  }

  /** When the oldest byte came that was read and is not stored: Unix time in milliseconds; null when all are. */
  get waitingSince(): number | null {
    return this.#waitingSince[0] ?? null;
  }

  /** No more comes for now: the store learns up to which time it holds everything. */
  rest(): void {
    if (this.#pieces.length === 0 && this.#underWay === 0) this.#seal();
  }

  /** Stores what is left. Throws when it was given up. */
  async end(): Promise<void> {
    this.#hasEnded = true;
    this.#seal();
    await this.#storing;
    if (this.#failure !== null) throw this.#failure.error;
  }

  /** Writes shortly after a mark belong to it, so a restore to its time may include a little more, but never less. */
  #mark(offset: number, since: number): void {
    // A clock that is set back a little must not turn the order round.
    const at = Math.max(this.#at, since);
    const last = this.#marks.at(-1);
    if (last !== undefined && at - last.at < markEveryMs) last.offset = offset;
    else this.#marks.push({ offset, at });
    this.#at = this.#marks.at(-1)?.at ?? at;
  }

  get #isFull(): boolean {
    return this.#to - this.#from >= maxSegmentBytes;
  }

  #goOn(): void {
    // With a slow store, segments get larger instead of more numerous.
    if ((this.#isDue && this.#underWay === 0) || (this.#isFull && this.#underWay < maxInFlight)) this.#seal();
  }

  #sealAfter(ms: number): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      this.#isDue = true;
      this.#goOn();
    }, ms);
  }

  /** Without bytes, a segment says how long the server wrote nothing: only then can that time be restored. */
  #seal(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    this.#isDue = false;
    const lastAt = this.#options.history().lastAt(this.#to);
    if (lastAt > this.#at) {
      this.#marks.push({ offset: this.#to, at: lastAt });
      this.#at = lastAt;
    } else if (this.#pieces.length === 0) return;
    const content = {
      from: this.#from,
      marks: this.#marks,
      keys: this.#options.keys.take(this.#to),
      confirmedAt: Math.min(lastAt, this.#options.ledUntil()),
      bytes: Buffer.concat(this.#pieces),
    };
    this.#pieces = [];
    this.#marks = [];
    this.#from = this.#to;
    this.#underWay += 1;
    this.#storing = this.#storeBehind(this.#storing, content);
  }

  async #storeBehind(before: Promise<void>, content: SegmentContent): Promise<void> {
    const { timeline, encrypt, everyMs } = this.#options;
    const began = performance.now();
    try {
      const [encoded] = await Promise.all([encodeSegment(timeline, content, encrypt), before]);
      if (this.#failure === null) await this.#store(encoded);
    } catch (error) {
      this.#failure ??= { error };
    }
    // One slow moment counts for a while.
    this.#tookMs = Math.min(everyMs, Math.max(performance.now() - began, 0.9 * this.#tookMs));
    this.#underWay -= 1;
    if (!this.#hasEnded && this.#timer === null && this.#pieces.length === 0 && content.bytes.length > pingBytes)
      this.#sealAfter(everyMs);
    this.#goOn();
  }

  async #store({ name, object, from, to }: Awaited<ReturnType<typeof encodeSegment>>): Promise<void> {
    const { store, signal, onStored, onTrouble } = this.#options;
    const put = () => store.put(name, once(object), { signal, expectedBytes: object.length });
    await retry(put, Number.POSITIVE_INFINITY, { ...backoff, signal, onError: onTrouble });
    if (to > from) this.#waitingSince.shift();
    onStored(to);
  }
}
