import type { FilePlace } from '../../../../facts/index.ts';
import type { ClientLibrary } from '../../clients/types.ts';
import type { Use } from '../reading.ts';
import {
  anyOf,
  type ClientPart,
  meaningOf,
  none,
  textValue,
  useOfVariable,
  usesOfClient,
  type Value,
  variablesIn,
  variableValue,
} from '../settings/index.ts';
import { fixedText } from '../settings/value.ts';

const addresses = new Set<string>(['URL', 'HOST', 'SENTINELS', 'CLUSTER_NODES']);

/** The connection settings of a library's client. `holder` is the name that the client is assigned to. */
export function usesOfFound(client: {
  library: Pick<ClientLibrary, 'use' | 'alone' | 'sendsEmpty'> & { id: string | null };
  parts: readonly ClientPart[];
  isOpen?: boolean;
  isForCluster?: boolean;
  ignored?: Use['ignored'];
  place: FilePlace;
  holder: string | null;
}): Use[] {
  const { library, place, holder } = client;
  const own = client.parts.map(withoutSwitch).filter((part, index, all) => !isRepeated(part, all.slice(0, index)));
  const parts = withSentinels(client.isOpen ? own : withAddress(own, library, place, client.ignored));
  const use = library.use ?? useOfParts(parts) ?? usedFor(holder ?? '');
  const found = parts.length === 0 ? [] : usesOfClient({ parts: withNodes(parts), use, library: library.id });
  const lost = client.isOpen ? null : lostIn(client.parts);
  const empty = library.sendsEmpty ? emptyPasswordIn(client.parts) : null;
  const seen = {
    client: place,
    ...(library.sendsEmpty && { sendsEmpty: library.sendsEmpty }),
    ...(empty && { emptyPassword: empty }),
    ...(client.isForCluster && { isForCluster: true as const }),
    ...(lost && { lost }),
    ...(client.isOpen && { mayHoldMore: true as const }),
    ...((client.isOpen || client.parts.some(mayTurnOnTls)) && { mayUseTls: true as const }),
  };
  return found.map((each) => ({ ...each, ...seen }));
}

/** The place of a password that is empty unless a variable sets it. */
function emptyPasswordIn(parts: readonly ClientPart[]): FilePlace | null {
  const value = parts.find(({ setting }) => setting === 'PASSWORD')?.value;
  return value && 'place' in value && fixedText(value) === '' ? value.place : null;
}

/** The parts of a URL that are lost when code takes it apart for a client. */
function lostIn(parts: readonly ClientPart[]): Use['lost'] | null {
  const taken = parts.flatMap((part) => part.taken ?? []);
  const place = taken.findLast((part) => part.place)?.place;
  const isWhole = parts.some((part) => part.setting === 'URL' && !part.taken);
  if (!place || isWhole || !taken.some(({ setting }) => setting === 'HOST')) return null;
  const given = new Set([...taken, ...parts.filter((part) => !part.taken)].map(({ setting }) => setting));
  const lost = (['username', 'password', 'tls'] as const).filter((part) => !given.has(part.toUpperCase() as 'TLS'));
  return lost.length > 0 ? { parts: lost, place } : null;
}

/** `tls: config.tls`, `tls: isProduction ? {} : undefined`. The value of `REDIS_TLS` is known wherever the host is. */
function mayTurnOnTls({ setting, value }: ClientPart): boolean {
  if (setting !== 'TLS') return false;
  if (value.kind === 'variable') return meaningOf(value.name)?.setting !== 'TLS';
  return value.kind !== 'text' || value.text !== 'false';
}

/** Servers beside the name of a primary are Sentinels. */
function withSentinels(parts: readonly ClientPart[]): ClientPart[] {
  const isNamed = parts.some(({ setting }) => setting === 'SENTINEL_NAME');
  if (!isNamed || parts.some(({ setting }) => setting === 'SENTINELS')) return [...parts];
  return parts.map((part) => {
    const { value } = part;
    if (value.kind !== 'list') return part;
    const items = value.items.map((item) =>
      item.kind === 'text' ? { ...item, text: item.text.replace(/^\w+:\/\//, '') } : item,
    );
    return { setting: 'SENTINELS', value: { ...value, items } };
  });
}

/** `password: false` gives none. */
function withoutSwitch(part: ClientPart): ClientPart {
  const isSwitch = ['TLS', 'TLS_INSECURE', 'ENABLED'].includes(part.setting);
  return isSwitch ? part : { ...part, value: withoutFixed(part.value, 0) };
}

function withoutFixed(value: Value, depth: number): Value {
  if (value.kind === 'text') return /^(?:true|false)$/.test(value.text) ? none : value;
  const isChain = value.kind === 'variable' && value.otherwise.kind !== 'none' && depth < 20;
  return isChain ? { ...value, otherwise: withoutFixed(value.otherwise, depth + 1) } : value;
}

/** Several parts of one address that was taken apart say the same. */
const isRepeated = ({ setting, value }: ClientPart, before: readonly ClientPart[]): boolean =>
  setting === 'URL' &&
  before.some(
    (each) =>
      each.setting === 'URL' &&
      'place' in value &&
      'place' in each.value &&
      value.kind === 'variable' &&
      each.value.kind === 'variable' &&
      each.value.name === value.name,
  );

/** A client without an address has the one that its library takes by itself. `ignored`: why it has none. */
export function withAddress(
  parts: readonly ClientPart[],
  { alone }: Pick<ClientLibrary, 'alone'>,
  place: FilePlace,
  ignored?: Use['ignored'],
): ClientPart[] {
  if (!alone || parts.some(({ setting }) => addresses.has(setting))) return [...parts];
  const port = parts.find(({ setting, value }) => setting === 'PORT' && value.kind !== 'none');
  // The default port would be a wrong guess.
  if (port?.value.kind === 'unknown') return [...parts];
  const why = { isDefault: true as const, ...(ignored && { ignored }) };
  // A whole URL would beat the port that the client is given.
  if (port || !alone.address.includes('://'))
    return [
      { setting: 'HOST', value: textValue(alone.address.replace(/^\w+:\/\/|:\d+$/g, ''), place), ...why },
      ...parts,
    ];
  const fixed = textValue(alone.address, place);
  const variables = alone.variable?.split(' ') ?? [];
  const value = variables.reduceRight<Value>((otherwise, name) => variableValue(name, place, otherwise), fixed);
  return [{ setting: 'URL', value, ...why }, ...parts];
}

/** The use that the name of what holds a client shows: `$redis_cache`, `sessionStore`. */
export function usedFor(name: string): string | null {
  const words = name.replace(/azure_?cache_?for/i, '').replace(/([a-z])([A-Z])/g, '$1_$2');
  return /(?:^|[^a-z])(cache|session|queue|pubsub|lock)(?:s|ing)?(?:[^a-z]|$)/i.exec(words)?.[1]?.toUpperCase() ?? null;
}

/** Nodes that are given one by one are one list. */
function withNodes(parts: readonly ClientPart[]): ClientPart[] {
  return parts.flatMap((part, index): ClientPart[] => {
    const { setting, value } = part;
    if (setting !== 'SENTINELS' && setting !== 'CLUSTER_NODES') return [part];
    const items = parts.flatMap((each) => (each.setting === setting ? [each.value] : []));
    if (parts.findIndex((each) => each.setting === setting) < index) return [];
    return [
      items.length > 1 && 'place' in value ? { setting, value: { kind: 'list', items, place: value.place } } : part,
    ];
  });
}

/** The use that the variables of the address name. */
function useOfParts(parts: readonly ClientPart[]): string | null {
  for (const { setting, value } of parts)
    if (addresses.has(setting))
      for (const name of variablesIn(value)) {
        const use = useOfVariable(name);
        if (use !== null) return use;
      }
  return null;
}

/** A setting that is set twice may have either value. Nodes are added one by one. */
export function setParts(parts: ClientPart[], given: readonly ClientPart[]): void {
  for (const part of given) {
    const isAdded = part.setting === 'SENTINELS' || part.setting === 'CLUSTER_NODES';
    const index = isAdded ? -1 : parts.findIndex(({ setting }) => setting === part.setting);
    const before = parts[index];
    if (before) parts[index] = { ...before, value: anyOf([before.value, part.value]) };
    else parts.push(part);
    // `RedisURI.create("redis://localhost")` with another host.
    const url = part.setting === 'HOST' ? parts.findIndex(({ setting }) => setting === 'URL') : -1;
    if (parts[url]?.value.kind === 'text') parts.splice(url, 1);
  }
}

/** An address that is the path of a socket. */
export const socket = (value: Value): Value =>
  value.kind === 'text' ? { ...value, text: value.text.startsWith('/') ? value.text : `unix://${value.text}` } : value;
