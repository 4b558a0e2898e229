import {
  includedLine,
  isDeclaredOnce,
  linesFor,
  type ServerStart,
} from '../../diagnose/judge/causes/config/server-start.ts';
import { placeText } from '../../diagnose/judge/causes/declared/places.ts';
import { type Arguments, digestOf } from './arguments.ts';

/** A change that a restart undoes. */
export interface Unsaved {
  name: string;
  /** What is in the way. `failure`: the file couldn't be written. */
  by: 'failure' | 'include' | 'argument';
  /** The file to change; for an argument, the server's main file. */
  file: string;
  /** Both without a full stop. */
  why: string;
  todo: string;
  /** What a restart does, if that says more than `why`. */
  effect?: string;
  /** False: only a warning. */
  isSure: boolean;
  /** Other servers that read the file. */
  readers?: string[];
}

export const sentenceOf = ({ why, todo, isSure, effect }: Unsaved): string =>
  `${effect ?? (isSure ? `A restart undoes this: ${why}` : why)}. ${todo}.`;

const todoFor = (name: string, value: string): string =>
  name === 'replicaof' && value === ''
    ? 'Remove it there, or the server refuses all writes as a replica'
    : 'Change it there';

/** The argument that overrides `value` at the next start. */
export function byArgument(
  server: string,
  { start, given }: { start: ServerStart; given: Arguments },
  name: string,
  value: string,
): Unsaved | null {
  const found = given[name];
  if (found === undefined) return null;
  if (isDeclaredOnce(name) ? linesFor(start, name).length > 0 : found.digest === digestOf(name, value)) return null;
  const common = { name, by: 'argument', file: start.file, todo: todoFor(name, value) } as const;
  if (found.isSure) return { ...common, isSure: true, why: `the command that starts ${server} has \`--${name}\`` };
  if (isDeclaredOnce(name))
    return {
      ...common,
      isSure: true,
      why: `no file of ${server} has \`${name}\`, so it may be an argument`,
      todo:
        `If the start command has \`--${name}\`, change it there. ` +
        `If not, add its line of ACL LIST to ${start.file}`,
    };
  const why =
    `${server} ran with a value of ${name} that its files don't explain. ` +
    `If it is started with \`--${name}\`, a restart undoes this`;
  return { ...common, isSure: false, why };
}

/** Other servers may include the same file, so a person changes it. */
export function byInclude(start: ServerStart, name: string, value: string): Unsaved | null {
  const place = includedLine(start, name)?.place;
  if (place === undefined) return null;
  const why = `the included file ${placeText(place)} has \`${name}\``;
  return { name, by: 'include', file: place.file, why, todo: todoFor(name, value), isSure: true };
}

/** Each server that reads the file would get this role. */
export const bySharedFile = (server: string, { file }: ServerStart, primary: string): Unsaved => ({
  name: 'replicaof',
  by: 'argument',
  file,
  isSure: true,
  why: `${server} shares ${file} with another server`,
  todo: `Start it with \`--replicaof ${primary}\``,
});

/** The change would reach them at their next start. */
export const byOtherReaders = (server: string, file: string, name: string, readers: string[]): Unsaved => ({
  name,
  by: 'include',
  file,
  isSure: true,
  readers,
  why: `${server} shares ${file} with ${readers.join(', ')}`,
  todo: `Give it its own file, and change \`${name}\` there`,
});

export const byAddress = (file: string, host: string): Unsaved => ({
  name: 'replicaof',
  by: 'include',
  file,
  isSure: false,
  why: `${file} names its primary as ${host}, and a container may get another address at its next start`,
  todo: 'Unless that address is fixed, replace it with a host name',
});
