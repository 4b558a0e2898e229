import { dirname } from 'node:path/posix';
import type { Files, Use } from '../reading.ts';
import type { RawLayer } from './effective-layers.ts';

/** The module of Django's settings, by its variable, or else by the entry point. */
export function settingsModule(layers: readonly RawLayer[], folder: string | null, files: Files): string | null {
  const given = layers
    .flatMap(({ variables }) => variables)
    .find(({ name, value }) => name === 'DJANGO_SETTINGS_MODULE' && value)?.value;
  if (given) return given;
  const text =
    folder === null ? null : files.text(folder === '.' || folder === '' ? 'manage.py' : `${folder}/manage.py`);
  return /DJANGO_SETTINGS_MODULE['"]\s*,\s*['"]([\w.]+)['"]/.exec(text ?? '')?.[1] ?? null;
}

const imported = /^[ \t]*(?:from[ \t]+([.\w]+)[ \t]+import[ \t]+(.*)|import[ \t]+([.\w]+))/gm;

/** Leaves out what other modules of settings say, beside the one that is loaded and those that it imports. */
export function ofLoadedSettings(uses: readonly Use[], module: string | null, files: Files): readonly Use[] {
  const end = module?.replaceAll('.', '/');
  const start = files.paths.find((path) =>
    [`/${end}.py`, `/${end}/__init__.py`].some((each) => `/${path}`.endsWith(each)),
  );
  if (start === undefined) return uses;
  const folder = dirname(start);
  const loaded = new Set([start]);
  for (const file of loaded)
    for (const [, from = '', names = '', whole = ''] of (files.text(file) ?? '').matchAll(imported))
      for (const name of [from, whole, ...names.split(',')].flatMap((each) => /(\w+)\s*$/.exec(each)?.[1] ?? [])) {
        const found = `${folder}/${name}.py`;
        if (files.kind(found) === 'file') loaded.add(found);
      }
  const isOther = (path: string) =>
    dirname(path) === folder &&
    !loaded.has(path) &&
    (/(^|\/)settings$/.test(folder) || /settings/.test(path.slice(folder.length)));
  return uses.filter(({ place }) => !isOther(place.file));
}
