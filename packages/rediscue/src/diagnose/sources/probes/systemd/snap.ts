import { existsSync } from 'node:fs';
import { join } from 'node:path';

/**
 * The configuration of Redis's snap, which its unit doesn't name. Null for other commands, and for older snaps, which
 * start without a file. Source: snapcraft.yaml in redis/redis-snap.
 */
export function snapConfOf(command: readonly string[], snaps = '/var/snap'): string | null {
  if (!command.join(' ').endsWith('/snap run redis.server')) return null;
  const file = join(snaps, 'redis/common/etc/redis/redis.conf');
  return existsSync(file) ? file : null;
}
