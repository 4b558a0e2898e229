import { resolve } from 'node:path';
import { bytesOf } from '../common/bytes-of.ts';
import { errors } from '../common/errors.ts';
import { isOwnMachine } from '../common/own-machine.ts';
import { printable } from '../common/printable.ts';
import type { Target } from '../redis/target/index.ts';
import { isSame } from './configured.ts';
import { environmentNamed, namesEnvironment } from './files/project/environments.ts';
import { isLocal } from './platform-log.ts';
import { readProjectFiles } from './project-files.ts';
import type { DiagnoseRequest } from './request.ts';
import type { ChosenTargets } from './targets.ts';

/** A section `staging:`, or a line such as `APP_ENV=staging` and `on-profile: staging`. */
const environmentLine =
  /^([\w-]+):|^[ \t]*(?:export )?[\w.-]*(?:ENV|ENVIRONMENT|STAGE|profiles?) *[=:] *["']?([\w-]+)/gm;

export const runsHere = (environment: string): boolean =>
  ['development', 'test'].some((name) => namesEnvironment(environment, name));

/** What `diagnose --env` checks. Throws `cli/bad-value`. */
export async function inEnvironment(
  environment: string,
  chosen: ChosenTargets,
  request: DiagnoseRequest,
  signal: AbortSignal,
): Promise<ChosenTargets> {
  if (request.targets.length > 0 || request.config?.settings.targets) return chosen;
  const isInItsFile = ({ fact }: Target) =>
    fact.sources.some(({ place }) => namesEnvironment(place?.file ?? '', environment));
  // The containers for development are declared whatever the environment is.
  if (chosen.targets.some(isInItsFile)) {
    withholdOthersLogins(environment, chosen);
    return { ...chosen, targets: chosen.targets.filter((each) => isInItsFile(each) || !isLocal(each)) };
  }
  const isInShell = chosen.targets.some(({ fact }) => fact.sources[0]?.kind === 'environment');
  const variant = isInShell ? null : await ofVariant(environment, request, signal);
  if (variant === null) requireEnvironment(environment, chosen, request);
  return variant ?? chosen;
}

/** The password in `.env` was given for the server in `.env`, unless the app is known to load both files. */
function withholdOthersLogins(environment: string, { model, modelOf }: ChosenTargets): void {
  const variables = Object.entries(environmentNamed(environment)).map(([name, value]) => ({
    name,
    value,
    place: null,
  }));
  const layers = [{ origin: { kind: 'environment' } as const, variables }];
  const hostApps = [{ folder: '.', layers, envFiles: [], isConnectedTo: () => false }];
  const unknown =
    modelOf?.({ hostApps, has: () => false }).targets.filter(({ isLoginUnknown }) => isLoginUnknown) ?? [];
  for (const each of model?.targets ?? []) {
    const isFromFile = each.target.fact.sources.some(({ part, kind }) => part === 'password' && kind === 'file');
    if (isFromFile && unknown.some(({ target }) => isSame(target, each.target))) each.isLoginUnknown = true;
  }
}

/** No variable selects a compose file, a file that is spelled otherwise, or one that a deployment copies to `.env`. */
async function ofVariant(name: string, request: DiagnoseRequest, signal: AbortSignal): Promise<ChosenTargets | null> {
  const selecting = environmentNamed(name);
  const environment = Object.fromEntries(Object.entries(request.environment).filter(([key]) => !(key in selecting)));
  const files = await readProjectFiles({ ...request, environment }, null, signal);
  const targets = files.model.targets
    .filter(({ variant }) => variant !== null && namesEnvironment(variant, name))
    // From here, the name of its container would lead to the one for development.
    .map((each) => (each.runs === 'host' || !isLocal(each.target) ? { ...each, variant: null } : each));
  if (targets.length === 0) return null;
  return { ...files, layers: [], model: { ...files.model, targets }, targets: targets.map(({ target }) => target) };
}

/** Throws `cli/bad-value` if nothing says that one of these targets is the Redis of that environment. */
export function requireEnvironment(
  environment: string,
  { targets, layers, model }: Pick<ChosenTargets, 'targets' | 'layers' | 'model'>,
  { config, project, cloud }: DiagnoseRequest,
): void {
  if (runsHere(environment) || Object.keys(config?.settings.targets ?? {}).length > 0) return;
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
  const known = [...new Set((model?.targets ?? []).flatMap(({ variant }) => variant ?? []))].toSorted();
  const others = known.length === 0 ? '' : `This project has ${known.map(printable).join(', ')}. `;
  const without = targets[0] ? ` To check ${targets[0].fact.name}, leave out --env.` : '';
  throw errors.badValue({
    option: '--env',
    value: name,
    right:
      `Nothing here names a Redis for ${name}. ${others}Set REDIS_URL in .env.${name} or in your shell, or add a ` +
      `target to rediscue.yaml.${without}`,
  });
}
