import type { Breaker, RedisState } from '../breaker/breaker.ts';
import { breakerFor } from '../breaker/index.ts';
import { ClientConnection } from '../clients/connection.ts';
import { adapterOf, type RedisClient } from '../clients/index.ts';
import { Protection, type ProtectOptions } from './protection.ts';

export type { ProtectOptions } from './protection.ts';

/** For metrics. A client that is no longer used must not stay in memory. */
const named = new Map<string, WeakRef<Breaker>>();

/**
 * Returns the same client. From now on its commands have a deadline, survive a failover, and fail at once while Redis
 * is away, with the cause.
 */
export function protect<Client extends RedisClient>(client: Client, options: ProtectOptions = {}): Client {
  const breaker = breakerFor(client);
  if (breaker.options.isProtected) return client;
  const adapter = adapterOf(client);
  adapter.around(new Protection(adapter, new ClientConnection(client), breaker, options).run);
  named.set(options.name ?? 'redis', new WeakRef(breaker));
  return client;
}

/** By the names of the clients. */
export function* protectedStates(): Iterable<[name: string, RedisState]> {
  for (const [name, reference] of named) {
    const breaker = reference.deref();
    if (breaker) yield [name, breaker.state];
  }
}
