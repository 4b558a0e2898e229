import { join } from 'node:path';
import { bytesOf } from '../../common/files/bytes-of.ts';
import { quoted } from '../../common/text/quoted.ts';
import { defaultNames } from '../../data/backup/restore/data-folder.ts';
import { inNewContainer } from '../../diagnose/judge/causes/config/next-starts.ts';
import { workingRivals } from '../../diagnose/judge/causes/config/rivals.ts';
import { covers } from '../../diagnose/judge/causes/declared/server.ts';
import { isCovered, isForData, namedMounts } from '../../diagnose/judge/causes/fixes/keep-data.ts';
import { composeCall, composeUp, declaredStart } from '../../diagnose/judge/causes/fixes/steps.ts';
import { unreadService } from '../../diagnose/judge/causes/fixes/unread-service.ts';
import { type Container, engine as engineName, runningContainer } from '../../diagnose/judge/causes/live/containers.ts';
import { keyCounts } from '../../diagnose/judge/causes/live/index.ts';
import { shutContainer } from '../../diagnose/judge/causes/network/shut-container.ts';
import { isFileOf, stoppedUnpublished, unappliedPort } from '../../diagnose/judge/causes/network/unapplied-port.ts';
import { buildOf, releaseOfImage } from '../../diagnose/judge/causes/security/updates/build.ts';
import type { EndpointView, ProgramView } from '../../diagnose/judge/causes/view.ts';
import { isBefore } from '../../facts/flaws/versions.ts';
import { runErrors } from '../contract/errors.ts';
import { oldFileName } from '../files/old-files.ts';
import { refuseSkippedLog } from '../harms/skipped-log.ts';
import { hasSameKeys } from '../operations/containers/has-same-keys.ts';
import { checkRole, type ExpectedRole, keepKeys } from '../operations/containers/keep-keys.ts';
import { replaceContainer } from '../operations/containers/replace-container.ts';
import { editFile } from '../operations/edit-file.ts';
import { chosenData } from '../plan/data-choice.ts';
import { canLogIn, oneServer } from '../plan/one-server.ts';
import type { Operation } from '../plan/operation.ts';
import { defineRunbook, type Situation } from '../plan/runbook.ts';
import { foresee, isConfEdited, loadsLogBy } from '../restart/foreseen.ts';
import { linesAtStart } from '../restart/lines.ts';
import { refuseDeniedReplay } from '../restart/refusals.ts';
import { type Carried, mountOf } from '../runners/containers/carry-data.ts';
import { EngineClient } from '../runners/containers/engine-client.ts';
import { refuseUnloaded, serverOrVolume } from '../runners/containers/stored-data.ts';
import { namesIn } from '../runners/containers/volume.ts';
import { needsLogOption } from '../saving/log-option.ts';
import { isDeclaredAsPrimary } from '../saving/role-command.ts';
import { newVolumeName, volumeEdits } from '../settings/volume-edits.ts';
import { engineOf } from './engine-of.ts';
import { containerOf } from './restart-container.ts';
import { restartWaivers } from './restart-redis.ts';
import {
  dataOf,
  loadsLog,
  nextFolder,
  refuseChangedPlace,
  refuseLockout,
  refuseSystemFolder,
} from './steps/new-container.ts';
import { expectedRole, isStopped, nextRole } from './steps/next-role.ts';
import { newSettings, onlyInMemory } from './steps/next-settings.ts';
import { storedInNext } from './steps/next-volume.ts';
import { updateNotes } from './steps/update-notes.ts';

const notPersisted = 'container/data-not-persisted';

export const recreateContainer = defineRunbook({
  name: 'recreate-container',
  what: 'Create a container again, with its data',
  fits: [notPersisted],
  minutes: 5,
  owner: 'the maintainers of Rediscue',
  reviewed: '2026-12-21',
  parameters: {
    server: { what: 'The server in it. Default: the one with the problem.', example: '127.0.0.1:6379', isServer: true },
    use: { what: 'Whose data to use if its new volume has some too: server or volume.', example: 'server' },
    ...restartWaivers,
  },
  plan: async (situation, given) => {
    const at = oneServer(situation, given.server, 'recreate-container');
    const stopped = runningContainer(at) ? undefined : stoppedUnpublished(at, declaredStart(at));
    const container = outdated(at) ?? shutContainer(at) ?? unappliedPort(at)?.container ?? stopped ?? containerOf(at);
    if (container.hasApp)
      throw runErrors.notPossible({
        why: `your app runs in ${container.name} too, and a new container would lose the app's own files`,
        instead: 'Back up Redis, and create the container again in your own way: rediscue backup create',
      });
    const engine = await engineFor(container, situation);
    const { edits = [], notes = [], planned } = await mounting(at, container, engine, situation);
    notes.push(...(await imageNotes(container, situation)), ...releaseNotes(at, container));
    const replacing = await replacement(at, container, situation, { planned }, given);
    if (replacing.some((each) => endsSaving(at, each)))
      notes.push(`${at.subject} saves nothing in its new container: a restart loses all data.`);
    return {
      title: `Create the container ${container.name} again`,
      operations: [...edits, ...replacing],
      ...(notes.length > 0 && { notes }),
    };
  },
});

/** The step turns off the last of the server's two ways to save. */
function endsSaving(at: EndpointView, { input }: Operation): boolean {
  const { next: { kept = [] } = {}, compose } = input as Partial<Replacement>;
  const start = compose ? inNewContainer(at) : null;
  const next = (name: string) => (kept.includes(name) ? undefined : start?.(name)?.value) ?? at.config(name);
  const saves = (value: typeof next) => value('appendonly') !== 'no' || value('save')?.trim() !== '';
  return saves((name) => at.config(name)) && !saves(next);
}

const engineFor = async ({ id, name }: Container, { tools: { signal } }: Situation): Promise<EngineClient> =>
  EngineClient.open(await engineOf(id, name, signal), signal);

/** Says so if the new container can't have the image of the old one. */
export async function imageNotes(container: Container, situation: Situation): Promise<string[]> {
  const engine = await engineFor(container, situation);
  const old = await engine.inspect(container.id);
  const note = old && (await engine.imageOf(old)).note;
  return note === null ? [] : [note];
}

/** Its compose file names another release than the one that runs. */
function releaseNotes(at: EndpointView, container: Container): string[] {
  const image = container.part === 'server' ? composeProgram(at, container)?.image?.value : undefined;
  const [next, now] = [releaseOfImage(image ?? '')?.number, buildOf(at)?.number];
  if (next === undefined || now === undefined || next === now) return [];
  const goesBack = isBefore(next, now) && [`${next} may not read the files of ${now}.`];
  return [
    `${container.name} runs ${now} now. The new container gets ${image}.`,
    ...(goesBack || updateNotes(at, next)),
  ];
}

/** The application's container, if it still has settings that its file doesn't have any more. */
function outdated(at: EndpointView): Container | undefined {
  const name = workingRivals(at.target).find((each) => each.outdated?.what === 'container')?.outdated?.name;
  return at.get('containers')?.containers.find((each) => each.name === name);
}

/** Gives a service's data a named volume in its compose file, unless it has one. A note says why it can't. */
async function mounting(
  at: EndpointView,
  container: Container,
  engine: EngineClient,
  { project, causes }: Situation,
): Promise<{ edits?: Operation[]; notes?: string[]; planned?: string }> {
  const service = composeProgram(at, container);
  const folder = service && (await nextFolder(at, container, service, engine));
  if (!service || !folder || container.part !== 'server' || !causes.some(({ code }) => code === notPersisted))
    return {};
  const mounts = service.mounts.filter((mount) => covers(mount, folder));
  if (mounts.some(({ source }) => source !== null)) return {};
  refuseSystemFolder(at, folder, true);
  const others = at.target.project.programs.filter((each) => each.name !== service.name).flatMap((each) => each.mounts);
  // Only a volume that has no other use may move.
  const stray = service.mounts.find(
    ({ kind, source, target }) =>
      kind === 'volume' &&
      source !== null &&
      isForData(source, target) &&
      /redis|valkey/i.test(source + target) &&
      !service.command?.value.some((word) => word.includes(target)) &&
      !others.some((each) => each.source === source),
  );
  const { file } = (stray ?? service).place;
  const bytes = mounts.length === 0 ? bytesOf(join(project, file)) : null;
  const edits = bytes && volumeEdits(bytes, service.name, folder, stray?.target ?? null);
  if (bytes === null || edits === null)
    return { notes: [`The volumes in ${file} can't be changed automatically. ${mountFirst(service, folder)}`] };
  return {
    edits: [editFile({ file, edits, keptAs: oldFileName(file, new Date().toISOString(), project) })],
    planned: stray?.source ?? newVolumeName(bytes, service.name),
  };
}

const mountFirst = ({ name, place }: ProgramView, folder: string): string =>
  `Mount a named volume at ${folder} for \`${name}\` in ${place.file}, and run this again. It carries the keys over.`;

type Replacement = Parameters<typeof replaceContainer>[0];

type Wanted = Partial<Pick<Replacement, 'how' | 'publish' | 'image'>> & { planned?: string | undefined };

/** Compose creates it from its file, which may have changed. Any other container is created as it was. */
export async function replacement(
  at: EndpointView,
  container: Container,
  situation: Situation,
  { how, publish = [], planned, image }: Wanted,
  given: Readonly<Record<string, string>>,
): Promise<Operation[]> {
  const { id, name } = container;
  const engine = await engineFor(container, situation);
  const compose = composeOf(at, container);
  const isOpened = compose === null && shutContainer(at)?.id === id;
  const { stopped, ...ofServer } =
    container.part === 'consumer' ? {} : await forServer(at, container, engine, given, situation, { planned, image });
  if (compose !== null) await requireCompose(engineName(at), ofServer.carried && compose, situation);
  const changes = [
    ...(how === undefined ? [] : [how]),
    ...(compose === null ? [] : ['from its compose file']),
    ...(isOpened ? ['listening on all its addresses'] : []),
    ...(ofServer.isPromoted ? ['without --replicaof, because it is a primary now'] : []),
    ...(ofServer.addsLog ? ['with --appendonly yes'] : []),
    ...(ofServer.next?.demotedTo
      ? [`as a read-only replica of ${ofServer.next.demotedTo} (${name} loses its own keys)`]
      : []),
    ...(ofServer.volume ? [`with its data in the volume ${ofServer.volume.name}`] : []),
  ];
  const unread = unreadService(at, container);
  const isDeclared = changes.length === 1 && ofServer.isPromoted && isDeclaredAsPrimary(at, container);
  if (unread !== null && changes.length > 0 && !isDeclared)
    throw runErrors.notPossible({
      why: `${name} was created from a compose file, which would undo this`,
      instead:
        unread.folder === null
          ? `Back up the data, make this change in ${unread.files}, and deploy that again.`
          : `Go to ${unread.folder}, and run this without --target.`,
    });
  // The run has the app's old address and password, which may never work. The diagnosis afterwards has the new ones.
  const server = container.part === 'consumer' ? null : at.subject;
  const replacing = replaceContainer({
    engine: engine.name,
    id,
    name,
    server,
    publish,
    isOpened,
    compose,
    how: changes.length === 0 ? 'as it was' : changes.join(', '),
    canLogIn: container.part === 'server' && canLogIn(at),
    ...(image !== undefined && { image }),
    volume: null,
    loadsLog: null,
    ...ofServer,
  });
  if (stopped === undefined) return [replacing];
  const mayDelete = given['accept-data-loss'] === 'yes';
  return [
    keepKeys({ server: at.subject, container: { engine: engine.name, id, name }, mayDelete, role: stopped }),
    replacing,
    ...(stopped === 'replica' ? [] : [checkRole({ server: at.subject })]),
  ];
}

/**
 * Throws `run/not-possible`. Without this, the run would fail only after its first changes. `carrying`: the command for
 * a container that has to get data before it starts.
 */
async function requireCompose(engine: string, carrying: string[] | undefined, { tools }: Situation): Promise<void> {
  const { status, stdout, stderr } = await tools.program([engine, 'compose', 'version']);
  // Its `up --no-start` creates nothing. Podman's own banner names podman-compose(1) with any provider.
  if (carrying && /^podman-compose version/m.test(`${stdout}\n${stderr}`))
    throw runErrors.notPossible({
      why: "podman-compose can't give a new container its data before it starts",
      instead:
        "Stop your app, and mount a named volume for Redis's data if it has none. Then run:\n" +
        `rediscue backup create && ${carrying.map(quoted).join(' ')}\nrediscue run restore-backup`,
    });
  if (status === 0) return;
  const missing = engine === 'podman' ? 'Podman 4.7 or later, and docker-compose' : "Docker's Compose plugin";
  throw runErrors.notPossible({
    why: `\`${engine} compose\` doesn't work here`,
    instead: `Install ${missing}. Then run this again.`,
  });
}

/** What keeps the data of a server's container. Throws `run/not-possible` for a harm that isn't waived. */
async function forServer(
  at: EndpointView,
  container: Container,
  engine: EngineClient,
  given: Readonly<Record<string, string>>,
  { causes, tools }: Situation,
  { planned, image }: { planned: string | undefined; image: string | undefined },
): Promise<
  Partial<Pick<Replacement, 'volume' | 'loadsLog' | 'carried' | 'next' | 'isPromoted' | 'addsLog'>> & {
    stopped?: ExpectedRole;
  }
> {
  const { signal } = tools;
  const [mayDelete, mayLockOut] = [given['accept-data-loss'] === 'yes', given['break-clients'] === 'yes'];
  // It saves before it stops.
  refuseChangedPlace(at);
  if (canLogIn(at) && !tools.onlyReads) await (await tools.server(at.subject)).refusePlanted();
  const file = at.info('config_file') || null;
  const startedAt = container.startedAt ?? '';
  const data = await dataOf(at, container, engine, signal);
  const service = composeProgram(at, container);
  const by = { kind: 'container', engine: engine.name, id: container.id, startedAt } as const;
  const lines = await linesAtStart(at, by, signal);
  const kept = onlyInMemory(at, Boolean(container.start?.files.length) && (await isConfEdited(at, lines, by, signal)));
  const { isPromoted, keepsRole, demotedTo } = await nextRole(
    at,
    { container, service, lines },
    mayDelete || keyCounts(at)?.keys === 0,
    engine,
    signal,
  );
  const stopped =
    isStopped(container) && (isPromoted ? 'primary' : await expectedRole(at, { container, service, lines }, engine));
  const next = {
    file,
    startedAt,
    mayDelete,
    mayLockOut,
    ...(kept.length > 0 && { kept }),
    ...(demotedTo && { demotedTo }),
  };
  if (service === undefined) {
    refuseDeniedReplay(at, lines);
    const foreseen = await foresee(at, canLogIn(at) ? await tools.server(at.subject) : null, by, lines, signal);
    const changes = [
      ...(demotedTo ? ['replicaof'] : []),
      ...(foreseen.areUsersEdited ? ['users'] : []),
      ...(foreseen.areSettingsEdited ? ['settings'] : []),
    ];
    const addsLog = needsLogOption(at);
    const settings = foreseen.settings.filter(({ name }) => !addsLog || name !== 'appendonly');
    const guarded = {
      next: { ...next, settings, changes },
      // Also with `addsLog`: if the new container fails, the old command runs again, and needs a snapshot.
      loadsLog: loadsLogBy(foreseen),
      ...(isPromoted && { isPromoted }),
      ...(addsLog && { addsLog }),
      ...(stopped && { stopped }),
    };
    // Otherwise, the new container gets the same anonymous volume.
    const mounts = causes.some(({ code }) => code === notPersisted) ? namedMounts(container) : container.mounts;
    if (data === null || !at.config('dir') || isCovered(mounts, data.folder)) return guarded;
    refuseSystemFolder(at, data.folder, false);
    const volume = { name: await freeVolume(engine, `${container.name}-data`), folder: data.folder };
    const inspected = await engine.inspect(container.id);
    // The engine itself fills a new volume with what is inside the container, unless that gets another image.
    const isCarried = image !== undefined || (inspected !== null && mountOf(inspected, data.folder) !== undefined);
    return { ...guarded, volume, ...(isCarried && { carried: data }) };
  }
  const appends = loadsLog(service);
  if (appends) refuseSkippedLog(at);
  if (!mayLockOut) refuseLockout(at, service);
  const folder = (await nextFolder(at, container, service, engine)) ?? data?.folder ?? '';
  const isInMemory = service.mounts.some((mount) => mount.kind === 'tmpfs' && covers(mount, folder));
  if (isInMemory && container.state === 'running' && !data?.isEmpty && !mayDelete)
    throw runErrors.notPossible({
      why: `${folder} of \`${service.name}\` is a tmpfs, so a new container starts empty`,
      instead: `${mountFirst(service, folder)}\nIf you can lose them, add --set accept-data-loss=yes`,
    });
  // The old server writes the append-only file that the new one needs, but not over one that it didn't load.
  const volume = data && { ...data, container: { ...container, engine: engine.name } };
  const skipped =
    appends && volume?.names.usesLog === false
      ? await namesIn(volume, [volume.names.log, volume.names.logFolder], signal)
      : [];
  const writesLog = appends && skipped.length === 0;
  const carried = data && writesLog && canLogIn(at) ? { ...data, names: { ...data.names, usesLog: true } } : data;
  const use =
    data && !isInMemory
      ? await dataToUse(at, container, { service, data, folder, planned }, engine, given, tools)
      : undefined;
  const hasSameFile = service.command?.value.some((word) => file !== null && word.includes(file));
  return {
    loadsLog: writesLog,
    ...(stopped && { stopped }),
    next: {
      ...next,
      file: hasSameFile ? file : null,
      settings: newSettings(at, service, kept),
      changes: [...(keepsRole ? [] : ['replicaof']), ...(isInMemory || use === 'volume' ? ['keys'] : [])],
    },
    ...(carried && !isInMemory && { carried: { ...carried, ...(use && { use }) } }),
  };
}

/** Throws `run/not-possible` if the new volume has data that the server lacks, and the user hasn't chosen. */
async function dataToUse(
  at: EndpointView,
  { id, name }: Container,
  {
    service,
    data,
    folder,
    planned,
  }: { service: ProgramView; data: Carried; folder: string; planned: string | undefined },
  engine: EngineClient,
  given: Readonly<Record<string, string>>,
  tools: Situation['tools'],
): Promise<Carried['use']> {
  // A replica gets the data of its primary anyway.
  const use = chosenData(given.use, ['server', 'volume']) ?? (at.info('role') === 'slave' ? 'server' : undefined);
  if (data.isEmpty || use === 'server' || tools.onlyReads) return use;
  const names = {
    snapshot: service.setting('dbfilename') ?? defaultNames.snapshot,
    log: service.setting('appendfilename') ?? defaultNames.log,
    logFolder: service.setting('appenddirname') ?? defaultNames.logFolder,
    usesLog: loadsLog(service),
  };
  const next = { compose: composeCall(service, engineName(at)), service: service.name, folder, names, planned };
  const isInUse = async (file: string) =>
    use === undefined && canLogIn(at) && hasSameKeys(await tools.server(at.subject), file);
  const stored = await storedInNext(engine, { id, folder: data.folder, isInUse }, next, tools);
  if (stored === null) return use;
  if (stored.isInUse) return 'server';
  if (use === undefined) throw serverOrVolume(name, keyCounts(at)?.keys, stored, given);
  refuseUnloaded(stored, names.usesLog);
  return use;
}

/** A volume that exists has other data, and the server would load that. */
async function freeVolume(engine: EngineClient, name: string): Promise<string> {
  for (let number = 1; ; number += 1) {
    const volume = number === 1 ? name : `${name}-${number}`;
    if ((await engine.send('GET', `/volumes/${volume}`, undefined, [404])) === null) return volume;
  }
}

const composeProgram = (at: EndpointView, container: Container) =>
  at.target.project.programs.find((each) => isFileOf(each, container));

/** The command that creates a container from its compose file; null if it has none in this project. */
export function composeOf(at: EndpointView, container: Container): string[] | null {
  const program = composeProgram(at, container);
  return program === undefined
    ? null
    : [...composeUp(program, engineName(at), '--force-recreate', '--no-deps', '--timeout', '120').argv];
}
