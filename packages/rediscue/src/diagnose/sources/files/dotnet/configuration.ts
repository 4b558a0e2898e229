import type { FilePlace } from '../../../../facts/index.ts';
import type { Ask } from '../code/language.ts';
import type { Project } from '../code/project.ts';
import type { Shape } from '../code/shape.ts';
import { type Binding, type Call, lastName, type Node, placeOf, type Scope } from '../code/syntax/tree.ts';
import { none, orElse, textValue, type Value, variableValue } from '../settings/index.ts';
import { fixedText } from '../settings/value.ts';
import type { Settings } from './appsettings.ts';
import { variableOfKey } from './keys.ts';

const maxDepth = 12;
/** Names by which code has the whole configuration. */
const whole = /^_?\w*(?:configuration|config|cfg)$/i;
const wholeType = /\bIConfiguration(?:Root|Manager|Builder)?\b|\bConfigurationManager\b/;
const wrapper = /^(?:IOptions(?:Snapshot|Monitor)?|Task|Lazy)<(.+)>\??$/;

/** A key that code asks for. `isNeeded`: it has no default there. */
export interface RequestedKey {
  key: string;
  place: FilePlace;
  isNeeded: boolean;
}

/** Reads `configuration["Redis:Host"]` and classes that settings are bound to, such as `options.Value.Host`. */
export class Configuration {
  readonly #settings: Settings;
  /** Keys that code asks for, in lower case. */
  readonly asked: Map<string, RequestedKey>;
  #sections: { of: Project; byType: Map<string, string> } | null = null;

  constructor(settings: Settings, asked: Map<string, RequestedKey>) {
    this.#settings = settings;
    this.asked = asked;
  }

  /** The value of a member, an item or a call; null if it isn't a setting. */
  valueAt(node: Node, ask: Ask): Shape | null {
    if (node.kind === 'call') return this.#called(node, ask);
    if (node.kind !== 'member' && node.kind !== 'item') return null;
    if (node.kind === 'item') {
      const section = this.#sectionAt(node.of, ask, 0);
      const name = section === null ? null : fixedText(ask.value(node.key));
      return section === null || name === null ? null : this.#value(below(section, name), placeOf(node), none);
    }
    if (
      node.name === 'Value' &&
      node.of.kind === 'call' &&
      /^Get(?:Required)?Section$/.test(lastName(node.of.callee))
    ) {
      const key = this.#sectionAt(node.of, ask, 0);
      return key ? this.#value(key, placeOf(node), none) : null;
    }
    const owner = this.#objectAt(node.of, ask, 0);
    if (owner === null || /^(?:Value|CurrentValue)$/.test(node.name)) return null;
    const field = fieldOf(owner.type, node.name, ask.project);
    return this.#value(below(owner.key, node.name), placeOf(node), field?.value ? ask.value(field.value) : none);
  }

  /** `ConnectionStrings:cache`, for a client that is given the name alone. */
  connection(name: string, place: FilePlace): Value {
    return this.#value(below('ConnectionStrings', name), place, none);
  }

  #called(call: Call, ask: Ask): Shape | null {
    const { callee, given } = call;
    const name = lastName(callee);
    if (callee.kind !== 'member' || !/^(?:GetConnectionString|GetValue|Get)$/.test(name)) return null;
    const section = this.#sectionAt(callee.of, ask, 0);
    if (section === null) return null;
    const [first, second] = given.map(({ value }) => value);
    if (name === 'Get')
      return section === '' || !/^(?:string|int|bool)$/.test(typeArgument(call))
        ? null
        : this.#value(section, placeOf(call), none);
    const key = fixedText(ask.value(first));
    if (key === null) return null;
    const within = name === 'GetConnectionString' ? below(section, 'ConnectionStrings') : section;
    return this.#value(below(within, key), placeOf(call), second ? ask.value(second) : none);
  }

  /** The variable that sets the key, then the files, then what the code falls back to. */
  #value(key: string, place: FilePlace, otherwise: Value): Value {
    const isNeeded = otherwise.kind === 'none';
    this.asked.set(key.toLowerCase(), this.asked.get(key.toLowerCase()) ?? { key, place, isNeeded });
    const set = this.#settings.get(key.toLowerCase());
    return set
      ? variableValue(variableOfKey(set.key), place, textValue(set.text, set.place))
      : orElse(variableValue(variableOfKey(key), place), otherwise, 'unset');
  }

  /** The key of a section; empty for the whole configuration, null for other nodes. */
  #sectionAt(node: Node | undefined, ask: Ask, depth: number): string | null {
    if (!node || depth > maxDepth) return null;
    if (node.kind === 'call') {
      const name = lastName(node.callee);
      const of = node.callee.kind === 'member' ? node.callee.of : undefined;
      if (!/^Get(?:Required)?Section$/.test(name)) return name === 'Build' && !node.given[0] ? '' : null;
      const outer = this.#sectionAt(of, ask, depth + 1);
      const key = outer === null ? null : fixedText(ask.value(node.given[0]?.value));
      return outer === null || key === null ? null : below(outer, key);
    }
    if (node.kind !== 'name' && node.kind !== 'member') return null;
    const binding = node.kind === 'name' ? bindingOf(node.name, node.scope) : undefined;
    const known = binding?.value ? this.#sectionAt(binding.value, ask, depth + 1) : null;
    return known ?? (whole.test(lastName(node)) || wholeType.test(binding?.type ?? '') ? '' : null);
  }

  /** The object that a section is bound to: its key and its type. */
  #objectAt(node: Node | undefined, ask: Ask, depth: number): { key: string; type: string } | null {
    const type = depth > maxDepth || !node ? '' : typeAt(node, ask.project, 0);
    const key = type === '' ? undefined : this.#sectionsIn(ask).get(type);
    if (key !== undefined) return { key, type };
    if (node?.kind !== 'member' || type === '') return null;
    const owner = this.#objectAt(node.of, ask, depth + 1);
    return owner && { key: below(owner.key, node.name), type };
  }

  /** Sections by the types that they are bound to. */
  #sectionsIn(ask: Ask): Map<string, string> {
    const { project } = ask;
    if (this.#sections?.of === project) return this.#sections.byType;
    const byType = new Map<string, string>();
    this.#sections = { of: project, byType };
    const add = (type: string, key: string | null) => {
      if (type !== '' && key !== null && !byType.has(type)) byType.set(type, key);
    };
    for (const call of project.callsOf('Configure'))
      add(typeArgument(call), this.#sectionAt(call.given.at(-1)?.value, ask, 0));
    for (const call of project.callsOf('Get')) add(typeArgument(call), this.#sectionAt(receiver(call), ask, 0));
    for (const call of project.callsOf('BindConfiguration'))
      add(optionsType(call), fixedText(ask.value(call.given[0]?.value)));
    for (const call of project.callsOf('Bind')) {
      const last = call.given.at(-1)?.value;
      const section = this.#sectionAt(receiver(call), ask, 0);
      if (section === null) add(optionsType(call), this.#sectionAt(last, ask, 0));
      else if (last) {
        const key = call.given.length > 1 ? fixedText(ask.value(call.given[0]?.value)) : '';
        add(typeAt(last, project, 0), key === null ? null : below(section, key));
      }
    }
    return byType;
  }
}

const below = (key: string, name: string): string => [key, name].filter((each) => each !== '').join(':');
const receiver = ({ callee }: Call): Node | undefined => (callee.kind === 'member' ? callee.of : undefined);

/** `RedisOptions` of `Configure<RedisOptions>(…)`. */
function typeArgument({ callee, source }: Call): string {
  return (
    /^\s*<([\w.<>?\s]{1,200}?)>\s*\(/.exec(source.text.slice(callee.to, callee.to + 220))?.[1]?.replace(/^.*\./, '') ??
    ''
  );
}

/** The same for `AddOptions<RedisOptions>()`, which starts a chain of calls. */
function optionsType(call: Call): string {
  let at: Node | undefined = receiver(call);
  for (let steps = 0; at?.kind === 'call' && steps < maxDepth; steps += 1) {
    if (lastName(at.callee).startsWith('AddOptions')) return typeArgument(at);
    at = receiver(at);
  }
  return '';
}

/** The type of an expression, as far as it is written somewhere; empty for none. */
function typeAt(node: Node, project: Project, depth: number): string {
  if (depth > maxDepth) return '';
  if (node.kind === 'call') {
    if (node.isNew) return lastName(node.callee);
    return /^(?:Get|GetService|GetRequiredService)$/.test(lastName(node.callee)) ? unwrapped(typeArgument(node)) : '';
  }
  if (node.kind === 'member') {
    if (/^(?:Value|CurrentValue)$/.test(node.name)) return typeAt(node.of, project, depth + 1);
    const owner = node.of.kind === 'name' && node.of.name === 'this' ? '' : typeAt(node.of, project, depth + 1);
    return owner === '' ? '' : unwrapped(fieldOf(owner, node.name, project)?.type ?? '');
  }
  const binding = node.kind === 'name' ? bindingOf(node.name, node.scope) : undefined;
  if (!binding) return '';
  if (binding.type !== '' && binding.type !== 'var') return unwrapped(binding.type);
  return binding.value ? typeAt(binding.value, project, depth + 1) : '';
}

function unwrapped(type: string): string {
  const inner = wrapper.exec(type.trim())?.[1];
  return (inner ?? type)
    .trim()
    .replace(/\?$/, '')
    .replace(/^.*[\s.]/, '');
}

function fieldOf(type: string, name: string, project: Project): Binding | undefined {
  for (const { scopes } of project.sources)
    for (const scope of scopes) if (scope.kind === 'type' && scope.name === type) return scope.names.get(name)?.[0];
  return undefined;
}

function bindingOf(name: string, scope: Scope): Binding | undefined {
  for (let at: Scope | null = scope; at !== null; at = at.parent) {
    const found = at.names.get(name);
    if (found) return found.find(({ type }) => type !== '' && type !== 'var') ?? found.at(-1);
  }
  return undefined;
}
