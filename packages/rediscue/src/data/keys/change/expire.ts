import { type Command, encodeCommands, isAtLeast, RedisError } from '../../../redis/index.ts';
import type { LiveServer } from '../live/server.ts';
import { expiryAt } from './restoring.ts';

export interface ExpireResult {
  /** Keys that now live shorter. */
  shortened: number;
  /** Keys that would have ended sooner anyway. */
  left: number;
  failed: number;
  firstFailure: string | null;
}

export interface Shortening {
  match: string;
  /** All keys expire within this time. */
  withinMs: number;
  /** They expire during this last part of it, 0 to 1: a server that removes all at once makes others wait. */
  jitter: number;
}

/** If the app renews a TTL between our record and our change, an undo sets the older one. So that time is short. */
const expiringBatch = 200;

/** Before 7.0, PEXPIRE had no option to only shorten a TTL. ARGV: milliseconds. */
const shortenScript = `
local left = redis.call('PTTL', KEYS[1])
if left == -2 or (left >= 0 and left <= tonumber(ARGV[1])) then return 0 end
return redis.call('PEXPIRE', KEYS[1], ARGV[1])`;

/**
 * Makes the keys of a pattern expire sooner, and never later. Before keys are changed, `keep` gets records for
 * `restoreExpiry`.
 */
export async function expireKeys(
  server: LiveServer,
  { match, withinMs, jitter }: Shortening,
  keep: (records: Buffer) => Promise<void>,
  signal: AbortSignal,
  onProgress: (done: number) => void,
): Promise<ExpireResult> {
  const done: ExpireResult = { shortened: 0, left: 0, failed: 0, firstFailure: null };
  const canShorten = server.isValkey || isAtLeast(server.version ?? '0', '7.0');
  const shorten = (key: Buffer, ms: string): Command =>
    canShorten ? ['PEXPIRE', key, ms, 'LT'] : ['EVAL', shortenScript, '1', key, ms];
  const fail = (reply: RedisError) => {
    done.failed++;
    done.firstFailure ??= reply.text;
  };
  const { pacer } = server;
  /** `putOff` takes the keys that have a TTL instead. */
  const change = async (keys: readonly Buffer[], putOff: Buffer[] | null): Promise<void> => {
    const records: Command[] = [];
    const changes: { key: Buffer; endsAt: number }[] = [];
    await pacer.each(keys, { kind: 'PTTL', weigh: () => 1 }, async (slice, ask) => {
      const replies = await ask(slice.map((key) => ['PTTL', key]));
      const now = Date.now();
      for (const [index, key] of slice.entries()) {
        const reply = replies[index];
        if (reply instanceof RedisError) fail(reply);
        const left = Number(reply);
        if (Number.isNaN(left) || left === -2) continue;
        if (left >= 0 && left <= withinMs) {
          done.left++;
          continue;
        }
        if (left >= 0 && putOff !== null) {
          putOff.push(key);
          continue;
        }
        const endsAt = now + Math.max(1, Math.round(withinMs * (1 - jitter * Math.random())));
        records.push(['EXPIRY', key, left < 0 ? '-1' : expiryAt(now, left), String(endsAt)]);
        changes.push({ key, endsAt });
      }
    });
    signal.throwIfAborted();
    if (records.length > 0) await keep(encodeCommands(records));
    await pacer
      .each(changes, { kind: 'shorten', weigh: () => (canShorten ? 2 : 8) }, async (slice, ask) => {
        // An undo knows its own TTLs by the recorded time, however long the disk and the pauses have taken since.
        const now = Date.now();
        for (const reply of await ask(
          slice.map(({ key, endsAt }) => shorten(key, String(Math.max(1, endsAt - now)))),
        )) {
          if (reply instanceof RedisError) fail(reply);
          else if (reply === 1) done.shortened++;
          else done.left++;
          if (!canShorten) server.commands += reply === 1 ? 2 : 1;
        }
      })
      .finally(() => onProgress(done.shortened + done.left));
  };
  for await (const keys of server.keys({ match })) {
    const expiring: Buffer[] = [];
    await change(keys, keys.length > expiringBatch ? expiring : null);
    for (let from = 0; from < expiring.length; from += expiringBatch)
      await change(expiring.slice(from, from + expiringBatch), null);
  }
  return done;
}
