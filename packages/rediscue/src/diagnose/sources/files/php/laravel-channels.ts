import { join } from 'node:path/posix';
import type { FilePlace } from '../../../../facts/index.ts';
import { asValue, type Table } from '../code/shape.ts';
import { isWithin } from '../project/app-root.ts';
import type { DeclaredObject, Files } from '../reading.ts';
import { cachedConfigFile, cachedConnection } from './cached-config.ts';
import { entry, tableAt, textHere, variableHere } from './laravel-values.ts';

/** The facade publishes on the default connection. Only a fixed name can be looked up. */
const publishing = /^(?!\s*(?:\/\/|#|\*)).*\bRedis::publish\(\s*(['"])([\w.:/-]{1,100})\1\s*,/;
/** Code that changes the prefix while it runs. */
const changesPrefix = /OPT_PREFIX|setPrefix\(|['"]database\.redis\.[\w.]*prefix['"]\s*(?:=>|,\s*['"n])/;
/** `Str::slug(env('APP_NAME', 'laravel'), '_').'_database_'` in Laravel's template. */
const slugged = /Str::slug\((?:\(string\) )?env\('APP_NAME', '([^']*)'\)(?:, '([_-])')?\) ?\. ?'([\w:-]*)'/;

/** The channels that an application's code publishes to, if Laravel adds a prefix to their names. */
export function prefixedChannels(
  redis: Table,
  folder: string,
  paths: readonly string[],
  files: Files,
): DeclaredObject[] {
  const sources = paths.filter((path) => isWithin(path, folder));
  const channels = sources.flatMap((file) => publishedIn(file, files.text(file) ?? ''));
  if (channels.length === 0 || sources.some((file) => changesPrefix.test(files.text(file) ?? ''))) return [];
  const data = prefixOf(redis, folder, files);
  return data?.prefix ? channels.map((channel) => ({ kind: 'prefixed-channel', ...channel, data })) : [];
}

function publishedIn(file: string, text: string): { name: string; place: FilePlace }[] {
  if (!text.includes('Redis::publish')) return [];
  return text.split('\n').flatMap((line, index) => {
    const name = publishing.exec(line)?.[2];
    return name === undefined ? [] : { name, place: { file, line: index + 1 } };
  });
}

/** The prefix of the default connection on this machine. Null if the files don't show it. */
function prefixOf(redis: Table, folder: string, files: Files): { prefix: string; prefixAt: FilePlace } | null {
  const [connection, options] = [tableAt(redis, 'default'), tableAt(redis, 'options')];
  // Whether a connection's own prefix wins depends on the client and on Laravel's version.
  const hasOwn = connection?.entries.has('prefix') || connection?.entries.has('options');
  const value = options && !hasOwn ? asValue(entry(options, 'prefix')) : null;
  if (value === null || !('place' in value)) return null;
  const prefixAt = value.place;
  const cached = files.text(join(folder, cachedConfigFile));
  const prefix =
    cached === null
      ? (textHere(value, folder, files) ?? fromAppName(prefixAt, folder, files))
      : cachedConnection(cached, 'options').get('prefix')?.value;
  // `env()` makes a boolean of the text `false`.
  return prefix === undefined || /^\(?false\)?$/i.test(prefix) ? null : { prefix, prefixAt };
}

function fromAppName({ file, line = 0 }: FilePlace, folder: string, files: Files): string | undefined {
  const [, fallback, separator = '-', ending] = slugged.exec(files.text(file)?.split('\n')[line - 1] ?? '') ?? [];
  const name = variableHere('APP_NAME', folder, files) ?? fallback;
  // Laravel has long tables for other characters.
  if (ending === undefined || name === undefined || !/^[\w -]*$/.test(name)) return undefined;
  return `${(name.toLowerCase().match(/[a-z\d]+/g) ?? []).join(separator)}${ending}`;
}
