import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { inTemporaryFolder } from '../../../common/files/temporary-folder.ts';
import { isRoot } from '../../../common/os/root.ts';
import { type DataNames, defaultNames } from '../../../data/backup/restore/data-folder.ts';
import { shellLine } from '../../../diagnose/judge/actions/shell.ts';
import { dataAtStart, lockedReplicaNotes, unaskedNotes } from '../../../diagnose/judge/causes/fixes/full-replicas.ts';
import {
  fileWithoutLog,
  hiddenStart,
  hiddenStartNotes,
  mayLackLogin,
  mayStartOpen,
  replicaWithoutPassword,
} from '../../../diagnose/judge/causes/fixes/hidden-start.ts';
import { isOfStack } from '../../../diagnose/judge/causes/fixes/own-stack.ts';
import { runnerOf } from '../../../diagnose/judge/causes/fixes/runners/index.ts';
import { dataDirectory, isRootsData } from '../../../diagnose/judge/causes/fixes/start.ts';
import { composeUp, declaredStart } from '../../../diagnose/judge/causes/fixes/steps.ts';
import { serverContainer } from '../../../diagnose/judge/causes/live/containers.ts';
import { appendOnlyOn, directive, isDown } from '../../../diagnose/judge/causes/live/server.ts';
import { waitingReplicas } from '../../../diagnose/judge/causes/live/waiting-replicas.ts';
import { type LoadFault, loadFault } from '../../../diagnose/judge/causes/persistence/load-fault.ts';
import type { EndpointView } from '../../../diagnose/judge/causes/view.ts';
import { runErrors } from '../../contract/errors.ts';
import { repairVolume } from '../../operations/containers/repair-volume.ts';
import { stopContainer } from '../../operations/containers/stop-container.ts';
import { loadData } from '../../operations/load-data.ts';
import { type RepairInput, repairData } from '../../operations/repair-data.ts';
import type { Operation } from '../../plan/operation.ts';
import type { Situation } from '../../plan/runbook.ts';
import { copyData, type NamedContainer } from '../../runners/containers/volume.ts';
import type { HiddenSettings } from '../../runners/processes/hidden-settings.ts';
import type { StartData } from '../../runners/processes/start-data.ts';
import { volumeOf } from './stopped-container.ts';

/** The server whose data can't be loaded. Throws `run/not-possible` if there is none. */
export function damagedServer(
  { view, target }: Situation,
  codes: readonly LoadFault['code'][],
  what: string,
): { at: EndpointView; fault: LoadFault } {
  const faults = view.endpoints.flatMap((at) => {
    const fault = loadFault(at);
    return fault === null ? [] : [{ at, fault }];
  });
  const found = faults.find(({ fault }) => codes.includes(fault.code));
  if (found !== undefined) return found;
  view.endpoints.filter(isDown).forEach(refuseClosedData);
  const [other] = faults;
  const container = view.endpoints.map(serverContainer).find((each) => each?.pod === null);
  if (other === undefined && container)
    throw runErrors.notPossible({
      why: `nothing shows that the ${what} of the container ${container.name} needs a repair`,
      instead: 'See what is wrong: rediscue diagnose',
    });
  if (other === undefined)
    throw runErrors.notPossible({
      why: `no damaged ${what} of ${target.fact.name} was found on this machine`,
      instead:
        'Run this on the machine of the server, and give --target the path of its redis.conf. ' +
        'See what is wrong: rediscue diagnose',
    });
  const instead = {
    'persistence/snapshot-corrupt': 'Repair the snapshot: rediscue run repair-snapshot',
    'persistence/log-corrupt': 'Repair the append-only file: rediscue run repair-log',
    'persistence/log-truncated': 'Repair the append-only file: rediscue run repair-log',
    'persistence/format-too-new': 'Its data was written by a newer version. Start that version: rediscue diagnose',
    'persistence/unknown-command':
      "The file is fine, but has a command that the server doesn't have: rediscue diagnose",
  }[other.fault.code];
  throw runErrors.notPossible({ why: `the ${what} of ${other.at.subject} is not the problem`, instead });
}

export interface StoppedData {
  folder: string;
  names: DataNames;
  /** The folder is a path in this container. */
  container?: NamedContainer;
}

/**
 * The data folder of a server that is down, with the names of its files. Throws `run/not-possible` if its files must
 * not be changed from here.
 */
export async function dataOfStopped(at: EndpointView, signal: AbortSignal): Promise<StoppedData> {
  // One whose link is up copies another server: of another shard, or the primary that has taken over.
  const replica = at.target.endpoints.find((other) => other.info('master_link_status') === 'down');
  const folder = dataDirectory(at);
  const refuse = (why: string, instead: string) => runErrors.notPossible({ why, instead });
  if (!isDown(at)) throw refuse(`${at.subject} is running`, 'See what is wrong: rediscue diagnose');
  if (isOfStack(at))
    throw refuse(`${at.subject} belongs to the stack of rediscue up, which repairs it`, 'Start it: rediscue up');
  // It would copy what is left on the primary, and lose the rest.
  if (replica !== undefined)
    throw refuse(
      `${replica.subject} is a replica of ${at.subject}, and still has all data`,
      'Make it the primary: rediscue run promote-replica',
    );
  const container = serverContainer(at);
  if (container?.pod === null) return volumeOf(container, signal);
  const service = declaredStart(at);
  if (service?.format === 'compose' && folder === undefined)
    throw refuse(
      `\`${service.name}\` has no container`,
      `Create it, and run this again: ${shellLine(composeUp(service))?.replace(' up -d', ' up --no-start')}`,
    );
  refuseClosedData(at);
  if (folder === undefined || !existsSync(folder))
    throw refuse(
      `the data folder of ${at.subject} can't be reached from here`,
      'Run this on the machine of the server. If it has no redis.conf, write one with its arguments, and give ' +
        '--target that file.',
    );
  return { folder, names: namesAt(at) };
}

function namesAt(at: EndpointView): DataNames {
  const setting = (name: string) => at.config(name) ?? directive(at, name);
  const seen = at.get('data')?.snapshot?.file;
  return {
    snapshot: seen === undefined ? (setting('dbfilename') ?? defaultNames.snapshot) : basename(seen),
    log: setting('appendfilename') ?? defaultNames.log,
    logFolder: setting('appenddirname') ?? defaultNames.logFolder,
    usesLog: appendOnlyOn(at) ?? null,
  };
}

/** The files that a stopped server will load, if this machine has them. */
export function dataToLoad(at: EndpointView): { data?: StartData } {
  const data = at.get('data');
  if (data?.state !== 'ok' || isOfStack(at)) return {};
  const folder = data.inContainer ? runnerOf(at).pathHere(data.directory) : data.directory;
  return folder === null || !existsSync(folder) ? {} : { data: { folder, names: namesAt(at) } };
}

/** Gives `read` a folder of this machine with the data files: for a container, a copy. */
export function readData<T>(
  { container, ...data }: StoppedData,
  read: (folder: string) => Promise<T>,
  signal: AbortSignal,
): Promise<T> {
  if (container === undefined) return read(data.folder);
  return inTemporaryFolder(async (copy) => {
    await copyData({ ...data, container }, copy, signal);
    return read(copy);
  });
}

/** Stops a container that its engine may start by itself. */
export const stopping = (at: EndpointView, container: NamedContainer): Operation[] =>
  serverContainer(at)?.restartPolicy === 'no' ? [] : [stopContainer({ ...container, server: at.subject })];

export const repairing = (at: EndpointView, { container, ...input }: RepairInput & StoppedData): Operation[] =>
  container === undefined ? [repairData(input)] : [...stopping(at, container), repairVolume({ ...input, container })];

/** Throws `run/not-possible` if only root may use the files of this server. */
export function refuseClosedData(at: EndpointView): void {
  const isClosed = isRootsData(at) || (runnerOf(at).needsRoot && at.get('data') === undefined);
  if (isClosed && !isRoot())
    throw runErrors.notPossible({ why: `this user may not use the files of ${at.subject}`, needsSudo: true });
}

/** Starts a server as its files say. None if they don't. `copied`: the replica whose data these files have. */
export function starting(
  at: EndpointView,
  seconds: number,
  {
    loads,
    copied,
    container,
  }: { loads?: 'snapshot' | 'log'; copied?: string; container?: NamedContainer | undefined } = {},
): Operation[] {
  const { start, stop } = runnerOf(at);
  const step = start.at(-1);
  if (step?.do !== 'run') return [];
  const files = dataToLoad(at);
  return [
    loadData({
      server: at.subject,
      start: [...step.argv],
      stop: stop && [...stop.argv],
      seconds,
      ...replicasAhead(at, 'older', copied),
      ...files,
      ...(container && !files.data && { engine: container.engine, id: container.id }),
      ...beyondFile(at),
      log: logFileOf(at),
      ...(loads && { loads }),
    }),
  ];
}

export function logFileOf(at: EndpointView): string | null {
  const log = at.get('log');
  return log?.file.startsWith('/') && log.foundBy !== 'stdout' ? log.file : null;
}

/** What the start has to add to the server's file. Throws `run/not-possible` if it can't. */
export function beyondFile(at: EndpointView): { hidden?: HiddenSettings } {
  const file = fileWithoutLog(at);
  if (file !== undefined)
    throw runErrors.notPossible({
      why: `the newest data of ${at.subject} is in an append-only file, which ${runnerOf(at).name} wouldn't load`,
      instead: `Add \`appendonly yes\` at the end of ${file}, and run this again.`,
    });
  const replica = replicaWithoutPassword(at);
  if (replica !== undefined)
    throw runErrors.notPossible({
      why: `${at.subject} would start without a password, although its replica ${replica} has one`,
      instead:
        'Set REDIS_ADMIN_URL to its URL with the password of the user default.\n' +
        `Or add \`requirepass\` to ${at.get('configFile')?.file}. If it had none, start it as you usually do.`,
    });
  if (mayStartOpen(at))
    throw runErrors.notPossible({
      why: `${at.subject} would let in other machines without a password, and it may have had one as an argument`,
      instead:
        'If it had a password, set REDIS_PASSWORD to it, and run this again.\n' +
        `If it had none, set REDIS_URL to redis://${at.subject}, and run this again.`,
    });
  const warning = hiddenStartNotes(at).join(' ');
  const config = mayLackLogin(at) ? at.get('configFile')?.file : undefined;
  return warning === '' ? {} : { hidden: { ...hiddenStart(at), ...(config && { file: config }), warning } };
}

/** What a person has to know about the start. */
export const startNote = (steps: readonly Operation[], at: EndpointView): string[] =>
  steps.length > 0
    ? [...hiddenStartNotes(at), ...lockedReplicaNotes(at), ...unaskedNotes(at)]
    : [`Start ${at.subject} yourself afterwards. No file says how it is started.`];

/** `2026-12-21T10-31-07Z`, for names of files. */
export const stampOf = (ms: number): string => `${new Date(ms).toISOString().slice(0, 19).replaceAll(':', '-')}Z`;

/** Data that a server loads in a second, at least. */
const loadedBytes = 100 * 1024 ** 2;
export const secondsFor = (bytes: number | undefined): number =>
  1 + (bytes === undefined ? 0 : Math.round(bytes / loadedBytes));

/** The replicas that may have more than a primary loads at its start. `older`: its data was cut or restored. */
export function replicasAhead(
  at: EndpointView,
  data: 'older' | 'own' = 'own',
  copied?: string,
): { replicas?: string[] } {
  if (isOfStack(at) || (data === 'own' && dataAtStart(at) === 'all')) return {};
  const replicas = waitingReplicas(at)
    .map(({ subject }) => subject)
    .filter((subject) => subject !== copied);
  return replicas.length === 0 ? {} : { replicas };
}
