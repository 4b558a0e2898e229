import type { FactData } from '../../../../facts/index.ts';
import { knownLoginOf, loginOf } from '../../files/known-logins.ts';
import type { InspectedContainer } from './inspect.ts';

type Neighbour = FactData<'containers'>['neighbours'][number];

/**
 * Services that share a network or project with the endpoint's containers, and have a well-known login. Their values
 * are compared and dropped.
 */
export function neighboursOf(servers: readonly InspectedContainer[], all: readonly InspectedContainer[]): Neighbour[] {
  const networks = new Set(servers.flatMap(({ entry }) => entry.networks.map(({ name }) => name)));
  const projects = new Set(servers.flatMap(({ entry }) => entry.project ?? []));
  return all.flatMap((container) => {
    const { entry, environment } = container;
    const row = knownLoginOf(entry.image);
    const isNear =
      (entry.project !== null && projects.has(entry.project)) || entry.networks.some(({ name }) => networks.has(name));
    if (!row || !isNear || servers.includes(container) || entry.state !== 'running') return [];
    const values = new Map(
      environment.map((line) => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)]),
    );
    const login = loginOf(row, (name) => values.get(name));
    return {
      name: entry.name,
      image: entry.image,
      published: entry.published,
      login,
      setting: row.settings[0] as string,
    };
  });
}
