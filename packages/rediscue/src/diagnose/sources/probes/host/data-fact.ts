import { constants, type Stats } from 'node:fs';
import { access, realpath, stat, statfs } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { sudoUser } from '../../../../common/os/file-owner.ts';
import { procPath, statOf, userName } from '../../../../common/os/proc.ts';
import type { DataFact } from '../../../../facts/index.ts';
import {
  type AofCheck,
  checkAof,
  checkRdb,
  type FileCheck,
  type Loadable,
  withEndChecked,
} from '../../../../redis/rdb/index.ts';
import { type Identity, may } from './access.ts';
import { flushIn } from './flushed-log.ts';
import { mountOf, mountsOf, realPathIn } from './mounts.ts';
import { snapshotInLog } from './snapshot-in-log.ts';
import { logBefore, unreadLogs } from './unread-logs.ts';
import { wholeCopyIn } from './whole-copy.ts';
import { writtenLog } from './written-log.ts';

export interface DataSearch {
  /** The path as the kernel gives it. That of a removed folder ends in ` (deleted)`, and doesn't exist. */
  directory: string;
  /** `dir` of the configuration file. */
  configured: string | undefined;
  /** Path prefix for a process with its own root. */
  root: string;
  pid: number | null;
  identity: Identity | null;
  dbFileName: string;
  appendFileName: string | undefined;
  appendFolderName: string | undefined;
  /** A server before 7.0, whose log is one file. */
  isSingleLog: boolean;
  /** `aof_current_size` */
  logBytes: number | undefined;
  /** When the running server started, if it says so. */
  startedMs: number | undefined;
  /** If the files are a copy: when the original log was created, or 0 if that is unknown. */
  logMadeMs?: number;
  /** `appendonly`; null when unknown. */
  appendOnly: boolean | null;
  loadTruncated: boolean | null;
  loadable: Loadable | null;
  /** A running server is still writing, so a log that ends within a command is not damaged. */
  isRunning: boolean;
  /** Files that the server's log or its refusals mention are always checked, whatever their size. */
  isSuspected: boolean;
  deadlineMs: number;
  signal: AbortSignal;
}

/** Behind the name of a deleted folder. */
const deletedMark = ' (deleted)';

/** A rewrite replaces the files of the log while they are checked: what seems wrong must be so twice. */
const rewriteMs = 150;

const closedToUs = 'the user that runs this may not read it';

/** Larger files are only checked when there is a reason. */
const unsuspectedBytes = 64 * 1024 * 1024;

/** The data directory: its owner, its free space, and whether its files can be loaded. */
export async function dataFact(search: DataSearch): Promise<DataFact> {
  const whole = search.root + search.directory;
  const fact: DataFact = {
    directory: search.directory.endsWith(deletedMark)
      ? search.directory.slice(0, -deletedMark.length)
      : search.directory,
    state: 'ok',
    owner: null,
    mode: null,
    writableByServer: null,
    freeBytes: null,
    totalBytes: null,
    freeInodes: null,
    readOnly: null,
    snapshot: null,
    appendOnly: null,
  };
  try {
    const info = await stat(whole);
    const mounts = mountsOf(search.pid ?? 'self');
    fact.owner = userName(info.uid) ?? String(info.uid);
    fact.mode = (info.mode & 0o7777).toString(8).padStart(3, '0');
    const mount = mounts === null ? null : mountOf(mounts, await realPathIn(search.root, search.directory));
    fact.readOnly = mount?.readOnly ?? null;
    if (mount?.readOnly && search.pid !== null)
      fact.readOnlyMount = { point: mount.point, isOnlyServers: await isWritableHere(search.directory, info) };
    fact.state = info.isDirectory() ? 'ok' : 'not-a-directory';
    // The fixes go into the shell of the user who typed sudo.
    if ((sudoUser() ?? info.uid) !== info.uid && (info.mode & 0o002) === 0) fact.needsSudo = true;
    if (search.identity)
      fact.writableByServer =
        fact.readOnly !== true && may(info, search.identity, 'write') && may(info, search.identity, 'enter');
  } catch (error) {
    const code = (error as NodeJS.ErrnoException).code;
    if (code === 'ENOENT') return { ...fact, state: 'missing', ...(await deletedFolder(search)) };
    return { ...fact, state: code === 'ENOTDIR' ? 'not-a-directory' : 'unreadable' };
  }
  if (fact.state !== 'ok') return fact;
  if (search.pid !== null && (await isElsewhere(search, whole)))
    Object.assign(fact, { configured: search.configured }, await madeAt(search));
  if (await isDenied(whole)) fact.writableByUs = false;
  const room = await statfs(whole).catch(() => null);
  if (room) {
    // Blocks that are reserved for root only count for root.
    fact.freeBytes = (search.identity?.uid === 0 ? room.bfree : room.bavail) * room.bsize;
    fact.totalBytes = room.blocks * room.bsize;
    fact.freeInodes = room.files > 0 ? room.ffree : null;
  }
  const until = performance.now() + search.deadlineMs;
  const options = () => ({
    signal: search.signal,
    deadlineMs: Math.max(0, until - performance.now()),
    loadable: search.loadable,
    ...(!search.isSuspected && { maxBytes: unsuspectedBytes }),
  });
  const snapshot = await withEndChecked(await checkRdb(join(whole, search.dbFileName), options()));
  fact.snapshot = await asServerSees(search, whole, { ...snapshot, file: join(search.directory, search.dbFileName) });
  fact.appendOnly = await appendOnly(search, whole, options(), snapshot);
  const copy = needsReplacing(search, snapshot) ? await wholeCopyIn(whole, search.dbFileName, options) : null;
  if (copy) fact.wholeCopy = { ...copy, file: join(search.directory, basename(copy.file)) };
  const oddFiles = search.isRunning ? [] : await oddFilesIn(search, fact);
  return oddFiles.length === 0 ? fact : { ...fact, oddFiles };
}

const needsReplacing = ({ isRunning }: DataSearch, { state }: FileCheck): boolean =>
  !isRunning && (state === 'damaged' || state === 'truncated');

/** Owner and mode can be seen even of a file that we may not read. */
async function oddFilesIn(search: DataSearch, fact: DataFact): Promise<NonNullable<DataFact['oddFiles']>> {
  const { snapshot, appendOnly: log } = fact;
  const folder = join(search.directory, search.appendFolderName ?? 'appendonlydir');
  const files = [snapshot?.file, folder, log?.manifest, ...(log?.parts ?? []).map(({ file }) => file)];
  const odd = [...new Set(files)].map(async (file) => {
    const info = file ? await stat(search.root + file).catch(() => null) : null;
    if (!file || info === null) return [];
    const owner = userName(info.uid) ?? String(info.uid);
    const needed = info.isDirectory() ? 0o700 : 0o600;
    const mode = (info.mode & 0o7777).toString(8).padStart(3, '0');
    return owner === fact.owner && (info.mode & needed) === needed ? [] : [{ file, owner, mode }];
  });
  return (await Promise.all(odd)).flat();
}

const isDenied = (folder: string): Promise<boolean> =>
  access(folder, constants.R_OK | constants.W_OK | constants.X_OK).then(
    () => false,
    (error: NodeJS.ErrnoException) => error.code === 'EACCES',
  );

/**
 * The `directory` of a server that can no longer name its folder, where the kernel can't be asked. It is the configured
 * one if that is gone, or isn't older than the server. Null: not known.
 */
export async function lostFolder(configured: string | undefined, startedAtMs: number | null): Promise<string | null> {
  if (!configured?.startsWith('/')) return null;
  const isLost = await stat(configured).then(
    // The uptime has whole seconds.
    ({ birthtimeMs, ctimeMs }) => startedAtMs !== null && (birthtimeMs || ctimeMs) > startedAtMs - 2000,
    ({ code }: NodeJS.ErrnoException) => code === 'ENOENT',
  );
  return isLost ? resolve(configured) + deletedMark : null;
}

/** Checks with the kernel whether a running server's working folder was deleted. */
async function deletedFolder({ directory, root, pid }: DataSearch): Promise<Pick<DataFact, 'deleted'>> {
  if (!directory.endsWith(deletedMark)) return {};
  const used = pid === null ? null : await stat(procPath(pid, 'cwd/')).catch(() => null);
  const other = await stat(root + directory.slice(0, -deletedMark.length)).catch(() => null);
  // In a container, the mount of a deleted folder is still there.
  return { deleted: !other || (other.ino === used?.ino && other.dev === used.dev) ? 'gone' : 'made-again' };
}

/** The same folder, in the mounts of this process. */
async function isWritableHere(directory: string, server: Stats): Promise<boolean> {
  const own = await stat(directory).catch(() => null);
  if (own?.ino !== server.ino || own.dev !== server.dev) return false;
  const path = await realpath(directory).catch(() => directory);
  return mountOf(mountsOf('self') ?? [], path)?.readOnly === false;
}

/** Whether the configuration file names another folder than the one in use. A link to the same folder doesn't count. */
async function isElsewhere({ configured, root }: DataSearch, whole: string): Promise<boolean> {
  if (!configured?.startsWith('/')) return false;
  const [used, other] = await Promise.all([stat(whole), stat(root + configured).catch(() => null)]);
  return other === null ? true : other.ino !== used.ino || other.dev !== used.dev;
}

const madeAt = ({ configured, root }: DataSearch): Promise<Pick<DataFact, 'configuredMadeAt'>> =>
  stat(root + configured).then(
    ({ birthtime, birthtimeMs }) => (birthtimeMs > 0 ? { configuredMadeAt: birthtime.toISOString() } : {}),
    ({ code }: NodeJS.ErrnoException) => (code === 'ENOENT' ? { configuredMadeAt: null } : {}),
  );

/** The server may read files that we cannot, and the other way round. */
async function asServerSees(search: DataSearch, whole: string, check: FileCheck): Promise<FileCheck> {
  const isRefused = check.state === 'unreadable' && (check.reason === 'EACCES' || check.reason === 'EPERM');
  if (search.identity && check.state !== 'missing') {
    const info = await stat(whole + check.file.slice(search.directory.length)).catch(() => null);
    if (info?.isFile() && !may(info, search.identity, 'read'))
      return { ...check, state: 'unreadable', reason: "the server's user may not read it" };
  }
  return isRefused && process.getuid?.() !== search.identity?.uid
    ? { ...check, state: 'not-checked', reason: closedToUs }
    : check;
}

/** Files are there, or may be, that only the server's user and root can read. */
export const isClosedToUs = ({ state, snapshot, appendOnly }: DataFact): boolean =>
  state === 'unreadable' || [snapshot, ...(appendOnly?.parts ?? [])].some((file) => file?.reason === closedToUs);

async function appendOnly(
  search: DataSearch,
  whole: string,
  options: { signal: AbortSignal; deadlineMs: number; loadable: Loadable | null; maxBytes?: number },
  snapshot: FileCheck,
): Promise<DataFact['appendOnly']> {
  const mayReplaceSnapshot = needsReplacing(search, snapshot);
  const inner = (file: string) => (file.startsWith(whole) ? search.directory + file.slice(whole.length) : file);
  const place = {
    directory: whole,
    fileName: search.appendFileName,
    folderName: search.appendFolderName,
    isSingle: search.isSingleLog,
  };
  // The log is off: these files are left over from earlier, and the server will not load them.
  const check = () =>
    checkAof(place, {
      ...options,
      loadTruncated: search.loadTruncated,
      ...(search.appendOnly === false && !mayReplaceSnapshot && { deadlineMs: 0, maxBytes: 0 }),
    });
  let found = await check();
  let used = await logInUse(search, whole, found);
  const isOdd =
    found.parts.some(({ state }) => state === 'missing') || (used?.written && used.written.state !== 'read');
  if (used && isOdd) {
    await sleep(rewriteMs, undefined, { signal: search.signal }).catch(() => undefined);
    found = await check();
    used = await logInUse(search, whole, found);
  }
  const last = found.parts.length - 1;
  const parts = search.appendOnly === false ? [] : found.parts;
  const flushed = search.isRunning && search.appendOnly ? await flushIn(parts).catch(() => null) : null;
  const { logMadeMs } = search;
  const snapshotKeys =
    search.appendOnly && search.startedMs !== undefined
      ? await snapshotInLog({ snapshot, log: found, place, logMadeMs }, search.startedMs, search.signal)
      : null;
  const unusedParts =
    search.appendOnly === false && mayReplaceSnapshot
      ? await Promise.all(found.parts.map((part) => asServerSees(search, whole, { ...part, file: inner(part.file) })))
      : [];
  const startedMs = (search.pid === null ? null : statOf(search.pid)?.startedAtMs) ?? search.startedMs;
  const skipped = search.appendOnly === false && startedMs !== undefined ? logBefore(found, startedMs) : null;
  return {
    present: found.present,
    manifest: found.manifest === null ? null : inner(found.manifest),
    parts: await Promise.all(
      parts.map(async (read, index) => {
        const part = read.file.endsWith('.base.rdb') ? await withEndChecked(read) : read;
        const isWritten = search.isRunning && index === last && part.state === 'truncated' && !part.isInSnapshot;
        const written = isWritten && {
          state: 'not-checked' as const,
          offset: null,
          lossBytes: null,
          reason: 'the server is writing to it',
        };
        return asServerSees(search, whole, { ...part, file: inner(part.file), ...written });
      }),
    ),
    ...(unusedParts.length > 0 && { unusedParts }),
    ...(used?.written && { written: used.written }),
    ...(skipped && { skipped: { ...skipped, file: inner(skipped.file) } }),
    ...(flushed && { flushed }),
    ...(snapshotKeys && { snapshotKeys }),
    ...(used && used.unread.length > 0 && { unread: used.unread.map((log) => ({ ...log, file: inner(log.file) })) }),
  };
}

/** The state of a running server's append-only log; null if it has none, or isn't running. */
async function logInUse({ pid, appendOnly: isOn, ...search }: DataSearch, whole: string, { parts }: AofCheck) {
  const startedAtMs = pid === null ? null : statOf(pid)?.startedAtMs;
  if (pid === null || startedAtMs == null || isOn !== true) return null;
  const names = {
    directory: whole,
    file: search.appendFileName ?? 'appendonly.aof',
    folder: search.appendFolderName ?? 'appendonlydir',
  };
  const written = await writtenLog(
    pid,
    names,
    parts.filter(({ state }) => state !== 'missing').map(({ file }) => file),
  );
  const unread =
    written?.state === 'read' ? await unreadLogs(names, parts, { startedAtMs, countedBytes: search.logBytes }) : [];
  return { written, unread };
}
