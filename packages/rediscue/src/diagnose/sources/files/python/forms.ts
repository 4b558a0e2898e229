import type { Forms } from '../code/language.ts';
import { pairParts } from '../code/options.ts';
import { asValue, type Shape } from '../code/shape.ts';
import { type ClientPart, none, type Value, variablesIn } from '../settings/index.ts';
import { fixedText } from '../settings/value.ts';

/** Schemes of URLs that lead to a Redis, as Python's libraries spell them, with ours. */
const schemes = new Map<string, string>();
for (const [own, names] of Object.entries({
  redis: 'redis rediscache async+redis',
  rediss: 'rediss redissc redis+tls redis+ssl async+rediss',
  valkey: 'valkey',
  valkeys: 'valkeys',
  unix: 'unix redis+socket redis+unix valkey+unix socket',
  cluster: 'cluster redis+cluster async+redis+cluster',
  sentinel: 'sentinel redis+sentinel async+redis+sentinel valkey+sentinel',
}))
  for (const name of names.split(' ')) schemes.set(name, own);

const scheme = /^([a-z][a-z0-9+.-]*):\/\//i;
const isRedis = (text: string): boolean => {
  const [, name] = scheme.exec(text) ?? [];
  return name !== undefined && schemes.has(name.toLowerCase());
};
/** Names of variables that hold another kind of server's address. */
const others = /amqp|rabbit|sqs|kafka|postgres|mysql|mongo|database|memcache|^db_|pubsub_emulator/i;

/** An address that may be another kind of server's: only a Redis' counts. */
export function anyAddress(value: Value): ClientPart[] {
  const fixed = fixedText(value);
  const names = variablesIn(value);
  if (value.kind === 'list') return anyAddress(value.items[0] ?? none);
  if (value.kind === 'text') return isRedis(value.text) ? addressParts(value) : [];
  const isNamed = names.some((name) => /redis|valkey/i.test(name));
  const isOther = names.some((name) => others.test(name)) || (fixed !== null && fixed !== '' && !isRedis(fixed));
  const first = value.kind === 'joined' && value.parts[0]?.kind === 'text' ? value.parts[0].text : '';
  if ((isOther && !isNamed) || (first !== '' && !isRedis(first))) return [];
  return [{ setting: 'URL', value: spelled(value), form: 'url', isOpen: true }];
}

/** Celery separates Sentinels by `;`, each with a scheme of its own. */
function addressParts(value: Extract<Value, { kind: 'text' }>): ClientPart[] {
  const own = spelled(value);
  if (own.kind !== 'text' || !own.text.startsWith('sentinel://') || !own.text.includes(';'))
    return [{ setting: 'URL', value: own }];
  const nodes = own.text.split(';').map((each) => each.replace(/^sentinel:\/\/(?:[^@]*@)?/, '').replace(/\/.*$/, ''));
  return [{ setting: 'SENTINELS', value: { ...own, text: nodes.join(',') } }];
}

/** The same address with a scheme that all understand. */
function spelled(value: Value, depth = 0): Value {
  if (value.kind === 'variable' && depth < 20) return { ...value, otherwise: spelled(value.otherwise, depth + 1) };
  if (value.kind !== 'text') return value;
  const text = value.text.replace(scheme, (found, name: string) => {
    const own = schemes.get(name.toLowerCase());
    return own ? `${own}://` : found;
  });
  return { ...value, text: text.replace(/^redis:\/\/(?=\/[^/]*[^/\d])/, 'unix://') };
}

const sentinelLogin = (shape: Shape): ClientPart[] =>
  (['username', 'password'] as const).flatMap((key) => {
    const value = shape.kind === 'table' ? shape.entries.get(key) : undefined;
    const setting = key === 'username' ? 'SENTINEL_USERNAME' : 'SENTINEL_PASSWORD';
    return value ? [{ setting, value: asValue(value) }] : [];
  });

export const forms: Forms = {
  any: (shape) => anyAddress(asValue(shape)),
  pair: pairParts,
  sentinel_login: sentinelLogin,
  // A list of Sentinels, or one server.
  nodes: (shape) => [{ setting: shape.kind === 'items' ? 'SENTINELS' : 'HOST', value: asValue(shape) }],
};
