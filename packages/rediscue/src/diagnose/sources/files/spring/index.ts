import { isOwnSource } from '../path-kinds.ts';
import type { Declarations, Files, Profile, Reader, ReadingProblem, Use } from '../reading.ts';
import { applicationOf, isRubyApplication } from '../ruby/paths.ts';
import { type Lines, linesOf } from '../settings/index.ts';
import { yamlEntries } from '../yaml/index.ts';
import {
  type Application,
  activeProfiles,
  merged,
  type Property,
  readApplications,
  type SettingsDocument,
} from './application.ts';
import { type Boot, bootOf, buildName } from './boot.ts';
import { readsByItself, setsOtherNames, takeIgnored } from './ignored.ts';
import { locationOf } from './locations.ts';
import { redissonName, usesOfRedisson } from './redisson.ts';
import { areElsewhere, hasAddress, impliedUses, switchedOnAt, usesOfProperties } from './uses.ts';

/** Settings of Spring, Quarkus and Micronaut, and Redisson's files. */
export const springReader: Reader = {
  id: 'spring',
  detect: (path) =>
    locationOf(path) !== null || ((redissonName.test(path) || buildName.test(path)) && isOwnSource(path)),
  // Figaro has an `application.yml`, too.
  entries: (path, files) => (/\.ya?ml$/.test(path) ? yamlEntries(path, files) : []),
  read: (all, files) => {
    // Spring's names for the keys of a Ruby app would be in no file.
    const isRubys = (path: string) =>
      /(^|\/)config\/application\.yml$/.test(path) &&
      isRubyApplication(applicationOf(path), files) &&
      !/^spring\b/m.test(files.text(path) ?? '');
    const paths = all.filter((path) => !isRubys(path));
    // The starter makes a client without any setting.
    const started = new Set(
      paths.filter((path) => buildName.test(path) && files.text(path)?.includes('starter-data-redis')).map(folderOf),
    );
    const { applications, problems } = readApplications(paths, files, (folder) => started.has(folder));
    for (const folder of started)
      if (!applications.some((each) => each.folder === folder)) applications.push({ folder, documents: [] });
    const reading = { uses: [] as Use[], profiles: [] as Profile[], problems } satisfies Declarations;
    for (const application of applications) readApplication(application, files, reading);
    for (const path of paths) {
      const name = redissonName.exec(path);
      const text = name && isOwnSource(path) ? files.text(path) : null;
      if (text === null || !/ServersConfig|ServerConfig/.test(text)) continue;
      const uses = usesOfRedisson(text, linesOf(path, text), problems);
      if (name?.[1] === undefined) reading.uses.push(...uses);
      else if (uses.length > 0) reading.profiles.push({ profile: name[1], uses });
    }
    return reading;
  },
};

const folderOf = (path: string): string => path.replace(/\/?[^/]*$/, '') || '.';

function readApplication(
  { folder, documents }: Application,
  files: Files,
  reading: Required<Pick<Declarations, 'uses' | 'profiles' | 'problems'>>,
): void {
  const boot = bootOf(folder, files);
  const ignored = takeIgnored(documents, boot, { folder, files });
  const active = activeProfiles(documents);
  const isOn = ({ profile }: Pick<SettingsDocument, 'profile'>) =>
    profile === null || profile.split(',').some((name) => active.includes(name.trim()));
  const ranked = documents.map((document) => ({ ...document, rank: rankOf(document, boot) }));
  const base = ranked.filter(({ profile }) => profile === null);
  const effective = merged(ranked.filter(isOn));
  const uses = usesIn(effective, effective.keys(), files, reading.problems);
  const profiles = [...new Set(ranked.map((document) => document.profile))].flatMap((profile): Profile[] => {
    const own = ranked.filter((document) => document.profile === profile);
    const properties = merged(own);
    const found = usesIn(profile === null ? properties : merged([...base, ...own]), properties.keys(), files, []);
    return found.length > 0 ? [{ profile, uses: found }] : [];
  });
  const isElsewhere = profiles.some((profile) => hasAddress(profile.uses));
  reading.uses.push(...uses);
  if (!isElsewhere && !hasAddress(uses) && !areElsewhere(effective)) {
    const isStarted = boot.starter && setsOtherNames(boot, files) && !readsByItself(folder, files);
    const place = ignored[0]?.place ?? switchedOnAt(effective) ?? (isStarted ? boot.starter : null);
    if (place) reading.uses.push(...impliedUses(place, boot, ignored));
  }
  // An application without profiles is reported in full by its uses.
  if (profiles.some(({ profile }) => profile !== null)) reading.profiles.push(...profiles);
}

/** Files beside the program beat all inside it; before Spring Boot 2.4, a profile's document beat any other. */
function rankOf({ profile, rank, isOutside }: SettingsDocument, { version }: Boot): number {
  const isOld = version !== null && (version.major < 2 || (version.major === 2 && version.minor < 4));
  const place = isOutside && !isOld ? 2_000_000 : 0;
  return rank + place + (profile === null ? 0 : 1_000_000);
}

function usesIn(
  properties: ReadonlyMap<string, Property>,
  keys: Iterable<string>,
  files: Files,
  problems: ReadingProblem[],
): Use[] {
  const own = [...keys];
  const redisson = own
    .filter((key) => /^spring\.(data\.)?redis\.redisson\.config$/.test(key))
    .flatMap((key) => properties.get(key) ?? []);
  return [...usesOfProperties(properties, own), ...redisson.flatMap((property) => embedded(property, files, problems))];
}

/** Reads Redisson's YAML from a string within Spring's. Its lines are those of the file, after the line of its key. */
function embedded({ value, place }: Property, files: Files, problems: ReadingProblem[]): Use[] {
  const isBlock = /^[|>]/.test(
    (files.text(place.file) ?? '').split(/\r\n?|\n/)[(place.line ?? 1) - 1]?.slice((place.column ?? 1) - 1) ?? '',
  );
  const inner = linesOf(place.file, value);
  const lines: Lines = {
    at: (offset) => (isBlock ? { file: place.file, line: (place.line ?? 1) + (inner.at(offset).line ?? 1) } : place),
  };
  return usesOfRedisson(value, lines, problems);
}
