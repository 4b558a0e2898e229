import { type FileHandle, open, readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { newCommands } from './aof-commands.ts';
import { liveParts, readManifest } from './aof-manifest.ts';
import { ByteWalker } from './byte-walker.ts';
import { compressedFor, newerData, newerFormatOf, openFlags, readInTime, unopened } from './check-rdb.ts';
import type { CheckOptions, FileCheck } from './damage.ts';
import { hidesCommands } from './hidden-commands.ts';
import { walkLog } from './log-walk.ts';
import { isNewerThanReader, SnapshotReader } from './read-snapshot.ts';
import { newSnapshot, type Snapshot } from './snapshot-walk.ts';
import { isBeyondReader, type Loadable } from './versions.ts';
import { ByteWindow } from './window.ts';
import { zerosAtEnd } from './zeros-at-end.ts';

export interface AofLocation {
  /** The data directory (`dir`). */
  directory: string;
  /** `appendfilename`; `appendonly.aof` unless it is set. */
  fileName?: string | undefined;
  /** `appenddirname` of servers since 7.0; `appendonlydir` unless it is set. */
  folderName?: string | undefined;
  /** Of a server before 7.0, whose log is one file whatever else is there. */
  isSingle?: boolean | undefined;
}

export interface AofOptions extends CheckOptions {
  /** `aof-load-truncated`: whether the server cuts an incomplete end off by itself; null when it is not known. */
  loadTruncated?: boolean | null | undefined;
  loadable?: Loadable | null | undefined;
}

/** An append-only log: of one file, or of the parts that a manifest names. */
export interface AofCheck {
  present: boolean;
  manifest: string | null;
  /** In the order in which a server loads them; first the manifest itself where it is at fault. */
  parts: FileCheck[];
}

const maxManifestBytes = 1024 * 1024;

/** Checks the append-only log of a data directory. Never rejects. */
export async function checkAof(
  { directory, fileName = 'appendonly.aof', folderName = 'appendonlydir', isSingle = false }: AofLocation,
  options: AofOptions = {},
): Promise<AofCheck> {
  const single = join(directory, fileName);
  if (isSingle) {
    const only = await checkAofFile(single, 'single', true, options);
    const isThere = only.state !== 'missing';
    return { present: isThere, manifest: null, parts: isThere ? [only] : [] };
  }
  const manifest = join(directory, folderName, `${fileName}.manifest`);
  const read = await readManifestFile(manifest);
  if (read.text !== undefined) return checkParts(join(directory, folderName), manifest, read.text, read.check, options);
  if (read.check.state === 'unreadable') return { present: true, manifest, parts: [read.check] };
  const check = await checkAofFile(single, 'single', true, options);
  if (check.state !== 'missing') return { present: true, manifest: null, parts: [check] };
  const orphans = (await readdir(join(directory, folderName)).catch(() => [])).filter(
    (name) => name.startsWith(`${fileName}.`) && name.endsWith('.aof'),
  );
  if (orphans.length === 0) return { present: false, manifest: null, parts: [] };
  return {
    present: true,
    manifest,
    parts: [
      {
        ...read.check,
        reason: `there is no manifest, so a server ignores the ${orphans.length} file(s) beside it and starts empty`,
      },
    ],
  };
}

async function readManifestFile(file: string): Promise<{ text?: string; check: FileCheck }> {
  const missing = unopened(file, { code: 'ENOENT' });
  try {
    const info = await stat(file);
    const check: FileCheck = {
      ...missing,
      bytes: info.size,
      modifiedAt: info.mtime.toISOString(),
      state: 'ok',
      reason: null,
      version: 'manifest',
    };
    if (!info.isFile() || info.size > maxManifestBytes)
      return { check: { ...check, state: 'unreadable', reason: 'it is no manifest' } };
    return { text: await readFile(file, 'utf8'), check };
  } catch (error) {
    return { check: { ...unopened(file, error), version: 'manifest' } };
  }
}

async function checkParts(
  folder: string,
  manifest: string,
  text: string,
  own: FileCheck,
  options: AofOptions,
): Promise<AofCheck> {
  const read = readManifest(text);
  const { problem } = read;
  const parts: FileCheck[] = [];
  if (problem)
    parts.push({ ...own, state: 'damaged', offset: problem.offset, reason: `line ${problem.line}: ${problem.reason}` });
  const live = liveParts(read);
  for (const [index, part] of live.entries())
    parts.push(
      await checkAofFile(
        join(folder, part.name),
        part.type === 'base' ? 'base' : 'incremental',
        index === live.length - 1,
        options,
      ),
    );
  return { present: true, manifest, parts };
}

/** Checks one file of commands, which may begin with a snapshot. `isLast`: only the last part may end early. */
export async function checkAofFile(
  file: string,
  kind: 'base' | 'incremental' | 'single',
  isLast: boolean,
  options: AofOptions = {},
): Promise<FileCheck> {
  let handle: FileHandle | null = null;
  try {
    handle = await open(file, openFlags);
    const info = await handle.stat();
    const check: FileCheck = {
      ...unopened(file, {}),
      bytes: info.size,
      modifiedAt: info.mtime.toISOString(),
      state: 'ok',
      reason: null,
      version: kind,
    };
    if (!info.isFile()) return { ...check, state: 'unreadable', reason: 'it is no file' };
    if (options.maxBytes !== undefined && info.size > options.maxBytes)
      return { ...check, state: 'not-checked', reason: `larger than ${options.maxBytes} bytes` };
    return { ...check, ...(await examine(handle, info.size, isLast, options)) };
  } catch (error) {
    return { ...unopened(file, error), version: kind };
  } finally {
    await handle?.close().catch(() => undefined);
  }
}

type Outcome = Omit<FileCheck, 'file' | 'bytes' | 'modifiedAt' | 'version'>;

async function examine(handle: FileHandle, size: number, isLast: boolean, options: AofOptions): Promise<Outcome> {
  const snapshot = newSnapshot();
  const commands = newCommands(0);
  const none = { offset: null, lossBytes: null, keys: null };
  const window = new ByteWindow(size, true);
  const walker = new ByteWalker(window, walkLog(window, snapshot, commands, { isThorough: true }));
  if (!(await readInTime(handle, size, (chunk) => walker.write(chunk), options)))
    return {
      ...none,
      state: 'not-checked',
      reason: `the time for it was over after ${window.offset} of ${size} bytes`,
    };
  walker.finish();
  const error = walker.damage;
  const unread = { ...none, ...newerFormatOf(snapshot) };
  if (snapshot.isCompressed) return { ...unread, ...compressedFor(options.loadable), isValkey: true };
  const tooNew = newerThan(snapshot, options.loadable);
  if (tooNew) return { ...none, state: 'format-too-new', reason: tooNew, ...(snapshot.valkey && { isValkey: true }) };
  if (error === null) {
    if (snapshot.checksum === 'wrong')
      return { ...none, state: 'damaged', reason: 'the checksum of its snapshot does not fit' };
    return { ...none, state: 'ok', reason: null, keys: snapshot.keys + commands.commands };
  }
  const inSnapshot = snapshot.version !== null && snapshot.checksum === 'not-reached';
  if (inSnapshot && error.kind !== 'cut' && isBeyondReader(snapshot))
    return {
      ...unread,
      state: 'not-checked',
      reason: `Rediscue can't read the newer format of its snapshot (${error.message})`,
    };
  // A part of a newer format may also read as a length that points beyond the end.
  if (inSnapshot && (error.kind === 'unknown' || isBeyondReader(snapshot))) {
    const reader = new SnapshotReader({ size });
    const isRead = await readInTime(handle, size, (chunk) => reader.write(chunk), options);
    if (isRead && isNewerThanReader(reader.end()))
      return { ...unread, state: 'not-checked', reason: newerData(error.message) };
  }
  const boundary = inSnapshot ? snapshot.boundary : commands.boundary;
  const endsEarly = error.kind === 'cut';
  if (endsEarly && !inSnapshot && (await hidesCommands(handle, size, commands, error)))
    return {
      state: 'damaged',
      offset: boundary,
      lossBytes: size - boundary,
      looksTorn: true,
      reason: 'a command or transaction never ends, but whole commands follow it',
      keys: snapshot.keys + commands.commands,
    };
  // With a wrong checksum, the end isn't all that is wrong.
  const isCut = endsEarly && snapshot.checksum !== 'wrong';
  const logOffset = endsEarly ? boundary : commands.start;
  const zeroBytes = inSnapshot || isCut ? 0 : await zerosAtEnd(handle, boundary, size);
  return {
    state: isCut ? 'truncated' : 'damaged',
    // A cut is made before the transaction; damage is where the command begins that cannot be read.
    offset: inSnapshot ? error.offset : logOffset,
    lossBytes: size - boundary - zeroBytes,
    ...(inSnapshot && newerFormatOf(snapshot)),
    ...(zeroBytes > 0 && { zeroBytes }),
    ...(isCut && inSnapshot && { isInSnapshot: true }),
    reason:
      `${error.message} (byte ${error.offset}); ` +
      `${behaviour(isCut, inSnapshot, isLast, options.loadTruncated ?? null)}`,
    keys: snapshot.keys + commands.commands,
  };
}

function newerThan(snapshot: Snapshot, loadable: Loadable | null | undefined): string | null {
  const limit = loadable ? loadable[snapshot.valkey ? 'valkey' : 'redis'] : null;
  if (snapshot.version === null || limit === null || snapshot.version <= limit) return null;
  const loads = limit === 0 ? "none of Valkey's own" : `up to ${limit}`;
  return `its snapshot is of RDB version ${snapshot.version}; the server loads ${loads}`;
}

const refusesToStart = 'a server does not start with it';

/**
 * A check's `reason` without the end that says that a server refuses the file. Saved facts have only the whole text.
 */
export const damageIn = (reason: string): string => reason.split(`; ${refusesToStart}`)[0] ?? reason;

/** Describes how a server behaves when it starts with such a file. */
function behaviour(isCut: boolean, inSnapshot: boolean, isLast: boolean, loadTruncated: boolean | null): string {
  if (inSnapshot) return 'a server does not start with a broken snapshot in its log';
  if (!isCut) return refusesToStart;
  if (!isLast) return `only the last part may end early: ${refusesToStart}`;
  if (loadTruncated === null)
    return 'a server cuts it there when aof-load-truncated is yes, otherwise it does not start';
  return loadTruncated
    ? 'a server cuts it there and goes on (aof-load-truncated is yes)'
    : `${refusesToStart} (aof-load-truncated is no)`;
}
