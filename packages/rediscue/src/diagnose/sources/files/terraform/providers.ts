import { dirname, join } from 'node:path/posix';
import type { FilePlace, ObjectOf } from '../../../../facts/index.ts';
import type { Files } from '../reading.ts';
import { type Expression, parseHcl } from './hcl/index.ts';
import { type Module, placeAt } from './modules.ts';

/** The providers of each module: those that `required_providers` names, and those that its resources imply. */
export function providersOf(modules: readonly Module[], files: Files): ObjectOf<'terraform-provider'>[] {
  const locks = new Map<string, Map<string, string>>();
  return modules.flatMap((module) => {
    const { folder } = module;
    const locked = lockOf(folder, files, locks);
    const object = (
      name: string,
      place: FilePlace,
      source: string | null,
      version: string | null,
    ): ObjectOf<'terraform-provider'> => ({
      kind: 'terraform-provider',
      name: `${folder}:${name}`,
      place,
      data: { name, version, locked: locked.get(source ?? `hashicorp/${name}`) ?? null },
    });
    const named = [...module.required].map(([name, { expression, place }]) =>
      // Before 0.13 only a version stood there.
      object(name, place, textOf(expression, 'source'), literalText(expression) ?? textOf(expression, 'version')),
    );
    const implied = new Map(
      module.resources
        .filter(({ block }) => !block.body.attributes.some(({ name }) => name === 'provider'))
        .map((resource) => [familyOf(resource), resource]),
    );
    const others = [...implied]
      .filter(([name]) => !module.required.has(name))
      .map(([name, { block, source }]) => {
        const older = module.providers
          .find((provider) => provider.name === name)
          ?.block.body.attributes.find((each) => each.name === 'version')?.value;
        return object(name, placeAt(source, block.from), null, older ? literalText(older) : null);
      });
    return [...named, ...others];
  });
}

/** Name of the provider that a resource takes where it names none. */
const familyOf = ({ type }: { type: string }): string => type.split('_')[0] ?? '';

const literalText = (expression: Expression): string | null =>
  expression.kind === 'literal' && typeof expression.value === 'string' ? expression.value : null;

function textOf(expression: Expression, key: string): string | null {
  if (expression.kind !== 'object') return null;
  const entry = expression.entries.find((each) => each.key.kind === 'literal' && each.key.value === key)?.value;
  return entry ? literalText(entry) : null;
}

/** Exact versions of the nearest lock file: source → version. */
function lockOf(folder: string, files: Files, known: Map<string, Map<string, string>>): Map<string, string> {
  const before = known.get(folder);
  if (before) return before;
  const versions = new Map<string, string>();
  known.set(folder, versions);
  const text = files.text(folder === '.' ? '.terraform.lock.hcl' : join(folder, '.terraform.lock.hcl'));
  if (text === null) {
    if (folder === '.' || folder === '/') return versions;
    const above = lockOf(dirname(folder), files, known);
    known.set(folder, above);
    return above;
  }
  for (const { type, labels, body } of parseHcl(text).body.blocks) {
    const version = body.attributes.find(({ name }) => name === 'version')?.value;
    const source = labels[0]?.replace(/^registry\.[^/]+\//, '');
    if (type === 'provider' && source !== undefined && version?.kind === 'literal')
      versions.set(source, String(version.value));
  }
  return versions;
}
