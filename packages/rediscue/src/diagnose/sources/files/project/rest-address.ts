import { problem, type Target } from '../../../../redis/target/index.ts';
import type { Consumer } from './consumer.ts';

/** `UPSTASH_REDIS_REST_URL`, `KV_REST_API_URL`: the address of a web service in front of Redis. */
const isRest = /_REST(?:_API)?_UR[IL]$/;

/** Clients over HTTP refuse the address that other clients of the same server take. */
export function markRestAddress({ fact }: Target, { uses }: Consumer): void {
  const [source] = fact.sources;
  const [address] = fact.addresses;
  if (!source?.name || !address || !isRest.test(source.name)) return;
  // A client of Redis may be given it, whatever its name says.
  if (uses.some(({ variable, library }) => variable === source.name && library !== null)) return;
  fact.problems.push(
    problem('invalid-url', 'url', 'clients over HTTP need the address of the REST API, which begins with `https://`', {
      corrected: `https://${address.host}`,
      place: source.place,
    }),
  );
}
