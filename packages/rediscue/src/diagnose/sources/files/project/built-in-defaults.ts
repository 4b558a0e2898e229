import { basename, dirname, extname, join } from 'node:path/posix';
import type { Files, Use } from '../reading.ts';
import { isWithin } from './app-root.ts';
import { settingsFile } from './code-of-program.ts';
import { isForAll } from './environments.ts';

const embedding = /\binclude_(?:str|bytes)!\(\s*"([^"\n]+)"|^\/\/go:embed[ \t]+(\S+)/gm;
const known = new WeakMap<Files, ReadonlySet<string>>();

/** A file of settings that Rust or Go compiles into the program: its values are defaults. */
export function isBuiltIn(file: string, files: Files): boolean {
  if (!settingsFile.test(file)) return false;
  const all = known.getOrInsertComputed(files, () => new Set(files.paths.flatMap((path) => embeddedBy(path, files))));
  return all.has(file);
}

function embeddedBy(path: string, files: Files): string[] {
  const text = /\.(?:rs|go)$/.test(path) ? (files.text(path) ?? '') : '';
  if (!text.includes('include_') && !text.includes('go:embed')) return [];
  return [...text.matchAll(embedding)].map(([, rust, go]) => join(dirname(path), rust ?? go ?? ''));
}

/** Files with the name of a built-in one, in a folder above it. Programs load these over their defaults. */
export function laterFiles(uses: readonly Use[], files: Files): string[] {
  const builtIn = [...new Set(uses.map(({ place }) => place.file))].filter((file) => isBuiltIn(file, files));
  return files.paths.filter((path) =>
    builtIn.some((file) => path !== file && basename(path) === basename(file) && isWithin(file, dirname(path))),
  );
}

/** Without the built-in defaults that a file of the same format replaces, in their folder or above it. */
export function withoutOverridden(uses: readonly Use[], files: Files): Use[] {
  const replaces = (later: Use, { means, place: { file } }: Use): boolean =>
    later.means === means &&
    later.place.file !== file &&
    extname(later.place.file) === extname(file) &&
    isWithin(file, dirname(later.place.file)) &&
    isForAll(later) &&
    !isBuiltIn(later.place.file, files);
  return uses.filter((use) => !(isBuiltIn(use.place.file, files) && uses.some((later) => replaces(later, use))));
}
