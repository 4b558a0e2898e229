import { closeSync, openSync, readdirSync, readSync, type Stats, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { isSystemError } from '../../common/system-error.ts';

/** Where Laravel, Rails, Symfony and most other apps keep their logs. */
const folders = ['storage/logs', 'log', 'var/log', 'logs', '.'];
const maxFiles = 10;
const maxBytes = 1024 * 1024;

/** These logs are a guess: most of the folders don't exist, and a file may be rotated away at any time. */
function ifThere<T>(read: () => T[]): T[] {
  try {
    return read();
  } catch (error) {
    if (isSystemError(error)) return [];
    throw error;
  }
}

function logsIn(project: string): Map<string, Stats> {
  const files = folders
    .flatMap((folder) => ifThere(() => readdirSync(join(project, folder)).map((name) => join(folder, name))))
    .filter((file) => file.endsWith('.log'));
  return new Map(files.flatMap((file) => ifThere(() => [[file, statSync(resolve(project, file))] as const])));
}

function textOf(path: string, from: number, to: number): string {
  const bytes = Buffer.alloc(Math.min(to - from, maxBytes));
  const descriptor = openSync(path, 'r');
  try {
    const text = bytes.toString('utf8', 0, readSync(descriptor, bytes, 0, bytes.length, to - bytes.length));
    return bytes.length < to - from ? text.slice(text.indexOf('\n') + 1) : text;
  } finally {
    closeSync(descriptor);
  }
}

export interface LogText {
  file: string;
  text: string;
}

/** Returns a function that reads the end of what the project's log files have gained since now. */
export function followLogs(project: string): () => LogText[] {
  const before = logsIn(project);
  return () =>
    [...logsIn(project)]
      .flatMap(([file, now]) => {
        // By its inode, as rotation gives an old log a new name.
        const known = [...before.values()].find(({ ino, size }) => ino === now.ino && size <= now.size);
        const from = known?.size ?? 0;
        return now.isFile() && now.size > from ? [{ file, from, to: now.size }] : [];
      })
      .slice(0, maxFiles)
      .flatMap(({ file, from, to }) => ifThere(() => [{ file, text: textOf(join(project, file), from, to) }]));
}
