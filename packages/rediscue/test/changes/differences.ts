import { type Items, withoutTtl } from './items.ts';
import type { ServerState } from './observe.ts';

export interface Difference {
  kind: 'lost' | 'replaced' | 'ttl' | 'added' | 'setting' | 'user';
  /** The item, setting or user. */
  name: string;
  /** Of a setting or user. */
  port: number | null;
  expected: string | null;
  found: string | null;
}

/** `unanswered`: writes that may have taken effect, as `ITEM VALUE`. */
export function dataDifferences(
  expected: Items,
  found: Items,
  unanswered: ReadonlySet<string> = new Set(),
): Difference[] {
  return [...new Set([...expected.keys(), ...found.keys()])].flatMap((name): Difference[] => {
    const [want = null, have = null] = [expected.get(name), found.get(name)];
    if (want === have || unanswered.has(`${name} ${have}`)) return [];
    return [{ kind: kindOf(want, have), name, port: null, expected: want, found: have }];
  });
}

function kindOf(expected: string | null, found: string | null): Difference['kind'] {
  if (expected === null) return 'added';
  if (found === null) return 'lost';
  return withoutTtl(expected) === withoutTtl(found) ? 'ttl' : 'replaced';
}

export function serverDifferences(expected: readonly ServerState[], found: readonly ServerState[]): Difference[] {
  return expected.flatMap((before, index) =>
    (['setting', 'user'] as const).flatMap((kind) => {
      const [wanted, present = {}] = [before[`${kind}s`], found[index]?.[`${kind}s`]];
      return Object.keys({ ...wanted, ...present })
        .filter((name) => wanted[name] !== present[name])
        .map((name) => ({
          kind,
          name,
          port: before.port,
          expected: wanted[name] ?? null,
          found: present[name] ?? null,
        }));
    }),
  );
}

/** Settings and users that all servers had in common, and no longer have. */
export function disagreements(before: readonly ServerState[], after: readonly ServerState[]): string[] {
  const differing = (servers: readonly ServerState[]) => {
    const asFirst = servers.map(() => servers[0] as ServerState);
    return new Set(serverDifferences(asFirst, servers).map(({ kind, name }) => `${kind} ${name}`));
  };
  const known = differing(before);
  return [...differing(after)].filter((name) => !known.has(name));
}

/** The same for as long as nobody writes the item again. */
export const identityOf = ({ name, port, expected }: Difference): string => `${name} ${port} ${expected}`;

const shown = (value: string | null): string => JSON.stringify(value?.slice(0, 200)) ?? 'nothing';

/** One line for each kind: `851 lost, such as cart:7 ("v12" → nothing)`. */
export function summaryOf(differences: readonly Difference[]): string[] {
  const isData = ({ port }: Difference) => port === null;
  const groups = Map.groupBy(differences, (each) => (isData(each) ? each.kind : `${each.kind} ${each.name}`));
  return [...groups].map(([group, all]) => {
    const first = all[0] as Difference;
    const change = `(${shown(first.expected)} → ${shown(first.found)})`;
    return isData(first)
      ? `${all.length} ${group}, such as ${first.name} ${change}`
      : `${group} on port ${all.map(({ port }) => port).join(', ')} ${change}`;
  });
}
