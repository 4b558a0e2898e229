import type { FilePlace, VariableOrigin } from '../../../../facts/index.ts';
import type { Layer } from '../environment/layers.ts';
import { groupsOf, type Setting } from '../environment/names.ts';
import type { FolderVariables, Use, Variable } from '../reading.ts';
import { meaningOf } from '../settings/meaning.ts';
import { besideVariables } from './beside-variables.ts';
import { type ExpectedVariable, expectedVariable } from './expected-variable.ts';
import { askedFor, type FallbackRule, isSet, nextIn } from './fallback-variables.ts';

/** One place that gives an application variables, the raw form of a `Layer`. */
export interface RawLayer {
  origin: VariableOrigin;
  variables: readonly (Omit<Variable, 'place'> & { place: FilePlace | null; shown?: string })[];
  /** For an env file that lies in the app's folder or above it, and that nothing passes: the app may not load it. */
  found?: Pick<FolderVariables, 'folder' | 'variant' | 'readBy'>;
}

/** A variable that is set for the application under a name that its code does not read. */
export interface Unread {
  name: string;
  place: FilePlace | null;
  instead: ExpectedVariable | null;
}

export interface Effective {
  /**
   * One list of layers for each connection of the application: one for the variables that it reads, and one for each
   * file that fixes a server.
   */
  stacks: Layer[][];
  unread: Unread[];
  /** Names whose value can't be read here. */
  unknown: ReadonlySet<string>;
}

/**
 * The variables that an application sees, the stronger layer first. A variable counts under the name that the code
 * reads, and doesn't count if the code never reads it. The last layer is what the code falls back to. If one expression
 * asks for several variables, the first that is set counts, in whatever layer. If nothing is known about the code
 * (`uses` is empty), the usual names count.
 */
export function effectiveLayers(
  raw: readonly RawLayer[],
  uses: readonly Use[],
  mentions: (name: string) => boolean,
): Effective {
  const isUnused = onlyIgnored(uses);
  const variables = uses.filter((use) => use.variable !== null && !isUnused(use.variable));
  // Whether the certificate is checked is no part of an address.
  const fixed = uses.filter((use) => use.variable === null && !use.means.endsWith('_TLS_INSECURE'));
  const unread: Unread[] = [];
  // A client with fixed settings reads none.
  const isUnknown = variables.length === 0 && !fixed.some(({ client }) => client);
  const isRead = (name: string) => variables.some((use) => use.variable === name) || (matters(name) && mentions(name));
  const given = raw.map((layer) => {
    const read = layer.variables.filter((variable) => {
      if (isUnused(variable.name)) return false;
      // One that is shown under another name is an option of the command.
      if (isUnknown || variable.shown !== undefined || isRead(variable.name)) return true;
      const instead = expectedVariable(variable, raw, variables);
      if (isOfRedis(variable.name) || instead !== null)
        unread.push({ name: variable.name, place: variable.place, instead });
      return false;
    });
    return { origin: layer.origin, variables: read };
  });
  const nextOf = nextIn(variables);
  const asked = askedFor(variables, raw, nextOf);
  const { layers, unknown } = seenLayers(given, asked, variables, nextOf);
  const { variants, alone } = besideVariables(fixed, variables);
  const stacks = variants.map((given) => [...[...byFile(given)].map(fixedLayer), ...layers]);
  for (const [file, fixedIn] of byFile(alone)) {
    const literals = fixedIn.map(literal);
    const own = fixedLayer([file, fixedIn]);
    const others = layers.map((layer) => withoutRivalForms(layer, literals));
    // A variable replaces a settings file's value of the same meaning. A fallback in code does not.
    const set = others.filter(({ origin }) => origin.kind !== 'default');
    stacks.push(isSettings(file) ? [...set, own, ...others.slice(set.length)] : [own, ...others]);
  }
  // Code elsewhere asks for the usual name alone: both connect.
  const others = asked.filter((use) => use.variable !== use.means && isSet(use.variable, raw) && nextOf(use) !== null);
  const rest = asked.filter(
    (use) => !others.some(({ means, variable }) => means === use.means && variable !== use.variable),
  );
  if (rest.length < asked.length) stacks.push(seenLayers(given, rest, variables, nextOf).layers);
  return {
    stacks,
    unknown,
    unread: unread.filter((entry, index) => unread.findIndex(({ name }) => name === entry.name) === index),
  };
}

/** Variables whose values go into settings that nothing reads, and nowhere else. */
function onlyIgnored(uses: readonly Use[]): (name: string) => boolean {
  const ignored = new Set(uses.flatMap((use) => use.ignored?.variables ?? []));
  for (const { variable, library } of ignored.size === 0 ? [] : uses)
    if (variable !== null && library !== null) ignored.delete(variable);
  return (name) => ignored.has(name);
}

/**
 * The layers under the names that say the same, and what the code falls back to. `asked`: the uses whose variables code
 * asks for, of all.
 */
function seenLayers(
  given: readonly RawLayer[],
  asked: readonly Use[],
  all: readonly Use[],
  nextOf: FallbackRule,
): { layers: Layer[]; unknown: Set<string> } {
  const passed = new Set(
    all
      .filter(
        (use) =>
          use.variable === use.means &&
          !asked.some(({ means, variable }) => means === use.means && variable === use.variable),
      )
      .map(({ means }) => means),
  );
  // A variable that the code calls `STORE_URL`, or gives only to its queue, counts under its standard name.
  // The name of a certificate file may also turn TLS on, and still names that file.
  const isRenamed = (name: string) =>
    !/_TLS_(?:CA|CERT|KEY)_FILE$/.test(name) &&
    all.some(({ variable }) => variable === name) &&
    !all.some(({ variable, means }) => variable === name && means === name);
  const seen = given.map(({ origin, variables }) => {
    const own = variables.filter(({ name, shown }) => shown !== undefined || !(passed.has(name) || isRenamed(name)));
    // A cached value is final, even if it is empty.
    const next: FallbackRule = origin.kind === 'cached' ? () => 'unset' : nextOf;
    return { origin, variables: [...own, ...renamed(variables, asked, next)] };
  });
  const unknown = unknownNames(seen);
  const hidden = hiddenBy(unknown);
  // biome-ignore format: one call
  const layers = seen.map(({ origin, variables }) => layerOf(origin, variables.filter(({ name }) => !hidden(name))));
  return { layers: [...layers, ...defaultsOf(all.filter(({ means }) => !hidden(means)))], unknown };
}

/** A file's fixed values, as a layer of variables with the standard names. */
const fixedLayer = ([file, uses]: readonly [string, readonly Use[]]): Layer =>
  layerOf({ kind: isSettings(file) ? 'settings' : 'code', file }, uses.map(literal));

const literal = ({ variable, means, fallback, place, altered, implicit }: Use): LayerVariable => ({
  name: means,
  shown: means,
  value: fallback,
  place,
  implicit: variable === null ? (implicit ?? 'name') : silent(implicit),
  ...(altered && { altered }),
});

/** A variable replaces a library's default, so that its name counts. */
const silent = (implicit: Use['implicit']) => (implicit === 'address' ? undefined : implicit);

const isSettings = (file: string): boolean => /\.(ya?ml|toml|json|json5|ini|cfg)$/.test(file);

/** Beside a host that is fixed, what another place says as a URL, Sentinels or cluster nodes is another connection. */
function withoutRivalForms(layer: Layer, literals: readonly { name: string }[]): Layer {
  const fixed = new Set(
    literals.flatMap(({ name }) =>
      groupsOf({ [name]: 'x' }).flatMap((group) => (group.names.has('HOST') ? [`${group.flavour} ${group.use}`] : [])),
    ),
  );
  if (fixed.size === 0) return layer;
  const values = Object.fromEntries(
    Object.entries(layer.values).filter(([name]) => {
      const [group] = groupsOf({ [name]: 'x' });
      const isForm =
        group !== undefined &&
        (['URL', 'SENTINELS', 'CLUSTER_NODES'] as const).some((setting) => group.names.has(setting));
      return !isForm || !fixed.has(`${group.flavour} ${group.use}`);
    }),
  );
  return { ...layer, values };
}

/** A name that tools understand as a Redis setting. */
const isOfRedis = (name: string): boolean => groupsOf({ [name]: 'x' }).length > 0;

/** A name that may configure a Redis: only for such names the sources are searched. */
export const matters = (name: string): boolean => isOfRedis(name) || meaningOf(name) !== null;

type LayerVariable = Omit<Variable, 'place'> & { place: FilePlace | null; shown?: string; implicit?: Use['implicit'] };

/** Gives the code's own variables their standard names. If the code asks for several, the first wins. */
function renamed(read: RawLayer['variables'], uses: readonly Use[], nextOf: FallbackRule): LayerVariable[] {
  const own = new Set(uses.filter((use) => use.variable === use.means).map((use) => use.means));
  const done = new Set<string>();
  return uses.flatMap((use): LayerVariable[] => {
    if (
      use.variable === use.means ||
      done.has(use.means) ||
      (own.has(use.means) && read.some(({ name }) => name === use.means))
    )
      return [];
    const variable = read.find(({ name, value }) => name === use.variable && (value !== '' || nextOf(use) === 'unset'));
    if (!variable) return [];
    done.add(use.means);
    return [{ ...variable, name: use.means, shown: variable.name }];
  });
}

/** Names whose strongest value is kept in a secret store, another repository or a pipeline's variables. */
function unknownNames(layers: readonly { variables: readonly LayerVariable[] }[]): Set<string> {
  const known = new Set<string>();
  const unknown = new Set<string>();
  for (const { variables } of layers)
    for (const { name, value, unset = [] } of variables) {
      if (known.has(name) || unknown.has(name)) continue;
      if (value === null && unset.length === 0) unknown.add(name);
      else if (value !== null) known.add(name);
    }
  return unknown;
}

/** If part of an address is unknown, weaker layers and defaults for that Redis don't count. */
function hiddenBy(unknown: ReadonlySet<string>): (name: string) => boolean {
  const keyOf = (name: string) => groupsOf({ [name]: 'x' })[0];
  const groups = new Set(
    [...unknown].flatMap((name) => {
      const group = keyOf(name);
      const isAddress =
        group !== undefined &&
        ['URL', 'HOST', 'PORT', 'SENTINELS', 'CLUSTER_NODES'].some((setting) => group.names.has(setting as Setting));
      return isAddress ? [`${group.flavour} ${group.use}`] : [];
    }),
  );
  return (name) => {
    if (unknown.has(name)) return true;
    if (groups.size === 0) return false;
    const group = keyOf(name);
    return group !== undefined && groups.has(`${group.flavour} ${group.use}`);
  };
}

/** The code's fallbacks, one layer for each file, so that a report can say whose default it is. */
function defaultsOf(uses: readonly Use[]): Layer[] {
  // The usual port alone would be taken for a server on this machine.
  const withFallback = uses.filter(({ fallback, needsHost }) => fallback && !(needsHost && fallback === '6379'));
  return [...byFile(withFallback)].map(([file, own]) => {
    const seen = new Set<string>();
    const first = own.filter(({ means }) => !seen.has(means) && seen.add(means));
    return layerOf(
      { kind: 'default', file },
      first.map((use) => ({ ...literal(use), shown: use.variable ?? use.means })),
    );
  });
}

function byFile(uses: readonly Use[]): Map<string, Use[]> {
  const files = new Map<string, Use[]>();
  for (const use of uses) {
    const file = use.within ?? use.place.file;
    files.getOrInsert(file, []).push(use);
  }
  return files;
}

/** A value that is only handed on is changed where it is set: `${REDIS_URL}` of compose in `.env`. */
const whereSet = (variable: LayerVariable): LayerVariable =>
  variable.from?.name && variable.from.place
    ? { ...variable, place: variable.from.place, shown: variable.from.name }
    : variable;

function layerOf(origin: VariableOrigin, variables: readonly LayerVariable[]): Layer {
  const known = new Map(
    variables.filter(({ value }) => value !== null).map((variable) => [variable.name, whereSet(variable)]),
  );
  return {
    origin,
    values: Object.fromEntries([...known].map(([name, { value }]) => [name, value ?? ''])),
    place: (name) => known.get(name)?.place ?? null,
    shown: (name) => known.get(name)?.shown ?? name,
    implicit: (name) => known.get(name)?.implicit,
    parts: (name) => known.get(name)?.parts ?? [],
    leftOut: (name) => known.get(name)?.unset ?? [],
    altered: new Map([...known.values()].flatMap(({ place, altered }) => (place && altered ? [[place, altered]] : []))),
    unset: new Set([...known.values()].flatMap(({ unset = [] }) => unset)),
  };
}
