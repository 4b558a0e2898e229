import { basename } from 'node:path/posix';
import { isForeign } from '../path-kinds.ts';
import type { Files, FilledTemplates } from '../reading.ts';
import { madeFromTemplate, withoutMark } from './file-name.ts';

/** How reports call what would run with a template. */
export const templateVariant = 'example';

const settings = /(?:^|\/)(?:config|conf|settings|app)[\w-]*\.(?:toml|ya?ml|json|ini|conf)$/i;
const starts = /(?:^|\/)(?:[^/]*Dockerfile[^/]*|[^/]*compose[^/]*\.ya?ml)$/i;

/** `config.toml` of `config.sample.toml`, where an image or a container is given it. */
function settingsMadeFrom(path: string, { paths, text }: Files): string | null {
  const made = withoutMark(path);
  if (made === null || !settings.test(made)) return null;
  return paths.some((each) => starts.test(each) && text(each)?.includes(basename(made))) ? made : null;
}

/**
 * Treats `.env.example` as the `.env` that a person would make of it, if there is none yet. The same for settings
 * files. People adapt those, so only an address of the project's own server counts.
 */
export const copiedTemplates = (files: Files): FilledTemplates[] => [
  ...copied(files, madeFromTemplate, { variant: templateVariant }),
  ...copied(files, (path) => settingsMadeFrom(path, files), { variant: templateVariant, isGuess: true }),
];

function copied(
  files: Files,
  madeFrom: (path: string) => string | null,
  more: Pick<FilledTemplates, 'variant' | 'isGuess'>,
): FilledTemplates[] {
  const sources = new Map<string, string>();
  for (const path of files.paths) {
    const made = isForeign(path) ? null : madeFrom(path);
    const isFree = made !== null && !sources.has(made) && files.kind(made) === null;
    if (isFree && /redis|valkey/i.test(files.text(path) ?? '')) sources.set(made, path);
  }
  if (sources.size === 0) return [];
  const sourceOf = (path: string): string => sources.get(path) ?? path;
  const filled: Files = {
    ...files,
    paths: [...files.paths, ...sources.keys()].toSorted(),
    text: (path) => files.text(sourceOf(path)),
    bytes: (path) => files.bytes(sourceOf(path)),
    kind: (path) => files.kind(sourceOf(path)),
  };
  return [{ files: filled, placeOf: (place) => ({ ...place, file: sourceOf(place.file) }), ...more }];
}
