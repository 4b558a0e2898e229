import { relative } from 'node:path';
import { withSlashes } from '../../../../common/os/windows.ts';
import { isFrom, realFolder } from '../../../../redis/target/compose-origin.ts';
import type { DeclaredServer } from '../../../../redis/target/index.ts';
import type { InspectedContainer } from './inspect.ts';

/** The names of a container that all other containers in one of its networks can use, in lower case. */
export const namesOf = ({ entry, knownAs }: InspectedContainer): string[] => [
  ...new Set([
    entry.name.toLowerCase(),
    ...(entry.service === null ? [] : [entry.service.toLowerCase()]),
    ...knownAs.flatMap(({ names }) => names),
  ]),
];

/**
 * Whether a container may be the one that the project means by a name or an internal port. When the project's files
 * declare the server, their compose project must have started it. Otherwise it must have that name in a network of the
 * application.
 */
export function isMeant(container: InspectedContainer, host: string, declared: DeclaredServer): boolean {
  if (declared.project !== null) return isFrom(container.origin, declared.project);
  const known = declared.isOnLoopback ? container.entry.name : host;
  return container.knownAs.some(
    ({ network, names }) =>
      declared.networks.includes(network) &&
      names.includes(known.toLowerCase()) &&
      (!declared.isOnLoopback || declared.names.includes(known)),
  );
}

/** The same when no file declares the server. A container of a compose project elsewhere is somebody else's. */
export function mayBelongTo({ origin }: InspectedContainer, project: string): boolean {
  if (origin.folder === null) return origin.project === null;
  const own = realFolder(project);
  return [origin.folder, ...origin.fileFolders].some((folder) => isInside(folder, own) || isInside(own, folder));
}

const isInside = (path: string, folder: string): boolean =>
  !/^(?:\.\.|\w:|)\/|^\.\.$/.test(withSlashes(relative(folder, path)));

/** Containers of other services that run, and have this name of the server too. The engine's DNS answers with all. */
export function namesakesOf(server: InspectedContainer, all: readonly InspectedContainer[], host: string) {
  const networksOf = ({ knownAs }: InspectedContainer) =>
    knownAs.flatMap(({ network, names }) => (names.includes(host.toLowerCase()) ? network : []));
  // The containers of one compose project may share a name on purpose.
  const others = all.filter(({ entry }) => entry.state === 'running' && entry.project !== server.entry.project);
  const own = networksOf(server);
  const namesakes = others.flatMap((other) =>
    networksOf(other).flatMap((network) => (own.includes(network) ? { name: other.entry.name, network } : [])),
  );
  return namesakes.length > 0 && { namesakes };
}

/** The running containers that have this name, each with a network where they have it. */
export const holdersOfName = (all: readonly InspectedContainer[], host: string): { name: string; network: string }[] =>
  all.flatMap(({ entry, knownAs }) => {
    // The default network has no DNS.
    const known = knownAs.find(({ network, names }) => network !== 'bridge' && names.includes(host.toLowerCase()));
    return known && entry.state === 'running' ? { name: entry.name, network: known.network } : [];
  });
