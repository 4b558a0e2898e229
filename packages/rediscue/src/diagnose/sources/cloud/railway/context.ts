import type { Listener } from '../provider.ts';
import type { Login } from './login.ts';
import type { Place } from './place.ts';

/** The context of all queries of a lookup. */
export interface RailwayContext {
  login: Login;
  place: Place;
  signal: AbortSignal;
  listener: Listener;
}

export const product = 'Railway service';

/** The scope of the facts. The client's commands name a project only if the folder isn't linked to it. */
export const scopeOf = ({ isLinked, project, environment }: Place) => ({
  provider: 'railway' as const,
  project: isLinked ? null : project.id,
  region: environment.name,
});

export const whyOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
