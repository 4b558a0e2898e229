import type { FilePlace } from '../../../../facts/index.ts';
import type { PlacedValue, Variable } from '../reading.ts';

/** A command in a form that a child stage can take over. */
export interface Command extends PlacedValue<string[]> {
  /** A shell runs it, which takes no arguments from `CMD`. */
  isShell: boolean;
}

/** A build argument. Its value is null without a default, because the build command then sets it. */
interface Argument {
  value: string | null;
  place: FilePlace;
}

export interface Copy {
  /** In the folder that the image is built from, or in another stage or image. */
  isOfContext: boolean;
  sources: string[];
  target: string;
  place: FilePlace;
}

/** One `FROM` with its instructions, and the settings that it inherits from its base stage. */
export interface Stage {
  name: string | null;
  /** Image outside of the file that it comes from in the end; null where it depends on a build argument. */
  image: PlacedValue<string> | null;
  env: Map<string, Variable>;
  args: Map<string, Argument>;
  shell: string[] | null;
  entrypoint: Command | null;
  command: Command | null;
  /** A `CMD` of this stage survives a later `ENTRYPOINT`. An inherited one doesn't. */
  hasOwnCommand: boolean;
  user: PlacedValue<string> | null;
  healthCheck: PlacedValue<string[] | null> | null;
  exposed: PlacedValue<number>[];
  volumes: PlacedValue<string>[];
  copies: Copy[];
  place: FilePlace;
}

export function childStage(
  parent: Stage | null,
  name: string | null,
  image: PlacedValue<string> | null,
  place: FilePlace,
): Stage {
  return {
    name,
    image: parent?.image ?? image,
    env: new Map(parent?.env),
    args: new Map(parent?.args),
    shell: parent?.shell ?? null,
    entrypoint: parent?.entrypoint ?? null,
    command: parent?.command ?? null,
    hasOwnCommand: false,
    user: parent?.user ?? null,
    healthCheck: parent?.healthCheck ?? null,
    exposed: [...(parent?.exposed ?? [])],
    volumes: [...(parent?.volumes ?? [])],
    copies: [...(parent?.copies ?? [])],
    place,
  };
}

/** The command that a container of the stage runs; null if the base image's command applies. */
export function startedBy(stage: Stage): PlacedValue<string[]> | null {
  const { entrypoint, command } = stage;
  if (entrypoint === null) return command === null ? null : { value: command.value, place: command.place };
  // An entry point in shell form ignores `CMD`.
  const rest = entrypoint.isShell ? [] : (command?.value ?? []);
  const value = [...entrypoint.value, ...rest];
  return value.length === 0 ? null : { value, place: rest.length > 0 && command ? command.place : entrypoint.place };
}
