import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { DataFact } from '../../../../facts/index.ts';
import { predictSnapshot } from '../../../../redis/rdb/next-snapshot.ts';

/** An older temporary file is left over from a save that was interrupted, and its space stays taken. */
const draftMs = 60_000;
const blockBytes = 512;

/** What a running server's next snapshot needs, and what it has. `root`: path prefix for a process with its own. */
export async function measureNextSnapshot(
  { directory, freeBytes, totalBytes, snapshot, appendOnly }: DataFact,
  root: string,
  info: ReadonlyMap<string, string>,
): Promise<DataFact['nextSnapshot']> {
  // Some file systems report no size.
  if (freeBytes === null || !totalBytes || !info.has('used_memory')) return undefined;
  // A rewrite of the append-only file writes a snapshot, too.
  const bases = appendOnly?.parts.filter(({ file }) => file.endsWith('.base.rdb')) ?? [];
  const [newest] = [...(snapshot ? [snapshot] : []), ...bases]
    .filter(({ bytes }) => bytes > 0)
    .toSorted((one, other) => (other.modifiedAt ?? '').localeCompare(one.modifiedAt ?? ''));
  const file = root + (newest?.file ?? '');
  const found = newest ? await stat(file).catch(() => null) : null;
  // A file system that compresses needs less than the file's size.
  const lastBytes = found && Math.min(found.size, found.blocks * blockBytes);
  const { leastBytes, likelyBytes } = await predictSnapshot(file, lastBytes, info);
  return { leastBytes, likelyBytes, roomBytes: freeBytes + (await sumDrafts(root + directory)) };
}

/** What a running save or rewrite has written so far. About as much is free again when it ends. */
async function sumDrafts(folder: string): Promise<number> {
  const names = (await readdir(folder).catch(() => [])).filter((name) => /^temp-.*\.(rdb|aof)$/.test(name));
  const drafts = await Promise.all(names.map((name) => stat(join(folder, name)).catch(() => null)));
  return drafts.reduce((sum, each) => sum + (each && Date.now() - each.mtimeMs < draftMs ? each.size : 0), 0);
}
