import { isOwnMachine } from '../../../common/network/own-machine.ts';
import { endpointsOf, reachable } from '../../../diagnose/sources/probes/open-server.ts';
import type { Target } from '../../../redis/target/index.ts';

// A server program is an absolute path, or `container:NAME` for the one in the image of that container. Journals have
// both kinds.
const prefix = 'container:';
const engineMs = 10_000;

/** In the folder of a scratch server in a container: the lines that load the modules of its image. */
export const modulesFile = 'modules.conf';

export const programOf = (container: string): string => prefix + container;

/** Null for a program of this machine. */
export const containerIn = (program: string): string | null =>
  program.startsWith(prefix) ? program.slice(prefix.length) : null;

/** The program of the running container that serves a target. Null if no engine has one. */
export async function programServing(target: Target, signal: AbortSignal): Promise<string | null> {
  const { openEngines } = await import('../../../diagnose/sources/probes/runtime/engines.ts');
  const endpoints = await Promise.all(
    endpointsOf(target).map((each) => reachable(each, target, signal).catch(() => each)),
  );
  for (const { address, listed } of (await openEngines(process.env, engineMs, signal)).engines)
    for (const endpoint of endpoints) {
      const { address: host = endpoint.host, port = endpoint.port, container } = endpoint.via ?? {};
      // No data goes to the engine of another machine, unless the server is there.
      const isHere = address.host === undefined || isOwnMachine(address.host);
      const publishes = isHere ? isOwnMachine(host) : address.host === host;
      const name = listed.find(
        ({ id, state, hostPorts, addresses }) =>
          state === 'running' &&
          (id === container || (publishes && hostPorts.includes(port)) || (isHere && addresses.includes(host))),
      )?.names[0];
      if (name !== undefined) return programOf(name);
    }
  return null;
}
