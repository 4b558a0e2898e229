import type { Files, FolderVariables, Program, Use } from '../reading.ts';
import { isWithin } from './app-root.ts';
import type { Code } from './code-of-program.ts';
import { hostIn } from './given-servers.ts';

/**
 * The folder's env file is for compose, or its code runs in a container: nothing shows that it also runs on the host.
 */
export function isStartedElsewhere(
  folder: string,
  own: readonly FolderVariables[],
  uses: readonly Use[],
  codes: ReadonlyMap<Program, Code>,
  { programs, files }: { programs: readonly Program[]; files: Files },
): boolean {
  const applications = [...codes.keys()];
  const inContainers = [...codes].filter(
    ([{ runs }, code]) => runs !== 'host' && code.folder !== null && isWithin(folder, code.folder),
  );
  const names = own
    .flatMap(({ variables }) => variables.map((variable) => variable.name))
    .filter((name) => /REDIS|VALKEY/.test(name));
  const around = applications.filter((program) => program.format === 'compose' && program.variant === null);
  const isForCompose = (name: string): boolean =>
    around.some((program) => takesFromEnvFile(files.text(program.place.file) ?? '', name));
  // A program started from this shell uses the shell's variables, unless they are set for Compose.
  const isOfShell = uses.some(
    ({ variable }) =>
      variable !== null && addressName.test(variable) && files.environment[variable] && !isForCompose(variable),
  );
  if (isOfShell) return false;
  // An address that compose never asks for is for what runs beside it.
  const addresses = names.filter((name) => addressName.test(name));
  const isInterpolated = (addresses.length > 0 ? addresses : names).some(isForCompose);
  // Only between containers there is such a name, and its code runs in one.
  const isBetweenContainers =
    inContainers.length > 0 &&
    own.some(({ variables }) =>
      variables.some(({ name, value }) => addresses.includes(name) && isService(hostIn(value ?? ''), programs)),
    );
  const isEnvFile = own.some(({ file }) => isGivenByCompose(file, around) || isFoundInContainer(file, codes));
  return own.length > 0 ? isInterpolated || isBetweenContainers || isEnvFile : inContainers.length > 0;
}

export const isService = (host: string | undefined, programs: readonly Program[]): boolean =>
  host !== undefined &&
  programs.some(
    ({ format, reachedAs }) => format === 'compose' && reachedAs.some((name) => name.toLowerCase() === host),
  );

/**
 * A container reads an address in the file, and nothing stronger says another one. On the host, `localhost` is right,
 * too.
 */
export const isFoundInContainer = (file: string, codes: ReadonlyMap<Program, Code>): boolean =>
  [...codes].some(([{ layers }, { envFiles: found }]) =>
    found.some(
      ({ origin, variables }) =>
        origin.kind === 'env-file' &&
        origin.file === file &&
        variables.some(
          ({ name, value }) =>
            /REDIS|VALKEY/.test(name) &&
            addressName.test(name) &&
            !/localhost|127\.0\.0\.1/.test(value ?? '') &&
            !layers.some((layer) => layer.variables.some((variable) => variable.name === name)),
        ),
    ),
  );

const addressName = /_(URL|URI|HOST|ADDR|ADDRESS|DSN)$/;

/** Compose puts the variable in for `${NAME}` and `$NAME`, and for a bare `- NAME` or `NAME:`. */
const takesFromEnvFile = (text: string, name: string): boolean =>
  text.includes(`\${${name}`) ||
  text.includes(`$${name}`) ||
  text.split('\n').some((line) => /^\s*(?:-\s*)?["']?([\w.]+)["']?:?\s*$/.exec(line)?.[1] === name);

/**
 * Nothing shows that the code runs on this machine, and an image whose sources are unknown gets the variables that it
 * reads.
 */
export function isDeployed(
  uses: readonly Use[],
  own: readonly FolderVariables[],
  applications: readonly Program[],
  { environment }: Files,
): boolean {
  const read = new Set(uses.flatMap(({ variable }) => variable ?? []));
  return (
    own.length === 0 &&
    ![...read].some((name) => environment[name] !== undefined) &&
    applications.some(
      ({ runs, folder, layers }) =>
        runs === 'pod' &&
        folder === null &&
        layers.some(({ variables }) => variables.some(({ name }) => read.has(name))),
    )
  );
}

export const isGivenByCompose = (file: string, programs: readonly Program[]): boolean =>
  programs.some(
    ({ format, layers }) =>
      format === 'compose' && layers.some(({ origin }) => origin.kind === 'env-file' && origin.file === file),
  );
