import type { Container } from '../../diagnose/judge/causes/live/index.ts';
import { askInside, isContainers } from '../../diagnose/sources/probes/from-container/enter.ts';
import { openEngines } from '../../diagnose/sources/probes/runtime/engines.ts';
import type { InspectedContainer } from '../../diagnose/sources/probes/runtime/inspect.ts';
import { CheckFailed } from '../../redis/checks/check.ts';
import type { Endpoint } from '../../redis/target/index.ts';
import type { Subject } from '../subject.ts';

const engineMs = 2500;
const askMs = 4000;
/** Each container needs a process of ours. */
const maxContainers = 3;

/**
 * Connects to a server's container from running containers that share no network with it. Null if there are none, or
 * none that this user may enter.
 */
export async function triedFromContainers(
  server: Container,
  { port }: Endpoint,
  { variables, signal }: Subject,
): Promise<string | null> {
  const { engines } = await openEngines(variables, engineMs, signal);
  const listed = engines.flatMap((engine) =>
    engine.listed.filter(({ state }) => state === 'running').map(({ id }) => engine.inspect(id, signal)),
  );
  const outsiders = (await Promise.all(listed)).filter(
    (container) => container !== null && sharesNoNetwork(container, server),
  );
  const tried: string[] = [];
  for (const { entry } of outsiders.slice(0, maxContainers) as InspectedContainer[])
    for (const { address } of server.networks) {
      if (address === null || entry.pid === null || !isContainers(entry.pid, entry.id, entry.startedAt)) continue;
      const question = { host: address, port, tls: false, fromHostsFile: [], resolver, endMs: askMs };
      const seen = await askInside(entry.pid, question, signal);
      if (seen === null) continue;
      if (seen.connect?.used != null)
        throw new CheckFailed(
          `The container ${entry.name} can reach Redis at ${address}, although they share no network.`,
          // Docker keeps all networks apart.
          'Podman only keeps networks apart that were created with `--opt isolate=true`.',
        );
      tried.push(entry.name);
    }
  return tried.length === 0 ? null : `${[...new Set(tried)].join(', ')} can't reach it from another network.`;
}

/** Addresses need no name server. */
const resolver = { nameServers: [], search: [], dots: 1 };

const sharesNoNetwork = ({ entry }: InspectedContainer, { id, networks }: Container): boolean =>
  entry.id !== id &&
  entry.networks.length > 0 &&
  entry.networks.every(({ name }) => name !== 'host' && !networks.some((each) => each.name === name));
