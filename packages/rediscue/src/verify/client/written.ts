import { CheckFailed } from '../../redis/checks/check.ts';
import type { Subject } from '../subject.ts';

/** The same, without what the app only reads. */
export function written(subject: Subject): Subject {
  const [first, ...others] = subject.redis.filter(({ target }) => !target.fact.readOnly);
  if (first === undefined)
    throw new CheckFailed(
      'The app only reads from its Redis, so nothing can be written as the app does it.',
      'Name the Redis that it writes to: set REDIS_URL, or add it to `targets` in rediscue.yaml.',
    );
  return { ...subject, redis: [first, ...others] };
}
