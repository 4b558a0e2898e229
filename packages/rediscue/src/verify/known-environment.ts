import { resolve } from 'node:path';
import { bytesOf } from '../common/bytes-of.ts';
import { errors } from '../common/errors.ts';
import { isOwnMachine } from '../common/own-machine.ts';
import { printable } from '../common/printable.ts';
import { namesEnvironment } from '../diagnose/files/project/environments.ts';
import type { DiagnoseRequest } from '../diagnose/request.ts';
import type { ChosenTargets } from '../diagnose/targets.ts';
import type { Target } from '../redis/target/index.ts';

/** A section `staging:`, or a line such as `APP_ENV=staging` and `on-profile: staging`. */
const environmentLine =
  /^([\w-]+):|^[ \t]*(?:export )?[\w.-]*(?:ENV|ENVIRONMENT|STAGE|profiles?) *[=:] *["']?([\w-]+)/gm;

/** Throws `cli/bad-value` if nothing says that one of these targets is the Redis of that environment. */
export function requireEnvironment(
  environment: string,
  { targets, layers }: Pick<ChosenTargets, 'targets' | 'layers'>,
  { config, project, cloud }: DiagnoseRequest,
): void {
  const runsHere = ['development', 'test'].some((name) => namesEnvironment(environment, name));
  if (runsHere || Object.keys(config?.settings.targets ?? {}).length > 0) return;
  const isNamed = (text = '') => namesEnvironment(text, environment);
  const isItsFile = (file: string) =>
    isNamed(file) ||
    [...String(bytesOf(resolve(project, file)) ?? '').matchAll(environmentLine)].some(([, section, value]) =>
      isNamed(section ?? value),
    );
  const exists =
    cloud !== undefined || layers.some(({ variables }) => variables.some(({ place }) => isNamed(place?.file)));
  const isItsOwn = ({ fact: { sources, addresses } }: Target) =>
    // An environment may inherit the address of a shared server, but not that of a developer's own.
    (exists && addresses.some(({ host }) => !isOwnMachine(host))) ||
    sources.some(({ kind, place, part = 'host' }) =>
      kind === 'file' ? place !== null && isItsFile(place.file) : ['host', 'port', 'database'].includes(part),
    );
  if (targets.some(isItsOwn)) return;
  const name = printable(environment);
  throw errors.badValue({
    option: '--env',
    value: name,
    right:
      `Nothing here names a Redis for ${name}. Set REDIS_URL in .env.${name} or in your shell, or add a target to ` +
      `rediscue.yaml. To check ${targets[0]?.fact.name}, leave out --env.`,
  });
}
