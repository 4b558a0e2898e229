import type { SpawnOptions } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, openSync, readFileSync, statSync } from 'node:fs';
import { basename, isAbsolute, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isSystemError, reason } from '../../../common/errors/system-error.ts';
import { writeWhole } from '../../../common/files/whole-file.ts';
import { argumentsOf, linkOf, procPath, statOf, statusOf } from '../../../common/os/proc.ts';
import { spawn } from '../../../common/os/spawn.ts';
import { knownDirectives } from '../../../common/redis/known-directives.ts';
import { fromArgument, isExplained } from '../../../diagnose/judge/causes/config/server-start.ts';
import { placeText } from '../../../diagnose/judge/causes/declared/places.ts';
import type { RedisConf } from '../../../diagnose/sources/files/redis-conf/conf.ts';
import { readRedisConf } from '../../../diagnose/sources/files/redis-conf/read.ts';
import { readTail } from '../../../diagnose/sources/probes/host/log/tail.ts';
import { startFolders } from '../../../diagnose/sources/probes/host/running-conf.ts';
import { namedFields, text } from '../../../redis/index.ts';
import { runErrors } from '../../contract/errors.ts';
import { mayLogByArgument, type RunningStart, runningStartOf } from '../../saving/running-start.ts';
import { type RunServer, textsOf } from '../../servers/server.ts';
import type { Tools } from '../../servers/tools.ts';
import { renamedCommands } from './live-settings.ts';
import { reasonIn } from './start-reason.ts';

const dataPlaces = ['dir', 'dbfilename', 'appendfilename', 'appenddirname', 'cluster-config-file'];
/** If these differ from a file that is unchanged since the start, arguments have overridden it. */
const overriding = [
  ...dataPlaces,
  ...['port', 'tls-port', 'bind', 'unixsocket', 'unixsocketperm', 'aclfile', 'logfile', 'pidfile', 'cluster-enabled'],
];
/**
 * What people give as arguments. A server overwrites its arguments with a title, so they are read from the server: what
 * its file doesn't say came from there.
 */
const asArguments = [
  ...overriding,
  ...['protected-mode', 'requirepass', 'appendonly', 'save', 'databases'],
  ...['masterauth', 'masteruser', 'maxmemory', 'maxmemory-policy'],
  ...['tls-cert-file', 'tls-key-file', 'tls-ca-cert-file', 'tls-auth-clients', 'tls-replication', 'daemonize'],
];
/** Also these, unless their lines may have been removed from the file. */
const tuning = [
  ...['appendfsync', 'notify-keyspace-events', 'maxclients', 'timeout', 'loglevel', 'io-threads'],
  ...['min-replicas-to-write', 'replica-priority', 'cluster-node-timeout'],
];
/** A script may write the file and start the server at once. */
const marginMs = 2000;
const quotedBytes = 8192;

/** How a process was started. */
export type Start = {
  executable: string;
  /** The name that it was called by: one program can be server, Sentinel and check. */
  name: string;
  folder: string;
  file: string | null;
  uid: number;
  gid: number;
  /** The file that its output goes to. */
  output: string | null;
  /** It is the child of a program that may start it again by itself. */
  hasParent: boolean;
};

export const restartByHand = 'Back it up: rediscue backup create\nThen stop it, and start it the way you did before.';

const linesOf = ({ folder }: Tools, pid: number): string => join(folder, `start-${pid}.conf`);

/** Reads how a running server was started. Its passwords go into the run's own folder only; a plan has none. */
export async function readStart(
  pid: number,
  file: string | null,
  server: RunServer | null,
  tools?: Tools,
): Promise<Start> {
  const [executable, folder, status] = [linkOf(procPath(pid, 'exe')), linkOf(procPath(pid, 'cwd')), statusOf(pid)];
  if (executable === null || folder === null || status === null || status.uid === null || status.gid === null)
    throw runErrors.notPossible({
      why: `how process ${pid} was started can't be seen`,
      needsSudo: true,
    });
  const { from, conf } = file === null ? { from: folder, conf: null } : await readConf(file, folder);
  const lines =
    server === null ? [] : await argumentLines(server, conf, pid, tools?.target.credentials.username ?? null);
  if (tools !== undefined) await writeWhole(linesOf(tools, pid), `${lines.join('\n')}\n`);
  const output = linkOf(procPath(pid, 'fd/1'));
  const start: Start = {
    executable: executable.replace(/ \(deleted\)$/, ''),
    name: argumentsOf(pid)[0]?.split(' ')[0] ?? executable,
    folder: from,
    file,
    uid: status.uid,
    gid: status.gid,
    output: output !== null && /^\/(?!dev\/|proc\/)/.test(output) ? output : null,
    hasParent: (statOf(pid)?.parent ?? 1) !== 1,
  };
  await refuseUnusable(start);
  return start;
}

/** Its program may have been removed since the start, or be closed to the user that it runs as. */
async function refuseUnusable({ executable, name, uid, gid }: Start): Promise<void> {
  const user = process.getuid?.() === uid ? {} : { uid, gid };
  try {
    await once(
      spawn(executable, ['--version'], { argv0: name, env: {}, stdio: 'ignore', timeout: 5000, ...user }),
      'exit',
    );
  } catch (error) {
    if (!isSystemError(error)) throw error;
    throw runErrors.notPossible({
      why: `${executable} can't be started again as the server's user (${reason(error)})`,
      instead: restartByHand,
    });
  }
}

const isNewer = (file: string, startedAtMs: number): boolean =>
  existsSync(file) && statSync(file).mtimeMs > startedAtMs + marginMs;

/** Where a file that was changed since the start has a line that the server would not start with. */
export async function refusedLine(server: RunServer, file: string, startedAt: string): Promise<string | null> {
  const { problems, directives } = await readRedisConf(file);
  for (const { kind, place } of problems.filter((each) => each.kind !== 'include')) {
    if (!isNewer(place.file, Date.parse(startedAt))) continue;
    const line = directives.find((each) => each.place.file === place.file && each.place.line === place.line);
    // A limit of our reader says nothing about the file.
    if (kind === 'our-limit' && (line === undefined || knownDirectives.has(line.name))) continue;
    // The server may know more settings and values than we do.
    const live = line === undefined ? null : await server.setting(line.name);
    if (live === null || (kind !== 'unknown' && kind !== 'our-limit' && live !== line?.values.join(' ')))
      return placeText(place);
  }
  return null;
}

/** A server moves to its `dir`, but the relative paths of its file begin in the folder that it was started `from`. */
async function readConf(file: string, folder: string): Promise<{ from: string; conf: RedisConf }> {
  let missing: string | undefined;
  for (const from of startFolders(file, folder)) {
    const conf = await readRedisConf(file, { workingDirectory: from });
    let here = from;
    const lacking = conf.directives.find(({ name, values: [path = ''] }) => {
      const isPattern = name === 'include' && /[*?[]/.test(path);
      // An absolute pattern may match nothing, and the system looks for a module that has no folder.
      if (isPattern ? isAbsolute(path) : name === 'loadmodule' && !path.includes('/')) return false;
      const found = resolve(here, isPattern ? path.replace(/[^/]*[*?[].*/, '') : path);
      if (name === 'dir') here = found;
      return ['dir', 'include', 'loadmodule'].includes(name) && !existsSync(found);
    });
    if (lacking === undefined && conf.unreadable !== 'ENOENT') return { from, conf };
    missing ??= lacking?.values[0];
  }
  throw runErrors.notPossible({
    why: `the server needs ${missing ?? file} to start, which wasn't found`,
    instead: null,
  });
}

/** The lines that take the place of its arguments. */
async function argumentLines(
  server: RunServer,
  conf: RedisConf | null,
  pid: number,
  appUser: string | null,
): Promise<string[]> {
  const [startedAtMs, command] = [statOf(pid)?.startedAtMs ?? 0, argumentsOf(pid)];
  const isEdited = (file: string) => isNewer(file, startedAtMs);
  const isChanged = conf !== null && [conf.file, ...conf.included].some(isEdited);
  const inFile = conf?.lines('rename-command').map(([name = '']) => name.toLowerCase()) ?? [];
  // The new name can't be read, and the append-only file may use it.
  const renamed = isChanged ? undefined : (await renamedCommands(server)).find((name) => !inFile.includes(name));
  if (renamed !== undefined)
    throw runErrors.notPossible({
      why: `${server.name} would lose its argument \`--rename-command ${renamed}\``,
      instead: restartByHand,
    });
  const isOld = Number.parseInt((await server.info()).get('redis_version') ?? '', 10) < 7;
  // A changed file may name another version of a module, and a server doesn't start with both.
  const lines = isChanged && conf.lines('loadmodule').length > 0 ? [] : await moduleLines(server, conf);
  const start = await runningStartOf(server, command);
  const isArgument = (name: string) =>
    fromArgument(start, name) === 'yes' || (name === 'appendonly' && mayLogByArgument(start));
  const mayBeArgument = (name: string) =>
    !isChanged &&
    (conf === null ? isExplained({ ...start, lines: [] }, name) === false : fromArgument(start, name) !== 'no');
  const others = [...start.running].flatMap(([name, value]) =>
    /^[\w.-]+$/.test(value) && (isArgument(name) || mayBeArgument(name)) ? name : [],
  );
  for (const name of new Set([...asArguments, ...(isChanged ? [] : tuning), ...others])) {
    const [said, value] = [conf?.setting(name), await server.setting(name)];
    if (value === null) continue;
    // The plan refuses a main file that was changed to another place for the data.
    const isKept = dataPlaces.includes(name)
      ? !isEdited(conf?.file ?? '') || (name === 'dir' && !isAbsolute(said ?? ''))
      : overriding.includes(name) && !isChanged;
    if (said === undefined || isKept || isArgument(name)) lines.push(...linesFor(name, value, isOld));
    else if (name.endsWith('port') && said !== value && server.name.endsWith(`:${value}`))
      throw runErrors.notPossible({
        why: `${conf?.file} sets \`${name} ${said}\`, so nothing would answer on ${server.name}`,
        instead: 'Change that line, or restart the server by hand.',
      });
  }
  return [...lines, ...userLines(start, conf, appUser)];
}

/** Users that no file has. After an edit, only the app's: somebody may have removed the others. */
function userLines(start: RunningStart, conf: RedisConf | null, appUser: string | null): string[] {
  // A server doesn't start if it gets a user twice, or beside an ACL file.
  if (conf?.setting('aclfile') || conf?.unreadable || conf?.problems.some(({ kind }) => kind === 'include')) return [];
  const inFiles = conf?.lines('user').map(([name]) => name) ?? [];
  return [...start.running].flatMap(([setting, rules]) => {
    const name = /^user (.*)/.exec(setting)?.[1];
    const isKept = conf === null || start.isUnchanged || (name === appUser && name !== 'default');
    if (name === undefined || inFiles.includes(name) || !isKept) return [];
    return `user ${[name, ...rules.split(' ')].map((word) => JSON.stringify(word)).join(' ')}`;
  });
}

/** Modules that the file doesn't load. Without them, the server can't read their keys, and doesn't start. */
async function moduleLines(server: RunServer, conf: RedisConf | null): Promise<string[]> {
  const [modules] = await server.all([['MODULE', 'LIST']]);
  const inFile = conf?.lines('loadmodule').map(([path = '']) => basename(path)) ?? [];
  return (Array.isArray(modules) ? modules : []).flatMap((module) => {
    const fields = namedFields(module);
    const path = text(fields?.get('path')) ?? '';
    // Built-in modules have no folder.
    if (!path.includes('/') || inFile.includes(basename(path))) return [];
    return `loadmodule ${[path, ...textsOf(fields?.get('args'))].map((word) => JSON.stringify(word)).join(' ')}`;
  });
}

/** Redis 6.2 takes one save point a line, and no empty `bind`. After an `include`, 7.0 keeps only the last `save`. */
function linesFor(name: string, value: string, isOld: boolean): string[] {
  if (name === 'bind' && value !== '') return [`bind ${value}`];
  if (name === 'bind' && isOld) return [];
  const points = name === 'save' && isOld ? value.match(/\d+ \d+/g) : null;
  return points === null ? [`${name} ${JSON.stringify(value)}`] : points.map((point) => `save ${point}`);
}

/** Starts it as it was, without a terminal. Throws if it exits at once. */
export async function startAgain(pid: number, start: Start, tools: Tools): Promise<void> {
  const { executable, name, folder, file, uid, gid, output } = start;
  // A server ignores SIGPIPE, so it runs on when nobody reads the pipe any more.
  const log = output === null ? 'pipe' : openSync(output, 'a');
  const isOther = process.getuid?.() !== uid;
  const { PATH = '', TZ } = process.env;
  const options: SpawnOptions = {
    argv0: name,
    cwd: folder,
    detached: true,
    stdio: ['pipe', log, log],
    env: { PATH, LANG: 'C.UTF-8', ...(TZ !== undefined && { TZ }) },
    ...(isOther && { uid, gid }),
  };
  const child = spawn(executable, [...(file === null ? [] : [file]), '-'], options);
  let printed = '';
  const pipes = [child.stdout, child.stderr];
  for (const pipe of pipes)
    pipe?.on('data', (chunk: Buffer) => {
      printed += chunk.toString();
    });
  const failed = new Promise<string | null>((resolve) => {
    child.once('error', (error) => resolve(error.message));
    // With `daemonize yes` the first process exits with 0.
    child.once('close', (status) => resolve(status === 0 ? null : `it exited with status ${status}`));
  });
  child.stdin?.on('error', () => undefined);
  child.stdin?.end(readFileSync(linesOf(tools, pid)));
  const why = await Promise.race([failed, sleep(500, null, { signal: tools.signal })]).finally(() => {
    for (const pipe of pipes) pipe?.destroy();
    child.unref();
  });
  if (why === null) return;
  const said = output === null ? printed : ((await readTail(output, quotedBytes))?.text ?? '');
  throw runErrors.failed({ program: name, why: reasonIn(said.split('\n')) || why });
}
