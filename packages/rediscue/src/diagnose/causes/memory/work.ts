import type { EndpointView } from '../define.ts';
import { isQueueName } from './key-names.ts';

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

/** The server holds more than a cache, so Redis must not be allowed to evict any key. */
export const holdsDurableData = (at: EndpointView): boolean =>
  ['queue', 'session'].includes(at.target.declared?.use ?? '') ||
  (at.value('keys')?.lasting.length ?? 0) > 0 ||
  workKeys(at).length > 0;
