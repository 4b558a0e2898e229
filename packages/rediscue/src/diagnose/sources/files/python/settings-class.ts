import type { Ask } from '../code/language.ts';
import type { Project } from '../code/project.ts';
import type { Shape } from '../code/shape.ts';
import { type Argument, type Binding, lastName, type Node, type Scope } from '../code/syntax/tree.ts';
import { none, type Value, variableValue } from '../settings/index.ts';
import { fixedText } from '../settings/value.ts';

/** A type, then what it derives from. */
export function lineageOf(scope: Scope, { origins }: Pick<Ask, 'origins'>): Scope[] {
  const found = new Set([scope]);
  for (const each of found)
    if (found.size < 16) for (const base of origins.basesOf(each)) if (base.scope) found.add(base.scope);
  return [...found];
}

/** Derives from pydantic's `BaseSettings`, of either version. */
export const isSettingsClass = (scope: Scope, ask: Pick<Ask, 'origins'>): boolean =>
  scope.kind === 'type' &&
  lineageOf(scope, ask).some((each) =>
    ask.origins.basesOf(each).some(({ path }) => /(?:^|\.)BaseSettings$/.test(path ?? '')),
  );

const givenTo = (given: readonly Argument[], name: string): Node | undefined =>
  given.find(({ key }) => key === name)?.value;

/** `model_config = SettingsConfigDict(…)` or a table, `class Config:`, and arguments of the class. */
export function optionOf(scope: Scope, name: string, ask: Pick<Ask, 'origins'>): Node | null {
  for (const each of lineageOf(scope, ask)) {
    const options = each.names.get('model_config')?.at(-1)?.value;
    const inner = each.names.get('Config')?.at(-1)?.value;
    const found =
      givenTo(each.given, name) ??
      (options?.kind === 'call' ? givenTo(options.given, name) : undefined) ??
      (options?.kind === 'table' ? givenTo(options.entries, name) : undefined) ??
      (inner?.kind === 'type' ? inner.scope.names.get(name)?.at(-1)?.value : undefined);
    if (found) return found;
  }
  return null;
}

const holders = new WeakMap<Project, Map<string, Binding[]>>();

/** Fields of classes by the type that they are of. */
function fieldsOfType(type: string, project: Project): readonly Binding[] {
  const known = holders.get(project);
  if (known) return known.get(type) ?? [];
  const bindings = project.sources
    .flatMap(({ scopes }) => scopes)
    .flatMap((scope) => (scope.kind === 'type' ? [...scope.names.values()].flatMap((each) => each.at(-1) ?? []) : []));
  const made = Map.groupBy(
    bindings.filter((each) => /^[\w.]+$/.test(each.type)),
    (each) => each.type.replace(/^.*\./, ''),
  );
  holders.set(project, made);
  return made.get(type) ?? [];
}

/** The prefix of the variables for a class's fields; null if its fields aren't variables. */
function prefixOf(scope: Scope, ask: Ask, depth = 0): string | null {
  if (isSettingsClass(scope, ask)) return fixedText(ask.value(optionOf(scope, 'env_prefix', ask))) ?? '';
  const [holder, ...others] = depth > 4 ? [] : fieldsOfType(scope.name, ask.project);
  if (!holder || others.length > 0) return null;
  const delimiter = delimiterOf(holder.scope, ask);
  const [name] = delimiter === '' ? [] : variablesOf(holder, ask, depth + 1);
  return name ? name + delimiter : null;
}

function delimiterOf(scope: Scope, ask: Ask, depth = 0): string {
  const own = fixedText(ask.value(optionOf(scope, 'env_nested_delimiter', ask))) ?? '';
  const [holder] = own === '' && depth < 4 ? fieldsOfType(scope.name, ask.project) : [];
  return holder ? delimiterOf(holder.scope, ask, depth + 1) : own;
}

/** The variables that a field is read from, the stronger first. */
function variablesOf(binding: Binding, ask: Ask, depth = 0): string[] {
  const { scope, name, type } = binding;
  if (/^(?:_|model_config$)/.test(name) || /ClassVar\b/.test(type)) return [];
  const prefix = prefixOf(scope, ask, depth);
  if (prefix === null) return [];
  const isExact = fixedText(ask.value(optionOf(scope, 'case_sensitive', ask))) === 'true';
  const spelled = (text: string) => (isExact ? text : text.toUpperCase());
  const aliases = aliasesOf(binding, ask);
  return (aliases.length > 0 ? aliases : [prefix + name]).slice(0, 8).map(spelled);
}

const isField = (node: Node | null): node is Extract<Node, { kind: 'call' }> =>
  node?.kind === 'call' && /^(?:Field|field)$/.test(lastName(node.callee));

function aliasesOf({ value, type, scope, name }: Binding, ask: Ask): string[] {
  const [, written] = /\b(?:validation_alias|alias|env)\s*=\s*["'](\w+)["']/.exec(type) ?? [];
  if (written) return [written];
  for (const key of isField(value) ? ['validation_alias', 'env', 'alias'] : []) {
    const given = isField(value) ? givenTo(value.given, key) : undefined;
    const nodes = given?.kind === 'call' ? given.given.map((each) => each.value) : [given];
    const texts = nodes.flatMap((node) => textsOf(ask.value(node)));
    if (texts.length > 0) return texts;
  }
  // Version 1: `class Config: fields = {"redis_dsn": {"env": ["CACHE_URL", "REDIS_URL"]}}`.
  const fields = optionOf(scope, 'fields', ask);
  const own = fields?.kind === 'table' ? givenTo(fields.entries, name) : undefined;
  return own?.kind === 'table' ? textsOf(ask.value(givenTo(own.entries, 'env'))) : [];
}

const textsOf = (value: Value): string[] =>
  (value.kind === 'list' ? value.items : [value]).flatMap((each) => fixedText(each) ?? []);

/** The default of a field: `Field("x")`, `field(default_factory=lambda: …)`, or the value. */
function defaultOf(value: Node | null, ask: Ask): Value {
  if (!isField(value)) return ask.value(value);
  const given = givenTo(value.given, 'default') ?? value.given.find(({ key }) => key === null)?.value;
  if (given) return ask.value(given);
  const made = givenTo(value.given, 'default_factory') ?? givenTo(value.given, 'factory');
  return made?.kind === 'function' ? ask.value(made.scope.returns[0]) : none;
}

/** A field of a class of settings is a variable of the environment. */
export function declared(binding: Binding, ask: Ask): Shape | null {
  const { scope, value, from } = binding;
  if (scope.kind !== 'type' || value?.kind === 'function' || value?.kind === 'type') return null;
  if (ask.origins.of({ kind: 'name', name: binding.type, scope, from, to: from, source: scope.source })?.scope)
    return null;
  const names = variablesOf(binding, ask);
  const given = defaultOf(value, ask);
  if (names.length === 0) return isField(value) ? given : null;
  // A default that asks the environment for the same variable says no more than the field itself.
  const own = given.kind === 'variable' && names.includes(given.name) ? given.otherwise : given;
  const place = scope.source.at({ from });
  return names.reduceRight<Value>(
    (otherwise, name) => variableValue(name, place, otherwise),
    own.kind === 'unknown' ? none : own,
  );
}
