import { type FileHandle, open } from 'node:fs/promises';
import { decodeText, getBOMEncoding } from '../../../../../common/files/text-file.ts';
import type { LogTail } from '../../../files/app/index.ts';

/** How much of a log's end is read. */
const tailBytes = 2 * 1024 * 1024;
/** In larger files, the earlier lines are not counted. */
const countedBytes = 64 * 1024 * 1024;

/** The end of a file, and the number of its first line. Throws the system's error. */
export async function tailOf(file: string): Promise<LogTail> {
  await using handle = await open(file, 'r');
  const status = await handle.stat();
  if (!status.isFile())
    throw Object.assign(new Error('it is no regular file'), { code: status.isDirectory() ? 'EISDIR' : 'EINVAL' });
  const mark = markOf((await handle.read(Buffer.alloc(2), 0, 2, 0)).buffer);
  const from = fromCharacter(Math.max(0, status.size - tailBytes), mark);
  const bytes = Buffer.alloc(Math.min(status.size, tailBytes));
  const { bytesRead } = await handle.read(bytes, 0, bytes.length, from);
  const skippedLines = from > countedBytes ? null : await countLines(handle, 0, from);
  const text = textOf(bytes.subarray(0, bytesRead), from, mark);
  // Some file systems don't know when a file was created.
  const written = status.birthtimeMs > 0 && { written: { fromMs: status.birthtimeMs, untilMs: status.mtimeMs } };
  return cut({ text, skippedBytes: from, skippedLines, ...written });
}

/** How many lines end between two offsets of a file. */
export async function countLines(file: FileHandle, from: number, to: number): Promise<number> {
  const chunk = Buffer.alloc(Math.min(256 * 1024, to - from));
  let count = 0;
  for (let at = from; at < to; at += chunk.length) {
    const { bytesRead } = await file.read(chunk, 0, Math.min(chunk.length, to - at), at);
    if (bytesRead === 0) break;
    count += newlines(chunk.subarray(0, bytesRead));
  }
  return count;
}

/** How long to wait for a stream that doesn't end, such as that of `tail -f`. */
interface StreamWaits {
  /** For each piece after the first. */
  nextMs: number;
  totalMs: number;
}

/** The end of a stream, or what arrived in time. */
export async function readStream(
  stream: NodeJS.ReadableStream & { destroy?(): unknown },
  { nextMs, totalMs }: StreamWaits,
  signal: AbortSignal,
): Promise<LogTail> {
  const pieces: Buffer[] = [];
  let [kept, droppedBytes, droppedLines] = [0, 0, 0];
  let mark: Buffer = Buffer.alloc(0);
  const take = (piece: Buffer) => {
    if (kept === 0) mark = markOf(piece);
    pieces.push(piece);
    kept += piece.length;
    while (pieces[0] !== undefined && kept - pieces[0].length >= tailBytes) {
      const [first] = pieces.splice(0, 1) as [Buffer];
      kept -= first.length;
      droppedBytes += first.length;
      droppedLines += newlines(first);
    }
  };
  await new Promise<void>((resolve, reject) => {
    const finish = () => {
      for (const timer of [total, quiet]) clearTimeout(timer);
      signal.removeEventListener('abort', finish);
      stream.off('data', onData).off('end', finish).off('error', reject);
      // An open stream would keep the program running.
      stream.destroy?.();
      resolve();
    };
    const total = setTimeout(finish, totalMs);
    let quiet: NodeJS.Timeout | undefined;
    const onData = (piece: Buffer) => {
      take(piece);
      clearTimeout(quiet);
      quiet = setTimeout(finish, nextMs);
    };
    signal.addEventListener('abort', finish, { once: true });
    stream.on('data', onData).on('end', finish).on('error', reject);
  });
  const whole = Buffer.concat(pieces);
  const from = fromCharacter(droppedBytes + Math.max(0, whole.length - tailBytes), mark) - droppedBytes;
  return cut({
    text: textOf(whole.subarray(from), droppedBytes + from, mark),
    skippedBytes: droppedBytes + from,
    skippedLines: droppedLines + newlines(whole.subarray(0, from)),
  });
}

/** The mark of UTF-16, which says how all the rest is read; empty for other files. */
export const markOf = (beginning: Buffer): Buffer =>
  getBOMEncoding(beginning)?.startsWith('utf-16') ? beginning.subarray(0, 2) : Buffer.alloc(0);

/** Aligns an offset to a character boundary: in UTF-16, each character has two or four bytes. */
export const fromCharacter = (offset: number, mark: Buffer): number =>
  mark.length > 0 ? offset + (offset % 2) : offset;

export const textOf = (bytes: Buffer, from: number, mark: Buffer): string =>
  decodeText(from === 0 ? bytes : Buffer.concat([mark, bytes]));

/** Drop a line whose beginning is missing. */
function cut(tail: LogTail): LogTail {
  if (tail.skippedBytes === 0) return tail;
  const at = tail.text.indexOf('\n');
  return at === -1
    ? tail
    : {
        ...tail,
        text: tail.text.slice(at + 1),
        skippedLines: tail.skippedLines === null ? null : tail.skippedLines + 1,
      };
}

function newlines(bytes: Buffer): number {
  let count = 0;
  for (let at = bytes.indexOf(10); at !== -1; at = bytes.indexOf(10, at + 1)) count += 1;
  return count;
}
