import { isOwnMachine } from '../../../common/own-machine.ts';
import { composeService, declaredServers } from '../declared/connections.ts';
import { inConnections, programs } from '../declared/faults.ts';
import { placeOf } from '../declared/places.ts';
import type { CauseFinding, EndpointView, ProgramView } from '../define.ts';
import { type Action, change, fix, run } from '../fixes/index.ts';
import { type Container, engine, hostOf } from '../live/index.ts';

/** The container is only on the default network, where Docker doesn't resolve container names. */
export const isOnBridge = ({ format, networks }: ProgramView): boolean =>
  format === 'docker-run' && networks.length > 0 && networks.every(({ name }) => name.startsWith('bridge ('));

/** An application that `docker run` starts looks for Redis by a name that it can't know. */
export const namesOnBridge = inConnections(({ target, program, server, link, address }, project) => {
  const host = address?.host ?? '';
  if (!program || !isOnBridge(program) || link?.sharesNetwork || isOwnMachine(host) || !/^[a-z][\w-]*$/i.test(host))
    return null;
  const beside = declaredServers(project).filter(({ group }) => group === program.group);
  const meant = server ?? (beside.length === 1 ? beside[0] : undefined);
  const [name] = meant?.reachedAs ?? [];
  return {
    which: host,
    summary:
      `\`${program.name}\` connects to \`${host}\`, but in Docker's default network, ` +
      "containers can't find each other by name.",
    why: `the container has no network in which ${host} is a name`,
    evidence: ['target', programs(program, ...(meant ? [meant] : []))],
    where: [program.place, placeOf(target, 'host')],
    remedies:
      name === undefined
        ? change(
            `Start Redis with \`--name ${host}\`, and both containers with \`--network\` and one network ` +
              '(`docker network create` makes it)',
            program.place,
          )
        : change(
            `Start \`${name}\` first, and add \`--link ${name}:${host}\`. ` +
              'Or start both with `--network` and one network',
            program.place,
            { find: 'docker run ', replace: `docker run --link ${name}:${host} ` },
          ),
  };
});

/** The name of the default network in Docker and Podman. */
const isDefaultNetwork = (name: string): boolean => name === 'bridge' || name === 'podman';

/** The name was seen not to resolve in the app's container, which shares only the default network with Redis. */
export function namelessOnBridge(
  at: EndpointView,
  server: Container,
  app: { name: string; service: string | null; networks: readonly string[] },
): CauseFinding | null {
  const resolve = at.get('resolve');
  const shared = app.networks.filter((network) => server.networks.some(({ name }) => name === network));
  if (resolve?.from === undefined || ['ok', 'literal'].includes(resolve.state) || shared.length === 0) return null;
  if (!shared.every(isDefaultNetwork)) return null;
  const host = hostOf(at);
  const service = composeService(at.target.project, app.service);
  const network = `${host}-network`;
  return {
    which: at.target.name,
    summary:
      `${app.name} can't find \`${host}\`: it shares only the default network with ${server.name}, and there, ` +
      "containers can't find each other by name.",
    why: `the container has no network in which ${host} is a name`,
    evidence: ['containers', 'resolve'],
    where: [service?.networks[0]?.place ?? service?.place, placeOf(at.target, 'host')],
    remedies: service
      ? change(`Remove \`network_mode\` from both services, so that they are in the project's network`, service.place)
      : fix('Connect both to a network of their own. To keep this, start them with `--network`', [
          run(engine(at), 'network', 'create', network),
          run(engine(at), 'network', 'connect', '--alias', host, network, server.name),
          run(engine(at), 'network', 'connect', network, app.name),
        ]),
  };
}

/** Lets a container that looks for Redis on `localhost` find it there, if it is published on that port. */
export const joinHost = (program: ProgramView, server: ProgramView, port: number): Action =>
  server.ports.some(({ outside }) => outside === port)
    ? change('Add `--network host`: then `localhost` is the host, which publishes Redis', program.place, {
        find: 'docker run ',
        replace: 'docker run --network host ',
      })
    : change('Start both with `--network` and one network, and connect to Redis by its `--name`', program.place);
