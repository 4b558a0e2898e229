import type { Listener } from '../provider.ts';
import type { Login } from './login.ts';
import type { Place } from './place.ts';

/** What every question of a look-up needs. */
export interface RailwayContext {
  login: Login;
  place: Place;
  signal: AbortSignal;
  listener: Listener;
}

export const product = 'Railway service';

/** Where facts are of. The client's commands name a project only where the folder doesn't say it. */
export const scopeOf = ({ isLinked, project, environment }: Place) => ({
  provider: 'railway' as const,
  project: isLinked ? null : project.id,
  region: environment.name,
});

export const whyOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
