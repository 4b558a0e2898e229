import type { ClientSetting, Takes } from '../../clients/types.ts';
import {
  type ClientPart,
  joinedValue,
  meaningOf,
  none,
  textValue,
  unknown,
  type Value,
  variablesIn,
} from '../settings/index.ts';
import { fixedText } from '../settings/value.ts';
import type { Evaluator } from './evaluate.ts';
import { clientParts, serverParts as nodeParts, partFor, partOfUrl, verification, verificationIn } from './options.ts';
import { type Argument, calledPath, isQuoted, lastName, type Node, placeOf } from './syntax/tree.ts';

type Kind = 'text' | 'number' | 'switch' | 'nothing' | 'other';

/** Reads what arguments say of a connection, as the table of libraries describes them. */
export function partsOf(takes: Takes, given: readonly Argument[], own: Evaluator): ClientPart[] {
  const words = takes.split(' ');
  const nodes = given.map(({ value }) => value);
  return words.flatMap((word, index): ClientPart[] => {
    const node = nodes[index];
    const [form = '', list = ''] = word.split(':');
    if (!node || word === '-' || word === '') return [];
    const shape = own.shape(node);
    const formed = own.language.forms?.[word]?.(shape);
    if (formed) return formed;
    const client = clientParts(shape);
    if (client) return client;
    if (word === 'redis_url') return speaksOfRedis(own.value(node)) ? [{ setting: 'URL', value: own.value(node) }] : [];
    // An address that was taken apart: its variable says all.
    if (shape.kind === 'part') return [partOfUrl(shape)];
    if (word === 'verify' || word === 'skip_verify') return verification(word, shape, { around: placeOf(node) });
    if (word === 'tls_params') return verificationIn(shape);
    if (word === 'server') return serverParts(nodes.slice(index), own);
    if (word === 'port_host') return portAndHost(nodes.slice(index), own);
    if (word === 'login') return kindsOf(nodes.slice(index), own);
    if (form === 'all') return nodes.slice(index).map((each) => partFor(list, own.value(each)));
    if (form === 'pair') return [partFor(list, endpoint(node, nodes[index + 1], own))];
    if (form !== 'tls') return nodeParts(form, own.handed(node));
    return [{ setting: 'TLS', value: switchFor(node, own) }, ...verificationIn(shape)];
  });
}

const speaksOfRedis = (value: Value): boolean =>
  /^(?:redis|valkey)s?:/i.test(fixedText(value) ?? '') || variablesIn(value).some((name) => /redis|valkey/i.test(name));

function switchFor(node: Node, own: Evaluator): Value {
  if (node.kind === 'nothing') return none;
  // Any settings for TLS switch it on.
  if (node.kind === 'table' || node.kind === 'call') return textValue('true', placeOf(node));
  const value = own.value(node);
  return value.kind === 'variable' || /^(?:true|false)$/.test(fixedText(value) ?? '') ? value : unknown;
}

/** A host with its port as one text. */
function endpoint(host: Node, port: Node | undefined, own: Evaluator): Value {
  const place = placeOf(host);
  return port ? joinedValue([own.value(host), textValue(':', place), own.value(port)], place) : own.value(host);
}

/** `(6379, "host")`, or an address. */
function portAndHost(nodes: readonly Node[], own: Evaluator): ClientPart[] {
  const [first, second] = nodes.map((node) => own.value(node));
  if (!first) return [];
  const isPort = second !== undefined || kindOf(first, nodes[0] as Node) === 'number';
  if (!isPort) return [{ setting: 'URL', value: first }];
  return [{ setting: 'PORT', value: first }, ...(second ? [{ setting: 'HOST' as const, value: second }] : [])];
}

/** `(timeout, "password", 0)`. */
function kindsOf(nodes: readonly Node[], own: Evaluator): ClientPart[] {
  const values = nodes.map((node) => own.value(node));
  return loginParts(
    values,
    values.map((value, index) => kindOf(value, nodes[index] as Node)),
    0,
  );
}

/**
 * `("host", 6379)`, `(config, "host", 6379, timeout, "password", 0)`, `(url)` and their like: which of many forms it is
 * shows by the kinds of the arguments.
 */
function serverParts(nodes: readonly Node[], own: Evaluator): ClientPart[] {
  const values = nodes.map((node) => own.value(node));
  const kinds = values.map((value, index) => kindOf(value, nodes[index] as Node));
  const parts: ClientPart[] = [];
  const put = (setting: ClientSetting, index: number) => {
    const value = values[index];
    if (value) parts.push({ setting, value });
  };
  let at = kinds.indexOf('text');
  if (at === -1) return [];
  const isUrl = isUri(nodes[at] as Node) || isAddress(values[at] ?? none);
  if (kinds[at + 1] === 'number' && !isUrl) {
    put('HOST', at);
    put('PORT', at + 1);
    at += 1;
  } else put(isUrl ? 'URL' : 'HOST', at);
  return [...parts, ...loginParts(values, kinds, at + 1)];
}

/** After the address come timeouts, then a password or a user and a password, the database, and TLS. */
function loginParts(values: readonly Value[], kinds: readonly Kind[], from: number): ClientPart[] {
  const isText = (kind: Kind | undefined) => kind === 'text' || kind === 'nothing';
  const text = kinds.findIndex((kind, index) => index >= from && isText(kind));
  const flag = kinds.findIndex((kind, index) => index >= from && kind === 'switch');
  const isPair = text !== -1 && isText(kinds[text + 1]);
  const last = isPair ? text + 1 : text;
  const wanted: [ClientSetting, number][] = [
    ['USERNAME', isPair ? text : -1],
    ['PASSWORD', last],
    ['DB', text !== -1 && kinds[last + 1] === 'number' ? last + 1 : -1],
    ['TLS', flag],
  ];
  return wanted.flatMap(([setting, index]) => (values[index] ? [{ setting, value: values[index] }] : []));
}

/** `URI.create(…)`, `new URI(…)` */
const isUri = (node: Node): boolean => node.kind === 'call' && /^URI(?:\.create)?$/.test(calledPath(node));

function isAddress(value: Value): boolean {
  if (value.kind === 'text') return value.text.includes('://') || /^[^:/]+:\d+$/.test(value.text);
  // A fixed value shows its kind, whatever its name is.
  if (value.kind === 'joined' || fixedText(value)?.includes('://')) return true;
  const [name] = variablesIn(value);
  return name !== undefined && meaningOf(name)?.setting === 'URL';
}

/** A value that is declared elsewhere shows its kind only by its name. */
const names: readonly [RegExp, Kind][] = [
  [/port$|timeout|database$|(?:^|_)db$|index$/i, 'number'],
  [/ssl$|tls$/i, 'switch'],
  [/host(?:_?name)?$|address$|ur[il]$|pass(?:word|wd)?$|user(?:_?name)?$|server$|auth$|master(?:_?name)?$/i, 'text'],
];
const byName = (name: string): Kind => names.find(([pattern]) => pattern.test(name))?.[1] ?? 'other';

function kindOf(value: Value, node: Node): Kind {
  if (node.kind === 'text' && !isQuoted(node)) return ofText(node.text);
  switch (value.kind) {
    case 'none':
      return 'nothing';
    case 'text':
      return node.kind === 'text' ? 'text' : ofText(value.text);
    case 'variable': {
      const fixed = fixedText(value);
      const named = byName(value.name);
      if (named !== 'other') return named;
      return fixed === null ? 'text' : ofText(fixed);
    }
    case 'joined':
      return 'text';
    default:
      return byName(node.kind === 'call' ? lastName(node.callee) : lastName(node));
  }
}

function ofText(text: string): Kind {
  if (/^\d+$/.test(text)) return 'number';
  return /^(?:true|false)$/.test(text) ? 'switch' : 'text';
}
