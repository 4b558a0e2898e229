import type { DeclaredConnection } from '../declared/connections.ts';
import { about, programs } from '../declared/faults.ts';
import { placesOf } from '../declared/places.ts';
import { isKnown, listensOn, theyConnect } from '../declared/server.ts';
import { type CauseFinding, type ProgramView, sharing } from '../define.ts';
import { change, correctAll } from '../fixes/index.ts';

/** The files show that an application's port leads to no port of the declared server. */
export function wrongPortInFiles(connection: DeclaredConnection): CauseFinding | null {
  const { server, link, target } = connection;
  const port = target.declared?.addresses[0]?.port;
  if (port === undefined || !server?.server?.isComplete || link === null) return null;
  const ports = listensOn(server, target.declared?.tls);
  if (ports.length === 0) return null;
  return link.by === 'name'
    ? inNetwork(connection, server, port, ports)
    : throughPublished(connection, server, port, ports);
}

/** A Kubernetes Service may map the port. Compose maps no ports inside its networks. */
function inNetwork(
  { target, program }: DeclaredConnection,
  server: ProgramView,
  port: number,
  ports: readonly number[],
): CauseFinding | null {
  if (program?.format !== 'compose' || ports.includes(port)) return null;
  // A start script may set the port.
  if (server.command?.value.length && !isKnown(server) && server.setting('port') === undefined) return null;
  const isPublished = server.ports.some(({ inside, outside }) => outside === port && ports.includes(inside));
  return {
    ...sharing({
      id: [server.subject, port],
      of: { apps: [`\`${program.name}\``], settings: [] },
      summary: ({ apps }) =>
        `${theyConnect(apps)} to \`${server.name}\` on port ${port}, but \`${server.name}\` listens on ` +
        `${ports.join(' and ')}${isPublished ? `. Port ${port} works only from the host` : ''}.`,
    }),
    why: `\`${server.name}\` listens on ${ports.join(' and ')} and not on ${port}`,
    evidence: ['target', programs(program, server)],
    where: placesOf(target, 'port'),
    ...about(target),
    remedies: correctAll(target, `Change the port to ${ports[0]}`, { part: 'port', from: port, to: ports[0] }),
  };
}

/** The published port leads to one inside the container on which the server, by its configuration, doesn't listen. */
function throughPublished(
  { target }: DeclaredConnection,
  server: ProgramView,
  port: number,
  ports: readonly number[],
): CauseFinding | null {
  // A start script may set the port.
  if (server.format !== 'compose' || server.hostNetwork || !isKnown(server)) return null;
  const published = server.ports.filter(({ outside }) => outside === port);
  const [first] = published;
  if (!first || published.some(({ inside }) => ports.includes(inside))) return null;
  const setting = server.server?.settings.findLast(({ name }) => name === 'port' || name === 'tls-port');
  return {
    which: server.name,
    summary:
      `Port ${port} leads to port ${first.inside} of \`${server.name}\`, but \`${server.name}\` listens on ` +
      `${ports.join(' and ')}.`,
    why: `\`${server.name}\` listens on ${ports.join(' and ')}, and port ${first.inside} is published`,
    evidence: ['target', programs(server)],
    where: [first.place, setting?.place],
    ...about(target),
    remedies: change(
      `Publish port ${ports[0]} of \`${server.name}\`: \`${port}:${ports[0]}\``,
      first.place,
      first.inside === port ? null : { find: `:${first.inside}`, replace: `:${ports[0]}` },
    ),
  };
}
