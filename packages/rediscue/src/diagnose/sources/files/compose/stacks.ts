import { basename, dirname } from 'node:path/posix';
import { type ComposeCall, composeCalls } from './calls.ts';
import { devcontainerFiles } from './devcontainer.ts';
import { documentsOf } from './documents.ts';
import { type ComposeName, chosen, composeName, isDefaultName } from './names.ts';
import { resolvePath } from './paths.ts';
import { projectScope, type Stack } from './project.ts';
import type { Session } from './session.ts';
import { childOf, entriesOf, type MapNode, mapOf } from './tree.ts';

/** More files of one folder than a person keeps for one project. */
const maxVariants = 40;

/** The projects of these files: those that compose finds by itself, and those that are given by name. */
export function stacksOf(session: Session, paths: readonly string[]): { own: Stack[]; byVariant: Stack[] } {
  const folders = new Map<string, ComposeName[]>();
  for (const path of paths) {
    const name = composeName(path);
    if (name) folders.getOrInsert(name.folder, []).push(name);
  }
  const calls = folders.size > 0 ? composeCalls(session.files) : [];
  const together = calls.map(({ files }) => files).filter((files) => files.length > 0);
  const named = folders.size > 0 ? namedByEnvFiles(session) : [];
  const own: Stack[] = named.map((stack) => asCalled(stack, calls));
  const byVariant: Stack[] = [];
  for (const [folder, names] of folders) {
    const { base, override } = chosen(names);
    const byEnvFile = named.find(({ paths: [first = ''], envFiles }) =>
      [dirname(first), dirname(envFiles[0] ?? '')].includes(folder),
    );
    const started = byEnvFile === undefined ? startedInstead(session, folder, calls) : null;
    const main =
      byEnvFile?.paths ??
      started?.paths ??
      devcontainerFiles(session.files, folder) ??
      [base, override].filter((path) => path !== null);
    if (started !== null) {
      own.push(started);
    } else if (main.length > 0 && byEnvFile === undefined) {
      const envFiles = [resolvePath(folder, '.env')];
      const isFound = folder === '.' && main.every((path) => path === base || path === override);
      own.push(asCalled({ paths: main, folder, envFiles, variant: null, isApart: false, isFound }, calls));
    }
    const variants = names.filter(({ role, path }) => role === 'variant' && !main.includes(path));
    for (const { path, variant } of variants.slice(0, maxVariants)) {
      const own = variant?.replace(/[-_.]override$/i, '') ?? null;
      const main = own === variant ? undefined : variants.find((other) => other.variant === own)?.path;
      const below = weakerFiles(session, together, base, path, main);
      const at = below.length > 0 ? dirname(below[0] ?? path) : folder;
      const envFiles = [resolvePath(at, '.env')];
      byVariant.push(asCalled({ paths: [...below, path], folder: at, envFiles, variant: own, isApart: true }, calls));
    }
    const [next] = variants.slice(maxVariants);
    const at = next && { source: { file: next.path, base: folder, scope: () => undefined }, line: 1, column: 1 };
    if (at)
      session.problem(
        at,
        `the folder holds more than ${maxVariants} compose files; this one and the rest are not read`,
      );
  }
  return { own: own.map((stack) => withStartedEnv(session, stack)), byVariant };
}

/** The project that runs, if it was started with `-f`. The default files would lead to edits without any effect. */
function startedInstead({ files }: Session, folder: string, calls: readonly ComposeCall[]): Stack | null {
  const { paths = [], envFiles = [] } = files.started?.get(folder) ?? {};
  const named = paths.filter((path) => !isDefaultName(path));
  const isForTests = named.some((path) => /test|e2e|\bci\b/i.test(composeName(path)?.variant ?? basename(path)));
  if (named.length === 0 || isForTests || [...paths, ...envFiles].some((path) => files.text(path) === null))
    return null;
  return asCalled({ paths, folder, envFiles: [resolvePath(folder, '.env')], variant: null, isApart: false }, calls);
}

/** The `--env-file` that the running project got wins over `.env`, and over what a script says. */
function withStartedEnv({ files }: Session, stack: Stack): Stack {
  const { paths = [], envFiles = [] } = files.started?.get(stack.folder) ?? {};
  const isRead = envFiles.length > 0 && envFiles.every((path) => files.text(path) !== null);
  return isRead && paths[0] === stack.paths[0] ? { ...stack, envFiles } : stack;
}

/**
 * Projects whose files `COMPOSE_FILE` names, instead of compose's own search. Compose reads the `.env` of the folder
 * where it is called first, and then the one beside the files.
 */
function namedByEnvFiles(session: Session): Stack[] {
  return session.files.paths
    .filter((path) => basename(path) === '.env' && session.files.text(path)?.includes('COMPOSE_FILE'))
    .flatMap((path): Stack[] => {
      const folder = dirname(path);
      // The shell's value is for its current folder, which may be another one.
      const { dotenv } = projectScope(session, [path]);
      const value = dotenv.get('COMPOSE_FILE')?.value;
      if (!value) return [];
      const separator = dotenv.get('COMPOSE_PATH_SEPARATOR')?.value || (value.includes(';') ? ';' : ':');
      const paths = value.split(separator).map((each) => resolvePath(folder, each));
      if (!paths.every((each) => session.yaml(each) !== null)) return [];
      const at = dirname(paths[0] ?? path);
      const envFiles = [...new Set([path, resolvePath(at, '.env')])];
      return [{ paths, folder: at, envFiles, variant: null, isApart: false, isFound: folder === '.' }];
    });
}

/** The project as a script or a text of the repository calls compose for it. */
function asCalled(stack: Stack, calls: readonly ComposeCall[]): Stack {
  const own = calls.filter(({ files, folders }) =>
    files.length > 0 ? files.join(' ') === stack.paths.join(' ') : !stack.isApart && folders.includes(stack.folder),
  );
  const isUsual = own.some(({ envFiles }) => envFiles === null);
  const { envFiles = null } = own.find((call) => call.envFiles !== null) ?? {};
  const profiles = (own[0]?.profiles ?? []).filter((profile) => own.every((call) => call.profiles.includes(profile)));
  const { projectFolder = null } = own.find((call) => call.projectFolder !== null) ?? {};
  const usual = projectFolder === null ? stack.envFiles : [resolvePath(projectFolder, '.env')];
  return {
    ...stack,
    folder: projectFolder ?? stack.folder,
    envFiles: envFiles === null || isUsual ? usual : envFiles,
    ...(own[0]?.project && { project: own[0].project }),
    profiles,
  };
}

/** The files below a variant; none if it is complete by itself. `main`: the file that it overrides, by its name. */
function weakerFiles(
  session: Session,
  calls: readonly (readonly string[])[],
  base: string | null,
  path: string,
  main?: string,
): string[] {
  const together = calls.filter((call) => call.includes(path));
  const over = together.find((call) => call.indexOf(path) > 0);
  if (over) return over.slice(0, over.indexOf(path));
  if (together.length > 0) return [];
  if (main !== undefined) return [...weakerFiles(session, calls, base, main), main];
  return base === null || standsAlone(session, base, path) ? [] : [base];
}

/**
 * Whether a variant's file needs no other. It does when a service has neither image nor build, or when it only names
 * some of the base's services; a file that names all of them again, or several complete ones, repeats a project.
 */
function standsAlone(session: Session, base: string, path: string): boolean {
  const known = servicesOf(session, base);
  const own = servicesOf(session, path);
  const incomplete = [...own].filter(([, service]) => !isComplete(service));
  if (incomplete.some(([name]) => known.has(name))) return false;
  if (incomplete.length > 0 || own.size === 0) return true;
  return own.size > 1 || own.size === known.size || own.keys().some((name) => !known.has(name));
}

const isComplete = (service: MapNode): boolean =>
  ['image', 'build', 'extends', 'provider'].some((key) => childOf(service, key) !== undefined);

function servicesOf(session: Session, file: string): Map<string, MapNode> {
  const documents = documentsOf(session, { file, base: dirname(file), scope: () => undefined });
  return new Map(
    documents
      .flatMap((document) =>
        [...entriesOf(childOf(document, 'services'))].map(([name, { value }]): [string, MapNode] | null => {
          const map = mapOf(value);
          return map && [name, map];
        }),
      )
      .filter((each) => each !== null),
  );
}
