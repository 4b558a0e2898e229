import { publishedLocally, publishedPorts } from '../declared/server.ts';
import type { EndpointView } from '../define.ts';
import { type Action, change, composeUp, declaredStart, fix, keepingData } from '../fixes/index.ts';
import { type Container, portOf } from '../live/index.ts';

/** Publishes the port of a container on this machine alone. */
export function publishOnLoopback(at: EndpointView, container: Container): Action {
  const start = declaredStart(at);
  const port = start && publishedPorts(start).find(({ outside }) => outside === portOf(at));
  if (!start || !port || start.format !== 'compose') {
    const inside = container.published.find(({ hostPort }) => hostPort === portOf(at))?.containerPort;
    return keepingData(
      at,
      'new container',
      fix(
        `Recreate the container ${container.name} with \`--publish 127.0.0.1:${portOf(at)}:${inside ?? portOf(at)}\``,
        [],
        {
          runbook: 'publish-port',
        },
      ),
    );
  }
  const title = `Publish port ${port.outside} of ${start.name} on 127.0.0.1 only`;
  return keepingData(
    at,
    'new container',
    change(title, port.place, publishedLocally(start, port), composeUp(start), { runbook: 'publish-port' }),
  );
}
