import { javaLibraries } from '../../clients/java.ts';
import { readCode } from '../code/reader.ts';
import type { Source } from '../code/syntax/tree.ts';
import { isOwnSource } from '../path-kinds.ts';
import type { Files, Reader, ReadingProblem, Use } from '../reading.ts';
import { oncePerLine } from '../settings/index.ts';
import { activeProfiles, merged, type Property, readApplications } from '../spring/application.ts';
import { moduleOf } from '../spring/locations.ts';
import { type JvmLanguage, languageFor, type SettingsOf } from './language.ts';
import { misnamedSettings } from './misnamed.ts';
import { annotatedFields, boundFields } from './names.ts';

const endings: Readonly<Record<JvmLanguage, string>> = { java: '.java', kotlin: '.kt', scala: '.scala' };
const about = /redis|valkey|jedis|lettuce/i;
/** Helpers that read the environment are in files that know nothing of Redis. */
const helper = /\bgetenv\(/;

/** Reads connection settings from Java, Kotlin and Scala sources. */
export const javaReader: Reader = {
  id: 'java',
  detect: (path) =>
    /\.(java|kt|scala)$/.test(path) &&
    isOwnSource(path) &&
    !/(Tests?|IT|ITCase|TestCase|Spec|Mock\w*)\.(java|kt|scala)$/.test(path),
  read: (paths, files) => {
    const problems: ReadingProblem[] = [];
    const settingsOf = settingsIn(files);
    const parsed = new Map<string, Source>();
    const uses = (Object.keys(endings) as JvmLanguage[]).flatMap((id) => {
      const own = paths.filter((path) => path.endsWith(endings[id]));
      return own.length === 0 ? [] : usesIn(id, own, { files, problems, settingsOf, parsed });
    });
    return { uses: oncePerLine(uses), objects: misnamedSettings([...parsed.values()], files), problems };
  },
};

function usesIn(
  id: JvmLanguage,
  paths: readonly string[],
  {
    files,
    problems,
    settingsOf,
    parsed,
  }: { files: Files; problems: ReadingProblem[]; settingsOf: SettingsOf; parsed: Map<string, Source> },
): Use[] {
  const reading = readCode(paths, files, {
    language: languageFor(id, settingsOf),
    libraries: javaLibraries,
    about,
    helper,
    parsed,
    more: (source, own) => [...annotatedFields(own, source), ...boundFields(own, source, settingsOf)],
  });
  problems.push(...reading.problems);
  return reading.uses;
}

/** The settings that count in each module where no profile is asked for. */
function settingsIn(files: Files): SettingsOf {
  let byFolder: Map<string, Map<string, Property>> | null = null;
  return ({ file }) => {
    byFolder ??= new Map(
      readApplications(files.paths, files, () => true).applications.map(({ folder, documents }) => {
        const active = activeProfiles(documents);
        const isActive = (profile: string) => profile.split(',').some((name) => active.includes(name.trim()));
        const chosen = documents.filter(({ profile }) => profile === null || isActive(profile));
        return [
          folder,
          merged(chosen.map((each) => (each.profile === null ? { ...each, rank: each.rank + 1_000_000 } : each))),
        ];
      }),
    );
    return byFolder.get(moduleOf(file)) ?? byFolder.get('.') ?? new Map<string, Property>();
  };
}
