import { setTimeout as sleep } from 'node:timers/promises';
import { type Command, RedisError, type Reply, text } from '../../../redis/index.ts';
import { keysErrors } from '../errors.ts';
import { Governor, paces } from '../live/governor.ts';
import { roundTripOf } from '../live/round-trip.ts';
import type { LiveServer } from '../live/server.ts';
import { UseMeter } from '../live/use-meter.ts';

/** Asks without a pause, so that a deletion follows its copy closely. The next batch makes up for it. */
export type Ask = (commands: readonly Command[]) => Promise<Reply[]>;

export interface PageWork {
  /** The commands that query each key of a page before any change. */
  ask?: (key: Buffer) => Command[];
  /**
   * Returns the commands that change a page's keys, all at once or in batches. Each must be safe to repeat. `replies`
   * answers the queries, in their order. Use `ask` for further queries.
   */
  change(keys: readonly Buffer[], replies: readonly Reply[], ask: Ask): Iterable<Command[]> | AsyncIterable<Command[]>;
  /** Replies to the commands that were given together, in their order. */
  onChanged(replies: readonly Reply[]): void;
}

/**
 * Goes through the keys of a pattern, in the database that is selected, and changes them a page at a time. Throws
 * `keys/refused`.
 */
export async function changePages(
  server: LiveServer,
  match: string,
  { ask, change, onChanged }: PageWork,
  signal: AbortSignal,
): Promise<void> {
  const governor = new Governor(paces.careful, await roundTripOf(server));
  const meter = new UseMeter(server, governor);
  let owedMs = 0;
  const askNow = async (commands: readonly Command[], keys = commands.length): Promise<Reply[]> => {
    if (commands.length === 0) return [];
    const began = performance.now();
    const replies = await server.ask(commands);
    const tookMs = performance.now() - began;
    owedMs += keys === 0 ? governor.afterListing(tookMs) : governor.after(keys, tookMs);
    return replies;
  };
  const call = async (commands: readonly Command[], keys: number): Promise<Reply[]> => {
    const replies = await askNow(commands, keys);
    const pauseMs = owedMs;
    owedMs = 0;
    if (pauseMs > 0) await sleep(pauseMs, undefined, { signal });
    return replies;
  };
  let cursor = '0';
  do {
    const [page] = await call([['SCAN', cursor, 'MATCH', match, 'COUNT', '100']], 0);
    if (page instanceof RedisError) throw keysErrors.refused({ server: server.name, reply: page.text });
    const [next, found] = Array.isArray(page) ? page : [];
    const keys = Array.isArray(found) ? found.filter((key) => Buffer.isBuffer(key)) : [];
    for (let at = 0; at < keys.length; ) {
      const some = keys.slice(at, at + governor.pageKeys);
      at += some.length;
      const replies = ask === undefined ? [] : await call(some.flatMap(ask), some.length);
      for await (const commands of change(some, replies, (asked) => askNow(asked)))
        onChanged(await call(commands, commands.length));
    }
    await meter.measure();
    cursor = text(next) ?? '0';
  } while (cursor !== '0');
}
