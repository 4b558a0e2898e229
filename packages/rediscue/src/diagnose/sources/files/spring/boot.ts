import type { FilePlace } from '../../../../facts/index.ts';
import type { Files } from '../reading.ts';
import { linesOf } from '../settings/index.ts';

/** The release of Spring Boot that a module is built with, and what its build files say of Redis. */
export interface Boot {
  /** Null where it is unknown, or where a migrator reads the settings of other releases, too. */
  version: { major: number; minor: number } | null;
  /** The dependency on the Redis starter. With it, the application has a client even without any setting. */
  starter: FilePlace | null;
}

const buildFiles = [
  'pom.xml',
  'build.gradle',
  'build.gradle.kts',
  'settings.gradle',
  'settings.gradle.kts',
  'gradle.properties',
  'gradle/libs.versions.toml',
];

/** A version as it is written, or the name of the property that holds it. */
const written = '["\'$({<]*\\s*([\\w.-]+)';
const versions: readonly RegExp[] = [
  new RegExp(`org\\.springframework\\.boot['")]*\\s*\\.?version\\s*[(=]?\\s*${written}`),
  new RegExp(`org\\.springframework\\.boot:spring-boot-(?:gradle-plugin|dependencies|starter-parent):${written}`),
  // A catalogue: `{ id = "org.springframework.boot", version.ref = "boot" }`.
  new RegExp(`["']org\\.springframework\\.boot(?::[\\w-]+)?["'],\\s*version(?:\\.ref)?\\s*=\\s*${written}`),
  /["']org\.springframework\.boot:(\d[\w.-]*)["']/,
];

/** A module's own build file. */
export const buildName = /(?:^|\/)(?:pom\.xml|build\.gradle(?:\.kts)?)$/;

export function bootOf(folder: string, files: Files): Boot {
  const texts = above(folder).flatMap((at) =>
    buildFiles.flatMap((name) => {
      const path = at === '.' ? name : `${at}/${name}`;
      const text = files.text(path);
      return text === null ? [] : [{ path, text }];
    }),
  );
  const starter = texts.flatMap(({ path, text }) => {
    const at = text.indexOf('spring-boot-starter-data-redis');
    return at === -1 ? [] : [linesOf(path, text).at(at)];
  })[0];
  const isMigrated = texts.some(({ text }) => text.includes('spring-boot-properties-migrator'));
  const found = texts.flatMap(({ text }) =>
    [versionInPom(text), ...versions.map((pattern) => pattern.exec(text)?.at(-1) ?? '')].flatMap(
      (word) => resolved(word, texts) ?? [],
    ),
  );
  return { version: isMigrated ? null : (found[0] ?? null), starter: starter ?? null };
}

/** The version of Spring Boot's parent, bill of materials or plugin, each of which is looked at once. */
function versionInPom(text: string): string {
  for (const block of text.split(/<(?:parent|dependency|plugin)>/).slice(1)) {
    const [own = ''] = block.split(/<\/(?:parent|dependency|plugin)>/, 1);
    const version = /<version>\s*(?:\$\{)?([\w.-]+)/.exec(own)?.[1];
    if (version !== undefined && /<groupId>\s*org\.springframework\.boot\s*</.test(own)) return version;
  }
  return '';
}

/** A folder and those around it, the nearest first. */
function above(folder: string): string[] {
  const parts = folder === '.' ? [] : folder.split('/');
  return [...parts.map((_, index) => parts.slice(0, parts.length - index).join('/')), '.'];
}

function resolved(word: string, texts: readonly { text: string }[]): Boot['version'] {
  const value =
    /^\d/.test(word) || word === '' ? word : propertyIn(word.replace(/^(?:project|rootProject)\./, ''), texts);
  const [, major, minor] = /^(\d+)\.(\d+)/.exec(value) ?? [];
  return major === undefined ? null : { major: Number(major), minor: Number(minor) };
}

/** `<boot.version>3.2.1</boot.version>`, `boot = "3.2.1"`, `set('boot', '3.2.1')`. */
function propertyIn(name: string, texts: readonly { text: string }[]): string {
  const own = RegExp.escape(name);
  const pattern = new RegExp(
    `(?:^|[^\\w.-])${own}(?:>|["'\\]]*\\s*(?:[=,]|by extra\\())\\s*["']?(\\d+\\.\\d+[\\w.-]*)`,
  );
  for (const { text } of texts) {
    const value = pattern.exec(text)?.[1];
    if (value) return value;
  }
  return '';
}
