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

const durableUse =
  /(^|_)(queues?|jobs?|brokers?|celery|sidekiq|bull(mq)?|resque|a?rq|dramatiq|huey|asynq|sessions?|locks?|state)(_|$)/;

/** By the name of its variable, such as CELERY_BROKER_URL, a target holds data that must stay. */
export const isDurableUse = (use: string | null | undefined): boolean => durableUse.test(use ?? '');

/** The server holds more than a cache, so Redis must not be allowed to evict any key. */
export const holdsDurableData = (at: EndpointView): boolean =>
  isDurableUse(at.target.declared?.use) || (at.value('keys')?.lasting.length ?? 0) > 0 || workKeys(at).length > 0;
