import { existsSync, mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dayMs } from '../../common/duration.ts';
import { namesIn } from '../../common/os/proc.ts';
import { isSystemError } from '../../common/system-error.ts';

// The folders for copies of data files: `RUN/kept/NAME`. Only one with a mark is ever deleted.

const mark = 'expires';
const keptMs = 7 * dayMs;
const keptRuns = 2;

/** A folder that no earlier attempt has used. */
export function newCopyFolder(run: string, name: string): string {
  let folder = join(run, 'kept', name);
  for (let number = 2; existsSync(folder); number += 1) folder = join(run, 'kept', `${name}-${number}`);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  return folder;
}

/** The server has this data, too. */
export function letExpire(folder: string): void {
  if (!existsSync(folder)) return;
  if (readdirSync(folder).length === 0) rmSync(folder, { recursive: true });
  else writeFileSync(join(folder, mark), '', { mode: 0o600 });
}

/** Deletes copies that may expire: after a week, or when two later runs have such copies. */
export function removeExpired(runs: string, nowMs: number = Date.now()): void {
  const below = (folder: string) => (namesIn(folder) ?? []).map((name) => join(folder, name));
  try {
    const marked = below(runs)
      .map((run) => below(join(run, 'kept')).filter((folder) => existsSync(join(folder, mark))))
      .filter((folders) => folders.length > 0)
      .map((folders) => ({ folders, atMs: Math.max(...folders.map((each) => statSync(join(each, mark)).mtimeMs)) }))
      .toSorted((one, other) => other.atMs - one.atMs);
    for (const [index, { folders, atMs }] of marked.entries())
      if (index >= keptRuns || nowMs - atMs > keptMs) for (const each of folders) rmSync(each, { recursive: true });
  } catch (error) {
    // Another user's copies stay. The run matters more.
    if (!isSystemError(error)) throw error;
  }
}
