import type { Endpoint, Target } from '../../../redis/target/index.ts';
import { probeErrors } from './errors.ts';
import { endpointsOf, type OpenedServer, openDirectly } from './open-directly.ts';
import { throughTunnel } from './tunnel.ts';

export { endpointsOf, type OpenedServer };

/**
 * How this machine reaches a server: through the cluster of `--context`, at the project's own container, or by its
 * address. Throws `server/unusable`.
 */
export async function reachable(endpoint: Endpoint, { containers }: Target, signal: AbortSignal): Promise<Endpoint> {
  const isRouted = endpoint.via !== undefined || endpoint.declaredServer !== undefined || endpoint.path !== null;
  if (containers === undefined || isRouted) return throughTunnel(endpoint);
  return (await import('./machine.ts')).throughEngine(endpoint, containers, signal);
}

/** `openDirectly`, wherever the server runs. Throws `server/unusable`. */
export const openServer = async (
  endpoint: Endpoint,
  target: Target,
  signal: AbortSignal,
  withinMs?: number,
): Promise<OpenedServer> => openDirectly(await reachable(endpoint, target, signal), target, signal, withinMs);

/** The first address that can be used: for a Sentinel group one of the Sentinels. */
export async function openAny(target: Target, signal: AbortSignal): Promise<OpenedServer & { endpoint: Endpoint }> {
  let first: unknown;
  for (const endpoint of endpointsOf(target)) {
    try {
      return { endpoint, ...(await openServer(endpoint, target, signal)) };
    } catch (error) {
      signal.throwIfAborted();
      first ??= error;
    }
  }
  throw first ?? probeErrors.unusable({ server: target.fact.name, target: null, why: "it isn't a valid address" });
}
