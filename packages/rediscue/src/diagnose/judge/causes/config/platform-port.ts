import { faultInFile } from '../declared/faults.ts';
import { placeText } from '../declared/places.ts';
import type { CauseFinding, ProjectView } from '../define.ts';

const ownPort = 6379;

/** Servers on a platform whose services all lead to ports on which nothing listens: its checks fail. */
export const wrongPlatformPort = (project: ProjectView): CauseFinding[] =>
  [...Map.groupBy(project.objects('platform-port'), ({ place }) => place.file).values()].flatMap((services) => {
    const [first] = services;
    if (first === undefined || services.some(({ data }) => data.port === ownPort)) return [];
    const { name, place, data } = first;
    return faultInFile({
      which: [name, place.file],
      summary:
        `The service of \`${name}\` on ${data.platform} leads to port ${data.port}, but Redis listens on ${ownPort}. ` +
        'Its checks fail.',
      fix: `Write port ${ownPort}, and remove what is for HTTP`,
      places: [place],
      exact: { find: String(data.port), replace: String(ownPort) },
    });
  });

/** Connections with TLS to the port of Azure's Redis that has none. */
export const wrongAzurePort = (project: ProjectView): CauseFinding[] =>
  project.objects('azure-tls-connection').map(({ name, place }) => {
    const right = name.replace(/port\}$/, place.file.endsWith('.bicep') ? 'sslPort}' : 'ssl_port}');
    return faultInFile({
      which: [name, place.file],
      summary: `${placeText(place)} asks for TLS, but \`${name}\` is the port without it. TLS has port 6380.`,
      fix: `Write \`${right}\``,
      places: [place],
      exact: { find: name, replace: right },
    });
  });
