import { isLoopback } from '../../../../common/network/own-machine.ts';
import { publishedLocally, publishedPorts } from '../declared/server.ts';
import type { EndpointView } from '../define.ts';
import { type Action, change, composeUp, declaredStart, fix, keepingData } from '../fixes/index.ts';
import { publishInFile, unreadService } from '../fixes/unread-service.ts';
import { type Container, engine, portOf } from '../live/index.ts';

/** Where other machines reach the server. An app in a container names the inner port, and any other the outer one. */
export function openPort(at: EndpointView, { published }: Container): Container['published'][number] | undefined {
  const open = published.filter(({ hostAddress }) => !isLoopback(hostAddress));
  return (
    open.find(({ hostPort }) => hostPort === portOf(at)) ??
    open.find(({ containerPort }) => containerPort === portOf(at))
  );
}

/** Publishes the port of a container on this machine alone. */
export const publishOnLoopback = (at: EndpointView, container: Container): Action => ({
  ...republishPort(at, container),
  closesNetwork: true,
});

function republishPort(at: EndpointView, container: Container): Action {
  const start = declaredStart(at);
  const { hostPort = portOf(at), containerPort = hostPort } = openPort(at, container) ?? {};
  const port = start && publishedPorts(start).find(({ outside }) => outside === hostPort);
  if (start?.format === 'compose' && start.ports.every(({ address }) => isLoopback(address ?? '')))
    return keepingData(
      at,
      'new container',
      fix(
        `Create ${container.name} again: ${start.place.file} no longer opens that port`,
        composeUp(start, engine(at)),
      ),
    );
  const unread = start?.format === 'compose' ? null : unreadService(at, container);
  if (unread) return keepingData(at, 'new container', publishInFile(unread, `127.0.0.1:${hostPort}:${containerPort}`));
  if (!start || !port || start.format !== 'compose') {
    return keepingData(
      at,
      'new container',
      fix(
        `Recreate the container ${container.name} with \`--publish 127.0.0.1:${hostPort}:${containerPort}\``,
        [],
        // The runbook refuses what a compose file would undo.
        start?.format === 'compose' ? {} : { runbook: 'publish-port' },
      ),
    );
  }
  const title = `Publish port ${port.outside} of ${start.name} on 127.0.0.1 only`;
  return keepingData(
    at,
    'new container',
    change(title, port.place, publishedLocally(start, port), composeUp(start, engine(at))),
  );
}
