import type { Use } from '../reading.ts';
import type { RawLayer } from './effective-layers.ts';

/** An address of a Redis, or what people write for one: Celery takes `redis` for a Redis on this machine. */
const leadsToRedis =
  /^[\w+]*(?:redis|valkey|sentinel)[\w+]*(?:$|:)|^(?:unix|socket|cluster):|:6379\b|^[\w.-]+:\d+\/\d+$/i;

/** Without what a variable leads to another kind of server, or to none: `rpc://`, `django-db`, `amqp://rabbit`. */
export function usesOfRedis(uses: readonly Use[], layers: readonly RawLayer[]): readonly Use[] {
  const given = layers.flatMap(({ variables }) => variables);
  return uses.filter(({ isOpen, variable, fallback }) => {
    const value = isOpen ? (given.find(({ name }) => name === variable)?.value?.trim() ?? fallback) : null;
    return !value || value.startsWith('$') || leadsToRedis.test(value);
  });
}
