import { accessSync, constants, statSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { isSystemError } from '../../../../common/errors/system-error.ts';
import { bytesOf } from '../../../../common/files/bytes-of.ts';
import { decodeText } from '../../../../common/files/text-file.ts';
import { namesIn } from '../../../../common/os/proc.ts';
import type { FilePlace } from '../../../../facts/index.ts';
import { realFolder } from '../../../../redis/target/compose-origin.ts';
import type { Target } from '../../../../redis/target/index.ts';
import { type Layer, targetsFromLayers } from '../../files/environment/index.ts';
import type { Files, VariableLayer } from '../../files/reading.ts';
import { Renderer } from '../../files/renderer.ts';
import { readEnvironmentFile } from '../../files/systemd/environment-file.ts';
import { programOf } from '../../files/systemd/program.ts';
import { isUnitFile, readUnits, type Unit } from '../../files/systemd/units.ts';
import { startsServer } from '../host/arguments.ts';
import { reachableFrom } from '../host/mounts.ts';
import { hasSystemd } from './units.ts';

/** A service of this machine that uses a Redis. It holds secrets. */
export interface AppUnit {
  name: string;
  /** Its `WorkingDirectory`, or else the folder of its script or program. */
  folder: string;
  /** From the unit's variables, and from the `.env` in its folder. */
  targets: Target[];
  /** This user may not read a file that could change them, so it has no targets. */
  isClosed: boolean;
}

const installed = '/etc/systemd/system';

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

function isForbidden(path: string): boolean {
  try {
    accessSync(path, constants.R_OK);
    return false;
  } catch (error) {
    return isSystemError(error) && error.code === 'EACCES';
  }
}

const machine: Files = {
  paths: [],
  name: '',
  root: '/',
  environment: {},
  renderer: new Renderer({}),
  bytes: () => null,
  text: (path) => {
    const bytes = isFile(path) ? bytesOf(path) : null;
    return bytes && decodeText(bytes);
  },
  kind: (path) => (isFile(path) ? 'file' : null),
};

const layerOf = ({ origin, variables }: VariableLayer): Layer => ({
  origin,
  values: Object.fromEntries(variables.map(({ name, value }) => [name, value ?? undefined])),
  place: (name) => variables.find((each) => each.name === name)?.place ?? null,
  unset: new Set(),
});

/** An interpreter comes before its script, and is no part of the app. */
function folderOfCode(command: readonly string[]): string {
  const files = command.slice(0, 3).filter((word) => /^\/(?!etc\/|(usr\/)?s?bin\/)/.test(word) && isFile(word));
  return dirname(files.at(-1) ?? '');
}

/** The apps that the administrator has installed, as far as this user may read their settings. */
export const appUnits = (): AppUnit[] => (hasSystemd() ? appUnitsIn(installed) : []);

/** A template such as `worker@.service` doesn't run. Its instances do: those that are enabled, or have a drop-in. */
function withInstances(units: readonly Unit[], enabled: readonly string[]): Unit[] {
  const instances = [...new Set(enabled)].flatMap((file) => {
    const [, name = '', template] = /^((.+@).+)\.service$/.exec(file) ?? [];
    const base = units.some((each) => each.name === name) ? undefined : units.find((each) => each.name === template);
    return base ? { ...base, name } : [];
  });
  return [...units.filter(({ name }) => !name.endsWith('@')), ...instances].map((unit) => {
    const instance = unit.name.split('@')[1];
    if (instance === undefined) return unit;
    const named = (value: string) => value.replace(/%[%iI]/g, (found) => (found === '%%' ? found : instance));
    return { ...unit, entries: unit.entries.map((entry) => ({ ...entry, value: named(entry.value) })) };
  });
}

/** The services that run an app on this machine itself. */
function servicesIn(unitFolder: string, isReachable = reachableFrom(process.cwd())) {
  const below = (folder: string) => (namesIn(folder) ?? []).map((name) => join(folder, name));
  const paths = below(unitFolder).flatMap((path) => (path.endsWith('.service.d') ? below(path) : path));
  const { units } = readUnits(paths.filter(isUnitFile), machine);
  const enabled = paths.filter((path) => path.endsWith('.wants')).flatMap((path) => namesIn(path) ?? []);
  return withInstances(units, enabled).flatMap((unit) => {
    const working = unit.entries.findLast(({ key }) => key === 'WorkingDirectory')?.value.replace(/^-/, '');
    // Only these are opened. An app that merely keeps its uploads on a mount is checked like any other.
    const opened = working === undefined ? ['EnvironmentFile', 'ExecStart'] : ['EnvironmentFile', 'WorkingDirectory'];
    const words = unit.entries.flatMap(({ key, value }) =>
      opened.includes(key) ? value.split(/[\s"']-?|^[-@+!:]+/) : [],
    );
    if (!words.every(isReachable)) return [];
    const { layers, command } = programOf(unit, machine, []);
    const folder = working ?? folderOfCode(command?.value ?? []);
    if (!/^\/[^%]+$/.test(folder)) return [];
    // The addresses of a container mean nothing on its host.
    if (command?.value.some((word) => startsServer(word) || /\b(docker|podman)\b/.test(word))) return [];
    return { unit, working, layers, folder, command: command?.value ?? [], commandAt: command?.place ?? null };
  });
}

/** A service that the administrator has installed. It holds secrets. */
export interface InstalledService extends Pick<AppUnit, 'name' | 'folder' | 'targets'> {
  /** Where it runs. `below`: up to two folders below the project, as in `releases/12`. */
  place: 'here' | 'below' | 'elsewhere';
  /** By its variables, or by a client among its dependencies. Its address may then be in any file of its folder. */
  isSetToUseRedis: boolean;
  /** `NAME=value` */
  variables: string[];
  command: readonly string[];
  commandAt: FilePlace | null;
  /** The unit's own variables, the stronger first. Null: this user may not read them all. */
  layers: VariableLayer[] | null;
}

export function installedServices(
  project: string,
  isReachable = reachableFrom(project),
  unitFolder = hasSystemd() ? installed : null,
): InstalledService[] {
  return (unitFolder === null ? [] : servicesIn(unitFolder, isReachable)).map((service) => {
    const { unit, folder, layers, command, commandAt } = service;
    const way = relative(realFolder(project), realFolder(folder)).split('/');
    const isInside = way[0] !== '..' && way.length <= 2 && project !== '/';
    const inside = way[0] === '' ? 'here' : 'below';
    const [app] = appUnitOf(service);
    return {
      name: `${unit.name}.service`,
      folder,
      command,
      commandAt,
      layers: isClosed(service) ? null : layers,
      targets: app?.targets ?? [],
      place: isInside ? inside : 'elsewhere',
      isSetToUseRedis: app !== undefined || (!unit.name.startsWith('rediscue') && hasClient(folder)),
      variables: [...layers, dotenvOf(folder)].flatMap(({ variables }) =>
        variables.map(({ name, value }) => `${name}=${value ?? ''}`),
      ),
    };
  });
}

function dotenvOf(folder: string): VariableLayer {
  const file = join(folder, '.env');
  return {
    origin: { kind: 'env-file', file, setting: 'EnvironmentFile' },
    variables: readEnvironmentFile(file, machine.text(file) ?? ''),
  };
}

export const appUnitsIn = (unitFolder: string): AppUnit[] => servicesIn(unitFolder).flatMap(appUnitOf);

type Service = ReturnType<typeof servicesIn>[number];

function isClosed({ unit, working, folder }: Service): boolean {
  const named = unit.entries.flatMap(({ key, value }) =>
    key === 'EnvironmentFile' ? value.replace(/^-|["']/g, '') : [],
  );
  return [...named, ...(working ? [join(folder, '.env')] : [])].some(isForbidden);
}

function appUnitOf(service: Service): AppUnit[] {
  const { unit, working, layers, folder } = service;
  const targets = targetsFromLayers([...layers, ...(working ? [dotenvOf(folder)] : [])].map(layerOf));
  if (targets.length === 0) return [];
  const app = { name: `${unit.name}.service`, folder, isClosed: isClosed(service) };
  return [{ ...app, targets: app.isClosed ? [] : targets }];
}

const manifests = ['package.json', 'requirements.txt', 'pyproject.toml', 'Gemfile', 'composer.json', 'go.mod'];
const clientName = /\b(?:(?:io|p|aio)?redis|(?:io)?valkey|bull(?:mq)?|sidekiq|resque)\b/i;

/** Whether the code in this folder depends on a client of Redis. */
export const hasClient = (folder: string): boolean =>
  manifests.some((name) => clientName.test(machine.text(join(folder, name)) ?? ''));

/** The targets of the services that run in this folder, each once. */
export const targetsOfUnits = (project: string, units = appUnits()): Target[] =>
  units
    .filter(({ folder }) => realFolder(folder) === realFolder(project))
    .flatMap(({ targets }) => targets)
    .filter(({ fact }, index, all) => all.findIndex((other) => other.fact.name === fact.name) === index);
