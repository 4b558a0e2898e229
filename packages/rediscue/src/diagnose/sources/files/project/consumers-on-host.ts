import type { Target } from '../../../../redis/target/types.ts';
import { targetsFromLayers } from '../environment/index.ts';
import type { Files, Program, Use } from '../reading.ts';
import { isWithin } from './app-root.ts';
import { withCachedSettings } from './cached-settings.ts';
import type { Code } from './code-of-program.ts';
import type { Consumer } from './consumer.ts';
import { effective, environmentLayer } from './consumer-settings.ts';
import { environmentOfDotnet } from './dotnet-rules.ts';
import { matters, type RawLayer } from './effective-layers.ts';
import {
  developmentOf,
  envFiles,
  envFilesOf,
  filesFor,
  modeIn,
  ofApplication,
  readsMode,
  variantAbove,
} from './env-files.ts';
import { environmentIn, isEnvironmentNamed, isForContainers, usesFor, variantsOf } from './environments.ts';
import { withFiles } from './named-files.ts';
import { withProfiles } from './profiles.ts';
import type { ProjectReading } from './read-project.ts';
import type { HostApp } from './set-up.ts';
import { startedApart } from './started-apart.ts';
import { isDeployed, isFoundInContainer, isGivenByCompose, isStartedElsewhere } from './started-elsewhere.ts';

/**
 * An application that no file starts, such as one that is started by hand from its folder: with its env files, its
 * code, and the process's environment. Without `app`, the files decide whether there is one.
 */
export function ofFolders(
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
      const isAskedFor = (variant !== null && variant !== mode) || isEnvironmentNamed(environment);
      const inFiles = app
        ? envFilesOf(app, folder, ofFiles, reading.variables)
        : envFiles(folder, ofFiles, reading.variables, isAskedFor);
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
    const isOfContainer = (variant: string, among = own) => {
      const ofVariant = among.filter((each) => each.variant === variant);
      return (
        ofVariant.length > 0 &&
        ofVariant.every(({ file }) => isGivenByCompose(file, applications) || isFoundInContainer(file, codes))
      );
    };
    const named = mode !== null && variants.includes(mode) ? mode : null;
    const only = named === null ? ofApplication(own) : null;
    const started = only === null || (isOfContainer(only) && !app?.layers) ? null : only;
    // Frameworks don't read `.env.local` for tests, whether there are files for these or not.
    const above = own.length === 0 ? variantAbove(folder, reading.variables, mode) : null;
    const filesAbove = reading.variables.filter((each) => isWithin(folder, each.folder));
    const inherited = above !== null && !app?.layers && isOfContainer(above, filesAbove) ? null : above;
    const ofFiles = started ?? inherited ?? (mode === 'test' && own[0]?.readBy.mode ? mode : null);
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
    const seen = app && app.names.length > 0 && { apps: app.names };
    return [{ ...used, variant: null, ...seen }, ...others.filter((each) => each !== used)];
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

/** The shell's variables that are for Rediscue. Its password wasn't given for the address of another process. */
function forChecks(files: Files): RawLayer {
  const { origin, variables } = environmentLayer(files);
  return { origin, variables: variables.filter(({ name }) => /_ADMIN_URL$|_TLS_|^NODE_EXTRA_CA_CERTS$/.test(name)) };
}
