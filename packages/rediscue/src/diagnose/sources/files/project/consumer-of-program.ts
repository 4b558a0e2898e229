import { dirname } from 'node:path/posix';
import { isFrom, originOf } from '../../../../redis/target/compose-origin.ts';
import { hasOwnSettings, readingOfImage } from '../images/index.ts';
import type { Files, Program, Use } from '../reading.ts';
import { isWithin } from './app-root.ts';
import { settingsOf, withArguments } from './arguments.ts';
import { withCachedSettings } from './cached-settings.ts';
import { type Code, maySet } from './code-of-program.ts';
import type { Consumer, RunningContainer } from './consumer.ts';
import { effective, environmentLayer } from './consumer-settings.ts';
import { environmentOfDotnet } from './dotnet-rules.ts';
import type { RawLayer } from './effective-layers.ts';
import { envFiles, filesFor, modeIn, readsMode } from './env-files.ts';
import { environmentIn, isEnvironmentNamed, usesFor } from './environments.ts';
import { withHostList } from './host-list.ts';
import { dockerfileOf } from './image-folders.ts';
import { withFiles } from './named-files.ts';
import { withProfiles } from './profiles.ts';
import type { ProjectReading } from './read-project.ts';
import { linkedVariables } from './service-links.ts';
import { ofLoadedSettings, settingsModule } from './settings-module.ts';

export function ofProgram(
  program: Program,
  code: Code,
  reading: ProjectReading,
  files: Files,
  running: readonly RunningContainer[],
): Consumer {
  const { programs, variables, profiles } = reading;
  const linked = linkedVariables(program, reading);
  const { folder } = code;
  const image = dockerfileOf(
    program,
    programs.filter(({ format }) => format === 'dockerfile'),
    folder,
  );
  const links: RawLayer[] = linked
    ? [{ origin: { kind: 'entry', name: 'Services', of: program.name }, variables: linked.variables }]
    : [];
  const written: RawLayer[] = [...program.layers, ...links, ...(image?.layers ?? [])];
  const layers: RawLayer[] = [...runningLayer(program, written, running, files), ...written];
  // A Procfile's processes and npm's scripts inherit the variables of the shell, or of the platform.
  const inherits = ['procfile', 'package-scripts'].includes(program.format) && program.variant === null;
  // Foreman and Honcho let `.env` override the shell.
  const isShellWeaker = program.format === 'procfile' && files.environment.DYNO === undefined;
  if (inherits && !isShellWeaker) layers.push(environmentLayer(files));
  // A program on the host reads its folder's env files itself. An image rarely contains them.
  layers.push(...code.envFiles);
  if (program.runs === 'host' && folder !== null) {
    const own = variables.filter((each) => each.folder === folder);
    const mode =
      inherits && program.format === 'procfile' && readsMode(own) ? modeIn(own, files.environment) : program.variant;
    layers.push(...envFiles(folder, mode, variables, isEnvironmentNamed(files.environment)));
  }
  if (inherits && isShellWeaker) layers.push(environmentLayer(files));
  const uses = ofLoadedSettings(
    code.uses.length > 0 ? code.uses : (linked?.uses ?? []),
    settingsModule(layers, folder, files),
    files,
  );
  const command = program.command ?? image?.command ?? null;
  const chosen = usesFor(
    environmentIn(layers, folder, files) ??
      program.variant ??
      environmentOfDotnet(uses, program.runs, files) ??
      (program.runs === 'host' ? null : 'docker'),
    withProfiles(
      uses,
      { layers, command: command?.value ?? [] },
      profiles,
      (use) => uses.includes(use) || isWithin(use.place.file, folder ?? '.'),
    ),
  );
  const given = withHostList(withArguments(layers, command), program.image);
  const from = program.image ?? image?.image ?? null;
  // A default only counts if all of the program's variables are known.
  const lacksFile = lacksEnvFile(program);
  const isWhole =
    given === layers &&
    program.format === 'compose' &&
    !lacksFile &&
    !hasOwnSettings(from?.value ?? '', program.mounts) &&
    !program.mounts.some((each) => maySet(each, files.text));
  const ofImage =
    chosen.length > 0 || from === null ? null : readingOfImage(from, settingsOf(layers, command), isWhole);
  const read = ofImage?.isOff ? [] : withFiles(given, folder ?? '.', program, files);
  const isRunHere = program.runs === 'host' && program.variant === null && folder !== null;
  const { stacks, unread, unknown } = effective(
    isRunHere ? withCachedSettings(read, chosen, files, folder) : read,
    ofImage?.uses ?? (lacksFile ? chosen.map(withoutDefault) : chosen),
    files,
    folder,
    // If several programs share the code, each may run only a part of it.
    (variable) => isWhole && !programs.some((each) => sets(each, variable)),
  );
  return {
    name: `${program.name} in ${program.place.file}`,
    program,
    folder: folder ?? '.',
    runs: program.runs,
    variant: program.variant,
    given: layers,
    stacks,
    unread,
    unknown,
    envFiles: filesFor(dirname(program.place.file), variables),
    uses: ofImage?.uses ?? chosen,
    lacks: ofImage?.lacks ?? null,
    isUnknown: chosen.length === 0 && ofImage === null,
  };
}

const sets = ({ layers }: Program, variable: string): boolean =>
  layers.some(({ variables }) => variables.some(({ name }) => name === variable));

/** Tools that start a program with the variables of a store of secrets: `doppler run -- node app.js`. */
const givesSecrets = /(?:^|[\s/])(?:(?:doppler|infisical|op|teller) run|chamber exec|aws-vault exec|sops exec-env)\s/;

/** An env file of the program can't be read here, or a store of secrets, so that any variable may be set. */
export const lacksEnvFile = ({ layers, command }: Program): boolean =>
  layers.some(({ isUnread }) => isUnread) || givesSecrets.test(command?.value.join(' ') ?? '');

/** The code's fallback means nothing if the variable may be set. */
const withoutDefault = (use: Use): Use => (use.variable === null ? use : { ...use, fallback: null });

/**
 * The variables of the running container that the files don't set, or set differently: they count until it is created
 * again.
 */
function runningLayer(
  program: Program,
  written: readonly RawLayer[],
  running: readonly RunningContainer[],
  files: Files,
): RawLayer[] {
  if (program.format !== 'compose' || program.variant !== null) return [];
  const project = originOf(program.group, files.root);
  const own = running.find((each) => each.service === program.name && isFrom(each.origin, project));
  if (!own) return [];
  const inFiles = (name: string) =>
    written
      .find(({ variables }) => variables.some((variable) => variable.name === name))
      ?.variables.find((variable) => variable.name === name)?.value;
  const other = [...own.variables].filter(([name, value]) => inFiles(name) !== value);
  return [
    {
      origin: { kind: 'running', what: 'container', name: own.container },
      variables: other.map(([name, value]) => ({ name, value, place: null })),
    },
  ];
}
