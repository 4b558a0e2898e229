import { isOwnSource } from '../path-kinds.ts';
import type { Files, Reader, Use } from '../reading.ts';
import { linesOf, textValue, usesOfClient } from '../settings/index.ts';
import { callsOf, literalOf, startOf } from '../shell/index.ts';

/** Scripts that write the settings of Frappe with its tool, `bench`. They keep an address as it is given. */
export const frappeReader: Reader = {
  id: 'frappe',
  detect: (path) => path.endsWith('.sh') && isOwnSource(path),
  read: (paths, files) => ({ uses: paths.flatMap((path) => usesIn(path, files)), problems: [] }),
};

const wanted = /\bbench\s.*redis/;

function usesIn(path: string, files: Files): Use[] {
  const text = files.text(path);
  if (text === null || !wanted.test(text)) return [];
  const lines = linesOf(path, text);
  return callsOf(text).flatMap(({ words }) => {
    const [tool, ...rest] = words.map((word) => ({ text: literalOf(word), at: startOf(text, word) }));
    const [command, ...given] = rest.filter((word) => !word.text?.startsWith('-'));
    if (tool?.text !== 'bench') return [];
    const own = /^set-redis-(cache|queue|socketio)-host$/.exec(command?.text ?? '')?.[1];
    const set =
      command?.text === 'set-config' ? /^redis_(cache|queue|socketio)$/.exec(given[0]?.text ?? '')?.[1] : null;
    const use = own ?? set;
    const address = given[own === undefined ? 1 : 0];
    if (!use || !address?.text) return [];
    const place = lines.at(address.at);
    const client = lines.at(tool.at);
    const value = textValue(address.text, place);
    return usesOfClient({
      parts: [{ setting: 'URL', value, form: 'url' }],
      use: use.toUpperCase(),
      library: 'Frappe',
    }).map((each) => ({ ...each, client }));
  });
}
