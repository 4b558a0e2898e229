import { anyOf, textValue, unknown, variableValue } from '../settings/index.ts';
import { fixedText } from '../settings/value.ts';
import type { Ask } from './language.ts';
import { applyMethod } from './methods.ts';
import { isOwn, rootOf, typeOf } from './names-of.ts';
import type { Shape } from './shape.ts';
import { lastName, type Node, placeOf, type Scope, type Source } from './syntax/tree.ts';

/** The value of a name that is imported from another file or a package. */
export function imported(ask: Ask, node: Extract<Node, { kind: 'import' }>): Shape {
  const { module, name } = node;
  const own = ask.project.module(module, node.source);
  if (own) return exported(ask, own, name, node);
  return packaged(ask, module, name, node);
}

function exported(ask: Ask, source: Source, name: string, at: Node): Shape {
  const { names } = source.scope;
  const whole = names.get('exports');
  if (name === '*') return whole ? ask.ofBindings(whole) : { kind: 'module', source };
  const own = names.get(name);
  if (own) return ask.ofBindings(own);
  if (whole) {
    const shape = ask.ofBindings(whole);
    return name === 'default' ? shape : memberOf(ask, shape, name, at);
  }
  const home = ask.project.exporterOf(source, name);
  if (home) return exported(ask, home, name, at);
  return name === 'default' ? { kind: 'module', source } : unknown;
}

function packaged(ask: Ask, from: string, name: string, at: Node): Shape {
  return ask.language.packaged?.(from, name, at) ?? { kind: 'package', from, name };
}

/** `of.name` and `of['name']`. */
function memberOf(ask: Ask, of: Shape, name: string, node: Node): Shape {
  if (of.kind === 'environment') return variableValue(name, placeOf(node));
  if (of.kind === 'module') return exported(ask, of.source, name, node);
  if (of.kind === 'package') return packaged(ask, of.from, of.name === '*' ? name : `${of.name}.${name}`, node);
  if (of.kind === 'items') return of.items[Number(name)] ?? unknown;
  return of.kind === 'unknown' ? of : applyMethod(of, name, []);
}

const taken = (shape: Shape, node: Node): Shape => (shape.kind === 'part' ? { ...shape, place: placeOf(node) } : shape);

export function member(ask: Ask, node: Extract<Node, { kind: 'member' }>): Shape {
  const owner = lastName(node.of);
  const path = ask.origins.pathOf(node);
  if (path !== null && ask.language.environment?.test(path)) return { kind: 'environment' };
  const holder = ask.language.importsNames ? ask.origins.of(node.of)?.scope : undefined;
  const members = holder ? ask.origins.membersOf(holder, node.name) : [];
  if (members.length > 0) return ask.ofBindings(members);
  const of = ask.shape(node.of);
  if (of.kind === 'environment' || of.kind === 'module' || of.kind === 'package')
    return memberOf(ask, of, node.name, node);
  if (of.kind === 'address') return taken(applyMethod(of, node.name, []), node);
  if (ask.language.grammar.bareCalls && of.kind !== 'unknown') return applyMethod(of, node.name, []);
  if (of.kind === 'part' || of.kind === 'table') return applyMethod(of, node.name, []);
  const from = rootOf(node);
  if (node.of.kind === 'name' && isOwn.test(node.of.name)) {
    for (let at: Scope | null = from?.scope ?? null; at !== null; at = at.parent) {
      // PHP declares `$host` and reads `$this->host`.
      const own = at.kind === 'type' ? (at.names.get(node.name) ?? at.names.get(`$${node.name}`)) : undefined;
      if (own) return ask.ofBindings(own);
    }
  }
  const declared = from ? ask.project.find(node.name, owner, from.scope.source) : [];
  const value = declared.length > 0 ? ask.ofBindings(declared) : unknown;
  if (value.kind !== 'unknown') return value;
  const named = path === null ? null : ask.language.named?.(path, ask);
  if (named) return named;
  // `ssl.CERT_NONE`, `OpenSSL::SSL::VERIFY_NONE`: constants of libraries that settings are given.
  if (/^(?:CERT|VERIFY)_[A-Z]+$/.test(node.name) || /Verif\w*Mode$/.test(owner))
    return textValue(node.name, placeOf(node));
  const given = field(ask, owner, node.name, from);
  return given.kind === 'unknown' ? (ask.language.opaque?.(node) ?? given) : given;
}

/** `cfg.Redis.Addr`: what any code gives a field of that name, whatever holds it. */
function field(ask: Ask, owner: string, name: string, from: Extract<Node, { kind: 'name' }> | null): Shape {
  const type = from && from.name === owner ? (typeOf(from.name, from.scope) ?? '') : '';
  const keys = [`${owner}.${name}`, ...(type === '' ? [] : [`${type}.${name}`])];
  if (/redis|valkey/i.test(name)) keys.push(`.${name}`);
  for (const key of keys) {
    const nodes = ask.project.fieldsOf(key);
    if (nodes.length === 0 || nodes.length > 8) continue;
    const value = ask.once(key, () => anyOf(nodes.map((each) => ask.value(each))));
    if (value && value.kind !== 'unknown' && value.kind !== 'none') return value;
  }
  return unknown;
}

export function item(ask: Ask, node: Extract<Node, { kind: 'item' }>): Shape {
  const key = fixedText(ask.value(node.key));
  const path = ask.origins.pathOf(node.of);
  if (path !== null && ask.language.environment?.test(path))
    return key === null || key === '' ? unknown : variableValue(key, placeOf(node));
  const of = ask.shape(node.of);
  if (key === null) return unknown;
  const named = of.kind === 'unknown' ? ask.language.named?.(`${path ?? lastName(node.of)}.${key}`, ask) : null;
  if (named) return named;
  if (of.kind === 'environment' || of.kind === 'module' || of.kind === 'package' || of.kind === 'items')
    return memberOf(ask, of, key, node);
  return of.kind === 'table' || of.kind === 'address'
    ? taken(applyMethod(of, '[]', [textValue(key, placeOf(node))]), node)
    : unknown;
}
