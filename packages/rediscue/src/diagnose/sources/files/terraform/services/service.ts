import type { FilePlace } from '../../../../../facts/index.ts';
import { makeProgram } from '../../program.ts';
import type { Mount, PlacedValue, Port, Program, Variable } from '../../reading.ts';
import { managedRedisTypes } from '../managed-redis.ts';
import type { Plan, PlannedResource } from '../plan.ts';
import type { NetworkAccess } from '../types.ts';
import { addressOf, knownNumber, plainText, type TerraformValue } from '../values.ts';

/** A variable that a container is given. */
export interface ContainerVariable {
  name: string;
  value: TerraformValue | null;
  /** The secret of a store, or the entry of a Secret or ConfigMap, that it is read from. */
  secret: { id: TerraformValue; version: TerraformValue | null; kind: string } | null;
  place: FilePlace;
}

/** A container that a resource runs. Parts that its kind has not stay away. */
export interface Container {
  /** Added to the resource's name if it runs several. */
  name: string | null;
  variables: ContainerVariable[];
  image?: TerraformValue | null;
  command?: TerraformValue | null;
  ports?: Port[];
  mounts?: Mount[];
  networks?: Program['networks'];
  hostNetwork?: boolean;
  reachedAs?: string[];
  runs?: Program['runs'];
  restart?: TerraformValue | null;
  memoryMiB?: TerraformValue | null;
  user?: TerraformValue | null;
  healthCheck?: Program['healthCheck'];
  replicas?: TerraformValue | null;
}

/** A resource with containers. */
export interface Service {
  resource: PlannedResource;
  /** Left out: it runs on no cloud's own service. */
  cloud?: 'google' | 'aws' | 'azure';
  containers: Container[];
  region?: TerraformValue | null;
  access?: NetworkAccess;
}

/** A variable with its value; none where nothing is set. */
export const valued = (name: string, value: TerraformValue | null): ContainerVariable[] =>
  value ? [{ name, value, secret: null, place: value.place }] : [];

/** A variable that is read from a store. */
export const stored = (
  name: string,
  id: TerraformValue,
  version: TerraformValue | null = null,
  kind = 'secret',
): ContainerVariable => ({ name, value: null, secret: { id, version, kind }, place: id.place });

/** Variables of a map. */
export const pairsOf = (value: TerraformValue | null): ContainerVariable[] =>
  value?.is === 'object' ? [...value.entries].flatMap(([name, content]) => valued(name, content)) : [];

export const noAccess = (place: FilePlace): NetworkAccess => ({
  state: 'none',
  connector: null,
  network: null,
  subnetwork: null,
  egress: null,
  place,
});

/** Secrets by where a variable says it is read: their value where the plan knows it. */
export type SecretValue = (secret: NonNullable<ContainerVariable['secret']>) => {
  value: TerraformValue | null;
  place: FilePlace | null;
};

/** The variable says something of a Redis: by its name, its scheme, or the managed one that it leads to. */
export function concernsRedis({ name, value }: Pick<ContainerVariable, 'name' | 'value'>): boolean {
  if (/redis|valkey/i.test(name)) return true;
  const text = plainText(value) ?? (value?.is === 'text' && typeof value.parts[0] === 'string' ? value.parts[0] : '');
  return (
    /^(redis|valkey)s?:\/\//i.test(text) ||
    (value?.through ?? []).some(
      (to) =>
        managedRedisTypes.has(addressOf(to)?.type ?? '') && addressOf(to)?.type !== 'digitalocean_database_cluster',
    )
  );
}

export function programOf(service: Service, container: Container, plan: Plan, secretValue: SecretValue): Program {
  const { resource } = service;
  const { place } = resource;
  const memory = knownNumber(container.memoryMiB);
  return makeProgram({
    name: container.name === null ? resource.address : `${resource.address}/${container.name}`,
    format: 'terraform',
    place,
    group: plan.root.folder,
    runs: container.runs ?? 'container',
    variant: plan.root.variant,
    image: placed(plainText(container.image), container.image),
    command: placed(wordsOf(container.command), container.command),
    layers: [
      {
        origin: { kind: 'entry', name: 'environment', of: resource.address },
        variables: container.variables.flatMap((given) => variableOf(given, plan, secretValue)),
      },
    ],
    ports: container.ports ?? [],
    networks: container.networks ?? [],
    hostNetwork: container.hostNetwork ?? false,
    mounts: container.mounts ?? [],
    healthCheck: container.healthCheck ?? null,
    restart: placed(plainText(container.restart), container.restart),
    memoryLimitBytes: placed(memory === null ? null : memory * 1024 * 1024, container.memoryMiB),
    user: placed(plainText(container.user), container.user),
    replicas: knownNumber(container.replicas),
    reachedAs: container.reachedAs ?? [],
  });
}

const placed = <T>(value: T | null, from: TerraformValue | null | undefined): PlacedValue<T> | null =>
  value === null || !from ? null : { value, place: from.place };

export function wordsOf(value: TerraformValue | null | undefined): string[] | null {
  if (value?.is === 'known' && typeof value.value === 'string')
    return value.value.split(/\s+/).filter((word) => word !== '');
  if (value?.is !== 'list' || value.items.length === 0) return null;
  const words = value.items.map(plainText);
  return words.every((word) => word !== null) ? words : null;
}

function variableOf(given: ContainerVariable, plan: Plan, secretValue: SecretValue): Variable[] {
  const { name, place, secret } = given;
  if (secret) {
    const { value, place: stands } = secretValue(secret);
    return [
      {
        name,
        value: plainText(value),
        place,
        from: { what: `${secret.kind} ${shown(secret.id)}`, place: stands ?? secret.id.origin?.place ?? null },
      },
    ];
  }
  const { value } = given;
  if (value?.is === 'known' && value.value === null) return [];
  const from = sourceOf(value, plan);
  return [{ name, value: plainText(value), place, ...(from ? { from } : {}) }];
}

/** The origin of a value that isn't written at its place. */
function sourceOf(value: TerraformValue | null, plan: Plan): Variable['from'] | null {
  if (plainText(value) !== null) return value?.origin ? { what: value.origin.what, place: value.origin.place } : null;
  const [to] = value?.through ?? [];
  if (to === undefined) return null;
  return { what: to, place: plan.at(addressOf(to)?.resource ?? '')?.place ?? null };
}

/** An identifier of a secret as reports show it: its name, never its value. */
const shown = (id: TerraformValue): string =>
  id.is === 'reference' ? id.to : (plainText(id) ?? id.through[0] ?? 'of another file');
