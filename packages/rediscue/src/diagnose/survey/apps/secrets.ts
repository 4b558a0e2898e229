import { statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { bytesOf } from '../../../common/files/bytes-of.ts';
import { decodeText } from '../../../common/files/text-file.ts';
import { namesIn } from '../../../common/os/proc.ts';
import { secretsInText } from '../../../common/secrets/secrets-in-text.ts';
import { envFileName } from '../../sources/files/dotenv/file-name.ts';
import { parseDotenv } from '../../sources/files/dotenv/parse.ts';
import { type EnvSyntax, syntaxes, usual } from '../../sources/files/dotenv/syntax.ts';
import { ifThere } from '../../sources/probes/app/usual-logs.ts';
import { secretsOf } from '../../sources/probes/runtime/service-logs.ts';

const maxBytes = 256 * 1024;
const settingsFile = /\.(?:ya?ml|json|toml|ini|conf|cfg|properties|xml|env)$|(?:settings|config)\w*\.\w+$/i;

const pathsIn = (folder: string): string[] => (namesIn(folder) ?? []).map((name) => join(folder, name));

const textsOf = (files: readonly string[]): string[] =>
  files
    .filter((file) => ifThere(() => [statSync(file)]).some((status) => status.isFile() && status.size <= maxBytes))
    .map((file) => decodeText(bytesOf(file) ?? Buffer.alloc(0)));

/** The variables that an app may load by itself, as `NAME=value`. No system shows those. */
export const envFileLines = (folder: string | null, readings: readonly EnvSyntax[] = [usual]): string[] =>
  textsOf(folder === null ? [] : pathsIn(folder).filter((path) => envFileName(basename(path)))).flatMap((text) =>
    readings.flatMap((syntax) => parseDotenv(text, syntax)).map(({ name, value }) => `${name}=${value}`),
  );

/** The values of secret variables, and the passwords in URLs. */
export const secretsIn = (lines: readonly string[]): string[] => [
  ...secretsOf(lines),
  ...lines.flatMap((line) => /:\/\/[^:/@]*:(.+)@/.exec(line)?.[1] ?? []),
];

/** Libraries differ about quotes and comments, and nothing shows which one the app has. */
export const secretsOfEnvFiles = (folder: string | null): string[] =>
  secretsIn([...new Set(envFileLines(folder, Object.values(syntaxes)))]);

/** The secrets of an app's arguments, of the files that these name, and of the settings in its folder. */
export function secretsOfSettings(folder: string | null, command: readonly string[]): string[] {
  const named = command.map((word) => resolve(folder ?? '/', word.replace(/^-[\w.-]+=/, '')));
  const own = folder === null ? [] : ['.', 'config', 'conf'].flatMap((below) => pathsIn(join(folder, below)));
  const files = [...named, ...own].filter(
    (path) => settingsFile.test(path) && !/lock|package\.json$/.test(basename(path)),
  );
  return [command.join(' '), ...textsOf(files)].flatMap((text) => [...secretsInText(text)]);
}
