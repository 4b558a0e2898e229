import type { FilePlace, VariableOrigin } from '../../../../facts/index.ts';
import type { Environment, Source } from '../../../../redis/target/index.ts';
import type { AlteredValue, Use, Variable } from '../reading.ts';

/** One place that sets variables. */
export interface Layer {
  origin: VariableOrigin;
  values: Environment;
  /** The place that sets a variable; null for the environment of a process. */
  place(name: string): FilePlace | null;
  /**
   * The name under which it was set there, where code reads it under another one: `CACHE_URL` for `REDIS_CACHE_URL`.
   */
  shown?(name: string): string;
  /** The part of a variable that isn't written at its place. */
  implicit?(name: string): Use['implicit'];
  /**
   * Names that the value of a variable refers to, that are set nowhere, and that its format has left out of the value.
   */
  leftOut?(name: string): readonly string[];
  /** The parts of a variable's value that come from other lines. */
  parts?(name: string): NonNullable<Variable['parts']>;
  /** Values that the program reads differently than they are written, by the variable's place. */
  altered?: ReadonlyMap<FilePlace, AlteredValue>;
  /**
   * Variables that values of this layer refer to and that are set nowhere: the values keep those references as text.
   */
  unset: ReadonlySet<string>;
}

/** Where a variable was set. */
export type SourceOf = (name: string) => Source;

/** All variables that an application sees, and where each was set. */
export interface Scope {
  environment: Environment;
  sourceOf: SourceOf;
  unset: ReadonlySet<string>;
}

export const processLayer = (environment: Environment): Layer => ({
  origin: { kind: 'environment' },
  values: environment,
  place: () => null,
  unset: new Set(),
});

/** The first of the layers that sets a variable; also an empty value counts, as it does for dotenv. */
export const setterOf = (name: string, layers: readonly Layer[]): Layer | undefined =>
  layers.find(({ values }) => values[name] !== undefined);

/** Merges the layers. The first one wins. */
export function scopeOf(layers: readonly Layer[]): Scope {
  const environment: Record<string, string | undefined> = {};
  for (const { values } of layers.toReversed())
    for (const [name, value] of Object.entries(values)) if (value !== undefined) environment[name] = value;
  return {
    environment,
    sourceOf: (name) => {
      const setter = setterOf(name, layers);
      const place = setter?.place(name) ?? null;
      const implicit = setter?.implicit?.(name);
      return {
        kind: place === null ? 'environment' : 'file',
        name: setter?.shown?.(name) ?? name,
        place,
        ...(implicit && { implicit }),
      };
    },
    unset: new Set(layers.flatMap(({ unset }) => [...unset])),
  };
}
