import type { EndpointView } from '../define.ts';
import { type KeyGroup, keyGroups } from './key-groups.ts';
import { isCacheName, isQueueName, isSessionName } from './key-names.ts';

/** Sampled keys that hold jobs, by their names and types. */
function workKeys(at: EndpointView): string[] {
  const { lasting = [], biggest = [] } = at.value('keys') ?? {};
  return [
    ...lasting.filter(({ kind }) => kind === 'queue').map(({ example }) => example),
    ...biggest.filter(({ key, type }) => type !== 'string' && isQueueName(key)).map(({ key }) => key),
  ];
}

/** Jobs are among the keys with this prefix, so they must not get a TTL. */
export const hasWorkBelow = (at: EndpointView, prefix: string): boolean =>
  isQueueName(prefix) || workKeys(at).some((key) => key.startsWith(prefix));

const durableUse =
  /(^|_)(queues?|jobs?|brokers?|celery|sidekiq|bull(mq)?|resque|a?rq|dramatiq|huey|asynq|sessions?|locks?|state)(_|$)/;

/** By the name of its variable, such as CELERY_BROKER_URL, a target holds data that must stay. */
export const isDurableUse = (use: string | null | undefined): boolean => durableUse.test(use ?? '');

/** The server holds more than a cache, so Redis must not be allowed to evict any key. */
export const holdsDurableData = (at: EndpointView): boolean =>
  isDurableUse(at.target.declared?.use) || (at.value('keys')?.lasting.length ?? 0) > 0 || workKeys(at).length > 0;

/** WordPress's object cache names its keys by the table prefix and a group. A salt may come before them. */
const wordpressKey = /(^|[:_])wp_?:/;

/** Only WordPress has these groups, so they show its prefix, whatever the salt is. */
const wordpressPrefix = /^.+:(?=(?:post_meta|term_meta|post-queries|site-transient)\b)/;

/** Keys are only measured near `maxmemory`. Without that, these are the prefixes, if they cover all sampled keys. */
function namedGroups(at: EndpointView): Pick<KeyGroup, 'pattern' | 'name'>[] {
  const measured = keyGroups(at);
  const keys = at.value('keys');
  if (measured.length > 0 || keys?.databases.length !== 1) return measured;
  const covered = keys.prefixes.reduce((sum, each) => sum + each.keys, 0);
  return covered < keys.sampled ? [] : keys.prefixes.map(({ prefix }) => ({ pattern: prefix, name: prefix }));
}

/** Every sampled key is named like a cache, or is in the database that the app declares as its cache. */
export function looksLikeCache(at: EndpointView): boolean {
  const groups = namedGroups(at);
  const isDeclared = at.target.declared?.use === 'cache';
  const sites = groups.flatMap(({ pattern }) => wordpressPrefix.exec(pattern)?.[0] ?? []);
  const isOfWordpress = (pattern: string) =>
    wordpressKey.test(pattern) || sites.some((site) => pattern.startsWith(site));
  const isCached = ({ pattern, name }: (typeof groups)[number]) => {
    if (isSessionName(pattern)) return false;
    if (isCacheName(pattern)) return true;
    return !isQueueName(pattern) && (isOfWordpress(pattern) || (isDeclared && name === pattern));
  };
  return groups.length > 0 && groups.every(isCached);
}
