import { placeText } from '../declared/places.ts';
import { hasOwnLines } from '../declared/server.ts';
import type { FilePlace, ProgramView } from '../define.ts';
import type { ExactChange } from './steps.ts';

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
