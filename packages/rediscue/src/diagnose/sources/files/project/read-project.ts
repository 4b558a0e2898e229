import type { Declarations, Files, Reader, Use } from '../reading.ts';
import { encodingRefusals } from '../refusal/encoding.ts';
import { settingsByKeys } from '../tables/by-keys.ts';
import { withAbsentSettings } from './absent-settings.ts';
import { laterFiles, withoutOverridden } from './built-in-defaults.ts';
import { mountedSettings } from './mounted-settings.ts';

/** The combined results of all readers. */
export type ProjectReading = { [K in keyof Required<Declarations>]: Required<Declarations>[K] };

/** Reads every file that a reader knows. If a reader fails, its files are reported, and the others continue. */
export function readProject(given: Files, readers: readonly Reader[]): ProjectReading {
  const files: Files = { ...given, setting: settingsByKeys(readers, given) };
  const whole: ProjectReading = {
    programs: [],
    variables: [],
    uses: [],
    dangling: [],
    objects: [],
    profiles: [],
    configMaps: [],
    serviceLinks: [],
    files: [],
    problems: [],
  };
  for (const reader of readers) {
    const paths = files.paths.filter((path) => reader.detect(path));
    if (paths.length === 0) continue;
    const reading = attempt(reader, paths, files);
    for (const section of Object.keys(whole) as (keyof ProjectReading)[])
      (whole[section] as unknown[]).push(...(reading[section] ?? []));
    const own = (reading.uses ?? []).filter(({ place }) => reader.detect(place.file));
    const later = laterFiles(own, files).filter((path) => !reader.detect(path));
    if (later.length > 0) whole.uses.push(...(attempt(reader, later, files).uses ?? []));
  }
  const mounted = mountedSettings(whole.programs, files);
  const used = new Set(whole.uses.map(({ place }) => place.file));
  for (const reader of readers) {
    const paths = mounted.get(reader.id)?.filter((path) => !used.has(path)) ?? [];
    if (paths.length > 0) whole.uses.push(...(attempt(reader, paths, files).uses ?? []));
  }
  const uses = withoutOverridden(asClientsTake(whole.uses), files);
  return { ...whole, programs: withAbsentSettings(whole.programs, files), uses };
}

/** A setting means what the client that is given it makes of it, whatever it looks like in its file. */
function asClientsTake(uses: Use[]): Use[] {
  const idOf = ({ place: { file, line, column } }: Use): string => `${file}:${line}:${column}`;
  const taken = new Set(uses.flatMap((use) => (use.client && use.variable === null ? [idOf(use)] : [])));
  return uses.filter((use) => use.client !== undefined || use.variable !== null || !taken.has(idOf(use)));
}

function attempt(reader: Reader, paths: readonly string[], files: Files): Declarations {
  try {
    const reading = reader.read(paths, files);
    return { ...reading, problems: [...encodingRefusals(reader.id, reading, files), ...reading.problems] };
  } catch (error) {
    // The message may contain a line of the file, and with it a secret: only the kind of the error is reported.
    const what = error instanceof Error ? error.name : 'an unknown error';
    return {
      problems: paths.slice(0, 3).map((file) => ({
        place: { file },
        why: `the ${reader.id} reader failed with ${what}: a fault of Rediscue`,
        isLeftOut: true,
      })),
    };
  }
}
