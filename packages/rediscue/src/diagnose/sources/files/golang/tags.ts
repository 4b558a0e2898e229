import type { Project } from '../code/project.ts';
import type { Source } from '../code/syntax/tree.ts';
import { type Meaning, meaningOf, textValue, type Value, variableValue } from '../settings/index.ts';

/** A struct field whose tag names an environment variable and its default. */
export interface TaggedField {
  field: string;
  owner: string;
  value: Value;
  meaning: Meaning | null;
}

/** Reads `env:"REDIS_ADDR" envDefault:"localhost:6379"` and the spellings of other libraries. */
export function tagsOf(source: Source, prefixes: ReadonlyMap<string, string>): TaggedField[] {
  return source.scopes.flatMap((scope) => {
    if (scope.kind !== 'type') return [];
    const prefix = prefixes.get(scope.name) ?? '';
    return [...scope.names].flatMap(([field, [binding]]): TaggedField[] => {
      const [tag] = binding?.annotations ?? [];
      const pairs = tag?.kind === 'text' ? pairsIn(tag.text) : new Map<string, string>();
      const variable = variableIn(pairs);
      if (!tag || !variable) return [];
      const place = source.at(tag);
      const name = `${prefix}${variable.name}`;
      const fallback = variable.fallback ?? pairs.get('envDefault') ?? pairs.get('env-default') ?? pairs.get('default');
      const value = variableValue(name, place, fallback === undefined ? undefined : textValue(fallback, place));
      return [{ field, owner: scope.name, value, meaning: meaningOf(name) ?? meaningOf(`${scope.name}.${field}`) }];
    });
  });
}

const known = new WeakMap<Project, ReadonlyMap<string, string>>();

export function prefixesIn(project: Project): ReadonlyMap<string, string> {
  return known.getOrInsertComputed(project, () => prefixesOf(project.sources));
}

/** `Redis RedisConfig` with `envPrefix:"REDIS_"`: the prefix of the type's own variables. */
function prefixesOf(sources: readonly Source[]): Map<string, string> {
  const prefixes = new Map<string, string>();
  for (const { scopes } of sources)
    for (const { kind, names } of scopes)
      for (const [field, [binding]] of kind === 'type' ? names : []) {
        const [tag] = binding?.annotations ?? [];
        const prefix = tag?.kind === 'text' ? prefixIn(pairsIn(tag.text)) : null;
        const type = binding?.type === 'struct' ? field : (binding?.type.replace(/^.*[*.]/, '') ?? '');
        // A type that is used with two prefixes has no known prefix.
        if (prefix !== null && type !== '')
          prefixes.set(type, prefixes.has(type) && prefixes.get(type) !== prefix ? '' : prefix);
      }
  return prefixes;
}

const pairsIn = (tag: string): Map<string, string> =>
  new Map(
    [...tag.slice(0, 2_000).matchAll(/([\w-]+):"((?:[^"\\]|\\.)*)"/g)].map(([, key = '', value = '']) => [key, value]),
  );

const prefixIn = (pairs: ReadonlyMap<string, string>): string | null =>
  pairs.get('envPrefix') ?? pairs.get('env-prefix') ?? /prefix=(\w+)/.exec(pairs.get('env') ?? '')?.[1] ?? null;

function variableIn(pairs: ReadonlyMap<string, string>): { name: string; fallback: string | undefined } | null {
  const mapped = pairs.get('mapstructure');
  const text =
    pairs.get('env') ?? pairs.get('envconfig') ?? (/^[A-Z][A-Z0-9_]+$/.test(mapped ?? '') ? mapped : undefined);
  if (text === undefined) return null;
  const [name = '', ...options] = text.split(',').map((part) => part.trim());
  const fallback = options.find((option) => option.startsWith('default='))?.slice(8);
  return /^[A-Za-z_]\w*$/.test(name) ? { name: pairs.has('env') ? name : name.toUpperCase(), fallback } : null;
}
