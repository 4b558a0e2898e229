import type { ValueSetting } from '../../../sources/files/by-value/settings.ts';
import type { Value } from '../../../sources/files/by-value/values.ts';

type Setting = ValueSetting<Value>;

/** An entry point writes its files this soon, also if a crashed app has started once more since we asked. */
const startMs = 90_000;

/**
 * The settings that an edit would change something in. That leaves out a variable that the code doesn't read, beside
 * the real setting, and a file that the app's start has filled with what the app was given.
 */
export function settingsInUse(
  all: readonly Setting[],
  unread: readonly string[],
  msAfterStart: (file: string) => number,
): Setting[] {
  const isGenerated = ({ of, host, port }: Setting): boolean => {
    const isRepeated = all.some(
      (given) => given.of.source !== 'file' && given.host === host && given.port?.number === port?.number,
    );
    const ms = of.source === 'file' && isRepeated ? msAfterStart(of.places[0]?.file ?? '') : Number.NaN;
    return ms >= 0 && ms <= startMs;
  };
  const written = all.filter((each) => !isGenerated(each));
  const read = written.filter(({ of }) => of.source !== 'variable' || !unread.includes(of.name));
  return read.some(({ host, isCertain }) => host !== null && isCertain) ? read : written;
}
