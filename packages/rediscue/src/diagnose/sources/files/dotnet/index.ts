import { dirname } from 'node:path/posix';
import { dotnetLibraries } from '../../clients/dotnet.ts';
import { readCode } from '../code/reader.ts';
import type { Source } from '../code/syntax/tree.ts';
import { isOwnSource } from '../path-kinds.ts';
import { isWithin } from '../project/app-root.ts';
import type { Files, Reader, ReadingProblem, Use } from '../reading.ts';
import { type ClientPart, textValue, usesOfClient, variableValue } from '../settings/index.ts';
import { type Application, applicationsIn, type Settings, settingsFor } from './appsettings.ts';
import { Configuration, type RequestedKey } from './configuration.ts';
import { meaningOfKey, variableOfKey } from './keys.ts';
import { languageFor } from './language.ts';
import { misnamedKeys } from './misnamed.ts';
import { environmentOfFile, isSettingsFile } from './settings-file.ts';

const about = /redis|valkey/i;
/** Settings are often named and bound in files that don't mention Redis. */
const helper = /GetEnvironmentVariable\(|\bConfigure<|\bBindConfiguration\(|\.Bind\(|\bGetSection\(/;

/** Reads connection settings from C# sources and `appsettings.json`. */
export const dotnetReader: Reader = {
  id: 'dotnet',
  detect: (path) =>
    isOwnSource(path) &&
    (isSettingsFile(path) ||
      (path.endsWith('.cs') && !/(?:Tests?|\.g|\.Designer|\.generated)\.cs$|\.Tests?\//i.test(path))),
  read: (paths, files) => {
    const problems: ReadingProblem[] = [];
    const sources = paths.filter((path) => path.endsWith('.cs'));
    const found = applicationsIn(paths.filter(isSettingsFile), files, problems);
    const applications = found.length > 0 ? found : [{ folder: '.', files: new Map<string, Settings>() }];
    const given = givenByAspire(sources, files);
    const code = new Code(files, problems);
    const nearest = new Map(sources.map((path) => [path, nearestOf(path, applications)]));
    const uses = applications.flatMap((application, index) => {
      const own = sources.filter((path) => [undefined, application].includes(nearest.get(path)));
      const isNeeded = index === 0 || own.some((path) => nearest.get(path) && about.test(files.text(path) ?? ''));
      const base =
        isNeeded || code.asksFor(settingsFor(application, '')) ? code.usesIn(own, settingsFor(application, '')) : [];
      // An environment's own file comes first.
      const others = [...application.files].filter(([name, settings]) => name !== '' && code.asksFor(settings));
      return [...others.flatMap(([name]) => code.usesIn(own, settingsFor(application, name))), ...base];
    });
    return {
      uses: distinct(uses).map((use) => ({
        ...use,
        ...(given.has(use.variable?.toLowerCase() ?? '') ? { fallback: null } : {}),
        ...(isSettingsFile(use.place.file) ? { environment: environmentOfFile(use.place.file) } : {}),
      })),
      objects: misnamedKeys(code.asked, applications, files),
      problems,
    };
  },
};

/** The application whose settings are beside or above a source; libraries have none. */
const nearestOf = (path: string, all: readonly Application[]): Application | undefined =>
  all
    .filter((each) => isWithin(dirname(path), each.folder))
    .reduce<Application | undefined>(
      (one, other) => (one && one.folder.length > other.folder.length ? one : other),
      undefined,
    );

/** Reads the same sources with the settings of one application and environment after the other. */
class Code {
  readonly #files: Files;
  readonly #problems: ReadingProblem[];
  readonly #parsed = new Map<string, Source>();
  readonly asked = new Map<string, RequestedKey>();

  constructor(files: Files, problems: ReadingProblem[]) {
    this.#files = files;
    this.#problems = problems;
  }

  /** Whether code that was read asks for any of the settings, or one is named after Redis. */
  asksFor(settings: Settings): boolean {
    return [...settings].some(([key, setting]) => this.asked.has(key) || meaningOfKey(setting.key) !== null);
  }

  usesIn(sources: readonly string[], settings: Settings): Use[] {
    const configuration = new Configuration(settings, this.asked);
    const { uses, problems } = readCode(sources, this.#files, {
      language: languageFor(configuration),
      libraries: dotnetLibraries,
      about,
      helper,
      parsed: this.#parsed,
      more: (source, own) =>
        [...source.items, ...source.calls].flatMap((node) => {
          const value = configuration.valueAt(node, own);
          return value?.kind === 'variable' ? usesOfKey(value.name, value) : [];
        }),
    });
    this.#problems.push(
      ...problems.filter(({ place }) => !this.#problems.some((each) => each.place.file === place.file)),
    );
    const read = new Set(uses.map(({ variable }) => variable?.toLowerCase()));
    return [...uses, ...usesOfSettings(settings).filter(({ variable }) => !read.has(variable?.toLowerCase()))];
  }
}

const usesOfKey = (name: string, value: ClientPart['value']): Use[] => {
  const meaning = meaningOfKey(name);
  return meaning ? usesOfClient({ parts: [{ setting: meaning.setting, value }], use: meaning.use, library: null }) : [];
};

const addresses = new Set<string>(['URL', 'HOST', 'SENTINELS', 'CLUSTER_NODES']);

/** Settings that are named after Redis, whatever reads them. */
function usesOfSettings(settings: Settings): Use[] {
  const clients = new Map<string, { use: string | null; parts: ClientPart[] }>();
  for (const { key, text, place } of settings.values()) {
    const meaning = meaningOfKey(key);
    if (!meaning) continue;
    const id = `${meaning.use} ${key.replace(/:?[^:]*$/, '')}`;
    const client = clients.getOrInsert(id, { use: meaning.use, parts: [] });
    const value = variableValue(variableOfKey(key), place, textValue(text, place));
    client.parts.push({ setting: meaning.setting, value });
  }
  // A port alone is another tool's.
  const named = [...clients.values()].filter(({ parts }) => parts.some(({ setting }) => addresses.has(setting)));
  return named.flatMap((client) => usesOfClient({ ...client, library: null }));
}

/** Aspire starts these servers, and gives their addresses to what refers to them. */
function givenByAspire(sources: readonly string[], files: Files): Set<string> {
  const hosts = sources
    .map((path) => files.text(path) ?? '')
    .filter((text) => text.includes('DistributedApplication.'));
  const added = /\.Add\w*(?:Redis|Valkey|Garnet|ConnectionString)\w*\(\s*"([\w-]+)"/g;
  return new Set(
    hosts.flatMap((text) => [...text.matchAll(added)].map(([, name]) => `connectionstrings__${name?.toLowerCase()}`)),
  );
}

const distinct = (uses: readonly Use[]): Use[] => {
  const seen = new Set<string>();
  return uses.filter(({ variable, means, place }) => {
    const id = `${variable} ${means} ${place.file}:${place.line}:${place.column}`;
    return !seen.has(id) && seen.add(id);
  });
};
