import { basename } from 'node:path';
import { concernsRedis } from '../facts/fact.ts';
import type { Json } from '../facts/json.ts';
import type { Part } from '../facts/schema.ts';

type Variable = Part<'revisions'>['variables'][number];

/** An ECS service or Lambda function that runs an app. */
export interface Runner {
  name: string;
  kind: 'ecs' | 'lambda';
  service: Part<'services'> | null;
  /** The variables of all its relevant task definitions. */
  variables: readonly Variable[];
  /** Secrets of its variables as they are referred to, by their names. */
  references: ReadonlyMap<string, string>;
  /** The role that reads them. */
  reader: string | null;
  answers: { command: string; says: Json; definition?: string | null }[];
  /** Task definitions that it is set to run, or still runs. */
  runs: readonly string[];
  /** Only for ECS. */
  cluster: string | null;
  /** It doesn't run as it should. */
  isStuck: boolean;
}

/** Words of a name: `shop-api_2` has shop and api. */
const wordsOf = (name: string): string[] =>
  name
    .toLowerCase()
    .split(/[^a-z]+/)
    .filter((word) => word.length > 2);

/** How much a name has in common with the app's folder and the names of its hosts. */
export function likeness(folder: string, hosts: readonly string[]): (name: string) => number {
  const own = new Set(
    [basename(folder), ...hosts.map((host) => host.split('.').slice(0, 2).join('.'))].flatMap(wordsOf),
  );
  return (name) => wordsOf(name).filter((word) => own.has(word)).length;
}

/** Variables of Redis. */
export const redisVariables = ({ variables }: Pick<Runner, 'variables'>, hosts: ReadonlySet<string>): Variable[] =>
  variables.filter((each) => concernsRedis(each, hosts));

/** Hosts in plain variables and in the secrets that were read. */
export function hostsIn(variables: readonly Variable[], secrets: ReadonlyMap<string, string>): Set<string> {
  const texts = variables.flatMap(({ value, secret }) => value ?? secrets.get(secret?.name ?? '') ?? []);
  return new Set(texts.flatMap((text) => text.toLowerCase().match(/[a-z0-9-]+(?:\.[a-z0-9-]+)+/g) ?? []));
}
