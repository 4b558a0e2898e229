import { type FileHandle, open, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Commands, newCommands } from './aof-commands.ts';
import { liveParts, readManifest } from './aof-manifest.ts';
import { ByteWalker } from './byte-walker.ts';
import type { AofLocation } from './check-aof.ts';
import { readChunks } from './file-chunks.ts';
import { type LogSinks, walkLog } from './log-walk.ts';
import type { SnapshotDamage } from './read-snapshot.ts';
import { newSnapshot, type Snapshot } from './snapshot-walk.ts';
import { ByteWindow } from './window.ts';

interface LogPart {
  file: string;
  bytes: number;
  /** Of the snapshot that it begins with; null when it has none. */
  snapshot: Snapshot | null;
  commands: number;
  /**
   * Offset behind the last whole command, or before the MULTI of a transaction that is not whole: where a cut loses
   * nothing that is complete.
   */
  boundary: number;
}

/** The result of reading an append-only log. */
interface LogReport {
  /** The parts that were read, in the order in which a server loads them. None: there is no log. */
  parts: LogPart[];
  /**
   * Null if there is none. Nothing behind it was given to the sinks but the whole commands of a transaction that is
   * not.
   */
  damage: (SnapshotDamage & { file: string; lostBytes: number }) | null;
}

const isMissing = (error: unknown) => ['ENOENT', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code ?? '');

/**
 * Reads an append-only log as a server loads it: the parts that its manifest names, or the single file of servers
 * before 7.0. Resolves also with damage; rejects when the system refuses, and with the signal's reason.
 */
export async function readLog(
  place: AofLocation,
  sinks: LogSinks & { signal?: AbortSignal | undefined } = {},
): Promise<LogReport> {
  const { directory, fileName = 'appendonly.aof', folderName = 'appendonlydir' } = place;
  const folder = join(directory, folderName);
  const manifest = join(folder, `${fileName}.manifest`);
  const text = await readFile(manifest, 'utf8').catch((error: unknown) => {
    if (isMissing(error)) return null;
    throw error;
  });
  if (text === null) return readParts([join(directory, fileName)], sinks, true);
  const named = readManifest(text);
  if (named.problem !== null) {
    const { line, offset, reason } = named.problem;
    return {
      parts: [],
      damage: {
        kind: 'structure',
        file: manifest,
        offset,
        reason: `line ${line}: ${reason}`,
        lostBytes: Buffer.byteLength(text) - offset,
      },
    };
  }
  return readParts(
    liveParts(named).map(({ name }) => join(folder, name)),
    sinks,
    false,
  );
}

async function readParts(
  files: readonly string[],
  sinks: LogSinks & { signal?: AbortSignal | undefined },
  mayBeMissing: boolean,
): Promise<LogReport> {
  const report: LogReport = { parts: [], damage: null };
  for (const file of files) {
    let handle: FileHandle;
    try {
      handle = await open(file);
    } catch (error) {
      if (!isMissing(error)) throw error;
      if (report.damage === null && !mayBeMissing)
        report.damage = { kind: 'cut', file, offset: 0, reason: 'there is no such file', lostBytes: 0 };
      continue;
    }
    try {
      const { size } = await handle.stat();
      // Stop at the first damaged command: later ones assume data that is missing.
      if (report.damage !== null) report.damage.lostBytes += size;
      else await readPart(handle, file, size, sinks, report);
    } finally {
      await handle.close();
    }
  }
  return report;
}

async function readPart(
  handle: FileHandle,
  file: string,
  size: number,
  sinks: LogSinks & { signal?: AbortSignal | undefined },
  report: LogReport,
): Promise<void> {
  const window = new ByteWindow(size, true);
  const snapshot = newSnapshot();
  const progress: Commands = newCommands(0);
  const walker = new ByteWalker(window, walkLog(window, snapshot, progress, sinks));
  await readChunks(handle, size, (chunk) => walker.write(chunk), sinks.signal);
  walker.finish();
  const boundary = snapshot.version !== null && snapshot.end === null ? snapshot.boundary : progress.boundary;
  report.parts.push({
    file,
    bytes: size,
    snapshot: snapshot.version === null ? null : snapshot,
    commands: progress.commands,
    boundary,
  });
  const { damage } = walker;
  if (damage !== null)
    report.damage = {
      kind: damage.kind,
      file,
      offset: damage.offset,
      reason: damage.message,
      lostBytes: size - boundary,
    };
  else if (snapshot.checksum === 'wrong')
    report.damage = {
      kind: 'checksum',
      file,
      offset: snapshot.boundary - 8,
      reason: 'the checksum of its snapshot does not fit',
      lostBytes: 0,
    };
}
