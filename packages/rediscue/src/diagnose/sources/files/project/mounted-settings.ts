import { extname } from 'node:path/posix';
import { isCopyName, isTemplateName } from '../path-kinds.ts';
import type { Files, Program } from '../reading.ts';
import { kindOfProgram } from './kind-of-program.ts';

const formats: Readonly<Record<string, string>> = {
  '.yml': 'yaml',
  '.yaml': 'yaml',
  '.toml': 'toml',
  '.json': 'json',
  '.ini': 'ini',
  '.cfg': 'ini',
};

/** A folder with more files of these formats holds data or code. */
const maxInFolder = 5;

/**
 * The files that Compose mounts into published images, by the ID of their reader. These are settings whatever they are
 * called, as `homeserver.yaml` is.
 */
export function mountedSettings(programs: readonly Program[], files: Files): Map<string, string[]> {
  const paths = programs
    .filter(({ format, folder }) => format === 'compose' && folder === null)
    .flatMap((program) => settingsOf(program, files));
  return Map.groupBy(new Set(paths), (path) => formats[extname(path)] ?? '');
}

function settingsOf(program: Program, files: Files): string[] {
  const role = kindOfProgram(program);
  if (role === 'redis' || role === 'sentinel') return [];
  return program.mounts.flatMap(({ kind, source }) => {
    if (kind !== 'bind' || source === null || /^(?:[/~$]|\.\.?(?:\/|$))/.test(source)) return [];
    if (extname(source) in formats) return source;
    return role === 'application' ? inFolder(source, files) : [];
  });
}

function inFolder(folder: string, { paths }: Files): string[] {
  const names = paths
    .flatMap((path) => (path.startsWith(`${folder}/`) ? path.slice(folder.length + 1) : []))
    .filter((name) => !name.includes('/') && extname(name) in formats && !isTemplateName(name) && !isCopyName(name));
  // Programs keep their state in JSON, too.
  const settings = names.filter((name) => extname(name) !== '.json');
  return names.length > maxInFolder ? [] : settings.map((name) => `${folder}/${name}`);
}
