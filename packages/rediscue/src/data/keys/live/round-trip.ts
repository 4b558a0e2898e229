import type { LiveServer } from './server.ts';

const minPings = 8;
/**
 * The first answers take several times as long as later ones, until the engine has made quick code for them. Compared
 * with those, a page of keys would seem to cost the server nothing.
 */
const warmUpMs = 100;

/** The best of many round trips that cost the server nothing. */
export async function roundTripOf(server: LiveServer): Promise<number> {
  let best = Number.POSITIVE_INFINITY;
  const until = performance.now() + warmUpMs;
  for (let pings = 0; pings < minPings || performance.now() < until; pings++) {
    const began = performance.now();
    await server.ask([['PING']]);
    best = Math.min(best, performance.now() - began);
  }
  return best;
}
