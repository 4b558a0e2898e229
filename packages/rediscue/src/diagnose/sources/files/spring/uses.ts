import type { FilePlace } from '../../../../facts/index.ts';
import type { Setting } from '../environment/names.ts';
import type { Use } from '../reading.ts';
import {
  type ClientPart,
  meansOf,
  textValue,
  usesOfClient,
  usesOfSetting,
  type Value,
  variablesIn,
  variableValue,
} from '../settings/index.ts';
import { itemsAt, lookupIn, type Property } from './application.ts';
import type { Boot } from './boot.ts';
import { readPrefixes, rightKey, variablePrefix } from './ignored.ts';
import { canonical, type KeyMeaning, meaningOfKey } from './keys.ts';
import { valueIn, variableOfKey } from './placeholders.ts';

/** The uses that the given keys declare; what they refer to is looked up among all `properties`. */
export function usesOfProperties(properties: ReadonlyMap<string, Property>, keys: Iterable<string>): Use[] {
  const clients = new Map<string, { meaning: KeyMeaning; parts: ClientPart[] }>();
  const seen = new Set<string>();
  const lookup = lookupIn(properties);
  for (const key of keys) {
    const property = properties.get(key);
    const plain = key.replace(/\[\d+\]$/, '');
    if (!property || seen.has(plain)) continue;
    seen.add(plain);
    const spelled = property.key.replace(/\[\d+\]$/, '');
    const meaning = meaningOfKey(plain, spelled);
    if (!meaning) continue;
    const isList = plain !== key;
    const value = isList
      ? listValue(itemsAt(properties, plain), lookup)
      : valueIn(property.value, property.place, lookup);
    const id = `${meaning.library} ${meaning.use} ${isLegacy(key)}`;
    const client = clients.getOrInsert(id, { meaning, parts: [] });
    client.parts.push({
      setting: settingOf(meaning.setting, plain, properties),
      value: withVariable(variableOf(spelled, meaning), property, value),
    });
  }
  const altered = new Map([...properties.values()].map((each) => [each.place, each.altered]));
  return [...clients.values()]
    .flatMap(({ meaning, parts }) => usesOfParts(meaning, parts))
    .map((use) => {
      const own = altered.get(use.place);
      return own ? { ...use, altered: own } : use;
    });
}

/**
 * Settings of one framework lead to one client, also where only a port or a password is written: the host is then this
 * machine.
 */
function usesOfParts({ use, library }: KeyMeaning, parts: readonly ClientPart[]): Use[] {
  const isTls = parts.filter(({ setting }) => setting === 'TLS');
  return parts.flatMap((part) =>
    part.setting === 'URL'
      ? usesOfClient({ parts: [part, ...isTls], use, library }).filter(({ means }) => !means.endsWith('_TLS'))
      : usesOfSetting({ setting: part.setting, use }, part.value, library),
  );
}

const isLegacy = (key: string): boolean => key.startsWith('spring.redis.');

/** Quarkus lists its hosts for every kind of server under one name. */
function settingOf(setting: Setting, key: string, properties: ReadonlyMap<string, Property>): Setting {
  if (setting !== 'URL' || !key.startsWith('quarkus.')) return setting;
  const kind = properties.get(key.replace(/hosts$/, 'clienttype'))?.value.toLowerCase();
  if (kind === 'sentinel') return 'SENTINELS';
  return kind === 'cluster' ? 'CLUSTER_NODES' : setting;
}

const variableOf = (spelled: string, { library }: KeyMeaning): string =>
  variableOfKey(
    spelled.replace(/([a-z0-9])([A-Z])/g, '$1-$2'),
    library === 'quarkus' || !canonical(spelled).startsWith('spring.') ? '_' : '',
  );

function withVariable(name: string, { place }: Property, value: Value): Value {
  if (value.kind === 'variable' && value.name === name) return value;
  return variableValue(name, place, value);
}

function listValue(items: readonly Property[], lookup: ReturnType<typeof lookupIn>): Value {
  const values = items.map(({ value, place }) => valueIn(value, place, lookup));
  const [first] = items;
  const texts = values.flatMap((value) => (value.kind === 'text' ? [value.text] : []));
  if (first && texts.length === values.length) return textValue(texts.join(','), first.place);
  return first ? { kind: 'list', items: values, place: first.place } : { kind: 'none' };
}

const addressed = ['URL', 'HOST', 'SENTINELS', 'CLUSTER_NODES'] as const;

/** Whether any of the uses gives the address of the application's main Redis. */
export const hasAddress = (uses: readonly Use[]): boolean =>
  addressed.some((setting) => uses.some(({ means }) => means === meansOf({ setting, use: null })));

const settings = { URL: 'URL', HOST: 'HOST', PORT: 'PORT', DB: 'DATABASE', USERNAME: 'USERNAME', PASSWORD: 'PASSWORD' };

/**
 * Spring's fallbacks if no setting has an address: variables, then `localhost`. `ignored` are settings that another
 * release would read.
 */
export function impliedUses(place: FilePlace, boot: Boot, ignored: readonly Property[]): Use[] {
  const names = readPrefixes(boot);
  // An ignored setting with the default value does no harm.
  const first = ignored.find(({ value }) => !/^(?:localhost|127\.0\.0\.1|6379|0|)$/.test(value.trim()));
  const right = first && rightKey(first.key);
  const unread = first && {
    name: first.key,
    place: first.place,
    by: right ? 'Spring' : `Spring Boot ${boot.version?.major}`,
    instead:
      right && boot.version === null
        ? right
        : (right ?? first.key).replace(/^(\W*spring[._])(?:data[._])?/i, names[0]?.includes('data') ? '$1data.' : '$1'),
    variables: ignored.flatMap((each) => variablesIn(valueIn(each.value, each.place, () => null))),
  };
  return (Object.entries(settings) as [Setting, string][]).flatMap(([setting, name]) =>
    names.map(
      (prefix, index): Use => ({
        variable: variablePrefix(prefix) + name,
        means: meansOf({ setting, use: null }),
        fallback: setting === 'HOST' && index === names.length - 1 ? 'localhost' : null,
        place,
        library: 'spring',
        ...(setting === 'HOST' && unread ? { ignored: unread } : {}),
      }),
    ),
  );
}

/** The setting that switches Redis on. */
export function switchedOnAt(properties: ReadonlyMap<string, Property>): FilePlace | null {
  const on = ['spring.cache.type', 'spring.session.storetype']
    .flatMap((key) => properties.get(key) ?? [])
    .find(({ value }) => value.trim().toLowerCase() === 'redis');
  return on?.place ?? null;
}

/** Settings may come from a server for them. */
export const areElsewhere = (properties: ReadonlyMap<string, Property>): boolean =>
  properties
    .keys()
    .some((key) => /^spring\.(config\.import|cloud\.(config|consul|vault|nacos|kubernetes)\.)/.test(key));
