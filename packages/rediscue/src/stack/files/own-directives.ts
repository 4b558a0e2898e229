import type { StackSettings } from '../../config/schema/index.ts';
import { parseConfig } from '../../redis/index.ts';
import type { Stack } from '../stack.ts';
import { type Directive, writtenValue } from './directives.ts';
import { asServerWrites, withTrialServer } from './trial.ts';
import { cacheDirectives, isUsual } from './usual-directives.ts';

type Directives = Stack['directives'];

/**
 * The user's directives, as the server writes them. Directives that the user removed get the server's default, because
 * a running server would keep the old value. Throws `stack/bad-directive`.
 */
export async function ownDirectives(
  { directives = {}, cache = false }: StackSettings,
  existing: Directives,
  program: string,
  signal?: AbortSignal,
): Promise<Directives> {
  const given = await asServerWrites(
    program,
    Object.entries({ ...(cache ? cacheDirectives : {}), ...directives }).map(
      ([name, value]): Directive => [name, writtenValue(value)],
    ),
    signal,
  );
  const removed = Object.entries(existing).filter(
    ([name]) => !given.some((each) => each[0] === name) && !isUsual(name),
  );
  return Object.fromEntries(
    [...given, ...(await withDefaultValues(removed, program, signal))].map(([name, value]) => [
      name,
      typeof value === 'string' ? value : value.join('\n'),
    ]),
  );
}

/** The default values of these directives. CONFIG REWRITE writes a default only if the file has its name. */
async function withDefaultValues(
  given: readonly (readonly [string, string])[],
  program: string,
  signal?: AbortSignal,
): Promise<readonly Directive[]> {
  if (given.length === 0) return [];
  const defaults = await withTrialServer(
    program,
    [],
    async ({ ask }) => parseConfig(await ask(['CONFIG', 'GET', '*'])),
    signal,
  );
  const set = given.map(([name]) => ['CONFIG', 'SET', name, defaults?.get(name) ?? '']);
  return asServerWrites(
    program,
    given.map(([name, value]): Directive => [name, value.split('\n')]),
    signal,
    set,
  );
}
