import { isHostOfContainers, isOwnMachine, plainAddress } from '../../common/network/own-machine.ts';
import type { Target } from '../../redis/target/index.ts';
import type { DeclaredTarget, ProjectModel } from '../sources/files/project/declared-target.ts';
import { ownAddresses } from '../sources/probes/host/is-local.ts';

/** Where a process of this machine listens. */
export interface LocalServer {
  ports: readonly number[];
  socket: string | null;
}

/** The project's targets that lead to this process, by any of its addresses. */
export function appsOfServer({ targets }: Pick<ProjectModel, 'targets'>, { ports, socket }: LocalServer): Target[] {
  const own = ownAddresses();
  const leadsHere = ({ runs, hostNetwork, variant, target: { fact } }: DeclaredTarget): boolean => {
    const isHere = (host: string) =>
      isOwnMachine(host) ? runs === 'host' || hostNetwork : isHostOfContainers(host) || own.has(plainAddress(host));
    if (variant !== null || runs === 'pod') return false;
    if (fact.path !== null) return fact.path === socket;
    return fact.kind === 'server' && fact.addresses.some(({ host, port }) => ports.includes(port) && isHere(host));
  };
  return targets.filter(leadsHere).map(({ target }) => target);
}
