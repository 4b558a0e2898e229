import { restoreCommandNames } from '../../../common/redis/restore-commands.ts';
import { dayMs } from '../../../common/time/duration.ts';
import type { KeyPattern } from '../../../redis/index.ts';
import type { ReadableStore } from '../../backup/format/shard-content.ts';
import { CommandScanner, type ScannedCommand } from '../commands/command-scanner.ts';
import { jumpsOver, latestTimeIn, occurrenceIn } from '../format/repeated-times.ts';
import { lastSegment, readSegment, type SegmentContent, segmentsOf } from '../format/segment.ts';
import { timeAt } from '../format/stream.ts';
import type { Timeline } from '../format/timeline.ts';
import { type Accident, marginMs } from './accident.ts';
import { Deletions } from './deletions.ts';
import { Levels, type PlacedAccident } from './levels.ts';

/** How many arguments are kept of the commands that matter: 20 show what the names of deleted keys have in common. */
const wanted: ReadonlyMap<string, number> = new Map([
  ['FLUSHALL', 0],
  ['FLUSHDB', 0],
  ['MSET', 0],
  ['MSETNX', 0],
  ['SELECT', 1],
  ['SWAPDB', 2],
  ['DEL', 20],
  ['UNLINK', 20],
]);
/** The same where somebody asks for certain keys: all keys that a command takes away. */
const removing: ReadonlyMap<string, number> = new Map([
  ['DEL', Number.POSITIVE_INFINITY],
  ['UNLINK', Number.POSITIVE_INFINITY],
  ['RENAME', 1],
  ['RENAMENX', 1],
  ['MOVE', 1],
]);
/** Bytes that are kept of each argument: for the beginnings of names, and for whole ones. */
const argumentBytes = { beginning: 64, whole: 64 * 1024 };

/** How far the stream of a shard was read, by whom, and in which database it is. */
interface Reading {
  scanner: CommandScanner;
  replicationId: string;
  offset: number;
  database: number | null;
}

export interface ReadRequest {
  readable: ReadableStore;
  /** Unix times in milliseconds. */
  since: number;
  until: number;
  /** Of all deletions only those of such keys, but also single ones. */
  keys?: KeyPattern | null;
  onProgress: (at: number) => void;
  signal: AbortSignal;
}

interface ShardRequest extends ReadRequest {
  /** Of one shard, the oldest first. */
  timelines: readonly Timeline[];
  /** The timelines of all shards that begin with a jump of the clock. */
  jumps: readonly Timeline[];
  /** The shards of a cluster have no common offsets. */
  isAlone: boolean;
  /** The usual name of a command. */
  usual: (name: string) => string;
}

/** No server has more keys. */
const allKeys = 1e10;

/** These neither add nor remove a key. A TTL that is over already is replicated as DEL. */
const unchanging: ReadonlySet<string> = new Set([
  ...['PING', 'SELECT', 'MULTI', 'EXEC', 'REPLCONF', 'PUBLISH', 'SPUBLISH'],
  ...['EXPIRE', 'PEXPIRE', 'EXPIREAT', 'PEXPIREAT', 'PERSIST'],
]);
/** Servers before 7.0 may replicate scripts as they were called. They can do anything. */
const scripts: ReadonlySet<string> = new Set(['EVAL', 'EVALSHA']);

/** How many keys a replicated command adds or removes at most, unless it names several. */
function changedKeys(name: string): number {
  if (unchanging.has(name)) return 0;
  return scripts.has(name) ? allKeys : 1;
}

/** Finds what one server lost. */
export class ShardReader {
  readonly accidents: PlacedAccident[] = [];
  readonly levels = new Levels();
  readonly #request: ShardRequest;
  readonly #deletions: Deletions;
  #reading: Reading | null = null;
  #timeline: Timeline | null = null;

  constructor(request: ShardRequest) {
    this.#request = request;
    this.#deletions = new Deletions((burst) => this.accidents.push(burst), Boolean(request.keys));
  }

  async read(): Promise<void> {
    const { timelines, jumps, readable, since, until, onProgress, signal } = this.#request;
    for (const [index, timeline] of timelines.entries()) {
      await this.#changeTo(timeline, timelines[index - 1]);
      this.#timeline = timeline;
      if (timeline.clockWas !== undefined) this.#deletions.end();
      const first = Math.max(Date.parse(timeline.startedAt), since - dayMs);
      const last = Math.min(until, latestTimeIn(timeline, jumps)) + dayMs;
      for await (const segment of segmentsOf(readable.store, timeline.id, first, last, signal)) {
        if (segment.endedAt < since) continue;
        // Two archives may have stored the same bytes.
        const known = this.#reading?.replicationId === timeline.replicationId ? this.#reading.offset : 0;
        if (segment.to < known || (segment.to === known && segment.to > segment.from)) continue;
        this.#readSegment(timeline, segment.to, await readSegment(readable, segment, signal));
        onProgress(segment.endedAt);
        if (segment.endedAt > until) break;
      }
    }
    this.#deletions.end();
  }

  /** Reads commands and counts in the order in which the server had them. */
  #readSegment(timeline: Timeline, to: number, content: SegmentContent): void {
    const reading = this.#continued(timeline, content.from, to);
    for (const count of content.keys) {
      if (count.offset < reading.offset || count.offset > to) continue;
      this.#readUntil(count.offset, reading, content);
      this.levels.add({ ...count, occurrence: this.#occurrenceAt(count.at) });
    }
    this.#readUntil(to, reading, content);
  }

  #continued({ replicationId, continues }: Timeline, from: number, to: number): Reading {
    const last = this.#reading;
    const isNext = last !== null && (last.replicationId === replicationId || continues !== null);
    if (isNext && last.offset >= from && last.offset <= to) return Object.assign(last, { replicationId });
    // Nobody knows what came between.
    if (last !== null) this.levels.change(allKeys);
    const wants = (name: string) => this.#wants(name);
    this.#reading = {
      scanner: new CommandScanner({
        wants,
        argumentBytes: this.#request.keys ? argumentBytes.whole : argumentBytes.beginning,
        offset: from,
        isWhole: false,
      }),
      replicationId,
      offset: from,
      database: null,
    };
    return this.#reading;
  }

  /** Is asked once for each command. */
  #wants(name: string): number | null {
    const usual = this.#request.usual(name);
    const kept = wanted.get(usual) ?? null;
    if (kept === null) this.levels.change(changedKeys(usual));
    return (this.#request.keys && removing.get(usual)) || kept;
  }

  #readUntil(until: number, reading: Reading, { from, bytes, marks }: SegmentContent): void {
    for (const command of reading.scanner.scan(bytes.subarray(reading.offset - from, until - from)))
      this.#take(command, reading, timeAt(marks, command.offset));
    reading.offset = until;
  }

  #take({ name: given, arguments: parts, count, offset }: ScannedCommand, reading: Reading, at: number): void {
    const name = this.#request.usual(given.toUpperCase());
    if (name === 'SELECT') {
      reading.database = Number(String(parts[0]));
      return;
    }
    if (name === 'MSET' || name === 'MSETNX') {
      this.levels.change(count / 2);
      return;
    }
    const { database, replicationId } = reading;
    const position = this.#request.isAlone ? { replicationId, offset } : null;
    if (name === 'SWAPDB') {
      const swapped: [number, number] = [Number(String(parts[0])), Number(String(parts[1]))];
      if (swapped[0] !== swapped[1])
        this.#add({ kind: 'swapdb', at, position, database: null, commands: 1, swapped }, 0);
      return;
    }
    const isRestore = restoreCommandNames.has(given);
    if (removing.has(name)) {
      const amongCounts = this.levels.pass(count);
      const { keys } = this.#request;
      const meant = keys ? parts.filter(keys.matches) : parts;
      if (!isRestore && meant.length > 0)
        this.#deletions.add({
          at,
          occurrence: this.#occurrenceAt(at),
          database,
          position,
          amongCounts,
          keys: meant,
          count: keys ? meant.length : count,
        });
      return;
    }
    const [kind, emptied] = name === 'FLUSHALL' ? (['flushall', null] as const) : (['flushdb', database] as const);
    this.#add({ kind: isRestore ? 'restore' : kind, at, position, database: emptied, commands: 1 });
  }

  #occurrenceAt(at: number): Accident['occurrence'] {
    const jumps = jumpsOver(this.#request.jumps, at - marginMs);
    return jumps.length === 0 || this.#timeline === null ? undefined : occurrenceIn(this.#timeline, jumps);
  }

  /** Reports what one timeline says of the end of the one before it. */
  async #changeTo(timeline: Timeline, before: Timeline | undefined): Promise<void> {
    if (before === undefined) return;
    const { continues, replicationId, offset } = timeline;
    const isShown = Date.parse(timeline.startedAt) >= this.#request.since;
    const last = this.#reading ?? (isShown && continues === null ? await this.#endOf(before) : null);
    // An archive that was away for a short time, or a second one, has all that was written.
    const isWhole = continues !== null || (last !== null && offset <= last.offset);
    if (before.replicationId === replicationId && isWhole) return;
    this.#add({
      kind: continues === null ? 'gap' : 'failover',
      at: Date.parse(timeline.startedAt),
      database: null,
      commands: 0,
      position: last && this.#request.isAlone ? { replicationId: last.replicationId, offset: last.offset } : null,
    });
    if (continues === null) this.#reading = null;
  }

  /** Where a timeline ends that is too old to be read. */
  async #endOf({ id, startedAt, replicationId, offset }: Timeline) {
    const { readable, signal } = this.#request;
    const last = await lastSegment(readable.store, id, Date.parse(startedAt), signal);
    return { replicationId, offset: last?.to ?? offset };
  }

  #add(
    accident: Pick<Accident, 'kind' | 'at' | 'database' | 'commands' | 'position' | 'swapped'>,
    changed = allKeys,
  ): void {
    const amongCounts = this.levels.pass(changed);
    const unknown = { pattern: null, named: null, keysBefore: null, keysAfter: null };
    this.accidents.push({
      accident: { ...accident, until: accident.at, occurrence: this.#occurrenceAt(accident.at), ...unknown },
      first: amongCounts,
      last: amongCounts,
    });
  }
}
