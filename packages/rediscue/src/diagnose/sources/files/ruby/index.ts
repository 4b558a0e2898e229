import type { Reader, ReadingProblem, Use } from '../reading.ts';
import { figaroVariables } from './figaro.ts';
import { impliedUses, isGemfile } from './implied.ts';
import { environmentOf, isFigaroFile, isSettings, isSource, isTest } from './paths.ts';
import { readSettings } from './rails-yaml.ts';
import { readSources } from './source.ts';

/** Ruby sources, and the settings of Rails applications in YAML. */
export const rubyReader: Reader = {
  id: 'ruby',
  detect: (path) => isSource(path) || isSettings(path) || (isGemfile(path) && isSource(`${path}.rb`)),
  read(paths, files) {
    const problems: ReadingProblem[] = [];
    const sources = paths.filter((path) => isSource(path) && !isTest(environmentOf(path) ?? ''));
    const code = readSources(sources, files);
    problems.push(...code.problems);
    const bySource = Map.groupBy(code.uses, ({ place }) => place.file);
    const told = paths.toSorted().flatMap((path): Use[] => {
      if (!isSettings(path)) {
        const environment = environmentOf(path);
        const own = bySource.get(path) ?? [];
        return environment === null ? own : own.map((use) => ({ ...use, environment }));
      }
      const found = readSettings(path, files);
      problems.push(...found.problems);
      return found.uses;
    });
    // Settings that code reads by key have their place in a settings file.
    told.push(...code.uses.filter(({ place }) => !isSource(place.file)));
    const uses = [...told, ...impliedUses(paths.filter(isGemfile), paths.filter(isSource), told, files)];
    const variables = paths.filter((path) => isFigaroFile(path, files)).flatMap((path) => figaroVariables(path, files));
    return { uses, variables, problems };
  },
};
