import { isEveryAddress, isOwnMachine } from '../../../../common/network/own-machine.ts';
import { declaredConnections } from '../declared/connections.ts';
import { inServers } from '../declared/faults.ts';
import { isForTrial, isOwn } from '../declared/purpose.ts';
import { passwordOf, publishedLocally, publishedPorts } from '../declared/server.ts';
import { defineCause } from '../define.ts';
import { networkClients } from '../live/clients.ts';
import { hostOf, portOf, runningContainer } from '../live/index.ts';
import { publishOnLoopback } from './loopback-port.ts';

export default defineCause({
  code: 'security/published-on-all-interfaces',
  title: 'The port is open to the network, but only this machine uses it',
  meaning:
    'Container engines let published ports through the firewall of the host. Here nobody needs that: every ' +
    'declared application connects over loopback.',
  detection:
    'The container publishes the port on every interface, but every declaration of it uses loopback, and ' +
    'no client of another machine is connected.',
  advice: 'Publish it on 127.0.0.1.',
  source: 'docs.docker.com, "Port publishing and mapping"',
  needs: ['containers'],
  detect: (at) => {
    const container = runningContainer(at);
    const open = container?.published.find(
      ({ hostAddress, hostPort }) => isEveryAddress(hostAddress) && hostPort === portOf(at),
    );
    if (!at.isEntry || !container || !open || networkClients(at).length > 0) return null;
    const sameServer = at.target.project.targets
      .flatMap(({ entries }) => entries)
      .filter((entry) => portOf(entry) === portOf(at));
    if (!sameServer.every((entry) => isOwnMachine(hostOf(entry)))) return null;
    return {
      summary:
        `Container ${container.name} publishes port ${open.hostPort} on every interface, but every declared ` +
        'application connects from this machine.',
      evidence: ['containers', 'connect'],
      remedies: publishOnLoopback(at, container),
    };
  },
  inFiles: inServers((server, project) => {
    const [port] = publishedPorts(server).filter(({ address }) => isEveryAddress(address ?? ''));
    if (!port || server.runs === 'host' || isForTrial(server) || !isOwn(project, server) || passwordOf(server) === null)
      return null;
    const all = declaredConnections(project);
    const consumers = all.filter((each) => each.server?.subject === server.subject);
    // Somebody else may come by the host's name or address, which no file ties to this server.
    const others = all.some(
      ({ target, server: other }) =>
        other === null &&
        target.declared?.addresses.some((each) => each.port === port.outside && !isOwnMachine(each.host)),
    );
    if (consumers.length === 0 || others) return null;
    return {
      summary:
        `${server.name} publishes port ${port.outside} on every interface, but every declared application ` +
        'connects from this machine.',
      where: port.place,
      fix: consumers.some(({ link }) => link?.by === 'published')
        ? 'Publish it on loopback'
        : 'Publish it on loopback, or not at all: containers in one network need no published port',
      exact: publishedLocally(server, port),
    };
  }),
});
