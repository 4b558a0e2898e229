import { isIP } from 'node:net';
import { pause } from '../../diagnose/probes/wire/stage.ts';
import { type LookupResult, systemLookup } from '../../diagnose/probes/wire/system-lookup.ts';

/**
 * Queries that are running. The system's resolver can't be cancelled: while a query hangs, no second one starts for the
 * same name.
 */
const running = new Map<string, Promise<LookupResult>>();

/** The addresses of a host. None when there are none, or when the time ran out. */
export async function addressesOf(host: string, timeoutMs: number, signal: AbortSignal): Promise<LookupResult> {
  const family = isIP(host.replace(/%.*$/, ''));
  if (family !== 0) return { addresses: [{ address: host, family: family === 6 ? 6 : 4 }], code: null };
  const lookup = running.get(host) ?? systemLookup(host).finally(() => running.delete(host));
  running.set(host, lookup);
  const over = new AbortController();
  const late = pause(timeoutMs, AbortSignal.any([signal, over.signal])).then(() => ({
    addresses: [],
    code: 'ETIMEDOUT',
  }));
  const found = await Promise.race([lookup, late]);
  over.abort();
  return found;
}
