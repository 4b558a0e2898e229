import { isIpAddress } from '../../../common/address.ts';
import { isOwnMachine } from '../../../common/own-machine.ts';
import { hostAndPort } from '../../../redis/errors/used-address.ts';
import { composeService, declaredServers } from '../declared/connections.ts';
import { meets, sharesLoopback } from '../declared/neighbours.ts';
import { hasOwnLines, listensOn } from '../declared/server.ts';
import type { CauseFinding, ProgramView, ProjectView } from '../define.ts';
import { type Action, change, fix } from '../fixes/index.ts';
import { reloadApp } from '../fixes/reload-app.ts';
import { isOfConnection, type LoggedError } from './error-kinds.ts';

interface Services {
  app: ProgramView;
  server: ProgramView;
}

/** The compose service that wrote this log, if no file shows its Redis settings, and the only Redis beside it. */
function servicesOf({ log }: LoggedError, project: ProjectView): Services | null {
  const container = project.machine.get('appContainers')?.containers.find(({ name }) => name === log.container?.name);
  const app = container && composeService(project, container.service);
  if (!app || project.targets.some(({ consumers }) => consumers.some(({ program }) => program === app.subject)))
    return null;
  const [server, other] = declaredServers(project).filter(({ group, createdIn }) => group === app.group && createdIn);
  return server && !other ? { app, server } : null;
}

/** Such a service connects to itself, or looks for a name that its Redis doesn't have. */
export function missesItsServer(error: LoggedError, project: ProjectView): Partial<CauseFinding> | null {
  const services = servicesOf(error, project);
  const used = hostAndPort(error.address ?? '');
  if (!services || !used || !isOfConnection(error.row)) return null;
  const { app, server } = services;
  if (app.hostNetwork || server.hostNetwork || sharesLoopback(app, server, project)) return null;
  const isSelf = isOwnMachine(used.host);
  // Any other address may be a Redis elsewhere, which the app is meant to use.
  if (!isSelf && (used.host.includes('.') || isIpAddress(used.host))) return null;
  const port = listensOn(server, false)[0] ?? 6379;
  const right = `the host \`${server.name}\` and the port ${port}`;
  const line = error.looked?.lines?.[0]?.place;
  const network = meets(app, server) ? '' : `, and add \`${app.name}\` to the network ${server.networks[0]?.name}`;
  const inSettings = line
    ? change(`Write ${right} there${network}`, line, null, reloadApp(app, [line.file]))
    : fix(`In the Redis settings of \`${app.name}\`, set ${right}${network}, and create its container again`);
  const mayLink = !line && !network && error.row.kind === 'name-not-found' && !server.reachedAs.includes(used.host);
  return {
    summary:
      `\`${app.name}\` connects to ${error.address}${isSelf ? ', which is its own container' : ''}. ` +
      `This project's Redis is at ${server.name}:${port}.`,
    where: line ?? app.place,
    likely: false,
    remedies: [mayLink && secondName(services, used.host), inSettings],
  };
}

/** That works wherever the app keeps its settings. Unlike an alias, a link needs no new container for Redis. */
function secondName({ app, server }: Services, name: string): Action {
  const link = `links: ["${server.name}:${name}"]`;
  const exact = hasOwnLines(app) ? { insertBelow: `  ${link}` } : null;
  return change(`Give Redis that name too: add \`${link}\` to \`${app.name}\``, app.place, exact, reloadApp(app, []));
}
