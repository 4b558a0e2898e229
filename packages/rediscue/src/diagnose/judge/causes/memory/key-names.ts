const isCalled = (names: string) => new RegExp(`(^|[:._/|-])(${names})([:._/|*-]|$)`, 'i');

const caches = isCalled('caches?|cached|tmp|temp|fragments?|rendered|memo');

const sessions = isCalled('sess(ions?)?');

const queues = isCalled(
  'queues?|jobs?|tasks?|outbox|bull|bullmq|bq|celery|kombu|unacked|sidekiq|resque|rq|arq|dramatiq|huey|asynq|horizon',
);

/** Named as applications and their libraries name work that is still to be done. Sidekiq has two sets of its own. */
export const isQueueName = (name: string): boolean =>
  queues.test(name.replace(/[{}]/g, '')) || /^([^:]+:)?(schedule|retry)$/.test(name);

/** The first part decides: `cache:jobs:` is a cache, and `bull:cache-warming:` is a queue. */
function isFirst(kind: RegExp, prefix: string): boolean {
  const at = prefix.search(kind);
  return at !== -1 && !isQueueName(prefix.slice(0, at));
}

/** Named as applications name what can be made again. */
export const isCacheName = (prefix: string): boolean => isFirst(caches, prefix);

export const isSessionName = (prefix: string): boolean => isFirst(sessions, prefix);

/** A cache or a session: it should end some time. */
export const isTemporaryName = (prefix: string): boolean => isCacheName(prefix) || isSessionName(prefix);

/** Nearly none of them expires. */
export const neverExpire = ({ keys, withoutExpiry }: { keys: number; withoutExpiry: number }): boolean =>
  withoutExpiry >= keys * 0.9;
