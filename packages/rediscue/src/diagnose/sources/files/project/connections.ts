import type { FilePlace } from '../../../../facts/index.ts';
import type { Use } from '../reading.ts';
import { aboutOf } from './beside-variables.ts';
import { tools } from './clients-of-code.ts';
import type { RawLayer } from './effective-layers.ts';
import { isSet } from './fallback-variables.ts';

/** Clients that share an address. */
interface Connection {
  clients: Set<FilePlace>;
  means: Set<string>;
  isFixed: boolean;
}

/** The uses and variables of one connection of the application. */
interface ConnectionInputs {
  uses: readonly Use[];
  layers: readonly RawLayer[];
}

/**
 * Splits uses whose clients connect to different servers under the same name, such as two hosts with no distinguishing
 * word. One client's password must not go to another's server. `isUnset` says that nothing can set a variable, so a
 * client that reads only this variable takes its default.
 */
export function connectionsOf(
  all: readonly Use[],
  raw: readonly RawLayer[],
  isUnset: (variable: string) => boolean = () => false,
): ConnectionInputs[] {
  const { uses, layers } = withoutOtherLogins(all, raw);
  const byAddress = clientsByAddress(uses, layers);
  addDefaults(byAddress, uses, isUnset);
  const groups = [...byAddress.values()];
  const count = Math.max(1, ...groups.map(({ length }) => length));
  if (count === 1) return [{ uses, layers }];
  const known = new Set(groups.flatMap((group) => group.flatMap(({ clients }) => [...clients])));
  return Array.from({ length: count }, (_, index) => {
    const clients = new Set(groups.flatMap((group) => [...((group[index] ?? group.at(-1))?.clients ?? [])]));
    const own = uses.filter(({ client }) => client === undefined || !known.has(client) || clients.has(client));
    const read = new Set(own.map(({ variable }) => variable));
    const isForeign = new Set(uses.flatMap(({ variable }) => (read.has(variable) ? [] : [variable])));
    // A client that reads no variable is given none.
    const given = own.some(({ variable }) => variable !== null) ? layers : [];
    return {
      uses: own,
      layers: given.map(({ origin, variables }) => ({
        origin,
        variables: variables.filter(({ name }) => !isForeign.has(name)),
      })),
    };
  });
}

/** The connections of each Redis, distinguished by their names. An address that nothing sets doesn't count. */
function clientsByAddress(uses: readonly Use[], layers: readonly RawLayer[]): Map<string, Connection[]> {
  const groups = new Map<string, Connection[]>();
  const byAddress = new Map<string, Connection>();
  for (const [client, own] of Map.groupBy(uses, (use) => use.client)) {
    const addresses = own.filter(
      (use) => aboutOf(use).isAddress && (use.variable === null || isSet(use.variable, layers)),
    );
    const [first] = addresses;
    if (client === undefined || first === undefined) continue;
    const { group } = aboutOf(first);
    const port = own.find(({ variable, means }) => variable === null && means.endsWith('_PORT'))?.fallback ?? '';
    const keys = addresses.map(({ variable, fallback }) => `${group} ${variable ?? `= ${fallback}:${port}`}`);
    const isFixed = addresses.every(({ variable }) => variable === null);
    const all = groups.getOrInsert(group, []);
    // Code that takes a URL, or else a host, connects once.
    const isOtherForm = (each: Connection) =>
      !isFixed && !each.isFixed && !addresses.some(({ means }) => each.means.has(means));
    const known = keys.map((key) => byAddress.get(key)).find((each) => each !== undefined) ?? all.find(isOtherForm);
    const connection = known ?? { clients: new Set(), means: new Set(), isFixed };
    if (known === undefined) all.push(connection);
    connection.clients.add(client);
    for (const { means } of addresses) connection.means.add(means);
    for (const key of keys) byAddress.set(key, connection);
  }
  return groups;
}

/**
 * Adds the clients that take their default, while one in another file is given the address of the same Redis. Within
 * one file, they may be two ways to make one client.
 */
function addDefaults(
  groups: ReadonlyMap<string, Connection[]>,
  uses: readonly Use[],
  isUnset: (variable: string) => boolean,
): void {
  for (const [client, own] of Map.groupBy(uses, (use) => use.client)) {
    const addresses = own.filter((use) => aboutOf(use).isAddress);
    const [first] = addresses;
    if (client === undefined || first === undefined || tools.test(client.file)) continue;
    const others = groups.get(aboutOf(first).group) ?? [];
    const isAlone = others.every(({ clients }) => [...clients].every(({ file }) => file !== client.file));
    const isDefault = addresses.every(({ variable, fallback }) => variable && fallback && isUnset(variable));
    if (others.length > 0 && isAlone && isDefault)
      others.push({ clients: new Set([client]), means: new Set(addresses.map(({ means }) => means)), isFixed: false });
  }
}

/** The stronger first: what counts where code takes a URL, or else a host. */
const forms = ['URL', 'SENTINELS', 'CLUSTER_NODES', 'HOST'];

/** Leaves out what only clients are given that are not made, because the address of another one is set. */
function withoutOtherLogins(uses: readonly Use[], layers: readonly RawLayer[]): ConnectionInputs {
  const clients = Map.groupBy(uses, ({ client }) => client);
  const known = [...clients].flatMap(([client, own]) => {
    // A client with a fixed address is made whatever is set.
    const address = own.find((use) => aboutOf(use).isAddress && use.variable !== null);
    if (client === undefined || address === undefined) return [];
    const form = forms.findIndex((each) =>
      own.some(({ means, variable }) => means.endsWith(`_${each}`) && variable !== null && isSet(variable, layers)),
    );
    return [{ own, group: aboutOf(address).group, form: form === -1 ? forms.length : form }];
  });
  const isMade = ({ group, form }: (typeof known)[number]) =>
    !known.some((other) => other.group === group && other.form < form);
  const others = known.filter((client) => !isMade(client)).flatMap(({ own }) => own);
  const isOther = new Set(others.flatMap(({ means, variable }) => (isLogin.test(means) ? (variable ?? []) : [])));
  for (const use of uses) if (!others.includes(use) && use.variable !== null) isOther.delete(use.variable);
  if (isOther.size === 0) return { uses, layers };
  return {
    uses: uses.filter(({ variable }) => variable === null || !isOther.has(variable)),
    layers: layers.map(({ origin, variables }) => ({
      origin,
      variables: variables.filter(({ name }) => !isOther.has(name)),
    })),
  };
}

const isLogin = /_(?:USERNAME|PASSWORD)$/;
