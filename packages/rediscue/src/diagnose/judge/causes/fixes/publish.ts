import { composeService } from '../declared/connections.ts';
import { placeText } from '../declared/places.ts';
import { hasOwnLines } from '../declared/server.ts';
import type { EndpointView, FilePlace, ProgramView } from '../define.ts';
import { type Container, engine } from '../live/containers.ts';
import { recreating } from './new-container.ts';
import { type Action, change, composeUp, type ExactChange, fix, run, type Step } from './steps.ts';
import { publishInFile, unreadService } from './unread-service.ts';

/** The change of a file that publishes a server's port on loopback, under the same number. */
interface Publishing {
  /** A clause with what to write. */
  how: string;
  place: FilePlace;
  exact: ExactChange | null;
}

/** The entry that leaves the choice of the host's port to the engine. */
export const randomEntry = (server: ProgramView | null | undefined, port: number) =>
  server?.ports.find(({ inside, random }) => inside === port && random !== undefined);

/** Why the port is random, as a sentence with a blank before it. Empty if the files don't show that. */
export function whyRandom(server: ProgramView | null | undefined, port: number): string {
  const entry = randomEntry(server, port);
  if (entry === undefined) return '';
  const [variable, at] = [entry.random?.variable, placeText(entry.place)];
  return variable ? ` ${variable} (${at}) is empty, or isn't set.` : ` ${at} names no port of the host.`;
}

export function publishing(server: ProgramView, port: number): Publishing {
  const { name, place, ports } = server;
  const item = `127.0.0.1:${port}:${port}`;
  if (server.format === 'docker-run')
    return {
      how: `add \`-p ${item}\` to ${name}`,
      place,
      exact: { find: 'docker run ', replace: `docker run -p ${item} ` },
    };
  const entry = randomEntry(server, port);
  if (entry?.random) {
    const { text, variable } = entry.random;
    const sharesLine = ports.some((each) => each !== entry && each.place.line === entry.place.line);
    // The variable still counts where it is set.
    const outside = variable ? `\${${variable}:-${port}}` : port;
    const address = entry.address?.includes(':') ? `[${entry.address}]` : (entry.address ?? '127.0.0.1');
    const replace = `${address}:${outside}:${port}`;
    return {
      how: text ? `change \`${text}\` to \`${replace}\`` : `replace that entry of \`ports\` with \`"${replace}"\``,
      place: entry.place,
      // With several entries on a line, its text may be a part of another one.
      exact: text && !sharesLine ? { find: text, replace } : null,
    };
  }
  // A second `ports` would be a duplicate key.
  const other = ports.find(({ outside, random }) => outside !== null || random !== undefined);
  if (other) return { how: `add \`"${item}"\` to the \`ports\` of ${name}`, place: other.place, exact: null };
  const exact = ports.length === 0 && hasOwnLines(server) ? { insertBelow: `  ports: ["${item}"]` } : null;
  return { how: `add \`ports: ["${item}"]\` to ${name}`, place, exact };
}

/** A port can only be published when a container is created. */
function runAgain(
  at: EndpointView,
  { name, service, image, mounts, command, networks }: Container,
  port: number,
): Step[] {
  if (service !== null) return [composeUp({ name: service }, engine(at))];
  const volumes = mounts.flatMap(({ source, destination }) =>
    source === null ? [] : ['-v', `${source}:${destination}`],
  );
  const network = networks[0] ? ['--network', networks[0].name] : [];
  const [program, ...words] = command;
  // A command with a masked password isn't complete.
  const isWhole = !command.some((word) => word.includes('***'));
  const again = run(
    engine(at),
    'run',
    '-d',
    '--name',
    name,
    '-p',
    `127.0.0.1:${port}:${port}`,
    ...network,
    ...volumes,
    ...(program === undefined ? [] : ['--entrypoint', program]),
    image,
    ...words,
  );
  return isWhole ? [run(engine(at), 'stop', name), run(engine(at), 'rename', name, `${name}-before`), again] : [];
}

export function publishRunning(at: EndpointView, one: Container, port: number): Action {
  const item = `127.0.0.1:${port}:${port}`;
  const unread = unreadService(at, one);
  if (unread) return publishInFile(unread, item);
  const program = composeService(at.target.project, one.service);
  const runbook = 'publish-port';
  if (program === undefined)
    return fix(
      one.service
        ? `Publish it: set \`ports: ["${item}"]\` for the service ${one.service}, and create its container again`
        : 'Create the container again with the port published. The old one is kept under another name',
      runAgain(at, one, port),
      { runbook },
    );
  const { how, place, exact } = publishing(program, port);
  return randomEntry(program, port)
    ? change(
        `Publish a fixed port${exact ? '' : ` (${how})`}, and create the container again`,
        place,
        exact,
        recreating(at),
      )
    : change(`Publish it: ${how}, and create its container again`, place, null, composeUp(program, engine(at)), {
        runbook,
      });
}
