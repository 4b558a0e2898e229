import { join } from 'node:path/posix';
import { cachedConfigFile, cachedConnection } from '../php/cached-config.ts';
import type { Files, Use } from '../reading.ts';
import type { RawLayer } from './effective-layers.ts';
import { asLaravelReads } from './framework-rules.ts';

/** Laravel's key, the standard name of its variable, and Laravel's default. */
const settings = [
  ['url', 'REDIS_URL', ''],
  ['host', 'REDIS_HOST', '127.0.0.1'],
  ['port', 'REDIS_PORT', '6379'],
  ['username', 'REDIS_USERNAME', ''],
  ['password', 'REDIS_PASSWORD', ''],
  ['database', 'REDIS_DB', '0'],
] as const;

/** Puts Laravel's cached settings on top, where they differ from the files. */
export function withCachedSettings(
  layers: readonly RawLayer[],
  uses: readonly Use[],
  files: Files,
  folder: string,
): readonly RawLayer[] {
  const file = join(folder, cachedConfigFile);
  if (files.kind(file) !== 'file') return layers;
  const connection = cachedConnection(files.text(file) ?? '');
  const written = layers.flatMap((layer) => asLaravelReads(layer).variables);
  const ofLaravel = uses.filter(({ library }) => library === 'laravel');
  const variables = settings.flatMap(([key, means, usual]) => {
    const use = ofLaravel.find((each) => each.means === means);
    const name = ofLaravel.length === 0 ? means : use?.variable;
    const cached = connection.get(key);
    if (!name || cached === undefined) return [];
    const { value = use?.fallback ?? usual } = written.find((each) => each.name === name) ?? {};
    const isSame = value === null || [value, `tls://${value}`].includes(cached.value);
    return isSame ? [] : [{ name, value: cached.value, place: { file, line: cached.line } }];
  });
  // A person who sets a variable for Rediscue means that server.
  const isChosen = variables.some(({ name }) => files.environment[name] !== undefined);
  return variables.length === 0 || isChosen ? layers : [{ origin: { kind: 'cached', file }, variables }, ...layers];
}
