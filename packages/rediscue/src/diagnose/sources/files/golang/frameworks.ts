import type { Ask } from '../code/language.ts';
import type { Project } from '../code/project.ts';
import type { Shape } from '../code/shape.ts';
import type { Call, Node, Table } from '../code/syntax/tree.ts';
import { none, orElse, textValue, unknown, type Value, variableValue } from '../settings/index.ts';
import { fixedText, isNoPort } from '../settings/value.ts';

/** A command-line flag or a settings key, with its default. */
export interface NamedValue {
  name: string;
  value: Value;
}

/**
 * `flag.String(name, default, usage)`, with a letter (`StringP`), into a variable (`StringVar`); null for other calls.
 */
export function flagOf({ given }: Call, path: string, ask: Ask): NamedValue | null {
  const match = /\.(?:String|Int|Bool|Uint|Int64|StringSlice|StringArray)(Var)?(P)?$/.exec(path);
  if (!match) return null;
  const at = match[1] ? 1 : 0;
  const behind = at + (match[2] ? 2 : 1);
  const name = fixedText(ask.value(given[at]?.value));
  if (name === null || given.length < behind + 2) return null;
  const value = ask.value(given[behind]?.value);
  return { name, value: /port$/i.test(name) && isNoPort(fixedText(value)) ? unknown : value };
}

/** `&cli.StringFlag{Name: "redis-addr", Value: "localhost:6379", EnvVars: []string{"REDIS_ADDR"}}`. */
export function cliFlag({ entries }: Table, ask: Ask): NamedValue | null {
  const given = new Map(entries.flatMap(({ key, value }) => (key === null ? [] : [[key, value] as const])));
  const name = fixedText(ask.value(given.get('Name')));
  const fixed = ask.value(given.get('Value'));
  const variables = ['EnvVars', 'EnvVar', 'Sources'].flatMap((key) => textsIn(ask.value(given.get(key))));
  const value = variables.reduceRight<Value>(
    (otherwise, { text, place }) => variableValue(text, place, otherwise),
    fixed,
  );
  return name === null ? null : { name: variables[0]?.text ?? name, value };
}

function textsIn(value: Value): Extract<Value, { kind: 'text' }>[] {
  if (value.kind === 'list') return value.items.flatMap(textsIn);
  return value.kind === 'text' ? value.text.split(',').map((text) => ({ ...value, text: text.trim() })) : [];
}

/** The defaults and variables that a project gives its viper keys. */
class Viper {
  readonly #project: Project;
  readonly #defaults = new Map<string, Node>();
  readonly #bound = new Map<string, string[]>();
  readonly #prefix: string;

  constructor(project: Project) {
    this.#project = project;
    for (const { given } of project.callsOf('SetDefault')) {
      const key = textAt(given[0]?.value);
      if (key !== null && given[1]) this.#defaults.set(key.toLowerCase(), given[1].value);
    }
    for (const { given } of project.callsOf('BindEnv')) {
      const [key, ...names] = given.map(({ value }) => textAt(value));
      if (key)
        this.#bound.set(
          key.toLowerCase(),
          names.flatMap((name) => name ?? []),
        );
    }
    this.#prefix = textAt(project.callsOf('SetEnvPrefix')[0]?.given[0]?.value) ?? '';
  }

  get hasDefaults(): boolean {
    return this.#defaults.size > 0;
  }

  /** The variables of a key, then its default. */
  valueOf(key: Extract<Value, { kind: 'text' }>, ask: Ask): Value {
    const own = key.text.toLowerCase();
    const fixed = this.#defaults.has(own) ? ask.value(this.#defaults.get(own)) : none;
    const names = new Set([...(this.#bound.get(own) ?? []), ...this.#automatic(key.text)]);
    const value = [...names].reduceRight<Value>((otherwise, name) => variableValue(name, key.place, otherwise), fixed);
    return value.kind === 'none' ? unknown : orElse(value, none);
  }

  #automatic(key: string): string[] {
    if (this.#project.callsOf('AutomaticEnv').length === 0) return [];
    const name = (this.#prefix === '' ? key : `${this.#prefix}_${key}`).toUpperCase();
    const plain = this.#project.callsOf('SetEnvKeyReplacer').length > 0 ? name.replace(/[.-]/g, '_') : name;
    return /^\w+$/.test(plain) ? [plain] : [];
  }
}

const textAt = (node: Node | undefined): string | null => (node?.kind === 'text' ? node.text : null);
const vipers = new WeakMap<Project, Viper>();

export function viperOf(project: Project): Viper {
  return vipers.getOrInsertComputed(project, () => new Viper(project));
}

/** Flags, and settings by their keys: `viper.GetString("redis.addr")`. */
export function known(call: Call, path: string, ask: Ask): Shape | null {
  const flag = flagOf(call, path, ask);
  if (flag) return flag.value;
  if (path === 'net.JoinHostPort') {
    const [host, port] = call.given;
    const parts = [host?.value, port?.value].map((each) => ask.value(each));
    return {
      kind: 'joined',
      parts: [parts[0] ?? unknown, textValue(':', call.source.at(call)), parts[1] ?? unknown],
      place: call.source.at(call),
    };
  }
  // An address and an error.
  if (path === 'url.Parse')
    return {
      kind: 'items',
      items: [{ kind: 'address', of: ask.value(call.given[0]?.value) }, unknown],
      place: call.source.at(call),
    };
  // The scheme is taken off there.
  if (/^strings\.(?:TrimPrefix|TrimLeft|Replace|ReplaceAll)$/.test(path)) {
    const value = ask.value(call.given[0]?.value);
    return value.kind === 'variable' ? { ...value, isCut: true } : value;
  }
  if (!/^(?:viper|v|vp|config|conf|cfg)\.Get(?:String|Int|Bool|StringSlice)?$/.test(path)) return null;
  const viper = viperOf(ask.project);
  const key = ask.value(call.given[0]?.value);
  return key.kind === 'text' && (/^(?:viper|v|vp)\./.test(path) || viper.hasDefaults) ? viper.valueOf(key, ask) : null;
}
