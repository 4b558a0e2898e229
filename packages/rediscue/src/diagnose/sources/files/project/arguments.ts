import { basename } from 'node:path/posix';
import { groupsOf, switchValue } from '../environment/names.ts';
import type { PlacedValue } from '../reading.ts';
import { partsOfName } from '../settings/name-parts.ts';
import { meaningOf, parseShell } from '../shell/index.ts';
import type { RawLayer } from './effective-layers.ts';

type RawVariable = RawLayer['variables'][number];

/** Programs that a start script calls before the application, or to look at a server. */
const tools =
  /^((redis|valkey|keydb)-.*|wait-for.*|wait4x|dockerize|nc|curl|wget|echo|printf|test|\[|export|sleep|until|while)$/;
const shells = /^((ba|da|a|z|k)?sh)$/;
const redisUrl = /^(redis|valkey)s?([+-](sentinel|socket|unix|cluster))?:\/\//i;
const maxWords = 4_096;
const maxDepth = 4;

/**
 * The application's layers with what the options of its command say of a Redis on top: `--broker=redis://…`,
 * `--redis-addr host:6379`, also in a line of a shell. An option replaces what variables say of the same server.
 */
export function withArguments(layers: readonly RawLayer[], command: PlacedValue<string[]> | null): readonly RawLayer[] {
  if (command === null) return layers;
  const variables = layers.flatMap((layer) => layer.variables);
  // A variable left empty here, such as `${REDIS_CACHE:-}`, is set from outside or by another file.
  const lookup = (name: string) => variables.find((variable) => variable.name === name)?.value || undefined;
  const given = optionsIn(command.value, lookup, 0).map((each): RawVariable => ({ ...each, place: command.place }));
  if (given.length === 0) return layers;
  const replaced = new Set(given.filter(isAddress).flatMap(usesOf));
  const rest = layers.map(({ origin, variables: own }) => ({
    origin,
    variables: own.filter((variable) => !isAddress(variable) || !usesOf(variable).some((use) => replaced.has(use))),
  }));
  return [{ origin: { kind: 'entry', name: 'the command', of: null }, variables: given }, ...rest];
}

/** Variables, and options such as `--session-store-type=redis`. */
export const settingsOf = (layers: readonly RawLayer[], command: PlacedValue<string[]> | null) => [
  ...(command?.value ?? []).flatMap((word) => {
    const [, name, value = ''] = /^(--[\w.-]+)=(.*)$/s.exec(word) ?? [];
    return name === undefined ? [] : [{ name, value }];
  }),
  ...layers.flatMap(({ variables }) => variables),
];

const groupOf = ({ name, value }: Pick<RawVariable, 'name' | 'value'>) => groupsOf({ [name]: value ?? 'x' })[0];

const isAddress = (variable: Pick<RawVariable, 'name' | 'value'>): boolean =>
  (['URL', 'HOST', 'SENTINELS', 'CLUSTER_NODES'] as const).some((setting) => groupOf(variable)?.names.has(setting));

/** The broker of a queue has many names. */
const usesOf = (variable: RawVariable): string[] => {
  const use = groupOf(variable)?.use ?? '';
  return /broker/i.test(variable.name) ? [use, 'queue'] : [use];
};

type Option = Pick<RawVariable, 'name' | 'value'> & { shown: string };

function optionsIn(words: readonly string[], lookup: (name: string) => string | undefined, depth: number): Option[] {
  const [first = ''] = words;
  if (words.length > maxWords || depth > maxDepth) return [];
  const line = words[1 + words.findIndex((word) => /^-[a-z]*c$/.test(word))] ?? '';
  const isLine = words.length === 1 && /\s/.test(first);
  if (isLine || shells.test(basename(first)))
    return parseShell(isLine ? first : line).flatMap((each) => {
      const texts = each.words.map((word) => meaningOf(word, lookup).value ?? '');
      return optionsIn(texts, lookup, depth + 1);
    });
  if (tools.test(basename(first))) return [];
  const isCelery = words.some((word) => basename(word) === 'celery');
  return words.flatMap((word, index): Option[] => {
    const [, shown, joined] = /^(--?[a-z][\w.-]*)(?:=(.*))?$/is.exec(word) ?? [];
    if (shown === undefined) {
      const isValue = /^--?[a-z][\w.-]*$/i.test(words[index - 1] ?? '');
      return redisUrl.test(word) && !isValue ? [{ name: 'REDIS_URL', value: word, shown: 'the command' }] : [];
    }
    const next = words[index + 1] ?? '';
    const value = joined ?? (next.startsWith('-') ? '' : next);
    return optionOf(shown, value, isCelery);
  });
}

function optionOf(shown: string, value: string, isCelery: boolean): Option[] {
  const name = shown.replace(/^-+/, '');
  const parts = partsOfName(name);
  if (parts?.setting === 'TLS' || parts?.setting === 'ENABLED') {
    const on = switchValue(value) ?? true;
    return [{ name: usualName(name), value: String(on), shown }];
  }
  if (value === '') return [];
  if (parts !== null) return [{ name: usualName(name, value), value, shown }];
  if (/^(redis|valkey)$/i.test(name) && /^[\w.-]+:\d+$/.test(value)) return [{ name: 'REDIS_ADDR', value, shown }];
  if (!redisUrl.test(value)) return [];
  const isBroker = /broker/i.test(name) || (isCelery && name === 'b');
  return [{ name: isBroker ? 'REDIS_QUEUE_URL' : 'REDIS_URL', value, shown }];
}

/** `REDIS_CACHE_ADDR` of `redis-cache-addr`: options follow the rules of variables. */
const usualName = (name: string, value = 'x'): string => {
  const [group] = groupsOf({ [name]: value });
  const setting = [...(group?.names.keys() ?? [])][0] ?? 'URL';
  return ['REDIS', ...(group?.use ? [group.use.toUpperCase()] : []), setting].join('_');
};
