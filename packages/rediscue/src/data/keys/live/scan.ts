import { setTimeout as sleep } from 'node:timers/promises';
import { isRediscueError } from '../../../common/errors.ts';
import { replyClass, withoutArguments } from '../../../redis/errors/reply.ts';
import { type Command, RedisError, type Reply, text } from '../../../redis/index.ts';
import { keysErrors } from '../errors.ts';
import type { KeyFacts } from '../key-facts.ts';
import { Governor, type Pace } from './governor.ts';
import { roundTripOf } from './round-trip.ts';
import type { LiveServer } from './server.ts';
import { UseMeter } from './use-meter.ts';

export interface ScanOptions {
  pace: Pace;
  /** Only keys of this pattern, as SCAN understands it. */
  match?: string | undefined;
  /** Keys after which it is enough; their order is random, so that they are a fair sample. */
  atMost?: number | undefined;
  signal: AbortSignal;
}

/** Encodings are asked for one key in so many: they only show how values are stored. */
const encodingEvery = 8;
/** Keys that the server was asked about, and perhaps for more of them. */
interface Page {
  keys: readonly Buffer[];
  /** Where the listing of more keys begins; null if there is none. */
  listsFrom: string | null;
  /** Null if its duration says nothing about the server. */
  sentAt: number | null;
  answering: Promise<Reply[]>;
}
/** One page in so many shows what a key costs. */
const measuredEvery = 8;
/** To pass over a key costs a server much less than to measure it. */
const matchedCount = 300;

/** The details that a scan could not read for keys that it found. */
export interface Unseen {
  /** Keys that can't be read, and the first reason that isn't a missing right. */
  hidden: number;
  whyHidden?: string;
  /** The first refusal of PTTL. */
  noTtl?: string;
  /** The first refusal of MEMORY USAGE: sizes are unknown then. */
  noMemory: string | null;
}

/**
 * Calls `onKey` for each key of the selected database, in small pages that leave time for other clients. Resolves with
 * what could not be read.
 */
export async function scanDatabase(
  server: LiveServer,
  db: number,
  hasExpiry: boolean,
  options: ScanOptions,
  onKey: (key: KeyFacts) => void,
): Promise<Unseen> {
  const unseen: Unseen = { hidden: 0, noMemory: null };
  const governor = new Governor(options.pace, await roundTripOf(server));
  const meter = new UseMeter(server, governor);
  const facts: KeyFacts = {
    db,
    keyBuffer: Buffer.alloc(0),
    keyStart: 0,
    keyEnd: 0,
    type: '',
    encoding: null,
    expiresAt: null,
    elements: null,
    memoryBytes: 0,
  };
  const take = (keys: readonly Buffer[], replies: readonly Reply[]) => {
    const now = Date.now();
    let at = 0;
    for (const [index, key] of keys.entries()) {
      const type = replies[at++];
      const memory = replies[at++];
      const leftMs = hasExpiry ? replies[at++] : -1;
      const encoding = index % encodingEvery === 0 ? replies[at++] : null;
      if (type instanceof RedisError) {
        unseen.hidden++;
        if (replyClass(type.text) !== 'no-right') unseen.whyHidden ??= withoutArguments(type.text);
      }
      // It was removed or has expired since it was listed.
      if (typeof type !== 'string' || type === 'none' || leftMs === -2) continue;
      if (memory instanceof RedisError) unseen.noMemory ??= withoutArguments(memory.text);
      if (leftMs instanceof RedisError) unseen.noTtl ??= withoutArguments(leftMs.text);
      facts.keyBuffer = key;
      facts.keyEnd = key.length;
      facts.type = type;
      facts.memoryBytes = typeof memory === 'number' ? memory : 0;
      facts.expiresAt = Number(leftMs) < 0 ? null : now + Number(leftMs);
      facts.encoding = encoding === null || encoding instanceof RedisError ? null : (text(encoding) ?? null);
      onKey(facts);
    }
  };
  const { ahead, yields } = options.pace;
  /** Names may be so long that fewer of them fit into an answer. */
  let maxListed = Number.POSITIVE_INFINITY;
  const listedAtOnce = () =>
    Math.min(maxListed, options.match === undefined ? ahead * governor.pageKeys : matchedCount);
  const filter = options.match === undefined ? [] : ['MATCH', options.match];
  const listing = (from: string): Command => ['SCAN', from, 'COUNT', String(listedAtOnce()), ...filter];

  const listed: Buffer[] = [];
  /** The cursor of the next page; null at the end, or while the server is asked for more. */
  let cursor: string | null = '0';
  let asked = 0;
  const isEnough = () => options.atMost !== undefined && asked >= options.atMost;
  let unmeasured = measuredEvery;
  const onTheirWay: Page[] = [];
  let answered: { keys: readonly Buffer[]; replies: readonly Reply[] } | null = null;
  const takeAnswered = () => {
    if (answered !== null) take(answered.keys, answered.replies);
    answered = null;
  };
  const send = (isMeasured: boolean) => {
    const keys = listed.splice(0, Math.min(governor.pageKeys, (options.atMost ?? Number.POSITIVE_INFINITY) - asked));
    const commands = questions(keys, hasExpiry);
    asked += keys.length;
    if (isEnough()) {
      cursor = null;
      listed.length = 0;
    }
    const listsFrom = listed.length < ahead * governor.pageKeys ? cursor : null;
    if (listsFrom !== null) {
      commands.push(listing(listsFrom));
      cursor = null;
    }
    // Otherwise, that is done while the server works. On its own machine, this takes another processor from others.
    if (isMeasured || yields) takeAnswered();
    const answering = server.ask(commands);
    // If one fails, those behind it fail too, and can be ignored.
    answering.catch(() => undefined);
    onTheirWay.push({ keys, listsFrom, sentAt: isMeasured ? performance.now() : null, answering });
  };
  /** Asks again for what a failed answer was about, with fewer names in it. False if they aren't what failed. */
  const listFewer = async (error: unknown, failed: Page): Promise<boolean> => {
    const pages = [failed, ...onTheirWay];
    const from = pages.find(({ listsFrom }) => listsFrom !== null)?.listsFrom;
    const isTooLong = isRediscueError(error) && error.code === keysErrors.table.unreadable.code;
    if (!isTooLong || from === undefined || listedAtOnce() === 1) return false;
    await Promise.allSettled(pages.map(({ answering }) => answering));
    onTheirWay.length = 0;
    const again = pages.flatMap(({ keys }) => keys);
    listed.unshift(...again);
    asked -= again.length;
    cursor = from;
    maxListed = Math.ceil(listedAtOnce() / 4);
    return true;
  };
  for (;;) {
    // Only an answer that comes while nothing else is done shows its cost.
    const isMeasured = unmeasured >= measuredEvery;
    while (onTheirWay.length < (isMeasured ? 1 : ahead) && (listed.length > 0 || cursor !== null)) send(isMeasured);
    const page = onTheirWay.shift();
    if (page === undefined) break;
    takeAnswered();
    let replies: Reply[];
    try {
      replies = await page.answering;
    } catch (error) {
      if (await listFewer(error, page)) continue;
      throw error;
    }
    const tookMs = page.sentAt === null ? null : performance.now() - page.sentAt;
    const pauseMs =
      page.keys.length === 0 && tookMs !== null
        ? governor.afterListing(tookMs)
        : governor.after(page.keys.length, tookMs);
    answered = { keys: page.keys, replies };
    if (page.keys.length > 0) unmeasured = page.sentAt === null ? unmeasured + 1 : 0;
    if (page.listsFrom !== null && !isEnough()) {
      const scanned = replies.at(-1);
      if (scanned instanceof RedisError) throw keysErrors.refused({ server: server.name, reply: scanned.text });
      const [next, found] = Array.isArray(scanned) ? scanned : [];
      if (Array.isArray(found)) for (const key of found) if (Buffer.isBuffer(key)) listed.push(key);
      cursor = text(next) ?? null;
      if (cursor === '0') cursor = null;
    }
    if (pauseMs > 0) await sleep(pauseMs, undefined, { signal: options.signal });
    if (yields) await meter.measure();
  }
  takeAnswered();
  return unseen;
}

function questions(keys: readonly Buffer[], hasExpiry: boolean): Command[] {
  const asked: Command[] = [];
  for (const [index, key] of keys.entries()) {
    asked.push(['TYPE', key], ['MEMORY', 'USAGE', key]);
    if (hasExpiry) asked.push(['PTTL', key]);
    if (index % encodingEvery === 0) asked.push(['OBJECT', 'ENCODING', key]);
  }
  return asked;
}
