import { basename } from 'node:path/posix';
import { isCompose, type LoadState, sectionOf } from './documents.ts';
import { type EnvValue, envValues } from './env-file.ts';
import { loadFiles } from './load.ts';
import { composeName } from './names.ts';
import { composeOptions } from './options.ts';
import { environmentScope, firstOf, mapScope, type Scope } from './scope.ts';
import { declareServices } from './service.ts';
import { isTrue, quietText, type Session } from './session.ts';
import { childOf, type MapNode, placeOf } from './tree.ts';

/** The files that Compose merges in one call. */
export interface Stack {
  /** The base first. */
  paths: string[];
  folder: string;
  /**
   * The files that supply values for references, the stronger first: the folder's `.env`, unless a call names others.
   */
  envFiles: string[];
  /** Name and profiles that a call gives it. */
  project?: string;
  profiles?: readonly string[];
  variant: string | null;
  /** Kept apart from the folder's own project, though compose would give both one name. */
  isApart: boolean;
  /** Compose finds its files by itself, in the folder that is checked. */
  isFound?: boolean;
}

/** The project's env files and the environment, which wins. */
export function projectScope(
  session: Session,
  envFiles: readonly string[],
): { scope: Scope; dotenv: ReadonlyMap<string, EnvValue> } {
  const environment = environmentScope(session.files.environment);
  const dotenv = new Map<string, EnvValue>();
  for (const path of envFiles.toReversed()) {
    const file = session.env(path, false);
    for (const [name, value] of file ? envValues(file, environment, path) : []) dotenv.set(name, value);
  }
  return { scope: firstOf(environment, mapScope(dotenv)), dotenv };
}

/** A project's merged files. */
export interface LoadedProject {
  stack: Stack;
  /** Null when none of the files is for compose. */
  root: MapNode | null;
  project: string;
  scope: Scope;
  loading: LoadState;
}

export function loadProject(session: Session, stack: Stack): LoadedProject {
  const loading: LoadState = { session, files: [], extended: new Set(), included: new Set() };
  const { scope: known } = projectScope(session, stack.envFiles);
  const loaded: LoadedProject = { stack, root: null, project: '', scope: known, loading };
  loaded.scope = (name) =>
    known(name) ??
    (name === 'COMPOSE_PROJECT_NAME' && loaded.project !== ''
      ? { value: loaded.project, from: { what: 'the project', place: null } }
      : undefined);
  const root = loadFiles(loading, stack.paths, stack.folder, loaded.scope);
  if (root !== null && isCompose(root)) {
    loaded.root = root;
    loaded.project = projectName(session, stack, root, known);
  }
  return loaded;
}

/** Tells all that a project declares. */
export function declareProject(session: Session, { stack, root, project, scope, loading }: LoadedProject): void {
  if (root === null) return;
  session.beginProject();
  const group = `${project}@${stack.folder}${stack.isApart ? `#${apartAs(stack)}` : ''}`;
  const declared = {
    volumes: sectionOf(root, 'volumes'),
    secrets: sectionOf(root, 'secrets'),
    configs: sectionOf(root, 'configs'),
  };
  const networks = sectionOf(root, 'networks');
  const profiles = new Set([
    ...(scope('COMPOSE_PROFILES')?.value ?? '').split(',').map((profile) => profile.trim()),
    ...(stack.profiles ?? []),
  ]);
  declareServices(session, {
    group,
    compose: { name: project, files: stack.paths, options: composeOptions(stack) },
    variant: stack.variant,
    scope,
    services: sectionOf(root, 'services'),
    networks,
    declared,
    profiles,
  });
  const data = { group, files: [...new Set(loading.files)] };
  session.objects.push({ kind: 'compose-project', name: project, place: { file: stack.paths[0] ?? '' }, data });
  declareNetworks(session, group, networks);
  declareNames(session, 'compose-volume', declared.volumes);
  declareNames(session, 'compose-secret', declared.secrets);
  declareNames(session, 'compose-config', declared.configs);
}

/** Several files may be for one variant, as one and its override. */
const apartAs = (stack: Stack): string =>
  composeName(stack.paths.at(-1) ?? '')?.variant ?? basename(stack.paths.at(-1) ?? '');

/** Compose's order: `--project-name`, the variable, the file's `name`, the folder. */
function projectName(session: Session, stack: Stack, root: MapNode, scope: Scope): string {
  const folder = stack.folder === '.' ? session.files.name : basename(stack.folder);
  const names = [stack.project, scope('COMPOSE_PROJECT_NAME')?.value, quietText(childOf(root, 'name')), folder];
  return names.map((name) => normalName(name ?? '')).find((name) => name !== '') ?? 'default';
}

const normalName = (name: string): string =>
  name
    .toLowerCase()
    .replace(/[^a-z0-9_-]/g, '')
    .replace(/^[_-]+/, '');

function declareNetworks(session: Session, group: string, networks: MapNode): void {
  for (const [name, { key, value }] of networks.entries) {
    if (!session.spend(1, key)) return;
    // `external: true`, or the older map with a `name` of its own.
    const external = childOf(value, 'external');
    const realName = quietText(childOf(external, 'name')) ?? quietText(childOf(value, 'name'));
    const data = { group, external: external?.kind === 'map' || isTrue(external), realName };
    session.objects.push({ kind: 'compose-network', name, place: placeOf(key), data });
  }
}

function declareNames(
  session: Session,
  kind: 'compose-volume' | 'compose-secret' | 'compose-config',
  section: MapNode,
): void {
  for (const [name, { key }] of section.entries) {
    if (!session.spend(1, key)) return;
    session.objects.push({ kind, name, place: placeOf(key), data: {} });
  }
}
