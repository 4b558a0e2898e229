import type { EndpointView } from '../define.ts';

const isAtLeast = (version: string, least: string): boolean =>
  version.localeCompare(least, 'en', { numeric: true }) >= 0;

/** With these rights, the default user can replay everything. They don't switch it on. */
export const replayRules = ['~*', '&*', '+@all'] as const;

/** Whether a start replays the transactions in the append-only file with the rights of the default user. */
export function replaysAsDefault(at: EndpointView): boolean {
  if (at.info('aof_enabled') !== '1') return false;
  const [valkey, redis = '0'] = [at.info('valkey_version'), at.info('redis_version')];
  // Later versions may have the fix.
  return valkey ? !isAtLeast(valkey, '9.1.1') : isAtLeast(redis, '7.0') && !isAtLeast(redis, '8.4.1');
}

/** Whether a start with its present users skips those transactions. */
export function isReplayDenied(at: EndpointView): boolean {
  const users = at.get('acl')?.users;
  if (!replaysAsDefault(at) || users?.state !== 'ok') return false;
  return users.value.some(({ name, noAccess }) => name === 'default' && noAccess);
}
