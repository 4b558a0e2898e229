import type { FilePlace } from '../../../../facts/index.ts';
import type { ClientSetting, Takes } from '../../clients/types.ts';
import type { ClientPart, Value } from '../settings/index.ts';
import { meaningOf, none, textValue, unknown } from '../settings/index.ts';
import { fixedText } from '../settings/value.ts';
import type { Forms } from './language.ts';
import { asValue, type Shape, type Table } from './shape.ts';

const maxDepth = 4;

/** How settings files call the parts of a connection, whatever library they are for. */
export const commonFields: Readonly<Record<string, Takes>> = {
  url: 'url',
  uri: 'url',
  dsn: 'url',
  host: 'host',
  hostname: 'host',
  port: 'port',
  db: 'db',
  database: 'db',
  username: 'username',
  user: 'username',
  password: 'password',
  pass: 'password',
  ssl: 'tls',
  tls: 'tls',
  sentinels: 'sentinels',
};

/** The connection settings in a table of options. The keys of `fields` are in lower case. */
export function optionParts(
  table: Table,
  fields: Readonly<Record<string, Takes>>,
  forms: Forms = {},
  depth = 0,
): ClientPart[] {
  const hasSentinels = table.entries.keys().some((key) => Object.hasOwn(fields, key) && fields[key] === 'sentinels');
  const parts = [...table.entries].flatMap(([key, shape]): ClientPart[] => {
    const takes = Object.hasOwn(fields, key) ? fields[key] : undefined;
    if (takes === undefined || takes === 'client' || depth > maxDepth) return [];
    if (takes === 'primary') return hasSentinels ? [partFor('sentinel_name', asValue(shape))] : [];
    if (isUnread(takes, shape)) return [];
    const client = clientParts(shape);
    if (client) return client;
    // An address that was taken apart: its variable says all.
    if (shape.kind === 'part') return [partOfUrl(shape)];
    if (takes === 'inner') return innerParts(shape, fields, forms, depth);
    if (takes === 'socket') return socketParts(asValue(shape));
    const form = forms[takes];
    if (form) return form(shape);
    if (takes === 'verify' || takes === 'skip_verify') return verification(takes, shape, { key, around: table.place });
    if (takes === 'tls_params') return verificationIn(shape);
    if (takes === 'tls') return [{ setting: 'TLS', value: switchIn(shape) }, ...verificationIn(shape)];
    return serverParts(takes, shape);
  });
  const distinct = parts.filter((part, index) => isFirst(parts, part, index));
  return hasSentinels ? withPrimaryName(distinct) : distinct;
}

/** With the words for a table that has settings of its own. */
export function withNested(forms: Forms = {}, nested: Readonly<Record<string, Takes>> = {}): Forms {
  const read = (shape: Shape) => innerParts(shape, nested, forms, 0);
  return { ...forms, nested: read, settings: read };
}

/** One part of a URL counts as the whole URL, provided that the other parts are given too. */
export const partOfUrl = ({ of, setting, place }: Extract<Shape, { kind: 'part' }>): ClientPart => ({
  setting: 'URL',
  value: of,
  taken: { setting, place: place ?? null },
});

/** Whether a library passes over what it is given there. */
export const isUnread = (takes: Takes | undefined, shape: Shape): boolean =>
  takes?.startsWith('ignored') || (takes === 'settings' && isText(shape));

/** A variable may hold settings as JSON, unless its name says that it is an address. */
const isText = (shape: Shape): boolean =>
  shape.kind === 'variable'
    ? meaningOf(shape.name)?.setting === 'URL'
    : shape.kind === 'text' || shape.kind === 'joined';

/** The connection settings of an existing client, or of the first of several. */
export function clientParts(shape: Shape): ClientPart[] | null {
  const client = shape.kind === 'items' ? shape.items.find(({ kind }) => kind === 'client') : shape;
  return client?.kind === 'client' ? [...client.parts] : null;
}

/** How one server of a list is given. */
const server = { url: 'url', socket: 'inner', host: 'host', hostname: 'host', port: 'port' };

/** A setting; one server of a cluster, set by variables, is where a client begins. */
export function serverParts(word: string, shape: Shape): ClientPart[] {
  if (word === 'uri' && isPair(shape)) return pairParts(shape);
  const [only, ...others] = shape.kind === 'items' && word === 'cluster_nodes' ? shape.items : [];
  const parts = only?.kind === 'table' && others.length === 0 ? optionParts(only, server) : [];
  return parts.some(({ value }) => value.kind !== 'text') ? parts : [partFor(word, asValue(shape))];
}

/** A host and a port where an address may stand: `("localhost", 6379)`. */
const isPair = (shape: Shape): boolean =>
  shape.kind === 'items' &&
  shape.items.length === 2 &&
  !shape.items.some((item) => (fixedText(asValue(item)) ?? '').includes('://'));

/** `("localhost", 6379)`, or an address. */
export function pairParts(shape: Shape): ClientPart[] {
  if (shape.kind !== 'items') return [{ setting: 'URL', value: asValue(shape) }];
  const [host = none, port = none] = shape.items;
  return [
    { setting: 'HOST', value: asValue(host) },
    { setting: 'PORT', value: asValue(port) },
  ];
}

/** A setting by its word in the table of libraries. */
export function partFor(word: string, value: Value): ClientPart {
  if (word === 'addr') return { setting: 'URL', value, form: 'address' };
  if (word === 'endpoint') return { setting: 'URL', value, form: 'host' };
  return word === 'uri'
    ? { setting: 'URL', value, form: 'url' }
    : { setting: word.toUpperCase() as ClientSetting, value };
}

/** Settings for TLS that say whether the certificate is checked, by their names in lower case. */
const checks: Readonly<Record<string, 'verify' | 'skip_verify'>> = {
  rejectunauthorized: 'verify',
  verify_mode: 'verify',
  verify_peer: 'verify',
  verify: 'verify',
  ssl_cert_reqs: 'verify',
  cert_reqs: 'verify',
  insecureskipverify: 'skip_verify',
  insecure: 'skip_verify',
};

/** Whether settings for TLS, a table, switch the check of the certificate off. PHP has them below `stream`. */
export function verificationIn(shape: Shape): ClientPart[] {
  if (shape.kind !== 'table') return [];
  return [...shape.entries].flatMap(([key, each]) => {
    if (key === 'stream') return verificationIn(each);
    const word = Object.hasOwn(checks, key) ? checks[key] : undefined;
    return word ? verification(word, each, { key, around: shape.place }) : [];
  });
}

/** `verify`: the check is off where the value says no; `skip_verify`: where it says yes. */
export function verification(
  word: 'verify' | 'skip_verify',
  shape: Shape,
  { key = '', around }: { key?: string; around: FilePlace },
): ClientPart[] {
  const value = asValue(shape);
  // Only Python calls it nothing.
  const text = value.kind === 'none' && key.endsWith('cert_reqs') ? 'none' : (fixedText(value) ?? '');
  const isOff = word === 'verify' ? /^(?:false|0)$|none$/i.test(text) : /^(?:true|1)$/i.test(text);
  const place = 'place' in value ? value.place : around;
  return isOff ? [{ setting: 'TLS_INSECURE', value: textValue('true', place) }] : [];
}

const isFirst = (parts: readonly ClientPart[], { setting, value, taken }: ClientPart, index: number): boolean =>
  parts.findIndex(
    (each) => each.setting === setting && each.value === value && each.taken?.setting === taken?.setting,
  ) === index;

/** `redis: { host: … }`, `servers: [{ host: … }]`, `server: 'redis://…'`. */
function innerParts(shape: Shape, fields: Readonly<Record<string, Takes>>, forms: Forms, depth: number): ClientPart[] {
  const first = shape.kind === 'items' ? shape.items[0] : shape;
  if (first === undefined) return [];
  return first.kind === 'table'
    ? optionParts(first, fields, forms, depth + 1)
    : [{ setting: 'URL', value: asValue(first) }];
}

const socketParts = (value: Value): ClientPart[] =>
  value.kind === 'text' && value.text.startsWith('/')
    ? [{ setting: 'URL', value: { ...value, text: `unix://${value.text}` } }]
    : [];

/** Any settings for TLS switch it on. */
function switchIn(shape: Shape): Value {
  if (shape.kind === 'table' && shape.test) return shape.test;
  if (shape.kind === 'table' || shape.kind === 'items') return textValue('true', shape.place);
  return asValue(shape);
}

/**
 * Beside Sentinels the address `redis://mymaster` is the primary's name. Where only a variable says whether there are
 * any, a variable for the address stays one.
 */
function withPrimaryName(parts: readonly ClientPart[]): ClientPart[] {
  const sentinels = parts.filter(({ setting }) => setting === 'SENTINELS');
  if (sentinels.length === 0) return [...parts];
  const isCertain = sentinels.some(({ value }) =>
    (value.kind === 'list' ? value.items : [value]).some(({ kind }) => kind === 'text' || kind === 'joined'),
  );
  return parts.map((part) =>
    (part.setting === 'URL' || part.setting === 'HOST') && (isCertain || part.value.kind === 'text')
      ? { setting: 'SENTINEL_NAME', value: primaryName(part.value) }
      : part,
  );
}

function primaryName(value: Value): Value {
  if (value.kind === 'text')
    return { ...value, text: value.text.replace(/^\w+:\/\/(?:[^@/]*@)?/, '').replace(/[:/].*$/s, '') };
  if (value.kind === 'joined') return value.parts.find((part) => part.kind === 'variable') ?? unknown;
  return value;
}
