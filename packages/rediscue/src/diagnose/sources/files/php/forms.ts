import type { Forms } from '../code/language.ts';
import { verificationIn } from '../code/options.ts';
import { asValue, type Shape } from '../code/shape.ts';
import type { AlteredValue } from '../reading.ts';
import { type ClientPart, joinedValue, unknown, type Value } from '../settings/index.ts';
import { fixedText } from '../settings/value.ts';

/** `'scheme' => 'tls'` */
function schemeParts(value: Value): ClientPart[] {
  const text = value.kind === 'text' ? value.text.toLowerCase() : '';
  return value.kind === 'text' && /^(tls|ssl|rediss)$/.test(text)
    ? [{ setting: 'TLS', value: { ...value, text: 'true' } }]
    : [];
}

/** A password, or user and password in a list. */
export function loginParts(shape: Shape): ClientPart[] {
  if (shape.kind === 'table')
    return ['user', 'username', 'pass', 'password'].flatMap((key) => {
      const own = shape.entries.get(key);
      const setting = key.startsWith('u') ? ('USERNAME' as const) : ('PASSWORD' as const);
      return own === undefined ? [] : [{ setting, value: asValue(own) }];
    });
  if (shape.kind !== 'items') return [{ setting: 'PASSWORD', value: asValue(shape) }];
  const [user, password] = shape.items.map((item) => asValue(item));
  if (user === undefined) return [];
  if (password === undefined) return [{ setting: 'PASSWORD', value: user }];
  return [
    { setting: 'USERNAME', value: user },
    { setting: 'PASSWORD', value: password },
  ];
}

const socketParts = (value: Value): ClientPart[] =>
  value.kind === 'text' && value.text.startsWith('/')
    ? [{ setting: 'URL', value: { ...value, text: `unix://${value.text}` } }]
    : [];

/** A host may be a socket's path, and carry `tls://`, as PhpRedis takes it. */
export function hostParts(value: Value): ClientPart[] {
  if (value.kind === 'joined' && value.parts[0]?.kind === 'text' && /^(tls|ssl):\/\/$/.test(value.parts[0].text)) {
    const [scheme, ...rest] = value.parts;
    return [{ setting: 'TLS', value: { ...scheme, text: 'true' } }, ...hostParts(joinedValue(rest, value.place))];
  }
  if (value.kind !== 'text') return [{ setting: 'HOST', value }];
  if (value.text.startsWith('/')) return socketParts(value);
  const match = /^(tls|ssl|tcp|rediss?|unix):\/\/(.*)$/is.exec(value.text);
  if (!match) return [{ setting: 'HOST', value }];
  if (/^unix$/i.test(match[1] ?? '') || /[:/@]/.test(match[2] ?? ''))
    return [{ setting: 'URL', value: addressValue(value) }];
  const host: ClientPart = { setting: 'HOST', value: { ...value, text: match[2] ?? '' } };
  return /^(tls|ssl|rediss)$/i.test(match[1] ?? '')
    ? [host, { setting: 'TLS', value: { ...value, text: 'true' } }]
    : [host];
}

/** PHP's clients write `tcp://` and `tls://` where others write `redis://` and `rediss://`. */
export function addressValue(value: Value, depth = 0): Value {
  if (value.kind === 'variable')
    return depth > 20 ? value : { ...value, otherwise: addressValue(value.otherwise, depth + 1) };
  if (value.kind === 'joined')
    return {
      ...value,
      parts: value.parts.map((part, index) =>
        index === 0 && part.kind === 'text' ? { ...part, text: redisScheme(part.text) } : part,
      ),
    };
  if (value.kind === 'list')
    return {
      ...value,
      items: value.items.map((item) =>
        item.kind === 'text' ? { ...item, text: redisScheme(item.text).replace(/\?.*$/s, '') } : item,
      ),
    };
  // `redis:?host[a]&host[b]` names several, in a form of Symfony's own.
  if (value.kind === 'text' && /^rediss?:[?(]/i.test(value.text)) return unknown;
  if (value.kind !== 'text') return value;
  const text = redisScheme(value.text);
  const hasPlus = text !== redisScheme(value.text.replaceAll('+', '%2B')) && /:[^:@]*%20[^:@]*@/.test(text);
  return { ...value, text, ...(hasPlus && { altered: plusAsSpace }) };
}

const plusAsSpace: AlteredValue = { why: 'PHP reads `+` as a space', instead: 'with `%2B` for `+`', part: 'password' };

/** `tcp://host:6379?database=2&password=…` as one address that all understand. */
function redisScheme(given: string): string {
  const text = given
    .replace(/^tcp:\/\//i, 'redis://')
    .replace(/^(tls|ssl):\/\//i, 'rediss://')
    .replace(/^unix:(?!\/\/)/i, 'unix://');
  const match = /^(rediss?:\/\/)([^/?@]+)\/?\?(.*)$/s.exec(text) ?? /^(unix:\/\/)(\/[^?@]+)\?(.*)$/s.exec(text);
  if (!match) return text;
  const query = new URLSearchParams(match[3]);
  // PhpRedis also takes `auth[]=user&auth[]=password`, and `auth[user]=…&auth[pass]=…`.
  const pair = ['auth[]', 'auth[0]', 'auth[1]', 'auth[user]', 'auth[pass]'].flatMap((name) => query.getAll(name));
  const password = query.get('password') ?? query.get('auth') ?? pair.at(-1);
  const user = query.get('username') ?? pair.at(-2) ?? '';
  const login = password === undefined ? '' : `${encodeURIComponent(user)}:${encodeURIComponent(password)}@`;
  const database = query.get('database') ?? query.get('dbindex');
  const beforeDatabase = match[1] === 'unix://' ? '?db=' : '/';
  return `${match[1]}${login}${match[2]}${database === null ? '' : beforeDatabase + database}`;
}

/** `ini_set('session.save_path', 'tcp://redis:6379?weight=1, tcp://other')`: the first server. */
function savePathParts(value: Value): ClientPart[] {
  const [start] = value.kind === 'joined' ? value.parts : [value];
  if (!/^(tcp|tls|rediss?|unix):/i.test(start ? (fixedText(start) ?? '') : '')) return [];
  const first = value.kind === 'text' ? { ...value, text: value.text.replace(/,.*$/s, '') } : value;
  return [{ setting: 'URL', value: addressValue(first) }];
}

const url = (value: Value): ClientPart[] =>
  value.kind === 'text' && /^(?:memcached|dbal|mysql|pgsql)/.test(value.text)
    ? []
    : [{ setting: 'URL', value: addressValue(value) }];

/** Forms of settings that PHP's clients have of their own. */
export const forms: Forms = {
  dsn: (shape) => url(asValue(shape)),
  nodes: (shape) => [{ setting: 'CLUSTER_NODES', value: addressValue(asValue(shape)) }],
  stream: (shape) => (shape.kind === 'part' ? url(shape.of) : hostParts(asValue(shape))),
  auth: (shape) => (shape.kind === 'part' ? url(shape.of) : loginParts(shape)),
  // `['auth' => ['user', 'password'], 'stream' => ['verify_peer' => false]]`
  context: (shape) => {
    const auth = shape.kind === 'table' ? shape.entries.get('auth') : undefined;
    return [...(auth ? loginParts(auth) : []), ...verificationIn(shape)];
  },
  scheme: (shape) => schemeParts(asValue(shape)),
  savepath: (shape) => savePathParts(asValue(shape)),
};
