import { dirname } from 'node:path/posix';
import { isSettingsFile } from '../dotnet/settings-file.ts';
import { groupsOf } from '../environment/names.ts';
import type { Files, FolderVariables, Use } from '../reading.ts';
import type { RawLayer } from './effective-layers.ts';
import { settingsModule } from './settings-module.ts';

/** Variables by which an environment says which variant it is. */
const modeVariables = [
  'APP_ENV',
  'ENVIRONMENT',
  'NODE_ENV',
  'RAILS_ENV',
  'RACK_ENV',
  'DJANGO_ENV',
  'FLASK_ENV',
  'SPRING_PROFILES_ACTIVE',
  'ASPNETCORE_ENVIRONMENT',
  'DOTNET_ENVIRONMENT',
  'DEPLOY_ENV',
  'ENV',
  'STAGE',
];

/** The variables that select that environment. */
export const environmentNamed = (name: string): Readonly<Record<string, string>> =>
  Object.fromEntries(modeVariables.map((variable) => [variable, name]));

/** Whether these are the variables of `environmentNamed`, as after `--env`. */
export const isEnvironmentNamed = (environment: Files['environment']): boolean =>
  modeVariables.every((variable) => environment[variable]);

/** The variant that an environment names for itself; null where it names none. */
export function modeOf(environment: Files['environment']): string | null {
  for (const name of modeVariables) if (environment[name]) return environment[name].toLowerCase();
  return null;
}

/** The environment that an application runs in, by its variables, or else by Django's entry point. */
export function environmentIn(layers: readonly RawLayer[], folder: string | null, files: Files): string | null {
  const given = (name: string) =>
    layers.flatMap(({ variables }) => variables).find((variable) => variable.name === name && variable.value)?.value ??
    null;
  const module = settingsModule(layers, folder, files);
  const last = module?.split('.').at(-1) ?? null;
  if (last !== null && canonical(last) !== null) return canonical(last);
  for (const name of modeVariables) {
    const value = given(name);
    if (value !== null) return canonical(value) ?? value.toLowerCase();
  }
  // Programs have their own names for it: `CONFIG=docker`, `GO_ENV=docker`, `RUN_MODE=docker`.
  const isInDocker = ({ name, value }: RawLayer['variables'][number]) =>
    value?.toLowerCase() === 'docker' && /config|env|mode|profile|settings/i.test(name);
  return layers.some(({ variables }) => variables.some(isInDocker)) ? 'docker' : null;
}

const spellings: Readonly<Record<string, string>> = {
  production: 'production', prod: 'production', live: 'production',
  staging: 'staging', stage: 'staging', stg: 'staging', preprod: 'staging', uat: 'staging',
  development: 'development', develop: 'development', dev: 'development', local: 'development',
  testing: 'test', test: 'test', ci: 'test', qa: 'qa', sandbox: 'sandbox', preview: 'preview', docker: 'docker',
}; // biome-ignore format: a table to read

/** `prod` and `live` are `production`; null for a word that names no usual environment. */
const canonical = (word: string): string | null =>
  Object.hasOwn(spellings, word.toLowerCase()) ? (spellings[word.toLowerCase()] ?? null) : null;

/** Some word of the name is that of a usual environment: `shop-prod`. */
export const isEnvironment = (name: string): boolean => name.split(/[._-]/).some((word) => canonical(word) !== null);

/** It names an environment that runs on a developer's machine: `dev`, `.env.test`. */
const isForOwnMachine = (name: string): boolean =>
  ['development', 'test', 'docker'].some((local) => namesEnvironment(name, local));

/** A usual environment that doesn't run on a developer's machine: `staging`, `shop-prod`. */
export const isDeployment = (name: string): boolean => isEnvironment(name) && !isForOwnMachine(name);

/** A path or a word names that environment, in any spelling: `settings/prod.py` names `production`. */
export function namesEnvironment(text: string, environment: string): boolean {
  const spelled = (name: string) => name.split(/[/._-]/).map((word) => canonical(word) ?? word.toLowerCase());
  return ` ${spelled(text).join(' ')} `.includes(` ${spelled(environment).join(' ')} `);
}

const words = Object.keys(spellings).join('|');
const ofFile = new RegExp(
  `(?:^|[/._-])(${words})(?:/__init__)?\\.(?:py|[cm]?[jt]s|json5?|ya?ml|toml|ini|php|exs)$`,
  'i',
);
const ofFolder = new RegExp(`(?:^|/)(?:config|configs|conf|settings|environments)/(${words})/[^/]+$`, 'i');

/** Environment that a settings file is for, by its path: `settings/production.py`, `config/staging.json`. */
function environmentOfPath(path: string): string | null {
  const word = ofFile.exec(path)?.[1] ?? ofFolder.exec(path)?.[1];
  return word === undefined ? null : canonical(word);
}

const environmentOf = (use: Use): string | null =>
  use.environment === undefined
    ? environmentOfPath(use.place.file)
    : use.environment && (canonical(use.environment) ?? use.environment);

/** It counts in every environment. */
export const isForAll = (use: Use): boolean => environmentOf(use) === null;

/** A settings file for containers, such as `config.docker.yml`, doesn't apply on the host. */
export const isForContainers = (use: Use): boolean => environmentOf(use) === 'docker';

/** Environments for which some of the uses are. */
const environmentsOf = (uses: readonly Use[]): string[] => [
  ...new Set(uses.flatMap((use) => environmentOf(use) ?? [])),
];

/** Variants of a folder: those of its env files, and the environments of its settings, except for tests. */
export function variantsOf(files: readonly Pick<FolderVariables, 'variant'>[], uses: readonly Use[]): string[] {
  const named = files.flatMap(({ variant }) => (variant === null || variant === 'local' ? [] : [variant]));
  const covered = new Set(named.map((name) => canonical(name) ?? name));
  return [
    ...new Set([
      ...named,
      ...environmentsOf(uses).filter((name) => !isAtHome(name) && name !== 'test' && !covered.has(name)),
    ]),
  ];
}

/** An environment is named, or a person's own machine is meant. */
const isAtHome = (environment: string | null): boolean => environment === null || environment === 'development';

/**
 * The uses that count in an environment. Where none is named, those for all and for development count, and of the
 * others the names of the variables that they read: what production's file writes down is not contacted from a person's
 * machine. Where there is no other Redis, production's settings are the ones that are meant.
 */
export function usesFor(named: string | null, all: readonly Use[]): Use[] {
  const environment = named && (canonical(named) ?? named);
  // .NET never reads the file of another environment, whatever is missing in this one's.
  const uses = all.filter(
    (use) =>
      environment === null || !isSettingsFile(use.place.file) || [null, environment].includes(environmentOf(use)),
  );
  if (uses.every((use) => environmentOf(use) === null)) return [...uses];
  if (environment !== null && environmentsOf(uses).includes(environment))
    return layered(uses.filter((use) => [null, environment].includes(environmentOf(use))));
  const home = uses.filter((use) => isAtHome(environmentOf(use)));
  if (!home.some(isAddress)) {
    const known = environmentsOf(uses).filter((name) => !isAtHome(name));
    const instead = known.includes('production') ? 'production' : known[0];
    return layered(uses.filter((use) => isAtHome(environmentOf(use)) || environmentOf(use) === instead));
  }
  const read = uses
    .filter((use) => !isAtHome(environmentOf(use)) && environmentOf(use) !== 'test' && use.variable !== null)
    .map((use) => ({ ...use, fallback: null }));
  // A client that only another environment has, such as that of Rails' cable.yml, keeps its way to check certificates.
  const unchecked = uses.filter(({ means, variable, place }) => {
    const url = means.replace(/_TLS_INSECURE$/, '_URL');
    const isRead = read.some((use) => use.means === url && use.place.file === place.file);
    return variable === null && url !== means && isRead && !home.some((use) => [url, means].includes(use.means));
  });
  return [...layered(home), ...read, ...unchecked];
}

const settingOf = ({ means }: Use): string | null => {
  const [group] = groupsOf({ [means]: 'x' });
  return group ? ([...group.names.keys()][0] ?? null) : null;
};
const isAddress = (use: Use): boolean => ['URL', 'HOST', 'SENTINELS', 'CLUSTER_NODES'].includes(settingOf(use) ?? '');

/** An environment's settings override the common ones beside them: `production.json` overrides `default.json`. */
function layered(uses: readonly Use[]): Use[] {
  const over = uses.filter((use) => environmentOf(use) !== null);
  if (over.length === 0) return [...uses];
  return uses.flatMap((use): Use[] => {
    if (
      environmentOf(use) !== null ||
      !/(^|\/)(default|defaults|base|common|settings|config|__init__)\.[^/]+$/.test(use.place.file)
    )
      return [use];
    const beside = over.filter((each) => dirname(each.place.file) === dirname(use.place.file));
    const [first] = beside;
    if (!first || beside.some(({ means }) => means === use.means)) return first ? [] : [use];
    return [{ ...use, within: first.place.file }];
  });
}
