import type { ClientLibrary } from '../../clients/types.ts';
import { type ClientPart, orElse, textValue, type Value, variablesIn } from '../settings/index.ts';
import { withAddress } from './client-uses.ts';
import { type Call, type Node, placeOf, type Source } from './syntax/tree.ts';

/** One of several ways in which a client may be set up to connect. */
interface ConnectionForm {
  library: ClientLibrary;
  parts: ClientPart[];
  isOpen?: boolean;
}

/**
 * Joins clients of which a condition picks one for a name, field or function. A fixed address is then only the fallback
 * of the others. With several fixed ones, none is known to apply.
 */
export function joinAlternatives(source: Source, clients: Map<Node, ConnectionForm>): void {
  for (const group of alternativesIn(source)) {
    const ways = [...new Set(group)].flatMap((node) => {
      const client = clients.get(node);
      if (!client) return [];
      const parts = client.isOpen ? client.parts : withAddress(client.parts, client.library, placeOf(node));
      return parts.length > 0 ? [{ node, parts }] : [];
    });
    const fixed = ways.filter(({ parts }) => !parts.some(({ value }) => variablesIn(value).length > 0));
    if (ways.length < 2 || fixed.length === 0) continue;
    for (const { node } of fixed) clients.delete(node);
    const [only, ...others] = fixed;
    const address = only && others.length === 0 ? addressOf(only.parts) : null;
    for (const { node, parts } of ways)
      Object.assign(clients.get(node) ?? {}, {
        parts: parts.map((part) =>
          part.setting === 'URL' && address ? { ...part, value: orElse(part.value, address, 'unset') } : part,
        ),
      });
  }
}

function alternativesIn({ scopes, tables, stores }: Source): Call[][] {
  const groups = scopes.flatMap(({ names, returns }) => [
    ...[...names.values()].map((bindings) => bindings.flatMap(({ value }) => value ?? [])),
    returns,
  ]);
  const values = [...tables.flatMap(({ entries }) => entries), ...stores].map(({ value }) => [value]);
  return [...groups, ...values]
    .map((nodes) => nodes.slice(0, 32).flatMap((node) => waysOf(node)))
    .filter(({ length }) => length > 1);
}

/** The calls that an expression may come from: `a ? new Redis(a) : new Redis().on(…)`. */
function waysOf(node: Node, depth = 0): Call[] {
  if (depth > 24) return [];
  if (node.kind === 'either') return [...waysOf(node.met, depth + 1), ...waysOf(node.unmet, depth + 1)];
  if (node.kind === 'first') return node.values.slice(0, 8).flatMap((each) => waysOf(each, depth + 1));
  if (node.kind !== 'call') return [];
  const inner = node.callee.kind === 'member' ? waysOf(node.callee.of, depth + 1) : [];
  return [...inner, node];
}

const fixedIn = (
  parts: readonly ClientPart[],
  setting: ClientPart['setting'],
): Extract<Value, { kind: 'text' }> | null => {
  const value = parts.find((part) => part.setting === setting)?.value;
  return value?.kind === 'text' ? value : null;
};

/** A fixed address as one text; null where a part is not fixed. */
function addressOf(parts: readonly ClientPart[]): Value | null {
  const url = fixedIn(parts, 'URL');
  const host = fixedIn(parts, 'HOST');
  if (url || !host) return url;
  const text = (setting: ClientPart['setting']): string => fixedIn(parts, setting)?.text ?? '';
  const password = text('PASSWORD');
  const login = password === '' ? '' : `${encodeURIComponent(text('USERNAME'))}:${encodeURIComponent(password)}@`;
  const scheme = text('TLS') === 'true' ? 'rediss' : 'redis';
  const database = text('DB') === '' ? '' : `/${text('DB')}`;
  return textValue(`${scheme}://${login}${host.text}:${text('PORT') || '6379'}${database}`, host.place);
}
