import { adapterOf, type RedisClient } from '../clients/index.ts';
import { slotMapOf } from '../clients/slot-map.ts';
import { Breaker, type RedisState } from './breaker.ts';
import { ClusterBreaker } from './cluster.ts';

export type { RedisState } from './breaker.ts';
export { RedisUnavailable } from './unavailable.ts';

const breakers = new WeakMap<RedisClient, Breaker>();

/** All parts of this package that use a client share its breaker. The first one starts it. */
export function breakerFor(client: RedisClient): Breaker {
  const existing = breakers.get(client);
  if (existing) return existing;
  const adapter = adapterOf(client);
  const map = slotMapOf(client);
  const breaker = map ? new ClusterBreaker(adapter, map) : new Breaker(adapter);
  // Without a listener, an error of the connection would end the process.
  adapter.onError((error) => breaker.blame(error));
  breakers.set(client, breaker);
  return breaker;
}

/** Whether a client can use Redis now, and why not. */
export const stateOf = (client: RedisClient): RedisState => breakerFor(client).state;

/** For health checks, which start no breaker. */
export const stateIfStarted = (client: RedisClient): RedisState | undefined => breakers.get(client)?.state;

/** Calls `listener` whenever the breaker opens or closes. Returns a function that unsubscribes. */
export const onStateChange = (client: RedisClient, listener: (state: RedisState) => void): (() => void) =>
  breakerFor(client).onChange(listener);
