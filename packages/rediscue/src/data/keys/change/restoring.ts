import type { Command } from '../../../redis/index.ts';

/** When a key expires. Rounding must not take the latest times beyond 64 bits. */
export const expiryAt = (now: number, leftMs: number): string => String(Math.min(now + leftMs, 9e18));

/**
 * Commands that bring back a key: `value` as DUMP gives it, `leftMs` as PTTL says it at the moment `now`, negative for
 * a key that stays. Before Redis 5.0 RESTORE takes no time of day (`takesTime`).
 */
export function restoring(key: Buffer, value: Buffer, leftMs: number, now: number, takesTime: boolean): Command[] {
  if (leftMs < 0) return [['RESTORE', key, '0', value, 'REPLACE']];
  const endsAt = expiryAt(now, leftMs);
  if (takesTime) return [['RESTORE', key, endsAt, value, 'REPLACE', 'ABSTTL']];
  // The TTL is set at once: an interruption leaves no key that never expires.
  return [
    ['RESTORE', key, String(Math.max(1, leftMs)), value, 'REPLACE'],
    ['PEXPIREAT', key, endsAt],
  ];
}
