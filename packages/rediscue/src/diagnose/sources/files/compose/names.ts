import { basename, dirname } from 'node:path/posix';
import { isCopyName, isForeign, isTemplate, isTemplateName } from '../path-kinds.ts';

/** How a file's name says what it is for. */
export interface ComposeName {
  path: string;
  folder: string;
  role: 'base' | 'override' | 'variant';
  /** Null for base and override. */
  variant: string | null;
}

/** In the order in which compose searches for them. */
const bases = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
const overrides = [
  'compose.override.yml',
  'compose.override.yaml',
  'docker-compose.override.yml',
  'docker-compose.override.yaml',
];

const behind = /^(?:docker[-_.]?)?compose[-_.](.+)\.ya?ml$/i;
const before = /^(.+)[-_.](?:docker[-_]?)?compose\.ya?ml$/i;

/** Null when compose doesn't use the name, or when it is a template, an example or test data. */
export function composeName(path: string): ComposeName | null {
  const name = basename(path);
  if (isForeign(path) || isTemplate(path)) return null;
  const own = { path, folder: dirname(path) };
  if (bases.includes(name)) return { ...own, role: 'base', variant: null };
  if (overrides.includes(name)) return { ...own, role: 'override', variant: null };
  const variant = behind.exec(name)?.[1] ?? before.exec(name)?.[1];
  if (variant === undefined || variant === 'docker' || isTemplateName(variant) || isCopyName(variant)) return null;
  return { ...own, role: 'variant', variant };
}

/** Compose finds a file of this name without `-f`, if it is in the project. */
export const isDefaultName = (path: string): boolean =>
  !path.startsWith('../') && [...bases, ...overrides].includes(basename(path));

const rank = (names: readonly string[], path: string): number => names.indexOf(basename(path));

/** The base and the override that compose takes of a folder's files. */
export function chosen(files: readonly ComposeName[]): { base: string | null; override: string | null } {
  const first = (role: 'base' | 'override', order: readonly string[]) =>
    files.filter((file) => file.role === role).toSorted((a, b) => rank(order, a.path) - rank(order, b.path))[0]?.path ??
    null;
  return { base: first('base', bases), override: first('override', overrides) };
}
