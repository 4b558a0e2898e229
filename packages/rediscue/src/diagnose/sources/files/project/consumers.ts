import { dirname } from 'node:path/posix';
import { type ContainerOrigin, isFrom, originOf } from '../../../../redis/target/compose-origin.ts';
import type { Target } from '../../../../redis/target/types.ts';
import { targetsFromLayers } from '../environment/index.ts';
import type { Layer } from '../environment/layers.ts';
import { hasOwnSettings, isKnownImage, readingOfImage } from '../images/index.ts';
import type { Files, Program, Use } from '../reading.ts';
import { isFigaroFile } from '../ruby/paths.ts';
import { appRoots, isWithin } from './app-root.ts';
import { settingsOf, withArguments } from './arguments.ts';
import { withCachedSettings } from './cached-settings.ts';
import { type Code, codeOf, isMountedInto, maySet, settingsFile } from './code-of-program.ts';
import { connectionsOf } from './connections.ts';
import type { DeployedTemplate } from './deployed-templates.ts';
import { environmentOfDotnet } from './dotnet-rules.ts';
import { type Effective, effectiveLayers, matters, type RawLayer, type Unread } from './effective-layers.ts';
import { developmentOf, envFiles, envFilesOf, filesFor, modeIn, ofApplication, readsMode } from './env-files.ts';
import { environmentIn, isForContainers, usesFor, variantsOf } from './environments.ts';
import { asFrameworkReads } from './framework-rules.ts';
import { withHostList } from './host-list.ts';
import { dockerfileOf } from './image-folders.ts';
import { kindOfProgram } from './kind-of-program.ts';
import { withFiles } from './named-files.ts';
import { usesOfRedis } from './other-servers.ts';
import { withProfiles } from './profiles.ts';
import type { ProjectReading } from './read-project.ts';
import { linkedVariables } from './service-links.ts';
import type { HostApp } from './set-up.ts';
import { ofLoadedSettings, settingsModule } from './settings-module.ts';
import { startedApart } from './started-apart.ts';
import {
  isDeployed,
  isFoundInContainer,
  isGivenByCompose,
  isService,
  isStartedElsewhere,
} from './started-elsewhere.ts';

/** An application that connects to a Redis: a service, a workload, a unit, or what runs from a folder. */
export interface Consumer {
  /** Its name in reports: `api in docker-compose.yml`, `the application in backend`. */
  name: string;
  /** Null for what runs from a folder without a file that starts it. */
  program: Program | null;
  folder: string;
  runs: Program['runs'];
  /** `test`, `staging`, …; null: what runs without more being said. */
  variant: string | null;
  /** All variables that it is given, as they are written, the stronger layer first. */
  given: readonly RawLayer[];
  stacks: Layer[][];
  unread: Unread[];
  /** Names whose value can't be read here. */
  unknown: ReadonlySet<string>;
  /** Env files that it, or the tool that starts it, reads. */
  envFiles: string[];
  /** The places where its code reads connection settings. */
  uses: readonly Use[];
  /** The variable without which its published image doesn't start, and which nothing sets. */
  lacks: Use | null;
  /** Nothing shows how it is given its server, so that variables count by their names alone. */
  isUnknown: boolean;
  /** Its code runs in a container. This is how it would run on the host, which nothing shows that it does. */
  isOnlyPossible?: true;
}

/** A container that runs for a service of compose, with the variables that its process has. */
export interface RunningContainer {
  container: string;
  service: string;
  origin: ContainerOrigin;
  variables: ReadonlyMap<string, string>;
}

/** Every application of the project that may connect to a Redis. `hostApps`: those on the host, if that is known. */
export function consumersOf(
  reading: ProjectReading,
  files: Files,
  running: readonly RunningContainer[],
  templates: readonly DeployedTemplate[],
  hostApps?: readonly HostApp[],
): Consumer[] {
  const rootOf = appRoots(files);
  const applications = reading.programs.filter(
    (program) => program.format !== 'dockerfile' && mayUseRedis(program, reading.uses),
  );
  const readerOf = (use: Use) => applications.find((program) => isMountedInto(program, use));
  const mounted = new Map(reading.uses.map((use) => [use, readerOf(use)]));
  const others = reading.uses.filter((use) => mounted.get(use) === undefined);
  const images = reading.programs.filter(({ format }) => format === 'dockerfile');
  const around = {
    uses: others,
    variables: reading.variables,
    images,
    applications,
    templates,
    files,
    rootOf,
    isService: (host?: string) => isService(host, reading.programs),
  };
  const codes = new Map(applications.map((program) => [program, codeOf(program, around)]));
  const programs = [...codes].map(([program, code]) => {
    const settings = reading.uses.filter((use) => mounted.get(use) === program);
    return ofProgram(program, { ...code, uses: [...code.uses, ...settings] }, reading, files, running);
  });
  const onHost = (app?: HostApp) => ofFolders({ ...reading, uses: others }, files, codes, rootOf, app);
  return [...programs, ...(hostApps?.flatMap(onHost) ?? onHost())];
}

function mayUseRedis(program: Program, uses: readonly Use[]): boolean {
  const kind = kindOfProgram(program);
  if (kind !== 'neighbour') return kind === 'application';
  // A web server often gets the app's whole folder, so only a file that is mounted by itself counts.
  const hasOwnFile = program.mounts.some(
    ({ source }) => settingsFile.test(source ?? '') && uses.some(({ place }) => place.file === source),
  );
  return hasOwnFile || (program.image !== null && isKnownImage(program.image.value));
}

function ofProgram(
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
    layers.push(...envFiles(folder, mode, variables));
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

/**
 * An application that no file starts, such as one that is started by hand from its folder: with its env files, its
 * code, and the process's environment. Without `app`, the files decide whether there is one.
 */
function ofFolders(
  reading: ProjectReading,
  files: Files,
  codes: ReadonlyMap<Program, Code>,
  rootOf: (path: string) => string,
  app?: HostApp,
): Consumer[] {
  const applications = [...codes.keys()];
  const folders = new Set([
    '.',
    ...reading.uses.map(({ place }) => rootOf(place.file)),
    // Without a word about Redis, an env file adds nothing to those of the folders above it.
    ...reading.variables.flatMap(({ folder, variables }) =>
      variables.some(({ name }) => matters(name)) ? [folder] : [],
    ),
  ]);
  const isApart = app !== undefined || startedApart(reading.programs, files).length > 0;
  const isOfApp = (folder: string) => !app || isWithin(folder, app.folder) || folder === rootOf(`${app.folder}/file`);
  const environment = app?.layers ? valuesOf(app.layers) : files.environment;
  return [...folders].filter(isOfApp).flatMap((folder) => {
    const uses = reading.uses.filter((use) => rootOf(use.place.file) === folder && !isForContainers(use));
    const own = reading.variables.filter((each) => each.folder === folder);
    const isElsewhere =
      !isApart &&
      (isStartedElsewhere(folder, own, uses, codes, { ...reading, files }) ||
        isDeployed(uses, own, applications, files));
    if (isElsewhere && (own.length > 0 || !uses.some(hasDefaultPassword))) return [];
    const name = folder === '.' ? 'the application' : `the application in ${folder}`;
    const consumer = (variant: string | null, ofFiles: string | null = variant): Consumer => {
      const inFiles = app
        ? envFilesOf(app, folder, ofFiles, reading.variables)
        : envFiles(folder, ofFiles, reading.variables);
      const layers = withFiles(
        [...(app?.layers ? [...app.layers, forChecks(files)] : [environmentLayer(files)]), ...inFiles],
        folder,
        null,
        files,
      );
      const chosen = usesFor(
        variant ?? environmentIn(layers, folder, files) ?? environmentOfDotnet(uses, 'host', files),
        withProfiles(uses, { layers, command: [] }, reading.profiles, ({ place }) => rootOf(place.file) === folder),
      );
      const isRunHere = variant === null || variant === mode;
      return {
        name: variant === null ? name : `${name} (${variant})`,
        program: null,
        folder,
        runs: 'host',
        variant,
        given: layers,
        envFiles: filesFor(folder, reading.variables),
        uses: chosen,
        lacks: null,
        isUnknown: false,
        ...effective(isRunHere ? withCachedSettings(layers, chosen, files, folder) : layers, chosen, files, folder),
      };
    };
    const mode = modeIn(own, environment) ?? (app && !app.layers ? developmentOf(own) : null);
    if (isElsewhere) return [{ ...consumer(null), isOnlyPossible: true as const }];
    const variants = variantsOf(own, uses);
    // An env file that compose gives to a container says nothing of what runs on the host.
    const isOfContainer = (variant: string) => {
      const ofVariant = own.filter((each) => each.variant === variant);
      return (
        ofVariant.length > 0 &&
        ofVariant.every(({ file }) => isGivenByCompose(file, applications) || isFoundInContainer(file, codes))
      );
    };
    const named = mode !== null && variants.includes(mode) ? mode : null;
    const only = named === null ? ofApplication(own) : null;
    const started = only === null || (isOfContainer(only) && !app?.layers) ? null : only;
    // Frameworks don't read `.env.local` for tests, whether there are files for these or not.
    const ofFiles = started ?? (mode === 'test' && own[0]?.readBy.mode ? mode : null);
    const base = named === null ? consumer(null, ofFiles) : consumer(named, readsMode(own) ? named : null);
    const others = variants
      .filter((variant) => variant !== mode && variant !== started && (app?.layers || !isOfContainer(variant)))
      .map((variant) => consumer(variant));
    const ofMode = app && named !== null ? [consumer(named)] : [];
    const used =
      (app?.layers && [base, ...ofMode, consumer(null), ...others].find((each) => isConnected(each, app))) ||
      // Somebody has to pass the file of the mode, if nothing else has an address.
      ofMode.find(() => targetsOf(base).length === 0) ||
      base;
    return [{ ...used, variant: null }, ...others.filter((each) => each !== used)];
  });
}

const targetsOf = ({ stacks }: Consumer): Target[] => stacks.flatMap((stack) => targetsFromLayers(stack));

/** The connections of an app show which of its settings it has loaded. */
const isConnected = (consumer: Consumer, { isConnectedTo }: HostApp): boolean =>
  targetsOf(consumer).some(({ fact }) => fact.addresses.some(isConnectedTo));

const valuesOf = (layers: readonly RawLayer[]): Files['environment'] =>
  Object.fromEntries(
    layers.toReversed().flatMap(({ variables }) => variables.map(({ name, value }) => [name, value ?? undefined])),
  );

const hasDefaultPassword = ({ means, fallback }: Use): boolean =>
  !!fallback && (means.endsWith('_PASSWORD') || /:\/\/[^/]*:[^/]+@/.test(fallback));

const environmentLayer = ({ environment }: Files): RawLayer => ({
  origin: { kind: 'environment' },
  variables: Object.entries(environment).flatMap(([name, value]) =>
    value === undefined ? [] : [{ name, value, place: null }],
  ),
});

/** The shell's variables that are for Rediscue. Its password wasn't given for the address of another process. */
function forChecks(files: Files): RawLayer {
  const { origin, variables } = environmentLayer(files);
  return { origin, variables: variables.filter(({ name }) => /_ADMIN_URL$|_TLS_|^NODE_EXTRA_CA_CERTS$/.test(name)) };
}

/** The readers find variables by name. If the sources mention a name that the readers missed, it counts as read. */
function effective(
  layers: readonly RawLayer[],
  uses: readonly Use[],
  files: Files,
  folder: string | null,
  isUnset?: (variable: string) => boolean,
): Effective {
  const read = asFrameworkReads(layers, uses, files, folder);
  const sources = [...new Set(uses.map(({ place }) => place.file))];
  const isSource = (path: string) =>
    folder !== null &&
    isWithin(path, folder) &&
    !isFigaroFile(path, files) &&
    /\.(py|[cm]?[jt]sx?|java|kt|rb|php|go|cs|rs|exs?|ya?ml|toml|properties|ini|json|sh)$/.test(path);
  const mentions = (name: string) =>
    [...sources, ...files.paths.filter(isSource)].some(
      (path) =>
        !/(^|\/)(docker-)?compose[^/]*\.ya?ml$/.test(path) &&
        [name, `Figaro.env.${name.toLowerCase()}`].some((each) => mentionsName(files.text(path), each)),
    );
  const seen = connectionsOf(usesOfRedis(read.uses, read.layers), read.layers, isUnset).map((each) =>
    effectiveLayers(each.layers, each.uses, mentions),
  );
  const [first] = seen;
  return {
    stacks: seen.flatMap(({ stacks }) => stacks),
    unread: (first?.unread ?? []).filter(({ name }) =>
      seen.every(({ unread }) => unread.some((other) => other.name === name)),
    ),
    unknown: new Set(seen.flatMap(({ unknown }) => [...unknown])),
  };
}

const wordCharacter = /[A-Za-z0-9_]/;

/** Whether a text contains a name as a whole word. */
function mentionsName(text: string | null, name: string): boolean {
  if (text === null || name === '') return false;
  // A manifest of Kubernetes sets it.
  if (/^apiVersion:/m.test(text) && /^kind:/m.test(text))
    return text.includes(`$(${name})`) || text.includes(`\${${name}`);
  for (let at = text.indexOf(name); at !== -1; at = text.indexOf(name, at + 1))
    if (!wordCharacter.test(text[at - 1] ?? ' ') && !wordCharacter.test(text[at + name.length] ?? ' ')) return true;
  return false;
}
