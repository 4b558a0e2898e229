import { placeOf, sourceText } from '../declared/places.ts';
import type { CauseFinding, EndpointView } from '../define.ts';
import { declaredStart, edit, fix, run } from '../fixes/index.ts';
import { publishing } from '../fixes/publish.ts';
import { containersOf, hostOf, portOf } from '../live/index.ts';

/** An app on the host uses the name of a compose service that publishes no fixed port. */
export function nameWithoutPort(at: EndpointView): CauseFinding | null {
  const [host, port, service] = [hostOf(at), portOf(at), declaredStart(at)];
  const server = containersOf(at).find((each) => each.state === 'running' && [each.service, each.name].includes(host));
  if (!server || service?.format !== 'compose' || service.hostNetwork) return null;
  if (!at.machine.get('observed') && server.published.length === 0) return null;
  const place = placeOf(at.target, 'host');
  const isInContainers = at.target.project.targets.some(
    (each) => placeOf(each, 'host')?.file === place?.file && each.consumers.some(({ runs }) => runs !== 'host'),
  );
  const needsEntry = port !== null && !service.ports.some(({ inside, outside }) => inside === port && outside !== null);
  const publish = needsEntry && publishing(service, port);
  return {
    which: at.target.name,
    summary:
      `The name ${host} in ${sourceText(at.target)} works only between containers, but your app runs on the host. ` +
      `The container ${server.name} publishes no ${server.published.length > 0 ? 'fixed ' : ''}port there.`,
    why: `${host} is a name between containers, but the application runs on the host`,
    evidence: ['containers', 'resolve'],
    where: place,
    remedies: fix(
      isInContainers
        ? `Publish the port, and use 127.0.0.1 in the shell that starts your app. The containers keep ${host}`
        : 'Publish the port, and use 127.0.0.1',
      [
        publish && edit(publish.place, publish.how),
        place !== undefined && !isInContainers && edit(place, `replace the host ${host} with 127.0.0.1`),
        run('rediscue', 'run', 'recreate-container'),
      ],
      { keepsData: true },
    ),
  };
}
