// Which files of the project an image build takes, and which of them it can't do without.
import { basename, dirname, relative } from 'node:path/posix';
import { type Build, findBuilds, isInFolder } from '../../../../common/files/builds.ts';
import { isServerImage } from '../../../../common/names/image-name.ts';
import { isEnvFile, isSettingsFile } from '../../../../common/names/settings-file.ts';
import { isOwnMachine } from '../../../../common/network/own-machine.ts';
import { anyPattern } from '../../../../common/values/any-pattern.ts';
import { anyProgram } from '../dotenv/programs.ts';
import type { Files, FolderVariables, Program } from '../reading.ts';
import { codeFile, loadingInCode, loadingInScript, manifestFile, namesFile } from './env-loading.ts';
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
  const builds = findBuilds(files, all);
  return builds.flatMap((build) => {
    const { dockerfile, context, ignoreFile, isGuess } = build;
    const image = images.find((each) => each.dockerfile === dockerfile);
    if (dockerfile === null || image === undefined) return [];
    const services = all.filter((each) => each.dockerfile === dockerfile);
    if (isGuess && (services.length > 0 || !isLikely(build, builds, files))) return [];
    return { dockerfile, context, ignoreFile, image, services };
  });
}

const buildFromTop = /\s(?:-f|--file)[= ](?:\.\/)?(\S+)(?: .*)? \.(?![^\s"'])/g;
const buildScript = /(\.(sh|ya?ml|mk)|(^|\/)(package\.json|Makefile|[Jj]ustfile))$/;

/** A guessed context counts if the app is there and not in the usual one, or if a script builds from it. */
function isLikely({ dockerfile, context }: Build, builds: readonly Build[], files: Files): boolean {
  const usual = builds.find((each) => each.dockerfile === dockerfile && !each.isGuess)?.context ?? context;
  const has = (folder: string, kind: RegExp) => files.paths.some((path) => kind.test(path) && isInFolder(path, folder));
  if (!has(usual, manifestFile)) {
    const hasManifest = files.paths.some((path) => manifestFile.test(path) && dirname(path) === context);
    if (hasManifest || (!has(usual, codeFile) && has(context, codeFile))) return true;
  }
  const buildsFromTop = (path: string) =>
    [...(files.text(path) ?? '').matchAll(buildFromTop)].some(([, named]) => named === dockerfile);
  return context === '.' && files.paths.some((path) => buildScript.test(path) && buildsFromTop(path));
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

/** Whether the build, or a container of the image, may fail without a file that the build takes. In doubt, it does. */
export function needsFile(build: ImageBuild, file: string, reading: BuildReading, files: Files): boolean {
  const { dockerfile, context, image, services } = build;
  const name = basename(file);
  // `COPY .env* ./` chooses it, unlike a copy of its folder.
  const isChosen = (source: string) =>
    !isWholeContext(source) && coversFile(basename(source), name) && coversFile(source, relative(context, file));
  if (namesFile(files.text(dockerfile) ?? '', file) || image.taken?.some(isChosen)) return true;
  // Compose reads its files on the host.
  if (reading.programs.some(({ format, place }) => format === 'compose' && place.file === file)) return false;
  const starts = (services.length > 0 ? services : [image]).filter(
    ({ mounts }) => !mounts.some(({ kind, source }) => kind === 'bind' && source !== null && isInFolder(file, source)),
  );
  const textsOf = (kind: RegExp) =>
    files.paths.flatMap((path) => (kind.test(path) && isInFolder(path, context) ? (files.text(path) ?? '') : []));
  const scripts = [...starts.map(({ command }) => command?.value.join(' ') ?? ''), ...textsOf(startScript)];
  if (!isEnvFile(file)) {
    const isNamed = scripts.some((text) => namesFile(text, file));
    return starts.length > 0 && (!isSettingsFile(file) || isNamed || isServerImage(image.image?.value ?? ''));
  }
  const loadings = [
    ...scripts.map((text) => loadingInScript(text, file)),
    ...textsOf(appFile).map((text) => loadingInCode(text, file)),
  ].filter((loading) => loading !== null);
  const env = reading.variables.find((each) => each.file === file);
  // Bun loads env files by itself.
  const hasLoader = env !== undefined && (env.readBy !== anyProgram || /\bbun\b/.test(image.image?.value ?? ''));
  if (loadings.length === 0 && !hasLoader) return false;
  // Neither a mount nor `env_file` is there during the build.
  if (runsWithFile(build, file, files)) return true;
  if (env === undefined || (starts.length > 0 && loadings.includes('required'))) return true;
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

/** Commands that run none of the project's code. */
const systemCommand = /^\s*(apk|apt|apt-get|ch(mod|own)|(user|group)add|add(user|group)|mkdir|ln|rm|pip3? install)\s/;

/** Whether a RUN may start the project's code after a COPY has brought the file. */
function runsWithFile({ dockerfile, context }: ImageBuild, file: string, files: Files): boolean {
  const lines = (files.text(dockerfile) ?? '').replaceAll(/^\s*#.*\n|\\\s*\n/gm, '').split('\n');
  const sourcesIn = (line: string) =>
    /^\s*(?:COPY|ADD)\s(.*)/i
      .exec(line)?.[1]
      ?.match(/[^\s"[\],]+/g)
      ?.slice(0, -1);
  const copy = lines.findIndex((line) => sourcesIn(line)?.some((each) => coversFile(each, relative(context, file))));
  return lines
    .slice(copy + 1)
    .flatMap((line) => /^\s*RUN\s(.*)/i.exec(line)?.[1]?.split(/[&|;]+/) ?? [])
    .some((command) => !systemCommand.test(command));
}

const appFile = anyPattern(codeFile, manifestFile);

const startScript = /(\.sh|(^|\/)(package\.json|Procfile|supervisord\.conf))$/;

/** Bundlers read these while the image is built. */
const bundledName = /^(NEXT_PUBLIC|NUXT_PUBLIC|VITE|REACT_APP|VUE_APP|PUBLIC)_/;
