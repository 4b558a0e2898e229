import { resolveHost } from '../../sources/probes/wire/resolve.ts';
import type { SurveyedServer } from '../../survey/servers/server.ts';

const lookupMs = 1000;

function namesOf({ fact, container }: SurveyedServer): string[] {
  const { service, id } = container?.inspected.entry ?? {};
  return [fact.isOfProject && service, fact.name, id?.slice(0, 12)].flatMap((name) => (name ? name.toLowerCase() : []));
}

/**
 * The hosts that can name a container in a command, the usual one first. Several containers may have one service, and
 * a typed host with a dot, or of digits, is taken for an address.
 */
export function hostsOfServer(server: SurveyedServer, all: readonly SurveyedServer[]): string[] {
  const taken = all.filter((other) => other !== server && other.fact.isOfProject && other.container).flatMap(namesOf);
  return namesOf(server).filter((name) => !taken.includes(name) && !/\.|^\d+$/.test(name));
}

/** A name that this machine knows keeps its meaning, so it can't name a container. */
export const isKnownHost = async (host: string, signal: AbortSignal): Promise<boolean> =>
  (await resolveHost(host, () => lookupMs, signal)).addresses.length > 0;

/** The host for printed commands, which must not lead to another server. */
export async function hostOfServer(
  server: SurveyedServer,
  all: readonly SurveyedServer[],
  signal: AbortSignal,
): Promise<string> {
  for (const host of hostsOfServer(server, all)) if (!(await isKnownHost(host, signal))) return host;
  return server.fact.name.toLowerCase();
}
