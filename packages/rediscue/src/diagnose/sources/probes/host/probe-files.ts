import { existsSync } from 'node:fs';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { formulaOfProgram } from '../../../../common/os/homebrew.ts';
import { argumentsOf, linkOf, procPath, readProc, statusOf } from '../../../../common/os/proc.ts';
import { signalWithin } from '../../../../common/time/deadline.ts';
import { logPart } from '../../../../facts/diagnosis/not-checked.ts';
import { isWanted, workingFolderOf } from '../../../../facts/hosting/unit-state.ts';
import type { FactData, LogFact, ProcessFact } from '../../../../facts/index.ts';
import { serverStartMs } from '../../../../facts/servers/info.ts';
import { namedConf } from '../../../../facts/targets/source-name.ts';
import { loadableBy } from '../../../../redis/rdb/index.ts';
import { type Endpoint, reachedPort, type Target } from '../../../../redis/target/types.ts';
import { readRedisConf } from '../../files/redis-conf/index.ts';
import type { ProbeContext } from '../context.ts';
import { confsOfUnit, findUnit } from '../systemd/find.ts';
import { expectedByUnit, recordUnit } from '../systemd/record.ts';
import type { Identity } from './access.ts';
import { readServerArguments } from './arguments.ts';
import { configFact } from './config-fact.ts';
import { dataFact, isClosedToUs, lostFolder } from './data-fact.ts';
import { expectedBy, packageFor } from './expected.ts';
import { type CandidateConf, confsFor, ranFromProject } from './find-conf.ts';
import { baseFolders, findLog, findTrace } from './find-log.ts';
import { hiddenLogOf } from './hidden-log.ts';
import { installedFormula } from './installed-formula.ts';
import { recordKernel } from './kernel.ts';
import { kernelKills } from './kernel-kills.ts';
import { lacksSpace, largeFiles } from './large-files.ts';
import type { LogSource } from './log/combine.ts';
import { measureNextSnapshot } from './next-snapshot.ts';
import { readRunningConf } from './running-conf.ts';
import { sharedState } from './shared-state.ts';

/**
 * Time limits for checking data files. For a stopped server they may be the cause; for a running one they matter less.
 */
const deadCheckMs = 2000;
const liveCheckMs = 120;
const diskSearchMs = 1000;
const logMs = 300;

/** A setting from the running server, else from its arguments, else from its file. */
class Settings {
  readonly #live: Readonly<Record<string, string>>;
  readonly #options: ReadonlyMap<string, string>;
  readonly #conf: CandidateConf | null;
  readonly info: Readonly<Record<string, string>>;
  constructor(
    context: ProbeContext,
    subject: string,
    target: string,
    conf: CandidateConf | null,
    command: readonly string[],
  ) {
    const config = context.get('config', subject, target);
    const info = context.get('info', subject, target);
    this.#live = config?.state === 'ok' ? config.value.values : {};
    this.info = info?.state === 'ok' ? info.value : {};
    this.#options = readServerArguments(command).options;
    this.#conf = conf;
  }
  live(name: string): string | undefined {
    return this.#live[name];
  }
  argument(name: string): string | undefined {
    return this.#options.get(name);
  }
  file(name: string): string | undefined {
    return this.#conf?.conf.setting(name);
  }
  get(name: string): string | undefined {
    return this.live(name) ?? this.argument(name) ?? this.file(name);
  }
}

/** A server whose files are checked. */
interface Server {
  endpoint: Endpoint;
  /** The name of its target. */
  name: string;
  context: ProbeContext;
  /** Null: it should be running. Empty: it answers, but its process can't be seen. */
  running: Partial<ProcessFact> | null;
  found: CandidateConf | null;
  settings: Settings;
  /** The data directory; null when unknown. */
  directory: string | null;
  project: string;
  /** Path prefix for a process with its own root. */
  root: string;
  identity: Identity | null;
}

type Container = FactData<'containers'>['containers'][number];

/** The container that certainly belongs to an endpoint without a server. The server's files are in it, or mounted. */
function deadContainer(
  context: ProbeContext,
  { subject, declaredServer }: Endpoint,
  target: string,
): Container | undefined {
  const servers = context.get('containers', subject, target)?.containers.filter(({ part }) => part === 'server');
  return (
    servers?.find(({ tiedBy }) => tiedBy.some((tie) => tie === 'published' || tie === 'address' || tie === 'name')) ??
    // The declared one, although it lacks its port.
    servers?.find(
      ({ project, service }) =>
        project === declaredServer?.project?.name && declaredServer.names.includes(service ?? ''),
    )
  );
}

/** The files that only compose services start a server with. Their paths and ports are not this machine's. */
function mountedConfs(context: ProbeContext): string[] {
  const programs = context.facts.flatMap(
    ({ probe, subject }) => (probe === 'program' && context.get(probe, subject, null)) || [],
  );
  const filesOf = (some: typeof programs) =>
    some
      .flatMap(({ server }) => server?.settings ?? [])
      .map(({ place }) => resolve(context.options.project, place.file));
  const onHost = filesOf(programs.filter(({ runs, format }) => runs === 'host' && format !== 'redis-conf'));
  return filesOf(programs.filter(({ format }) => format === 'compose')).filter((file) => !onHost.includes(file));
}

/** The path on this machine of a path inside a container; null when its mount isn't visible from here. */
function pathOnHost({ mounts }: Container, path: string): string | null {
  const fitting = mounts
    .filter(
      ({ type, destination }) =>
        type !== 'tmpfs' && (path === destination || path.startsWith(`${destination.replace(/\/$/, '')}/`)),
    )
    .toSorted((a, b) => b.destination.length - a.destination.length);
  const [mount] = fitting;
  if (mount === undefined || (mount.sourceIs !== 'missing' && !existsSync(mount.source))) return null;
  return mount.source + path.slice(mount.destination.replace(/\/$/, '').length);
}

/** Checks the configuration, log and data of a server. When `process` is null, of the server that should be running. */
export async function probeFiles(
  endpoint: Endpoint,
  target: Target,
  context: ProbeContext,
  running: ProcessFact | null,
): Promise<void> {
  const startTick = context.clock.tick();
  const name = target.fact.name;
  const shared = await sharedState(context).project();
  const project = resolve(context.options.project);
  const root = running === null ? '' : rootOf(running);
  const container = running === null ? deadContainer(context, endpoint, name) : undefined;
  // This machine's own configuration says nothing about a container.
  const isContainers = container !== undefined || endpoint.via !== undefined;
  const mounted =
    running === null && !isContainers && namedConf(target.fact.sources) === null ? mountedConfs(context) : [];
  // A line that Redis refuses is wrong wherever it runs.
  const forPort = confsFor(shared.found, endpoint).filter(
    ({ conf }) => !mounted.includes(conf.file) || conf.problems.length > 0,
  );
  const isProjects = isContainers || (running === null && (await ranFromProject(forPort, project)));
  const own = forPort.filter(({ foundBy }) => foundBy === 'project');
  const confs = own.map(({ conf }) => conf.file);
  // A container may also use a server of its host.
  const runsOnHost = running?.containerId === null;
  const tied = isContainers && !runsOnHost ? null : await findUnit(endpoint, running, { confs, isProjects }, context);
  const journal = tied && (await recordUnit(tied, endpoint.subject, name, context));
  const unit = tied?.isDisplaced === false ? tied : null;
  const fitting = confsOfUnit(unit) ?? (isProjects ? own : forPort);
  const found = await chooseConf(running, fitting, context, endpoint, name, root);
  const ofPackage = running === null && !isProjects ? await packageFor(endpoint, fitting) : null;
  const expected = await expectedBy(endpoint, {
    confs: running && found ? [...fitting, found] : fitting,
    procfiles: shared.procfiles,
    units: shared.units,
    ofMachine: unit && isWanted(unit.unit) ? expectedByUnit(unit.unit) : ofPackage,
  });
  // A running server needs no file to say that it should run. How it is started matters.
  const declared = context.get('expected', endpoint.subject, name)?.by ?? [];
  const by = [
    ...declared,
    ...(running === null ? expected : expected.filter(({ kind }) => kind === 'unit' || kind === 'procfile')),
  ];
  if (by.length > 0) context.record('expected', endpoint.subject, name, { by }, startTick);
  if (running === null) {
    recordKernel(context);
    if (by.length === 0 && !found)
      return container ? undefined : await readLeftovers(endpoint, name, context, shared.logs);
  }
  const identity = running === null ? null : identityOf(running.pid);
  if (found) {
    const fact = await configFact(found, {
      identity,
      pid: running?.pid ?? null,
      startedAtMs: running?.startedAt ? Date.parse(running.startedAt) : null,
      credentials: target.credentials,
      root,
    });
    context.record('configFile', endpoint.subject, name, fact, startTick);
  }
  // A running server has put a title in the place of its arguments. Its unit still has them.
  const command = unit?.unit.command ?? (running === null ? [] : argumentsOf(running.pid));
  const settings = new Settings(context, endpoint.subject, name, found, command);
  // Without its configuration, the data and the log of another server could be taken for its own.
  if (unit?.conf?.unreadable && running === null && journal === null) return;
  const directory = container
    ? pathOnHost(container, settings.get('dir') || '/data')
    : dataDirectory(settings, found, running, unit ? workingFolderOf(unit.unit) : project);
  const server: Server = { endpoint, name, context, running, found, settings, directory, project, root, identity };
  const logTick = context.clock.tick();
  // The container engine may have recorded the container's output.
  const written = running === null ? context.get('log', endpoint.subject, name) : undefined;
  const log = written ? null : await logOf(server, unit ? [] : shared.logs, journal);
  if (log) context.record('log', endpoint.subject, name, log, logTick);
  // An empty name means standard output, so no file is missing.
  else if (running !== null && settings.get('logfile') !== '')
    context.skip(
      logPart(endpoint.subject),
      'no log file was found that can be read here; let the account run CONFIG GET, or run this as the user of ' +
        'the server',
    );
  // The engine is asked for files that aren't visible.
  if (container && directory === null) return;
  await recordData(server, log ?? written ?? null, isContainers);
}

/** Checks the files of a running server of this machine whose process can't be seen: it has to name them itself. */
export async function probeNamedFiles(
  endpoint: Endpoint,
  { fact: { name }, credentials }: Target,
  context: ProbeContext,
  info: Readonly<Record<string, string>>,
): Promise<void> {
  const startTick = context.clock.tick();
  const { subject } = endpoint;
  const conf = info.config_file ? await readRedisConf(info.config_file) : null;
  const found: CandidateConf | null = conf?.unreadable === null ? { conf, foundBy: 'info' } : null;
  const uptime = Number(info.uptime_in_seconds);
  const startedAtMs = Number.isFinite(uptime) ? context.clock.now() - uptime * 1000 : null;
  const unseen = { identity: null, root: '' };
  if (found) {
    const fact = await configFact(found, { ...unseen, pid: null, credentials, startedAtMs });
    context.record('configFile', subject, name, fact, startTick);
  }
  const settings = new Settings(context, subject, name, found, []);
  const live = settings.live('dir');
  const directory = live === '' ? await lostFolder(settings.file('dir'), startedAtMs) : (live ?? null);
  const project = resolve(context.options.project);
  const server: Server = { ...unseen, endpoint, name, context, running: {}, found, settings, directory, project };
  const read = await logOf(server, [], null);
  // A server that was started in a terminal doesn't write to the log that a service has left.
  const writer = read?.events.findLast(({ kind }) => kind === 'started')?.detail.pid;
  const isOwn = read?.foundBy === 'config' || (writer ? writer === info.process_id : read?.foundBy === 'stdout');
  const log = isOwn ? read : null;
  if (log) context.record('log', subject, name, log, startTick);
  if (directory === null) context.skip(`the data directory of ${subject}`, "the server doesn't name it");
  else await recordData(server, log, false);
}

/** Nothing says that a server should be running here, so only a log that names this port is relevant. */
async function readLeftovers(
  endpoint: Endpoint,
  name: string,
  context: ProbeContext,
  logs: readonly string[],
): Promise<void> {
  if (endpoint.path !== null || logs.length === 0) return;
  const startTick = context.clock.tick();
  const until = performance.now() + context.limit(logMs);
  const log = await findTrace(logs, reachedPort(endpoint), () => context.signal.aborted || performance.now() > until);
  if (log) context.record('log', endpoint.subject, name, log, startTick);
}

/** Path prefix to reach the files of a process with its own root. */
function rootOf({ pid, containerId }: ProcessFact): string {
  const own = linkOf(procPath('self', 'ns/mnt'));
  const other = linkOf(procPath(pid, 'ns/mnt'));
  // Another user's container is closed to us, and its /data isn't the /data of this machine.
  if (other === null && containerId && !readProc(procPath('self', 'cgroup'))?.includes(containerId))
    return procPath(pid, 'root');
  if (own === null || other === null || own === other) return '';
  const path = procPath(pid, 'root');
  return existsSync(`${path}/`) ? path : '';
}

function identityOf(pid: number): Identity | null {
  const status = statusOf(pid);
  return status?.uid == null
    ? null
    : { uid: status.uid, gid: status.gid, groups: status.groups, overrides: status.overrides };
}

async function chooseConf(
  running: ProcessFact | null,
  fitting: readonly CandidateConf[],
  context: ProbeContext,
  endpoint: Endpoint,
  target: string,
  root: string,
): Promise<CandidateConf | null> {
  if (running === null) return fitting[0] ?? null;
  const info = context.get('info', endpoint.subject, target);
  const named = info?.state === 'ok' ? info.value.config_file : undefined;
  if (named)
    return {
      conf: await readRunningConf(named, running.workingDirectory, root),
      foundBy: 'info',
    };
  // The server itself says that it was started without a file.
  if (named === '') return null;
  const argument = readServerArguments(argumentsOf(running.pid)).file;
  if (argument && isAbsolute(argument)) return { conf: await readRedisConf(root + argument), foundBy: 'arguments' };
  if (fitting[0]?.foundBy === 'arguments') return fitting[0];
  return root === '' ? (fitting.find(({ foundBy }) => foundBy === 'project') ?? fitting[0] ?? null) : null;
}

/** The data directory: the working folder of the process. Null when unknown. */
function dataDirectory(
  settings: Settings,
  found: CandidateConf | null,
  running: ProcessFact | null,
  project: string,
): string | null {
  // The server reports no directory when its working folder was removed.
  if (running !== null) return settings.live('dir') || running.workingDirectory || settings.get('dir') || null;
  const named = settings.get('dir');
  const beside = found === null ? project : dirname(found.conf.file);
  if (named !== undefined && named !== '') {
    if (isAbsolute(named)) return named;
    return (
      [beside, project].map((folder) => resolve(folder, named)).find((folder) => existsSync(folder)) ??
      resolve(beside, named)
    );
  }
  // Not configured: it is the folder where the server was started. A folder is only accepted if it contains data.
  const file = settings.get('dbfilename') ?? 'dump.rdb';
  return (
    [beside, project].find((folder) =>
      [file, 'appendonlydir', 'appendonly.aof'].some((entry) => existsSync(join(folder, entry))),
    ) ?? null
  );
}

async function logOf(
  server: Server,
  projectLogs: readonly string[],
  journal: LogSource | null,
): Promise<LogFact | null> {
  const { settings, directory, found, running, project, root, context, endpoint } = server;
  const until = performance.now() + context.limit(logMs);
  const confFile = found && found.foundBy !== 'common-place' ? found.conf.file : null;
  const ports = [reachedPort(endpoint), Number(settings.get('port')), Number(settings.get('tls-port'))].filter(
    (port) => port > 0,
  );
  const own = directory === null ? [] : [directory];
  const formula = running
    ? formulaOfProgram(settings.info.executable ?? '')
    : await installedFormula(found?.conf.file ?? '');
  const log = await findLog({
    ports: [...new Set(ports)],
    journal,
    serviceLog: formula?.log,
    liveLogFile: settings.live('logfile') ?? null,
    confLogFile: settings.file('logfile'),
    argumentLogFile: settings.argument('logfile'),
    folders: root === '' ? baseFolders(found?.conf.file ?? null, project, directory) : own,
    besides:
      running !== null || root !== ''
        ? []
        : [
            ...new Set([
              ...(confFile ? [dirname(confFile)] : []),
              ...(directory && directory !== '/' ? [directory] : []),
            ]),
          ],
    projectLogs: running === null ? projectLogs : [],
    pid: running?.pid ?? null,
    root,
    isRunning: running !== null,
    stop: () => context.signal.aborted || performance.now() > until,
  });
  if (!log || running !== null || log.ended !== 'ready') return log;
  // It was running normally and stopped without a message. Only the kernel's log can say why.
  const pid = Number(log.events.findLast(({ kind }) => kind === 'started')?.detail.pid);
  const kills = await kernelKills(Number.isSafeInteger(pid) && pid > 0 ? pid : null);
  return kills.length === 0 ? log : { ...log, events: [...log.events, ...kills] };
}

async function recordData(server: Server, log: LogFact | null, isInContainer: boolean): Promise<void> {
  const { settings, directory, running, root, identity, context, endpoint, name } = server;
  if (settings.info.redis_mode === 'sentinel' || settings.file('sentinel') !== undefined) return;
  if (directory === null) {
    context.skip(
      `the data directory of ${endpoint.subject}`,
      running === null ? 'no configuration names it' : "the server does not tell it, and its process is another user's",
    );
    return;
  }
  const startTick = context.clock.tick();
  const started = log?.events.findLast(({ kind }) => kind === 'started');
  const version = settings.info.valkey_version ?? settings.info.redis_version ?? started?.detail.version;
  const isValkey =
    settings.info.server_name === 'valkey' ||
    settings.info.valkey_version !== undefined ||
    /valkey/i.test(`${started?.text ?? ''} ${running?.name ?? ''}`);
  const write = context.get('write', endpoint.subject, name);
  const pointsAtFiles =
    log?.events.some(
      ({ kind, afterLastStart }) =>
        afterLastStart && /^(rdb|aof)-(corrupt|truncated|too-new|manifest|unknown)|load-failed/.test(kind),
    ) ?? false;
  const yes = (value: string | undefined) => (value === undefined ? null : value.toLowerCase() === 'yes');
  const dbFileName = settings.get('dbfilename') ?? 'dump.rdb';
  const place = {
    directory,
    fileName: settings.get('appendfilename'),
    folderName: settings.get('appenddirname'),
    isSingle: !isValkey && Number.parseInt(version ?? '7', 10) < 7,
  };
  const isOffByFile = settings.argument('appendonly') === undefined && !yes(settings.get('appendonly'));
  const hiddenLog =
    running === null && !isInContainer && isOffByFile && server.found?.conf.unreadable === null
      ? await hiddenLogOf({ place, snapshotFile: join(directory, dbFileName), conf: server.found.conf, log })
      : undefined;
  const fact = await dataFact({
    directory,
    // Only the file that the running server read says where its next start looks.
    configured:
      server.found?.foundBy === 'info' && settings.argument('dir') === undefined ? settings.file('dir') : undefined,
    root,
    pid: running?.pid ?? null,
    identity,
    dbFileName,
    appendFileName: place.fileName,
    appendFolderName: place.folderName,
    isSingleLog: place.isSingle,
    logBytes: settings.info.aof_current_size === undefined ? undefined : Number(settings.info.aof_current_size),
    startedMs: serverStartMs({ get: (field) => settings.info[field] }, Date.now()),
    // Without the directive in the file, it is off.
    appendOnly: hiddenLog === 'newest' || (yes(settings.get('appendonly')) ?? (running === null ? false : null)),
    loadTruncated: yes(settings.get('aof-load-truncated')) ?? (running === null ? true : null),
    loadable: version === undefined ? null : loadableBy(isValkey ? 'valkey' : 'redis', version),
    isRunning: running !== null,
    isSuspected: running === null || pointsAtFiles || write?.error === 'MISCONF',
    deadlineMs: context.limit(running === null || pointsAtFiles ? deadCheckMs : liveCheckMs),
    signal: context.signal,
  });
  const nextSnapshot = running && (await measureNextSnapshot(fact, root, new Map(Object.entries(settings.info))));
  if (nextSnapshot) fact.nextSnapshot = nextSnapshot;
  if (!isInContainer && lacksSpace(fact, log, write?.error === 'MISCONF')) {
    const own = [fact.snapshot, ...(fact.appendOnly?.parts ?? [])].flatMap((each) => each?.file ?? []);
    const withinMs = Math.min(diskSearchMs, context.remaining() / 3);
    fact.largeFiles = await largeFiles(fact.directory, own, signalWithin(Math.ceil(withinMs), context.signal));
  }
  context.record('data', endpoint.subject, name, { ...fact, ...(hiddenLog && { hiddenLog }) }, startTick);
  for (const check of [fact.snapshot, ...(fact.appendOnly?.parts ?? [])])
    if (
      check?.newerFormat &&
      (check.state === 'not-checked' || (running && check.state === 'format-too-new')) &&
      check.reason
    )
      context.skip(check.file, check.reason);
  if (isClosedToUs(fact)) context.skipForRoot(`the data files of ${endpoint.subject}`);
}
