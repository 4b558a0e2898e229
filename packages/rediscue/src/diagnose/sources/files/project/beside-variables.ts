import { groupsOf } from '../environment/names.ts';
import type { Use } from '../reading.ts';

const addresses = ['URL', 'HOST', 'SENTINELS', 'CLUSTER_NODES'] as const;

/** Which Redis a use is about, and whether it says where that is. */
export function aboutOf({ means }: Pick<Use, 'means'>): { group: string; isAddress: boolean } {
  const [group] = groupsOf({ [means]: 'x' });
  return {
    group: `${group?.flavour} ${group?.use}`,
    isAddress: addresses.some((setting) => group?.names.has(setting)),
  };
}

/**
 * Splits what code fixes. `variants`: what clients are given beside an address that comes from variables, such as
 * `port: 6380, tls: {}`; there are several where files give the same Redis different things. `alone`: the rest, which
 * names connections of its own.
 */
export function besideVariables(
  fixed: readonly Use[],
  variables: readonly Use[],
): { variants: (readonly Use[])[]; alone: Use[] } {
  const keyOf = (use: Use) => `${use.place.file} ${aboutOf(use).group}`;
  const withAddress = new Set(fixed.filter((use) => aboutOf(use).isAddress).map(keyOf));
  const clients = new Map(
    variables
      .filter((use) => use.library !== null && aboutOf(use).isAddress)
      .map((use) => [keyOf(use), aboutOf(use).group]),
  );
  const settingOf = ({ means, place }: Use) => `${place.file} ${means}`;
  const read = new Set(variables.map(settingOf));
  const isBeside = (use: Use) => clients.has(keyOf(use)) && !withAddress.has(keyOf(use)) && !read.has(settingOf(use));
  const beside = Map.groupBy(fixed.filter(isBeside), keyOf);
  const byGroup = new Map<string, Map<string, readonly Use[]>>();
  for (const [key, group] of clients) {
    const given = beside.get(key) ?? [];
    const known = byGroup.get(group) ?? new Map<string, readonly Use[]>();
    known.set(JSON.stringify(given.map(({ means, fallback }) => [means, fallback]).toSorted()), given);
    byGroup.set(group, known);
  }
  const groups = [...byGroup.values()].map((known) => [...known.values()]);
  const count = Math.max(1, ...groups.map(({ length }) => length));
  return {
    variants: Array.from({ length: count }, (_, index) => groups.flatMap((each) => each[index] ?? each.at(-1) ?? [])),
    alone: fixed.filter((use) => !isBeside(use)),
  };
}
