import { createHash } from 'node:crypto';
import { constants } from 'node:fs';
import { type FileHandle, open, readdir, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { countLines, fromCharacter, markOf, textOf } from '../../diagnose/sources/probes/app/log/tail.ts';

/** How far a file was read. `last` identifies the text before that, because an emptied file may have grown again. */
export type FilePosition = { inode: number; at: number; last: string };

export interface NewText {
  /** Complete lines. */
  text: string;
  position: FilePosition;
  /** Older ones that were left out, as there were too many. */
  skippedLines: number;
  /** When the last of them was written. */
  writtenAt: number;
}

/** More than this is not read at once: a log that is written faster loses its older lines. */
const maxReadBytes = 256 * 1024;
/** Lines in this many skipped bytes are counted. The rest is estimated. */
const countedBytes = 64 * 1024 * 1024;
const lastBytes = 64;
/** After this long without output, a program won't finish its line. */
const finishedMs = 10_000;

/**
 * The text added to a file since the last read, or null. For a new file, its end. Throws the system's error if the file
 * can't be read.
 */
export async function readNewText(path: string, before: FilePosition | null): Promise<NewText | null> {
  const renamed = before === null ? null : await renamedTo(path, before);
  // Read the rest of the renamed file, because some programs keep writing to it.
  const rest = renamed === null ? null : await readFile(renamed, before);
  if (rest !== null) return rest;
  return readFile(path, before).catch((error: NodeJS.ErrnoException) => {
    // The next line will create it.
    if (renamed !== null && error.code === 'ENOENT') return null;
    throw error;
  });
}

/** The new path of a log that was rotated. */
async function renamedTo(path: string, { inode }: FilePosition): Promise<string | null> {
  const inodeOf = async (file: string) => (await stat(file).catch(() => null))?.ino;
  if ((await inodeOf(path)) === inode) return null;
  const [folder, name] = [dirname(path), basename(path)];
  for (const sibling of await readdir(folder).catch(() => []))
    if (sibling !== name && sibling.startsWith(name) && (await inodeOf(join(folder, sibling))) === inode)
      return join(folder, sibling);
  return null;
}

async function readFile(path: string, before: FilePosition | null): Promise<NewText | null> {
  const seen = await stat(path);
  if (before !== null && (seen.size === 0 || (seen.ino === before.inode && seen.size === before.at))) return null;
  await using file = await open(path, constants.O_RDONLY | constants.O_NONBLOCK);
  const { size, mtimeMs, ino: inode } = await file.stat();
  const isSame = before?.inode === inode && size >= before.at && (await lastBefore(file, before.at)) === before.last;
  const from = isSame ? before.at : 0;
  const mark = markOf(await bytesOf(file, 0, 2));
  const newline = mark.length === 0 ? '\n' : Buffer.from(mark[0] === 0xff ? [10, 0] : [0, 10]);
  const after = (index: number) => (index === -1 ? 0 : index + newline.length);
  const start = fromCharacter(Math.max(from, size - maxReadBytes), mark);
  const bytes = await bytesOf(file, start, size);
  // After a gap, the first line has lost its beginning.
  const first = start > from ? after(bytes.indexOf(newline)) : 0;
  const isFinished = Date.now() - mtimeMs > finishedMs;
  const last = Math.max(first, isFinished ? bytes.length : after(bytes.lastIndexOf(newline)));
  const isStuck = after(bytes.lastIndexOf(newline)) <= first && bytes.length >= maxReadBytes - 1;
  const at = start + (isStuck ? bytes.length : last);
  if (at === before?.at && isSame) return null;
  return {
    text: isStuck ? '' : textOf(bytes.subarray(first, last), start + first, mark),
    position: { inode, at, last: await lastBefore(file, at) },
    skippedLines: before === null ? 0 : await linesBetween(file, from, start + first),
    writtenAt: mtimeMs,
  };
}

async function bytesOf(file: FileHandle, from: number, to: number): Promise<Buffer> {
  const { buffer, bytesRead } = await file.read(Buffer.alloc(to - from), 0, to - from, from);
  return buffer.subarray(0, bytesRead);
}

const lastBefore = async (file: FileHandle, at: number): Promise<string> =>
  createHash('sha256')
    .update(await bytesOf(file, Math.max(0, at - lastBytes), at))
    .digest('base64url')
    .slice(0, 16);

async function linesBetween(file: FileHandle, from: number, to: number): Promise<number> {
  const counted = Math.min(to - from, countedBytes);
  return counted === 0 ? 0 : Math.round(((await countLines(file, to - counted, to)) * (to - from)) / counted);
}
