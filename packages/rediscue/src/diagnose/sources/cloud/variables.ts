import type { HostedService } from './provider.ts';

type Variable = readonly [name: string, value: string | null];

/** Variables of all containers of a service. One that they set differently has no single value to bring back: null. */
export function variablesFrom(all: readonly Variable[]): HostedService['variables'] {
  const found = new Map<string, string | null>();
  for (const [name, value] of all) found.set(name, found.has(name) && found.get(name) !== value ? null : value);
  return found;
}
