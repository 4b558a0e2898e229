import type { FilePlace } from '../../../../facts/index.ts';
import type { Files } from '../reading.ts';

/** A variable's value, and where it is set; place null for the shell's environment. */
export interface ScopedValue {
  value: string;
  from: { what: string; place: FilePlace | null; name?: string };
}

/** Finds the value of a reference. */
export type Scope = (name: string) => ScopedValue | undefined;

const shell: ScopedValue['from'] = { what: 'the environment', place: null };

/** The environment of the process that would run compose. */
export const environmentScope =
  (environment: Files['environment']): Scope =>
  (name) => {
    const value = Object.hasOwn(environment, name) ? environment[name] : undefined;
    return value === undefined ? undefined : { value, from: shell };
  };

/** Combines scopes. The first one wins. */
export const firstOf =
  (...scopes: readonly Scope[]): Scope =>
  (name) => {
    for (const scope of scopes) {
      const found = scope(name);
      if (found) return found;
    }
    return undefined;
  };

export const mapScope =
  (values: ReadonlyMap<string, ScopedValue>): Scope =>
  (name) =>
    values.get(name);
