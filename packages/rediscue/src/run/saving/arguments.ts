import { dirname, join } from 'node:path';
import { bytesOf } from '../../common/files/bytes-of.ts';
import { namesIn } from '../../common/os/proc.ts';
import { answeringService } from '../../diagnose/judge/causes/config/next-starts.ts';
import {
  commandOf,
  comparable,
  fromArgument,
  isDeclaredOnce,
  isWhole,
  optionsIn,
  type ServerStart,
} from '../../diagnose/judge/causes/config/server-start.ts';
import { whyNotRewritten } from '../../diagnose/judge/causes/fixes/saving-way.ts';
import { runningContainer } from '../../diagnose/judge/causes/live/containers.ts';
import type { EndpointView, TargetView } from '../../diagnose/judge/causes/view.ts';
import { hashOf } from '../servers/credentials.ts';
import { writePrivately } from '../servers/private-file.ts';
import type { RunServer } from '../servers/server.ts';
import { replicaOption } from './left-to-do.ts';
import { containerAddresses, roleFileOf } from './mounted-role.ts';
import { aclFileOf, filesOf, otherReaders } from './readers.ts';
import { findRoleCommand, type RoleCommand } from './role-command.ts';
import { type RunningStart, runningStartOf } from './running-start.ts';

// A hidden argument shows only as a value that the files don't explain, and a change ends that. So a run keeps what it
// saw first, in its folder, for as long as the server keeps its `run_id`.

/** By name. `digest`: of the value that it gives. */
export type Arguments = Record<string, { isSure: boolean; digest: string }>;

/** What only a diagnosis sees, by `run_id`: commands of units and containers, and files in containers. */
export type SeenStarts = Record<string, SeenStart>;

interface SeenStart {
  command: readonly string[];
  whyNoRewrite: string | null;
  /** A server of its group reads the same file. */
  isShared: boolean;
  /** Servers outside its group that do. Runs of 0.4.0 have none of the following fields. */
  strangers?: string[];
  /** Those that read its ACL file. */
  aclStrangers?: string[];
  /** Its main file, on this machine. */
  onHost?: string | undefined;
  /** The same, if a container is known to start from it, and its command adds no users. */
  mounted?: string | undefined;
  /** The same, if we may write its role there. */
  roleFile?: string | undefined;
  /** Its declared command, if its role has to be written there. */
  roleCommand?: RoleCommand | undefined;
  containerAddresses?: string[];
  /** Its command is in a compose file of the project. */
  isService?: boolean;
  replicaOption?: ReturnType<typeof replicaOption>;
}

const seenFile = 'starts.json';

function seenStart(at: EndpointView, project: string): SeenStart {
  const [file] = filesOf(at);
  const aclFile = aclFileOf(at);
  const readers = (group: readonly EndpointView[]) => (file ? otherReaders(at, file, group, project) : []);
  const start = runningContainer(at)?.start;
  return {
    onHost: file,
    mounted:
      start?.isPlain && start.lines?.length && start.options.every(({ name }) => name !== 'user') ? file : undefined,
    roleFile: roleFileOf(at, project),
    roleCommand: findRoleCommand(at, project),
    containerAddresses: containerAddresses(at),
    isService: answeringService(at) !== null,
    command: commandOf(at),
    whyNoRewrite: whyNotRewritten(at),
    isShared: readers([at]).length > 0,
    strangers: readers(at.target.endpoints),
    aclStrangers: aclFile ? otherReaders(at, aclFile, at.target.endpoints, project) : [],
    replicaOption: replicaOption(at),
  };
}

export const seenStarts = ({ endpoints }: TargetView, project: string): SeenStarts =>
  Object.fromEntries(
    endpoints
      .filter(
        (at) => at.info('run_id') && (at.info('config_file') || replicaOption(at) || findRoleCommand(at, project)),
      )
      .map((at) => [at.info('run_id'), seenStart(at, project)]),
  );

export const keepStarts = (folder: string, starts: SeenStarts): void =>
  writePrivately(folder, seenFile, JSON.stringify(starts));

const jsonIn = <Value>(folder: string, name: string): Value | null =>
  folder === '' ? null : JSON.parse(bytesOf(join(folder, name))?.toString() ?? 'null');

export const keptStarts = (folder: string): SeenStarts => jsonIn<SeenStarts>(folder, seenFile) ?? {};

export const digestOf = (name: string, value: string): string => hashOf(comparable(name, value));

const fileFor = ({ info }: ServerStart): string => `arguments-${encodeURIComponent(info('run_id') ?? '')}.json`;

/** `runs`: the folder of the project's runs. What an earlier one has saved explains a value now. */
export function argumentsOf(start: ServerStart, runs: string | null): Arguments {
  const options = optionsIn(start.command);
  const found: Arguments = {};
  for (const name of new Set([...options.keys(), ...start.running.keys()])) {
    // A drill makes this user itself.
    const answer = name === 'user rediscue-drill' ? 'no' : fromArgument(start, name);
    // A diagnosis hides the secrets of a command.
    const given = isDeclaredOnce(name) || /pass|auth$/.test(name) ? undefined : options.get(name);
    const value = given ?? start.running.get(name) ?? '';
    if (answer !== 'no') found[name] = { isSure: answer === 'yes', digest: digestOf(name, value) };
  }
  const earlier = (runs === null ? [] : (namesIn(runs) ?? []).map((id) => join(runs, id)))
    .flatMap((folder) => Object.entries(jsonIn<Arguments>(folder, fileFor(start)) ?? {}))
    .filter(([name, { isSure }]) => isSure && !options.has(name) && !isWhole(start, name));
  return { ...found, ...Object.fromEntries(earlier) };
}

export interface NotedStart extends Omit<SeenStart, 'command' | 'whyNoRewrite'> {
  start: RunningStart;
  given: Arguments;
  /** Its file must get no password in plain text. */
  isPublic?: boolean;
  /** What the diagnosis has against CONFIG REWRITE. */
  objection: string | null;
}

/** Call it before a change. It returns the server as it is now, with the arguments that the first call has found. */
export async function noteStart(at: RunServer, folder: string): Promise<NotedStart> {
  const seen = keptStarts(folder)[(await at.info()).get('run_id') ?? ''];
  const start = await runningStartOf(at, seen?.command ?? []);
  const kept = jsonIn<Arguments>(folder, fileFor(start));
  const given = kept ?? argumentsOf(start, folder === '' ? null : dirname(folder));
  if (kept === null && folder !== '' && start.file !== '')
    writePrivately(folder, fileFor(start), JSON.stringify(given));
  return { ...seen, start, given, objection: seen?.whyNoRewrite ?? null, isShared: seen?.isShared ?? false };
}
