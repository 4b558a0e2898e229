import { replyClass, withoutArguments } from '../../../redis/errors/reply.ts';
import { type Command, RedisError, type Reply, text } from '../../../redis/index.ts';
import type { KeyFacts } from '../key-facts.ts';
import { weightOf } from '../pace/governor.ts';
import type { Listing } from '../pace/list-keys.ts';
import type { LiveServer } from './server.ts';

/** Encodings are asked for one key in so many: they only show how values are stored. */
const encodingEvery = 8;

/** The details that a scan could not read for keys that it found. */
export interface Unseen {
  /** Keys that can't be read, and the first reason that isn't a missing right. */
  hidden: number;
  whyHidden?: string;
  /** The first refusal of TYPE. */
  refusal?: string;
  /** The first refusal of PTTL. */
  noTtl?: string;
  /** The first refusal of MEMORY USAGE: sizes are unknown then. */
  noMemory: string | null;
}

/**
 * Calls `onKey` for each key of the selected database, in slices that leave time for other clients. Resolves with
 * what could not be read.
 */
export async function scanDatabase(
  server: LiveServer,
  db: number,
  hasExpiry: boolean,
  listing: Listing,
  onKey: (key: KeyFacts) => void,
): Promise<Unseen> {
  const unseen: Unseen = { hidden: 0, noMemory: null };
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
        unseen.refusal ??= withoutArguments(type.text);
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
  const work = { kind: 'measure', weigh: (key: Buffer) => weightOf(hasExpiry ? 3 : 2, key.length) };
  for await (const keys of server.keys(listing))
    await server.pacer.each(keys, work, async (slice, ask) => take(slice, await ask(questions(slice, hasExpiry))));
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
