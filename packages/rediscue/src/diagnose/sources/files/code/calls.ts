import { joinedValue, none, orElse, textValue, unknown, type Value, variableValue } from '../settings/index.ts';
import { either } from './choices.ts';
import type { Ask, Reader } from './language.ts';
import { applyMethod } from './methods.ts';
import { asValue, type Shape } from './shape.ts';
import { type Call, placeOf, type Scope } from './syntax/tree.ts';

interface AskOfCalls extends Ask {
  /** Clients that calls make. */
  readonly made: ((call: Call) => Shape | null) | null;
  /** The value of a function of the project. */
  followed(call: Call, path: string): Shape;
  /** What a function returns; null for none. */
  resultOf(scope: Scope | null): Shape | null;
}

/** Evaluates `"redis://%s:%d"` or `{}` with its arguments. The format may also be the method's receiver. */
function formatted({ given, ...call }: Call, ask: Ask): Value {
  const isMethod = call.callee.kind === 'member' && call.callee.of.kind === 'text';
  const text = ask.value(isMethod && call.callee.kind === 'member' ? call.callee.of : given[0]?.value);
  const rest = isMethod ? given : given.slice(1);
  if (text.kind !== 'text' || text.text.length > 500) return unknown;
  let index = 0;
  const parts = text.text.split(/(%[-+# 0]*\d*(?:\.\d+)?[a-zA-Z%]|\{\w*\})/).map((piece): Value => {
    if (piece === '%%') return { ...text, text: '%' };
    if (!/^(?:%.*[a-zA-Z]|\{\w*\})$/.test(piece)) return { ...text, text: piece };
    const name = /^\{([a-z_]\w*)\}$/i.exec(piece)?.[1];
    const value =
      name === undefined
        ? rest[index++]?.value
        : (rest.find(({ key }) => key === name)?.value ?? {
            kind: 'name' as const,
            name,
            scope: call.scope,
            from: call.from,
            to: call.to,
            source: call.source,
          });
    return /^%[^svd]$/.test(piece) ? unknown : ask.value(value);
  });
  return joinedValue(parts, text.place);
}

/** The variable that a call reads from the environment. `block` is the fallback if the variable isn't set. */
function variableRead(call: Call, { key, otherwise, usual }: Reader, block: Shape | null, ask: Ask): Shape {
  const named = call.given[key];
  const name = named || usual === undefined ? ask.value(named?.value) : textValue(usual, placeOf(call));
  if (name.kind !== 'text' || name.text === '') return unknown;
  const given =
    call.given.find((each) => each.key === 'default') ?? (otherwise === undefined ? undefined : call.given[otherwise]);
  const read = ask.language.read?.(call, name.text, ask) ?? { name: name.text, otherwise: asValue(block ?? none) };
  return orElse(variableValue(read.name, name.place), given ? ask.value(given.value) : read.otherwise, 'unset');
}

/** The result of a call: a variable that it reads, a client, or the return value of a project's function. */
export function called(ask: AskOfCalls, call: Call): Shape {
  const path = ask.origins.calledPath(call);
  const [first, second] = call.given;
  const reader = Object.hasOwn(ask.language.readers, path) ? ask.language.readers[path] : undefined;
  if (reader) return variableRead(call, reader, ask.resultOf(call.block?.scope ?? null), ask);
  if (ask.language.first?.test(path))
    return call.given
      .map(({ value }) => ask.value(value))
      .reduceRight<Value>((otherwise, each) => either(each, otherwise, 'empty'), none);
  if (ask.language.formats?.test(path)) return formatted(call, ask);
  const known = ask.language.known?.(call, path, ask);
  if (known) return known;
  const [only, ...more] = call.given;
  if (ask.language.lists?.test(path) && !(only?.value.kind === 'call' && more.length === 0))
    return {
      kind: 'items',
      items: call.given.slice(0, 100).map(({ value }) => ask.shape(value)),
      place: placeOf(call),
    };
  if (ask.language.passing.test(path) && first) return ask.shape(first.value);
  const made = ask.made?.(call);
  if (made) return made;
  const followed = ask.followed(call, path);
  if (followed.kind !== 'unknown' || call.callee.kind !== 'member') return followed;
  const named = call.given.filter(({ key, isSpread }) => key !== null || isSpread);
  const values = [first, second].flatMap((each) => (each && !named.includes(each) ? [ask.handed(each.value)] : []));
  if (named.length > 0) values.push(ask.table({ ...call, entries: named }));
  return applyMethod(ask.shape(call.callee.of), call.callee.name, values, ask.resultOf(call.block?.scope ?? null));
}
