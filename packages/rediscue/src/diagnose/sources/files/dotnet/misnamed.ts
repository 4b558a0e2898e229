import type { DeclaredObject } from '../../../../facts/index.ts';
import { isWithin } from '../project/app-root.ts';
import type { Files } from '../reading.ts';
import { meansOf } from '../settings/index.ts';
import type { Application } from './appsettings.ts';
import type { RequestedKey } from './configuration.ts';
import { meaningOfKey, variableOfKey } from './keys.ts';

/** Files that only read settings, or aren't run. */
const others = /\.(?:cs|md|csproj)$/;

/** Keys that code needs and no file sets, while the same setting is under another key that no code reads. */
export function misnamedKeys(
  asked: ReadonlyMap<string, RequestedKey>,
  applications: readonly Application[],
  files: Files,
): DeclaredObject[] {
  const settings = applications.flatMap(({ folder, files: all }) =>
    [...all.values()].flatMap((own) => [...own].map(([key, setting]) => ({ key, setting, folder }))),
  );
  const isSet = (key: string): boolean =>
    settings.some(({ key: known }) => `${known}:`.startsWith(`${key.toLowerCase()}:`)) ||
    Object.keys(files.environment).some((name) => name.toLowerCase() === variableOfKey(key).toLowerCase()) ||
    files.paths.some((path) => !others.test(path) && files.text(path)?.includes(variableOfKey(key)));
  return [...asked.values()].flatMap(({ key, place, isNeeded }): DeclaredObject[] => {
    if (!isNeeded || meaningOfKey(key) === null) return [];
    const other = settings.find(
      ({ key: known, setting: { text }, folder }) =>
        !asked.has(known) && text !== '' && isWithin(place.file, folder) && isAlike(key, known),
    );
    if (!other || isSet(key) || isBound(other.setting.key, files)) return [];
    const { key: name, place: at } = other.setting;
    return [{ kind: 'misnamed-setting', name: key, place, data: { isSet: { name, place: at } } }];
  });
}

/** Some code hands on a section around it: `GetSection("Redis")`. */
function isBound(key: string, { paths, text }: Files): boolean {
  const sections = key.split(':').map((_, index, parts) => parts.slice(0, index + 1).join(':'));
  return paths.some(
    (path) => path.endsWith('.cs') && sections.some((each) => text(path)?.includes(`Section("${each}")`)),
  );
}

/** `Redis:ConnectionString` for `ConnectionStrings:Redis`, or the same below another section. */
function isAlike(key: string, other: string): boolean {
  const [one, two] = [key, other].map((each) => meaningOfKey(each));
  const end = (text: string) => text.toLowerCase().split(':').slice(-2).join(':');
  return (
    one != null && two != null && (meansOf(one) === meansOf(two) || (key.includes(':') && end(key) === end(other)))
  );
}
