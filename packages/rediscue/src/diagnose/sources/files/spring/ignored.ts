import { isWithin } from '../project/app-root.ts';
import type { Files } from '../reading.ts';
import type { Property, SettingsDocument } from './application.ts';
import type { Boot } from './boot.ts';
import { meaningOfKey } from './keys.ts';

/** How Spring Boot 2, and 3 and later, begin the names of their settings for Redis. */
const prefixes = ['spring.redis.', 'spring.data.redis.'] as const;

/** The names that Spring Boot reads, the stronger first; both where its release is unknown. */
export function readPrefixes({ version }: Boot): readonly string[] {
  if (version === null) return prefixes.toReversed();
  return [prefixes[version.major < 3 ? 0 : 1]];
}

export const variablePrefix = (prefix: string): string => prefix.toUpperCase().replaceAll('.', '_');

const source = /\.(?:java|kt|groovy|scala|xml)$/;
const setter = /(?:^|\/)(?:\.env[^/]*|Dockerfile[^/]*|Procfile|[^/]+\.(?:ya?ml|env|service|tf|sh|conf))$/;

/** Whether code makes its client itself, or reads settings by the names of another release. */
export const readsByItself = (folder: string, files: Files): boolean =>
  files.paths.some(
    (path) =>
      source.test(path) &&
      isWithin(path, folder) &&
      /["'{]spring\.(?:data\.)?redis|ConnectionFactory\(|Redis\w*Configuration\(|Redisson\.create/.test(
        files.text(path) ?? '',
      ),
  );

/** Whether anything sets variables that another release of Spring Boot would read. */
export function setsOtherNames(boot: Boot, files: Files): boolean {
  const read = readPrefixes(boot);
  const others = prefixes.filter((prefix) => !read.includes(prefix)).map(variablePrefix);
  const isNamed = (text: string) => others.some((name) => text.includes(name));
  return (
    others.length > 0 &&
    (Object.keys(files.environment).some(isNamed) ||
      files.paths.some((path) => setter.test(path) && isNamed(files.text(path) ?? '')))
  );
}

/** Parts of Spring Boot's own settings that hold none for the address of a Redis. */
const otherParts = 'session|cache|datasource|jpa|profiles|application|main';
const settings = '(?:data\\.)?redis\\.(?:url|host|port|password|username|database)$';
const misplaced = [
  // An indentation too much: `spring` below `server`.
  new RegExp(`^([\\w-]+)\\.(spring\\.${settings})`),
  new RegExp(`^(spring)\\.(?:${otherParts})\\.(${settings})`),
];

/** The right key for a setting that is under a section where Spring doesn't read it; null for other keys. */
export function rightKey(key: string): string | null {
  const [, section = '', own = ''] =
    misplaced.map((pattern) => pattern.exec(key)).find((match) => match !== null) ?? [];
  if (section === '') return null;
  return section === 'spring' ? `spring.${own}` : own;
}

/** Whether code of the application has a use for a section: `@ConfigurationProperties("proxy")`. */
const isBound = (section: string, folder: string, files: Files): boolean =>
  files.paths.some(
    (path) =>
      source.test(path) &&
      isWithin(path, folder) &&
      new RegExp(`["'{]${section}(?:["'.}]|$)`).test(files.text(path) ?? ''),
  );

/** Takes out the settings that this release of Spring Boot doesn't read, and returns them. */
export function takeIgnored(
  documents: readonly SettingsDocument[],
  boot: Boot,
  { folder, files }: { folder: string; files: Files },
): Property[] {
  const read = readPrefixes(boot);
  const isIgnored = (key: string, { key: spelled }: Property) =>
    (prefixes.some((prefix) => key.startsWith(prefix) && !read.includes(prefix)) &&
      meaningOfKey(key.replace(/\[\d+\]$/, ''), spelled) !== null) ||
    (rightKey(key) !== null && !isBound(key.split('.')[0] ?? '', folder, files));
  const found = documents.flatMap(({ properties }) =>
    [...properties]
      .filter(([key, property]) => isIgnored(key, property))
      .map(([key, property]) => ({ properties, key, property })),
  );
  if (found.length === 0 || readsByItself(folder, files)) return [];
  for (const { properties, key } of found) properties.delete(key);
  return found.map(({ property }) => property);
}
