import { basename, dirname, join, relative } from 'node:path/posix';
import { madeFromTemplate } from '../dotenv/file-name.ts';
import { templateWords } from '../path-kinds.ts';
import type { DanglingReference, DeclaredObject, Files } from '../reading.ts';
import { isIgnoredBy } from './ignore-file.ts';

/** Templates, and what a file with defaults is called. */
const words = new RegExp(`(^|[-_.])(${templateWords}|defaults?|j2|erb)(?=[-_.]|$)`, 'gi');

const plain = (name: string): string => name.replace(words, '').replace(/[-_.]/g, '').toLowerCase();

/**
 * Evidence that a missing file is created where the project runs: a template beside it, or a `.gitignore` that keeps it
 * out of the repository. Null if there is none, or the reference isn't to a file.
 */
export function madeFrom({ kind, name, place }: DanglingReference, files: Files): string | null {
  if (ofCompose.has(kind)) return declaringTemplate(name, place.file, files);
  if (kind !== 'env-file' && kind !== 'mount-source') return null;
  const folder = dirname(name);
  const wanted = plain(basename(name));
  const template = files.paths.find(
    (path) =>
      dirname(path) === folder &&
      path !== name &&
      plain(basename(path)) === wanted &&
      basename(path).search(words) !== -1,
  );
  return template ?? ignoredBy(name, folder, files);
}

/** For an unset variable, notes that there is no `.env` yet, and adds the template that has the variable. */
export function withTemplate(object: DeclaredObject, files: Files): DeclaredObject {
  if (object.kind !== 'compose-unset') return object;
  const dotenv = join(dirname(object.place.file), '.env');
  if (files.kind(dotenv) !== null) return object;
  const setsOne = (path: string) =>
    (files.text(path) ?? '').split('\n').some((line) => object.data.names.some((name) => line.startsWith(`${name}=`)));
  const template = files.paths.find((path) => madeFromTemplate(path) === dotenv && setsOne(path));
  return { ...object, data: { ...object.data, lacksDotenv: true, ...(template !== undefined && { template }) } };
}

/** Kinds of things that compose files declare by name. */
const ofCompose: ReadonlySet<DanglingReference['kind']> = new Set(['network', 'volume', 'secret', 'config', 'service']);

/** A template of a compose file beside this one that declares the name: `compose.override.yaml.example`. */
function declaringTemplate(name: string, from: string, files: Files): string | null {
  const isTemplateOfCompose = (path: string) =>
    dirname(path) === dirname(from) && /compose/i.test(basename(path)) && basename(path).search(words) !== -1;
  const declares = (path: string) =>
    files
      .text(path)
      ?.split('\n')
      .some((line) => line.trimEnd() === `  ${name}:` || line.startsWith(`  ${name}: `));
  return files.paths.find((path) => isTemplateOfCompose(path) && declares(path)) ?? null;
}

function ignoredBy(path: string, folder: string, files: Files): string | null {
  if (path.startsWith('/') || path.startsWith('..')) return null;
  for (let at = folder; ; at = dirname(at)) {
    const file = join(at, '.gitignore');
    const verdict = isIgnoredBy(files.text(file) ?? '', relative(at, path));
    if (verdict !== null) return verdict ? file : null;
    if (at === '.') return null;
  }
}
