// Which files of the project an image build takes, and which of them it can't do without.
import { basename, relative } from 'node:path/posix';
import { findBuilds, isInFolder } from '../../../../common/files/builds.ts';
import { isServerImage } from '../../../../common/names/image-name.ts';
import { isEnvFile, isSettingsFile } from '../../../../common/names/settings-file.ts';
import { isOwnMachine } from '../../../../common/network/own-machine.ts';
import { anyProgram } from '../dotenv/programs.ts';
import type { Files, FolderVariables, Program } from '../reading.ts';
import { hostIn } from './given-servers.ts';
import { isIgnoredBy } from './ignore-file.ts';

export interface BuildReading {
  programs: readonly Program[];
  variables: readonly FolderVariables[];
}

interface ImageBuild {
  dockerfile: string;
  context: string;
  ignoreFile: string;
  image: Program;
  /** Those that start the image. Empty: no file says how it is started. */
  services: Program[];
}

export function listImageBuilds({ programs }: BuildReading, files: Files): ImageBuild[] {
  const images = programs.filter(({ format }) => format === 'dockerfile');
  if (images.length === 0) return [];
  const all = programs.filter(({ format }) => format !== 'dockerfile');
  return findBuilds(files, all).flatMap(({ dockerfile, context, ignoreFile, isGuess }) => {
    const image = images.find((each) => each.dockerfile === dockerfile);
    if (isGuess || dockerfile === null || image === undefined) return [];
    return { dockerfile, context, ignoreFile, image, services: all.filter((each) => each.dockerfile === dockerfile) };
  });
}

/** Unlike those of git, Docker's patterns all begin at the context. */
const anchorRules = (rules: string): string => rules.replaceAll(/^(!?)(?:\.?\/)?(?=[^#\s])/gm, '$1/');

const isWholeContext = (source: string): boolean => /^\.?\/?\*?$/.test(source);

/** A source of COPY is a pattern like those of the ignore file. */
const coversFile = (source: string, path: string): boolean =>
  isWholeContext(source) || isIgnoredBy(anchorRules(source), path) === true;

/** `sources`: those of its COPY and ADD, by default in all stages. */
export function takesFile(build: ImageBuild, file: string, files: Files, sources = build.image.taken ?? []): boolean {
  const path = relative(build.context, file);
  return (
    isInFolder(file, build.context) &&
    sources.some((source) => coversFile(source, path)) &&
    isIgnoredBy(anchorRules(files.text(build.ignoreFile) ?? ''), path) !== true
  );
}

/** Whether the build, or a container of the image, may fail without a file that the build takes. */
export function needsFile(build: ImageBuild, file: string, reading: BuildReading, files: Files): boolean {
  const { dockerfile, context, image, services } = build;
  const name = basename(file);
  const namesFile = (text: string | null | undefined) =>
    (text ?? '')
      .replaceAll(/^\s*#.*/gm, '')
      .split(/[^\w.-]+/)
      .includes(name);
  // `COPY .env* ./` chooses it, unlike a copy of its folder.
  const isChosen = (source: string) =>
    !isWholeContext(source) && coversFile(basename(source), name) && coversFile(source, relative(context, file));
  if (namesFile(files.text(dockerfile)) || image.taken?.some(isChosen)) return true;
  // Compose reads its files on the host.
  if (reading.programs.some(({ format, place }) => format === 'compose' && place.file === file)) return false;
  const starts = (services.length > 0 ? services : [image]).filter(
    ({ mounts }) => !mounts.some(({ kind, source }) => kind === 'bind' && source !== null && isInFolder(file, source)),
  );
  const isNamed =
    starts.some(({ command }) => namesFile(command?.value.join(' '))) ||
    files.paths.some((path) => startScript.test(path) && isInFolder(path, context) && namesFile(files.text(path)));
  if (!isEnvFile(file))
    return starts.length > 0 && (!isSettingsFile(file) || isNamed || isServerImage(image.image?.value ?? ''));
  const env = reading.variables.find((each) => each.file === file);
  if (env === undefined || (env.readBy === anyProgram && !isNamed)) return isNamed;
  return env.variables.some(
    ({ name: variable, value }) =>
      bundledName.test(variable) ||
      starts.some(
        ({ layers, hostNetwork }) =>
          // An address of this machine is of no use in a container.
          (hostNetwork || !isOwnMachine(hostIn(value ?? '') ?? '')) &&
          ![...layers, ...image.layers].some(({ variables }) => variables.some((each) => each.name === variable)),
      ),
  );
}

const startScript = /(\.sh|(^|\/)(package\.json|Procfile|supervisord\.conf))$/;

/** Bundlers read these while the image is built. */
const bundledName = /^(NEXT_PUBLIC|NUXT_PUBLIC|VITE|REACT_APP|VUE_APP|PUBLIC)_/;
