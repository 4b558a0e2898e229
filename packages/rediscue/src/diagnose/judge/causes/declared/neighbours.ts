import type { ProgramView, ProjectView } from '../define.ts';

/** Whether a container of compose can reach something by this name, as far as the files show. */
export function isNameKnown(host: string, from: ProgramView, project: ProjectView): boolean {
  // Files show neither the zones of names with dots nor who has an address. The engine adds the names of the host.
  if (/[.:]|^host-(docker|containers)|^gateway$/.test(host) || from.hostNetwork) return true;
  const signs = project.objects('compose-old-names').length > 0 ? (['-', '_'] as const) : (['-'] as const);
  const isNeighbour = (program: ProgramView) => program.group === from.group || sharesNetwork(program, from);
  return (
    project.programs
      .filter(isNeighbour)
      .some(
        ({ name, reachedAs, networks }) =>
          name === host ||
          reachedAs.includes(host) ||
          signs.some((sign) => isContainerOf(name, host, sign)) ||
          networks.some(({ aliases }) => aliases.includes(host)),
      ) ||
    project
      .objects('compose-extra-hosts')
      .some(
        ({ name, data }) =>
          name === from.name && data.group === from.group && data.hosts.some((each) => each.name === host),
      )
  );
}

/** Compose calls the containers of `redis` `shop-redis-1`. Before its release 2, it was `shop_redis_1`. */
export const isContainerOf = (service: string, host: string, sign: '-' | '_'): boolean =>
  /\d$/.test(host) && host.replace(/\d+$/, '').endsWith(`${sign}${service}${sign}`);

/** They have a network in common, as far as files show. */
export const meets = (one: ProgramView, other: ProgramView): boolean =>
  one.networks.length === 0 ||
  other.networks.length === 0 ||
  one.networks.some(({ name }) => other.networks.some((network) => network.name === name));

/** Two projects may meet in a network of the same name. */
const sharesNetwork = (one: ProgramView, other: ProgramView): boolean =>
  one.networks.some(({ name }) => name !== 'default' && other.networks.some((network) => network.name === name));

/** It can reach names that are in no file of the project. */
export const hasUnknownNeighbours = ({ name, group, networks }: ProgramView, project: ProjectView): boolean =>
  project
    .objects('compose-network')
    .some(
      (network) =>
        network.data.group === group && network.data.external && networks.some((each) => each.name === network.name),
    ) ||
  project.objects('compose-shared-network').some((shared) => shared.data.group === group && shared.name === name);

/**
 * Two containers with one network see each other on `localhost`. Whose network an unknown container has is not known.
 */
export function sharesLoopback(one: ProgramView, other: ProgramView, project: ProjectView): boolean {
  const owner = (program: ProgramView, depth = 0): string => {
    const of = project
      .objects('compose-shared-network')
      .find(({ name, data }) => name === program.name && data.group === program.group)?.data.of;
    if (of === undefined) return program.subject;
    const next = project.programs.find(({ group, reachedAs }) => group === program.group && reachedAs.includes(of));
    return next === undefined || depth > 8 ? of : owner(next, depth + 1);
  };
  return owner(one) === owner(other);
}
