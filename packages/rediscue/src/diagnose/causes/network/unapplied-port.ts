import { isOwnMachine } from '../../../common/own-machine.ts';
import { groupName } from '../../../facts/program-name.ts';
import type { EndpointView, ProgramView } from '../define.ts';
import { type Container, connectFailure, containersOf, hostOf, portOf } from '../live/index.ts';

/**
 * A container that runs without a port that its compose file publishes on this host: it was made before the file said
 * so.
 */
export interface UnappliedPort {
  container: Container;
  program: ProgramView;
  port: ProgramView['ports'][number];
}

/** Null also where the port is not refused on this host, or something else may be meant. */
export function unappliedPort(at: EndpointView): UnappliedPort | null {
  const outside = portOf(at);
  const all = containersOf(at);
  if (connectFailure(at) !== 'refused' || !isOwnMachine(hostOf(at)) || all.some(({ part }) => part === 'consumer'))
    return null;
  // One that is to be published there and does not run is another code.
  if (all.some(({ part, state, tiedBy }) => part === 'server' && state !== 'running' && tiedBy.includes('published')))
    return null;
  const found = all.flatMap((container): UnappliedPort[] => {
    if (
      container.part !== 'server' ||
      container.state !== 'running' ||
      container.service === null ||
      container.published.some(({ hostPort }) => hostPort === outside)
    )
      return [];
    const program = at.target.project.programs.find((each) => isFileOf(each, container));
    const port = program?.ports.find((each) => each.outside === outside);
    return program && port ? [{ container, program, port }] : [];
  });
  const [one] = found;
  return found.length === 1 && one ? one : null;
}

/** The container was created for this service, and not for one of that name in another project. */
export const isFileOf = (
  { format, variant, name, group, compose }: ProgramView,
  { service, project }: Container,
): boolean =>
  format === 'compose' &&
  variant === null &&
  name === service &&
  (project === null || (compose?.name ?? groupName(group)) === project);

/** The container of this service, if it is stopped and has no published port. */
export const stoppedUnpublished = (at: EndpointView, server: ProgramView | null): Container | undefined =>
  containersOf(at).find(
    (each) =>
      server !== null &&
      isFileOf(server, each) &&
      ['exited', 'stopped', 'created'].includes(each.state) &&
      each.published.length === 0,
  );

/** Running containers whose server listens on this port, and that publish none. */
export const unpublished = (at: EndpointView, port: number): Container[] =>
  containersOf(at).filter(
    (each) =>
      each.part === 'server' &&
      each.state === 'running' &&
      each.published.length === 0 &&
      each.exposed.includes(port) &&
      !each.networks.some(({ name }) => name === 'host'),
  );
