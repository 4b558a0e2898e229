import type { Evaluator } from '../code/evaluate.ts';
import { type Binding, type Call, lastName, type Source } from '../code/syntax/tree.ts';
import type { Use } from '../reading.ts';
import {
  meaningBeside,
  meaningOf,
  none,
  textValue,
  usesOfSetting,
  type Value,
  variableValue,
} from '../settings/index.ts';

const attributes = /^(?:arg|clap|structopt|envconfig)$/;

/**
 * Fields that are filled from the environment: `#[arg(env = "REDIS_URL", default_value = "…")]` of clap,
 * `#[envconfig(from = "REDIS_URL")]`, and those of a struct that envy, figment or config reads.
 */
export function usesOfFields(source: Source, own: Evaluator): Use[] {
  return source.scopes.flatMap((scope) => {
    if (scope.kind !== 'type') return [];
    const prefix = readsAll(source, own, scope.name);
    return [...scope.names].flatMap(([field, [binding]]): Use[] => {
      const value = binding && (attributed(binding, own) ?? named(binding, prefix));
      const meaning =
        value?.kind === 'variable' ? (meaningOf(value.name) ?? meaningOf(`${scope.name}.${field}`)) : null;
      return value && meaning ? usesOfSetting(meaningBeside(meaning, value), value, null) : [];
    });
  });
}

function attributed({ name, annotations }: Binding, own: Evaluator): Value | null {
  for (const annotation of annotations) {
    if (annotation.kind !== 'call' || !attributes.test(lastName(annotation.callee))) continue;
    const place = annotation.source.at(annotation);
    const given = (keys: RegExp) => annotation.given.find(({ key }) => keys.test(key ?? ''))?.value;
    const isBare = annotation.given.some(({ key, value }) => key === null && lastName(value) === 'env');
    const variable = own.value(given(/^(?:env|from)$/));
    const spelled = isBare ? textValue(name.toUpperCase(), place) : variable;
    if (spelled.kind === 'text')
      return variableValue(spelled.text, spelled.place, own.value(given(/^default(?:_value(?:_t)?)?$/)));
  }
  return null;
}

const named = ({ name, from, scope }: Binding, prefix: string | null): Value | null =>
  prefix === null ? null : variableValue(`${prefix}${name}`.toUpperCase(), scope.source.at({ from }), none);

/** The prefix of the variables for a struct's fields; null if the struct isn't read from the environment. */
function readsAll(source: Source, own: Evaluator, type: string): string | null {
  if (!new RegExp(`Deserialize[^{;]{0,400}\\bstruct\\s+${type}\\b`).test(source.text)) return null;
  const call = own.project.callsOf('from_env').find((each) => isFor(each, type));
  if (!call) return withinAll(source, own, type);
  const { callee } = call;
  const before = callee.kind === 'member' && callee.of.kind === 'call' ? own.value(callee.of.given[0]?.value) : none;
  return before.kind === 'text' ? before.text : '';
}

const crateOf = (file: string): string => file.replace(/(?:^|\/)src\/.*$/s, '');
const isIn = ({ source }: Call, crate: string): boolean => crateOf(source.file) === crate;

/** figment's `Env::prefixed("SHOP_")` and config's `Environment::with_prefix("shop").separator("__")`. */
function withinAll({ file }: Source, { project }: Evaluator, type: string): string | null {
  const crate = crateOf(file);
  const textOf = (name: string, owner: RegExp): string | null => {
    const call = project
      .callsOf(name)
      .find((each) => isIn(each, crate) && each.callee.kind === 'member' && owner.test(lastName(each.callee.of)));
    const text = call?.given[0]?.value;
    return text?.kind === 'text' ? text.text : null;
  };
  const figment = textOf('prefixed', /^Env$/);
  const config = textOf('with_prefix', /^Environment$/);
  if (figment === null && config === null) return null;
  const [separator] = [...project.callsOf('separator'), ...project.callsOf('split')].flatMap(({ given: [first] }) =>
    first?.value.kind === 'text' && /^_+$/.test(first.value.text) ? [first.value.text] : [],
  );
  const prefix = figment ?? `${config}${separator ?? '_'}`;
  const holder = project.sources
    .flatMap(({ scopes }) => scopes.flatMap(({ kind, names }) => (kind === 'type' ? [...names] : [])))
    .find(([, [binding]]) => new RegExp(`\\b${type}\\b`).test(binding?.type ?? ''));
  return holder ? `${prefix}${holder[0]}${separator ?? '_'}` : prefix;
}

/** `envy::from_env::<Settings>()`, or without the type, which a function or a variable has then. */
function isFor({ callee, source, to }: Call, type: string): boolean {
  const text = source.text.slice(Math.max(0, callee.from - 200), to);
  return /\benvy\b/.test(text) && new RegExp(`\\b${type}\\b`).test(text);
}
