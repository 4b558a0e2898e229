import type { Shape } from '../code/shape.ts';
import type { EnvProgram, Files, FolderVariables, Variable } from '../reading.ts';
import { applicationOf } from './paths.ts';
import { readYaml } from './rails-yaml.ts';

const readBy: EnvProgram = {
  name: 'Figaro',
  syntax: 'ruby',
  order: ['mode', 'base'],
  mode: { variable: 'RAILS_ENV', usual: 'development' },
};

/** The variables that Figaro sets: those at the top of its file, and those of each environment. */
export function figaroVariables(file: string, files: Files): FolderVariables[] {
  const { shape } = readYaml(file, files.text(file) ?? '', (name) => name);
  if (shape.kind !== 'table') return [];
  const sections = [...shape.entries].filter(([name]) => /^(?:development|production|staging)$/.test(name));
  return [[null, shape] as const, ...sections].map(([variant, section]) => ({
    file,
    folder: applicationOf(file),
    variant,
    readBy,
    variables: variablesOf(section),
  }));
}

const variablesOf = (section: Shape): Variable[] =>
  [...(section.kind === 'table' ? section.entries : [])].flatMap(([name, value]) =>
    value.kind === 'text' ? { name, value: value.text, place: value.place } : [],
  );
