import { basename, dirname, join, relative } from 'node:path/posix';
import { isElsewhere } from '../compose/paths.ts';
import { isDockerfile } from '../dockerfile/names.ts';
import { anyProgram, envProgramOf } from '../dotenv/programs.ts';
import { groupsOf } from '../environment/names.ts';
import { sourceFileOf } from '../images/index.ts';
import type { Files, FolderVariables, Mount, Program, Use } from '../reading.ts';
import { isWithin } from './app-root.ts';
import { mayContain } from './code-in-image.ts';
import { type DeployedTemplate, isCopiedFor, isStronger } from './deployed-templates.ts';
import type { RawLayer } from './effective-layers.ts';
import { envFiles } from './env-files.ts';
import { hostIn } from './given-servers.ts';
import { isIgnoredBy } from './ignore-file.ts';
import { folderOfImage } from './image-folders.ts';

/** The code that a program runs. */
export interface Code {
  /** Folder of the application; null where the project doesn't have it. */
  folder: string | null;
  uses: readonly Use[];
  /** Env files that the application finds in its container, the stronger first. */
  envFiles: readonly RawLayer[];
}

interface ProjectContext {
  uses: readonly Use[];
  variables: readonly FolderVariables[];
  /** Dockerfiles. */
  images: readonly Program[];
  /** All that run code of this project. */
  applications: readonly Program[];
  templates: readonly DeployedTemplate[];
  files: Files;
  rootOf(path: string): string;
  isService(host: string | undefined): boolean;
}

/**
 * Finds the code of a program: beside its Dockerfile, in the folder that its image is built from, or in one that is
 * mounted into it.
 */
export function codeOf(program: Program, projectContext: ProjectContext): Code {
  const { dockerfile, folder: context, runs } = program;
  const { rootOf } = projectContext;
  const bases = program.bases ?? [];
  const uses = projectContext.uses.filter(
    (use) =>
      !isOfNeighbour(program, use, projectContext.applications) &&
      [program, ...bases.map((base) => ({ ...program, ...base }))].some((each) =>
        mayContain(each, use.place.file, projectContext),
      ),
  );
  const built = [dockerfile && dirname(dockerfile), context, ...bases.map((base) => base.folder)].flatMap(
    (folder) => folder ?? [],
  );
  const hasCode = mayRunCode(program) || isForDevelopment(program, projectContext);
  const mounted = runs === 'host' || !hasCode ? [] : [...startFolders(program), ...mountedPaths(program)];
  const places = [
    ...built.map((folder) => ({ folder, within: folder })),
    ...mounted.map((source) => ({ folder: rootOf(join(source, 'file')), within: source })),
  ];
  for (const { folder, within } of places) {
    const own = uses.filter(({ place: { file } }) => rootOf(file) === folder && isWithin(file, within));
    if (own.length > 0) return { folder, uses: own, envFiles: envFilesIn(program, folder, projectContext) };
  }
  // The image of a whole repository, where the program is given what the code in one of its parts reads.
  const given = new Set(program.layers.flatMap(({ variables }) => variables.map(({ name }) => name)));
  const parts = context === null ? [] : uses.filter(({ place: { file } }) => isWithin(file, context));
  const [part, ...others] = new Set(parts.map(({ place: { file } }) => rootOf(file)));
  if (
    part !== undefined &&
    others.length === 0 &&
    parts.some(({ variable }) => variable !== null && given.has(variable))
  )
    return { folder: part, uses: parts, envFiles: envFilesIn(program, part, projectContext) };
  const folder = (context === null && runs !== 'host' && sourceOfImage(program, projectContext)) || context;
  return {
    folder,
    uses: context === null ? uses.filter(({ place }) => rootOf(place.file) === folder) : [],
    envFiles: envFilesIn(program, null, projectContext),
  };
}

/** Code beside another application's Dockerfile belongs to that one, even if both are built from the same folder. */
const isOfNeighbour = ({ dockerfile }: Program, { place }: Use, applications: readonly Program[]): boolean =>
  dockerfile !== null &&
  !isWithin(place.file, dirname(dockerfile)) &&
  applications.some(
    (other) =>
      other.dockerfile !== null &&
      isWithin(place.file, dirname(other.dockerfile)) &&
      !isWithin(dockerfile, dirname(other.dockerfile)),
  );

/**
 * The folder that a published image was made from: the program is given a variable whose name only the code there has,
 * the image is known to be made from it, or is named after it.
 */
function sourceOfImage(program: Program, { uses, files, rootOf }: ProjectContext): string | null {
  const given = new Set(program.layers.flatMap(({ variables }) => variables.map(({ name }) => name)));
  const known = program.image && sourceFileOf(program.image.value);
  const own = uses.find(
    ({ variable, place: { file } }) =>
      file === known || (variable !== null && given.has(variable) && groupsOf({ [variable]: 'x' }).length === 0),
  );
  const folders = [...new Set(uses.map(({ place }) => rootOf(place.file)))];
  return own ? rootOf(own.place.file) : folderOfImage(program, folders, files);
}

const runtimes =
  'node|nodejs|bun|deno|python|pypy|django|fastapi|php|php-fpm|laravel|symfony|frankenphp|ruby|rails|golang' +
  '|go|java|openjdk|jdk|temurin|maven|gradle|dotnet|aspnet|elixir|rust|workspace|bench|devcontainers?';
const runtime = new RegExp(`(?:^|[/_.-])(?:${runtimes})(?=[/:_.\\d-]|$)`, 'i');
const starters =
  'node|npm|npx|yarn|pnpm|bun|deno|tsx|nodemon|python[\\d.]*|poetry|uv|uvicorn|gunicorn|celery|flask|php' +
  '|ruby|rails|bundle|rake|go|air|java|mvn|gradle|dotnet|mix|cargo';
const starter = new RegExp(`^(?:${starters})$`);

/** Other images that get a project's folder, such as those of scanners and writers of manuals, only read the code. */
const mayRunCode = ({ folder, image, command }: Program): boolean =>
  folder !== null ||
  runtime.test(image?.value ?? '') ||
  (command?.value ?? []).some((word) => word.split(/\s+/).some((each) => starter.test(each)));

/** The name of a service only means something in a container. */
const isForContainers = ({ variables }: FolderVariables, { isService }: ProjectContext): boolean =>
  variables.some(({ name, value }) => /REDIS|VALKEY/.test(name) && isService(hostIn(value ?? '')));

/** It mounts an env file for containers, and idles until somebody starts the app in it. */
const isForDevelopment = (program: Program, projectContext: ProjectContext): boolean =>
  /\btail -f \/dev\/null|\bsleep infinity/i.test(program.command?.value.join(' ') ?? '') &&
  projectContext.variables.some(
    (each) => isForContainers(each, projectContext) && mountedPaths(program).some((path) => isWithin(each.file, path)),
  );

/** The mounted folders in which the command starts, such as one application of a monorepo. */
const startFolders = ({ mounts, workingFolder }: Program): string[] =>
  workingFolder === undefined
    ? []
    : mounts.flatMap(({ kind, source, target }) =>
        kind === 'bind' && source !== null && !isElsewhere(source) && isWithin(workingFolder, target)
          ? [join(source, relative(target, workingFolder))]
          : [],
      );

/** Files and folders of the project that are mounted into a container. */
const mountedPaths = ({ mounts }: Program): string[] =>
  mounts.flatMap(({ kind, source }) => (kind === 'bind' && source !== null && !isElsewhere(source) ? [source] : []));

/**
 * A file that is mounted by itself, or those that lie in a mounted folder or in the image, if the application's
 * libraries read env files. A template that is copied into place replaces the file of that name.
 */
function envFilesIn(program: Program, folder: string | null, projectContext: ProjectContext): RawLayer[] {
  const { variables, images, templates, files, rootOf } = projectContext;
  if (program.runs === 'host') return [];
  const mounted = mountedPaths(program);
  const single = variables.filter(({ file }) => mounted.includes(file));
  if (single.length > 0) return single.map(({ file, variables: own }) => layerOf(file, own));
  const image = images.find(({ place }) => place.file === program.dockerfile);
  const context = program.folder ?? '.';
  const isMounted = (path: string) => mounted.some((source) => isWithin(path, source));
  const isInImage = (file: string) =>
    image?.copied?.some(({ source }) => isWithin(file, join(context, source))) === true &&
    isIgnoredBy(files.text(join(context, '.dockerignore')) ?? '', relative(context, file)) !== true;
  const isGiven = ({ source, target, place }: DeployedTemplate): boolean => {
    const reader = folder === null ? anyProgram : envProgramOf(folder, files);
    const isLoaded = reader !== anyProgram && (basename(target) === '.env' || reader.order.length > 1);
    const isOwn = isWithin(folder ?? '.', rootOf(source));
    // A mounted folder hides what the image has there.
    if (isDockerfile(place.file)) return isLoaded && isOwn && !isMounted(folder ?? '.');
    const file = join(target);
    // An env file that is here is judged itself.
    if (files.kind(file) !== null) return false;
    const isPassed = program.layers.some(({ origin }) => origin.kind === 'env-file' && origin.file === file);
    return isPassed || (isLoaded && dirname(file) === folder && (isMounted(file) || isInImage(file)));
  };
  const copied = templates.filter((each) => isCopiedFor(program, each, files) && isGiven(each));
  const isRead = (own: FolderVariables) =>
    (own.readBy !== anyProgram || (isMounted(own.file) && isForContainers(own, projectContext))) &&
    (isMounted(own.file) || isInImage(own.file)) &&
    !copied.some(({ target }) => basename(target) === basename(own.file));
  const found = folder === null ? [] : envFiles(folder, program.variant, variables.filter(isRead));
  const stronger = found.filter(
    ({ origin }) => origin.kind === 'env-file' && copied.some(({ target }) => isStronger(origin.file, target)),
  );
  return [
    ...stronger,
    ...copied.map(({ source, variables: own }) => layerOf(source, own)),
    ...found.filter((layer) => !stronger.includes(layer)),
  ];
}

const layerOf = (file: string, variables: RawLayer['variables']): RawLayer => ({
  origin: { kind: 'env-file', file, setting: null },
  variables,
});

export const settingsFile = /\.(ya?ml|toml|json|ini|cfg|conf|env|properties)$/;

/** Settings that are mounted into a published image don't apply on the host. */
export const isMountedInto = (program: Program, { place: { file } }: Use): boolean =>
  program.folder === null &&
  settingsFile.test(file) &&
  program.mounts.some(
    ({ kind, source }) =>
      kind === 'bind' &&
      source !== null &&
      source !== '.' &&
      (isWithin(file, source) || isCopyOf(source, relative(dirname(program.place.file), file))),
  );

/**
 * A mount from an unknown folder may still be the project's file: `${APPDATA}/authelia` for
 * `authelia/configuration.yml`.
 */
const isCopyOf = (source: string, file: string): boolean =>
  isElsewhere(source) &&
  file.split('/').some((_, index, parts) => source.endsWith(`/${parts.slice(0, index + 1).join('/')}`));

/** A mounted file of settings that says something of a Redis, or that isn't here. */
export const maySet = ({ kind, source, target }: Mount, textOf: (path: string) => string | null): boolean =>
  (kind === 'bind' || kind === 'config') &&
  settingsFile.test(target) &&
  /redis|valkey|^$/i.test((source && textOf(source)) || '');
